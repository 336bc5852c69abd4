/** Runs whole commands while renames and deletions are refused, as a virus scanner causes on Windows. */
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import {
  createDocument,
  readDocument,
  saveDocument,
} from '../../../src-main/lab/documents/document-files.ts';
import { firstAttempts, refuseFileChanges } from '../../support/refuse-file-changes.ts';
import { writeTree } from '../../support/write-tree.ts';
import { root, runCliWith } from '../harness/run-cli.ts';

const PRELOAD = new URL('./busy-preload.ts', import.meta.url);
const RUN = ['run', 'split-vote', '--engine', 'simulation'];
const IMPORT = ['trace', 'import', path.join(root, 'resources/samples/etcd-slow-disk'), '--out'];
const EXPORT = ['trace', 'export', 'run.qlab', '--format'];
const EXPERIMENT = ['experiment', 'failover.yaml', '--json', '--out'];

const cwd = writeTree({
  'snapshots.yaml': `
format: quorum-lab/scenario
version: 1
title: Snapshots
cluster:
  nodes: 3
  profile: workshop
  options: { snapshotEveryEntries: 20, snapshotKeepEntries: 5 }
workload: { clients: 2, perSecond: 50 }
steps:
  - wait: 150 operations acknowledged
  - end: run
`,
  'failover.yaml': `
format: quorum-lab/experiment
version: 1
title: Failover
scenario:
  cluster: { nodes: <nodes> }
  steps:
    - { after: 1s, kill: leader }
    - wait: leader elected
    - end: run
grid: { nodes: [3] }
trials: 5
quantiles: [50]
measures: [election]
`,
});
const temporaryFolder = writeTree({});
const read = (file) => readFileSync(path.resolve(cwd, file), 'utf8');

async function runNormally(...args) {
  const { code, stdout, stderr } = await runCliWith({ cwd }, ...args);
  expect(code, stderr).toBe(0);
  return stdout;
}

/** Refuses the changes that match `always`, or else every first attempt. */
async function runBusy(args, always = '') {
  const log = path.join(cwd, 'refused.log');
  writeFileSync(log, '');
  const env = { ...process.env, NODE_OPTIONS: `--import=${PRELOAD}`, BUSY_LOG: log, BUSY_ALWAYS: always };
  const result = await runCliWith({ cwd, env }, ...args);
  return { ...result, output: result.stdout + result.stderr, refused: read(log) };
}

const readEvents = (trace) => runNormally('trace', 'export', trace, '--format', 'csv', '--out', '-');
const listTemporaryFiles = () => readdirSync(cwd).filter((name) => /^\.|\.making|\.older/.test(name));
const readPoints = (json) => JSON.parse(json).points.map(({ measures }) => measures);

const usual = {};
afterAll(() => vi.unstubAllEnvs());
beforeAll(async () => {
  // These tests delete all saved runs, so they must never use a real data folder.
  vi.stubEnv('QUORUM_LAB_HOME', path.join(cwd, 'home'));
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporaryFolder);
  await runNormally(...RUN, '--trace', 'run.qlab');
  await runNormally(...IMPORT, 'import.qlab');
  usual.run = await readEvents('run.qlab');
  usual.import = await readEvents('import.qlab');
  usual.experiment = readPoints(await runNormally(...EXPERIMENT, 'usual'));
  expect(usual.experiment[0]).toBeDefined();
});

