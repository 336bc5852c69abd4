/** Submits experiments to a stand-in for Slurm, and runs the scripts of their jobs. */
import { execFileSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  watch,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { findLocalDiskFolder } from '../../../src-main/experiments/shards/local-disk.ts';
import { dumpResults } from '../../support/dump-results.ts';
import { FakeSlurm } from '../../support/fake-slurm.ts';
import { cli, root } from '../harness/run-cli.ts';

const EXPERIMENT = `format: quorum-lab/experiment
version: 1
title: Small
scenario: ./crash.yaml
with: { cluster: { nodes: <nodes> } }
grid: { nodes: [3, 5] }
trials: 4
quantiles: [50]
measures: [election]
`;
const SCENARIO = `format: quorum-lab/scenario
version: 1
title: Crash
cluster: { nodes: 3, profile: raft-paper }
steps: [{ after: 200ms, kill: leader }, { wait: leader elected }, { end: run }]
`;

let folder: string;
let slurm: FakeSlurm;
let program: string;
const at = (name: string): string => path.join(folder, name);

beforeEach(() => {
  folder = mkdtempSync(path.join(findLocalDiskFolder() ?? tmpdir(), 'quorum-lab-test-'));
  slurm = new FakeSlurm(folder);
  program = cli;
  writeFileSync(at('small.yaml'), EXPERIMENT);
  writeFileSync(at('crash.yaml'), SCENARIO);
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

function runExperiment(...args: string[]): void {
  const env = {
    ...process.env,
    PATH: `${folder}${path.delimiter}${process.env['PATH']}`,
    QUORUM_LAB_HOME: at('home'),
    QUORUM_LAB_ETCD: undefined,
    // A copy of the lab must use its own worker threads, which could read its edited files.
    QUORUM_LAB_CHILDREN: undefined,
  };
  execFileSync(process.execPath, [program, 'experiment', ...args], { cwd: folder, env, stdio: 'pipe' });
}

/** Submits to the folder `study`. */
function submit(shards: number, ...args: string[]): void {
  runExperiment('small.yaml', '--submit', 'slurm', '--shards', String(shards), '--out', 'study', ...args);
}

/** Switches to a copy of the lab, whose built-in files the test can edit. */
function useCopyOfLab(): void {
  for (const name of ['src-main', 'resources', 'package.json'])
    cpSync(path.join(root, name), at(`lab/${name}`), { recursive: true });
  symlinkSync(path.join(root, 'node_modules'), at('lab/node_modules'));
  program = at('lab/src-main/cli/main.ts');
}

function edit(name: string, from: string, to: string): void {
  const text = readFileSync(at(name), 'utf8');
  expect(text).toContain(from);
  writeFileSync(at(name), text.replace(from, to));
}

describe.skipIf(process.platform === 'win32')('a Slurm job', () => {
  it('ignores later changes to the experiment, its scenario and its profile', async () => {
    runExperiment('small.yaml', '--out', 'whole');
    useCopyOfLab();
    submit(2);
    edit('small.yaml', '[3, 5]', '[3, 7]');
    edit('crash.yaml', '200ms', '330ms');
    edit('lab/resources/profiles/raft-paper.yaml', 'min: 150, max: 300', 'min: 250, max: 400');
    expect(await slurm.run(1, 1)).toMatchObject({ code: 0 });
    for (const name of ['small.yaml', 'crash.yaml']) rmSync(at(name));
    expect(await slurm.run(1, 2)).toMatchObject({ code: 0 });
    expect(await slurm.run(2)).toMatchObject({ code: 0 });
    expect(dumpResults(at('study'))).toEqual(dumpResults(at('whole')));
  });

  it('runs a built-in experiment into a folder of the same name', async () => {
    const name = 'election-latency';
    const selection = ['--trials', '4', '--only', 'range=150-300'];
    runExperiment(name, ...selection, '--submit', 'slurm', '--shards', '1', '--out', name);
    expect(await slurm.run(1, 1)).toMatchObject({ code: 0 });
  });

  it('finds the etcd of the submission, and stops if its version has changed', async () => {
    slurm.install('etcd', 'echo etcd Version: 3.5.1');
    submit(1, '--system', 'etcd');
    slurm.install('etcd', 'echo etcd Version: 3.6.0');
    const { code, stderr } = await slurm.run(1, 1, { PATH: at('none') });
    expect(stderr).toContain('This job ran no trials, because it found another version');
    expect(code).toBe(2);
    expect(existsSync(at('study/shards/1'))).toBe(false);
  });

  it("keeps the nodes' disks in the temporary folder of its compute node", async () => {
    submit(4, '--engine', 'process', '--only', 'nodes=3');
    mkdirSync(at('node'));
    const created: string[] = [];
    const watcher = watch(at('node'), (_, name) => created.push(name ?? ''));
    onTestFinished(() => watcher.close());
    expect(await slurm.run(1, 1, { TMPDIR: at('node') })).toMatchObject({ code: 0 });
    await expect.poll(() => created).toContainEqual(expect.stringMatching(/^quorum-lab-disks-/));
  });

  it('names the shards that were cancelled, also when they were to add trials', async () => {
    const expectGaps = async (merge: number, ...gaps: string[]): Promise<void> => {
      const { code, stderr } = await slurm.run(merge);
      expect(stderr.match(/(?:Missing|Incomplete): shard \S+/g)).toEqual(gaps);
      expect(stderr).toContain('Submit again');
      expect(code).toBe(1);
    };
    submit(2);
    await expectGaps(2, 'Missing: shard 1/2', 'Missing: shard 2/2');
    for (const task of [1, 2]) await slurm.run(1, task);

    submit(2, '--trials', '6');
    await expectGaps(4, 'Incomplete: shard 1/2', 'Incomplete: shard 2/2');
    await slurm.run(3, 1);
    await expectGaps(4, 'Incomplete: shard 2/2');

    submit(2, '--trials', '6');
    expect(slurm.readOption(5, 'array')).toBe('2');
    await slurm.run(5, 2);
    expect(await slurm.run(6)).toMatchObject({ code: 0 });
    expect(dumpResults(at('study')).trial).toHaveLength(12);
  });

  it('is not submitted to complete the shards of a release', () => {
    const stored = path.join(root, 'test/golden/shards');
    cpSync(path.join(stored, 'crashes.yaml'), at('small.yaml'));
    cpSync(path.join(stored, 'v1-1-of-2.db'), at('study/shards/1/results.db'));
    expect(() => submit(2)).toThrow('cannot be mixed with new trials');
  });
});
