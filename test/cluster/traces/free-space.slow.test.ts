/** Uses every feature that writes into a run's folder or the trash, and then frees the space. */
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it, vi } from 'vitest';
import { createAppBackend } from '../../../src-main/lab/lab.ts';
import { NODE_FILES, RUN_FILES, RUN_FOLDERS } from '../../../src-main/trace/run-files.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { root, runCli } from '../harness/run-cli.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';
import { writeRaftNode } from '../stages/stage-trial.ts';

const SERVER_LOGS = path.join(root, 'test/servers/causes/runs/etcd-3.4-text-kill-leader');
const DISK_STEPS = `
  - snapshot: n2
  - copyDisk: n2
  - powerLoss: { node: n3, kept: 0.5 }
  - wait: n3 is down`;

const folder = new ScenarioFolder();
const home = path.join(folder.path, 'home');
vi.stubEnv('QUORUM_LAB_HOME', home);
const lab = createAppBackend({ kind: 'browser', log: () => undefined });
afterAll(async () => {
  await lab.close();
  vi.unstubAllEnvs();
  folder.remove();
});

async function succeed(command: string, ...args: string[]) {
  const { code, stdout, stderr } = await runCli(command, '--json', ...args);
  expect(code, stdout + stderr).toBe(0);
  return JSON.parse(stdout);
}

function run(steps: string, ...flags: string[]) {
  const file = path.join(folder.path, 'scenario.yaml');
  writeFileSync(
    file,
    `format: quorum-lab/scenario
version: 1
title: Everything
cluster: { nodes: 3, profile: etcd }
workload: { clients: 1, perSecond: 5 }
steps:
  - { wait: 3 writes acknowledged, within: 60s }${steps}
  - end: run
`,
  );
  return succeed('run', file, ...flags);
}

/** Resolves with the first snapshot of a stream that has the given field. */
function awaitField(stream: string, params: object, field: string) {
  return new Promise((resolve, reject) => {
    const receive = async (snapshot) => {
      if (snapshot.reason) reject(new Error(snapshot.reason));
      if (snapshot[field]) resolve(snapshot[field]);
    };
    lab.subscribe(stream, params, receive, reject);
  });
}

async function useEveryFeature(): Promise<void> {
  const real = await run(DISK_STEPS);
  const { faults } = await lab.call('query', { runId: real.runId, query: 'faults', params: {} });
  const fork = await lab.call('forkRun', { runId: real.runId, atNs: faults[0].fromNs, clients: 0 });
  await lab.call('stopRun', { runId: fork.runId });
  await lab.call('deleteRun', { runId: fork.runId });

  const crash = '\n  - kill: leader\n  - wait: leader elected\n  - wait: 2 writes acknowledged';
  const external = folder.trace('external');
  await run(crash, '--engine', 'simulation', '--trace', external);
  const runId = await lab.openFile(external);
  await lab.call('addBookmark', { runId, bookmark: { atNs: 1, title: 'Here', note: '' } });
  await awaitField('whatIf', { runId, change: { nodes: 5 } }, 'result');
  await lab.call('forkRun', { runId, atNs: 1e9 });
  await lab.call('runAgain', { runId });

  const logs = ['alpha', 'beta', 'gamma'].map((name) => path.join(SERVER_LOGS, `${name}.log.gz`));
  await lab.openLogs({ paths: logs.slice(2) }, await lab.openLogs({ paths: logs.slice(0, 2) }, undefined));
  await run('', '--system', 'etcd');
  await succeed('test', '--stage', 'elects', '--bin', process.execPath, writeRaftNode(folder.path));
  await lab.call('clearStageResults', { key: readdirSync(lab.dataRoot.stages)[0] });

  const kind = 'scenario';
  const { name, revision } = await lab.call('createDocument', { kind });
  await lab.call('saveDocument', { kind, name, revision, text: 'x' });
  await lab.call('deleteDocument', { kind, name });
  await lab.call('listExercises', {});
  await lab.call('nextGroup', {});
}

const listEntries = () =>
  ['runs', 'foreign', 'trash'].flatMap((name) =>
    readdirSync(path.join(home, name), { recursive: true, withFileTypes: true }),
  );

async function freeAll() {
  const { planId, kept } = await lab.call('planCleanup', { olderThanDays: 0 });
  expect((await lab.call('freeSpace', { planId })).kept).toEqual([]);
  return kept.map(({ reason }) => reason).join('\n');
}

it("frees all that the lab wrote, and keeps a user's file at every level", async (context) => {
  skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
  await useEveryFeature();
  const written = listEntries();
  const { spool: _removed, ...folders } = RUN_FOLDERS;
  expect(written.map(({ name }) => name)).toEqual(
    expect.arrayContaining([
      ...Object.values({ ...RUN_FILES, ...folders }),
      NODE_FILES.log,
      expect.stringMatching(/^snapshot-/),
    ]),
  );

  const notes = written
    .filter((entry) => entry.isDirectory())
    .map(({ parentPath, name }) => path.join(parentPath, name, 'notes.md'));
  for (const file of notes) {
    writeFileSync(file, 'mine');
    const { kept } = await lab.call('planCleanup', { olderThanDays: 0 });
    expect(kept.map(({ reason }) => reason)).toEqual([expect.stringContaining(file)]);
    rmSync(file);
  }
  for (const file of notes) writeFileSync(file, 'mine');
  await freeAll();
  expect(notes.filter((file) => !existsSync(file))).toEqual([]);

  for (const file of notes) rmSync(file);
  expect(await freeAll()).toBe('');
  expect(listEntries()).toEqual([]);
});