describe('if the first attempt of every rename and deletion is refused', () => {
  async function expectSuccess(args, refusal) {
    const result = await runBusy(args);
    expect(result.code, result.output).toBe(0);
    expect(result.refused).toMatch(refusal);
    expect(listTemporaryFiles()).toEqual([]);
    return result;
  }

  it('a scenario with snapshots has no crash, and replaces an older trace', async () => {
    writeFileSync(path.join(cwd, 'snapshots.qlab'), '');
    const { output, refused } = await expectSuccess(
      ['run', 'snapshots.yaml', '--trace', 'snapshots.qlab'],
      /child delete .*snapshot-/,
    );
    for (const node of ['n1', 'n2', 'n3'])
      expect(refused).toMatch(new RegExp(`child rename .*/${node}/snapshot-`));
    expect(output).not.toMatch(/crash/);
  });

  it('a simulated run writes its trace', async () => {
    await expectSuccess([...RUN, '--trace', 'a.qlab'], /main rename .*a\.qlab\n/);
    expect(await readEvents('a.qlab')).toBe(usual.run);
  });

  it('an import writes its trace', async () => {
    await expectSuccess([...IMPORT, 'b.qlab'], /child rename .*b\.qlab\n/);
    expect(await readEvents('b.qlab')).toBe(usual.import);
  });

  it.each([
    ['csv', 'c.csv', read],
    ['qlab', 'c.qlab.gz', readEvents],
  ])('an export as %s writes %s', async (format, out, open) => {
    await expectSuccess([...EXPORT, format, '--out', out], new RegExp(`child rename .*${out}\n`));
    expect(await open(out)).toBe(usual.run);
  });

  it('an experiment has the same results and traces', async () => {
    const { stdout } = await expectSuccess([...EXPERIMENT, 'once'], /thread rename .*\.qlab\n/);
    expect(readPoints(stdout)).toEqual(usual.experiment);
    const list = (folder) => readdirSync(path.join(cwd, folder), { recursive: true }).sort();
    expect(list('once')).toEqual(list('usual'));
  });

  it('the editor saves', () => {
    const document = { kind: 'scenario', ...createDocument({ kind: 'scenario' }) };
    const refuses = vi.fn(firstAttempts());
    onTestFinished(refuseFileChanges(refuses));
    saveDocument({ ...document, text: 'title: Edited' });
    expect(readDocument(document).text).toBe('title: Edited');
    expect(refuses.mock.calls.filter(([, file]) => file.endsWith('.yaml'))).toHaveLength(2);
  });
});

describe('if the retries run out', () => {
  /** Refuses every rename. Returns the file that the message names, after the clean-ups of later commands. */
  async function expectKept(args) {
    const { code, output } = await runBusy(args, ' rename ');
    expect(code).not.toBe(0);
    expect(output).not.toMatch(/No trace was written|free (up )?space/i);
    const [, kept = ''] = /Your work was saved as (.+) instead\.\n/.exec(output) ?? [];
    await runNormally(...RUN);
    await runNormally('runs', '--free', '--older-than', '0', '--yes');
    expect(existsSync(kept), output).toBe(true);
    expect(listTemporaryFiles()).toEqual([]);
    return kept;
  }

  it.each([
    ['a run', [...RUN, '--trace', 'd.qlab'], readEvents, 'run'],
    ['a run in the data folder', RUN, readEvents, 'run'],
    ['an import', [...IMPORT, 'e.qlab'], readEvents, 'import'],
    ['a text export', [...EXPORT, 'csv', '--out', 'f.csv'], read, 'run'],
    ['a compressed export', [...EXPORT, 'qlab', '--out', 'f.qlab.gz'], readEvents, 'run'],
  ])('the result of %s is kept', async (_what, args, open, source) => {
    const kept = await expectKept(args);
    expect(kept).not.toContain('.part');
    expect(await open(kept)).toBe(usual[source]);
  });

  it('an experiment keeps the trace and its trials, and can be resumed', async () => {
    expect(await readEvents(await expectKept([...EXPERIMENT, 'always']))).toContain('leader');
    expect(readPoints(await runNormally(...EXPERIMENT, 'always'))).toEqual(usual.experiment);
  });

  it('a node blames the busy file, not the disk', async () => {
    const { output } = await runBusy(['run', 'snapshots.yaml'], 'rename .*/n2/snapshot-');
    expect(output).toContain('virus scanner');
    expect(output).not.toMatch(/free (up )?space|replace/i);
  });

  it.each([
    ['a run', ['run', 'snapshots.yaml', '--trace'], 'g.qlab', 'spool'],
    ['a simulated run', [...RUN, '--trace'], 'h.qlab', 'quorum-lab-'],
    ['an import', IMPORT, 'i.qlab', 'spool'],
  ])('%s succeeds although nothing can be deleted', async (_what, args, name, leftover) => {
    const trace = path.join(temporaryFolder, name);
    const { code, output, refused } = await runBusy([...args, trace], ' delete ');
    expect(code, output).toBe(0);
    expect(output).not.toMatch(/crash/);
    expect(refused).toContain(leftover);
    expect(await readEvents(trace)).toContain('leader');
  });
});
