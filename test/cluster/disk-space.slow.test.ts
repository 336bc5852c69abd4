/** Tests the command line on a disk that another program fills. */
import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { createFillableDisk, type FillableDisk } from '../support/full-disk.ts';
import { cli, type CliResult } from './harness/run-cli.ts';

const LAB = '"$NODE" "$CLI"';

let parent: string;
let disk: FillableDisk;
beforeEach(() => {
  parent = mkdtempSync(path.join(tmpdir(), 'disk-space-'));
  disk = createFillableDisk(parent);
});
afterEach(() => rmSync(parent, { recursive: true }));

/** Runs a shell command whose data folder is the disk. */
function shell(command: string, onProgress: (text: string) => void = () => undefined): Promise<CliResult> {
  const env = {
    ...process.env,
    ...disk.env,
    QUORUM_LAB_HOME: disk.folder,
    NODE: process.execPath,
    CLI: cli,
    SHELL: '/bin/sh',
  };
  return new Promise((resolve) => {
    const child = execFile('sh', ['-c', command], { env, cwd: parent }, (_, stdout, stderr) =>
      resolve({ code: child.exitCode ?? -1, stdout, stderr }),
    );
    child.stderr?.on('data', onProgress);
  });
}

it('names the folder and the trace of a run, and frees space only when asked, without losing its events', async () => {
  const scenario = {
    format: 'quorum-lab/scenario',
    version: 1,
    title: 'Busy',
    cluster: { nodes: 1, profile: 'raft-paper' },
    workload: { clients: 1 },
    steps: [{ after: '100s', end: 'run' }],
  };
  writeFileSync(path.join(parent, 'busy.yaml'), JSON.stringify(scenario));
  const ran = await shell(`${LAB} run busy.yaml`, (text) => text.includes('is the leader') && disk.fill());
  const [runId = ''] = readdirSync(path.join(disk.folder, 'runs'));
  const run = path.join(disk.folder, 'runs', runId);
  expect(ran.stderr).toMatch(
    new RegExp(`holds ${disk.folder} is full: .*runs --free.* open ${run}/run.qlab to recover .*\n$`),
  );
  expect(ran.code).toBe(1);

  const freed = await shell(`${LAB} runs --free --older-than 0 --yes --json`);
  expect(JSON.parse(freed.stdout)).toMatchObject({
    deleted: [{ kind: 'disks', runId }],
    kept: { length: 1 },
  });
  expect(readdirSync(run)).toContain('spool');

  disk.free();
  expect((await shell(`${LAB} trace events ${run}/run.qlab --kind role`)).stdout).toContain('leader');
  expect((await shell(`${LAB} runs`)).stdout).toMatch(
    new RegExp(`${runId} +truncated .* [kM]B +Busy\n\n.* used`),
  );

  const free = `${LAB} runs --free ${runId}`;
  const answerOnTerminal = (answer: string) => shell(`echo ${answer} | script -qec '${free}' /dev/null`);
  expect(await shell(`echo y | ${free}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('Add --yes'),
  });
  expect((await shell(`${free} --dry-run --yes`)).stdout).toContain('This would delete 1 item');
  expect((await answerOnTerminal('')).stdout).toContain('Nothing was deleted');
  expect(existsSync(run)).toBe(true);
  disk.fill();
  expect((await answerOnTerminal('y')).stdout).toMatch(/Saved run .* Busy[^]*\[y\/N\][^]*Deleted 1 item/);
  expect(existsSync(run)).toBe(false);
});

it('names a full temporary folder', async () => {
  const line = {
    level: 'info',
    ts: '2026-01-01T00:00:00.000Z',
    logger: 'raft',
    msg: '8e9e05c52164694d became leader at term 2',
  };
  writeFileSync(path.join(parent, 'etcd.log'), `${JSON.stringify(line)}\n`);
  disk.fill();
  expect(await shell(`QUORUM_LAB_HOME=home TMPDIR=${disk.folder} ${LAB} diagnose etcd.log --quiet`)).toEqual({
    code: 2,
    stdout: '',
    stderr: `error: The disk that holds ${disk.folder} is full: free up space on it, or set TMPDIR to a folder on another disk.\n`,
  });
});

it('reports a full standard output in one sentence', async () => {
  expect(await shell(`${LAB} runs --json >/dev/full`)).toMatchObject({
    code: 2,
    stderr: expect.stringMatching(/^error: Cannot write to standard output, because its disk is full.*\n$/),
  });
});
