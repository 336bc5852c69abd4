import {
  copyFileSync,
  mkdtempSync,
  mkdirSync,
  readFileSync,
  existsSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { hostname, tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { withStoredResults } from '../../../src-main/experiments/results/saved-results.ts';
import { findLocalDiskFolder } from '../../../src-main/experiments/shards/local-disk.ts';
import { findShards, mergeShards, openMergedResults } from '../../../src-main/experiments/shards/merge.ts';
import { submitToSlurm, type SlurmPlan } from '../../../src-main/experiments/shards/slurm.ts';
import { parseExperiment, type Experiment } from '../../../src-main/experiments/trials/experiment.ts';
import { ResultsFile } from '../../../src-main/experiments/trials/results-file.ts';
import { isTrialInShard } from '../../../src-main/experiments/trials/shard.ts';
import { getTrialTracePath } from '../../../src-main/experiments/trials/trial.ts';
import { describeEnvironment } from '../../../src-main/scenarios/header.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { FakeSlurm } from '../../support/fake-slurm.ts';

const TEXT = `format: quorum-lab/experiment
version: 1
title: Sizes
scenario: leader-crash
with: { cluster: { nodes: <nodes> } }
grid: { nodes: [3, 5] }
engine: process
trials: 5
quantiles: [50]
measures: [election]
`;
const parse = (text = TEXT): Experiment => parseExperiment('sizes.yaml', text, null);

let root: string;
beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), 'quorum-lab-test-'));
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true, force: true });
});

/** Writes a shard of 2 in which trial n took n ms and has a trace, and returns its folder. */
function writeShard(
  index: number,
  { text = TEXT, count = 2, isFinished = true, folder = path.join(root, `part-${index}`) } = {},
): string {
  const shard = { index, count };
  const results = ResultsFile.open(path.join(folder, 'results.db'), parse(text), {
    text,
    ...describeEnvironment(),
    machine: { cpu: `model ${index}` },
    shard,
  });
  mkdirSync(path.join(folder, 'traces'), { recursive: true });
  for (const point of [0, 1])
    for (const number of [1, 2, 3, 4, 5]) {
      const key = { point, number };
      if (!isTrialInShard(key, shard) || results.done(point).has(number)) continue;
      const trace = getTrialTracePath(key);
      writeFileSync(path.join(folder, trace), `shard ${index}`);
      results.add([
        {
          ...key,
          seed: number,
          readings: { election: number },
          failure: null,
          unmet: [],
          noise: null,
          trace,
        },
      ]);
    }
  if (isFinished) results.finish([5, 5]);
  results.close();
  return folder;
}

async function merge(folders: string[], folder: string): Promise<void> {
  const found = findShards(folders);
  const { experiment, results } = openMergedResults(found, folder);
  try {
    expect(await mergeShards(found, { experiment, results, folder, threads: 1 })).toBe(true);
  } finally {
    results.close();
  }
}

describe('merging shards', () => {
  it('keeps the machine of every trial and copies only the selected traces, also a second time', async () => {
    const [folders, out] = [[writeShard(1), writeShard(2)], path.join(root, 'merged')];
    await merge(folders, out);
    await merge([...folders, out], out);
    const database = openDatabase(path.join(out, 'results.db'), { readonly: true });
    const column = (sql: string): unknown[] => database.prepare(sql).pluck().all();
    expect(column(`SELECT machine ->> 'cpu' FROM origin WHERE point = 0 ORDER BY trial`)).toEqual(
      [1, 2, 1, 2, 1].map((index) => `model ${index}`),
    );
    expect(column(`SELECT DISTINCT machine ->> 'host' FROM origin`)).toEqual([hostname()]);
    const traces = column('SELECT trace FROM trial WHERE trace NOT NULL ORDER BY point') as string[];
    database.close();
    expect(traces).toEqual(['traces/point-1-trial-3.qlab', 'traces/point-2-trial-3.qlab']);
    expect(traces.map((trace) => readFileSync(path.join(out, trace), 'utf8'))).toEqual([
      'shard 1',
      'shard 2',
    ]);
    expect(existsSync(path.join(root, 'part-1/traces/point-1-trial-1.qlab'))).toBe(true);
  });

  it.each([
    ['another seed (7, not 1)', { text: `${TEXT}seed: 7\n` }],
    ['another grid', { text: TEXT.replace('[3, 5]', '[3, 7]') }],
    ['another number of trials (6, not 5)', { text: TEXT.replace('trials: 5', 'trials: 6') }],
    ['another number of shards (3, not 2)', { count: 3 }],
  ])('refuses a shard with %s', (reason, options) => {
    expect(() => findShards([writeShard(1), writeShard(2, options)])).toThrow(reason);
  });

  it('refuses the same shard twice, and a shard as the output', async () => {
    const copy = writeShard(1, { folder: path.join(root, 'copy') });
    expect(() => findShards([writeShard(1), copy])).toThrow('both contain shard 1/2');
    await expect(merge([copy, writeShard(2)], copy)).rejects.toThrow('contains shard 1/2, not a whole');
  });

  it('lists missing and incomplete shards', () => {
    const folders = [writeShard(1, { count: 4 }), writeShard(3, { count: 4, isFinished: false })];
    expect(findShards([...folders, path.join(root, 'absent')])).toMatchObject({
      missing: [2, 4],
      incomplete: [{ shard: { index: 3 } }],
    });
  });
});

describe('resuming a shard', () => {
  it('refuses the folder of another shard', () => {
    const folder = writeShard(1);
    expect(() => writeShard(2, { folder })).toThrow('contains shard 1/2, not shard 2/2');
  });

  it('works if the shard was killed before it created its tables', () => {
    mkdirSync(path.join(root, 'part-2'));
    writeFileSync(path.join(root, 'part-2/results.db'), '');
    const folders = [writeShard(1), path.join(root, 'part-2')];
    expect(findShards(folders).missing).toEqual([2]);
    writeShard(2);
    expect(findShards(folders).missing).toEqual([]);
  });
});

describe.skipIf(process.platform === 'win32')('submitting to Slurm', () => {
  let plan: SlurmPlan;
  let slurm: FakeSlurm;
  const finishShard = (index: number, isFinished = true): string =>
    writeShard(index, { count: 3, isFinished, folder: path.join(plan.folder, 'shards', String(index)) });

  beforeEach(() => {
    slurm = new FakeSlurm(root);
    vi.stubEnv('PATH', `${root}${path.delimiter}${process.env['PATH']}`);
    plan = {
      experiment: parse(),
      files: new Map(),
      shards: 3,
      threads: 1,
      folder: path.join(root, `it's "$HOME" 100%j`),
      command: ['printf', '%s\\n'],
      shardArguments: ['my $file.yaml'],
      mergeArguments: [],
    };
  });

  it('submits an array on whole machines and a dependent merge, with paths unchanged', async () => {
    expect(submitToSlurm(plan)).toMatchObject({ submitted: [1, 2, 3], arrayJob: '1', mergeJob: '2' });
    expect(slurm.readOptions(1)).toEqual(expect.arrayContaining(['--array=1,2,3', '--exclusive']));
    expect(slurm.readOption(1, 'output')).toContain('100%%j/logs/shard-%a.log');
    expect(slurm.readOption(2, 'dependency')).toBe('afterany:1,singleton');
    const run = async (job: number): Promise<string[]> =>
      (await slurm.run(job, 2)).stdout.trimEnd().split('\n');
    const shards = [1, 2, 3].map((index) => `${plan.folder}/shards/${index}`);
    expect(await run(1)).toEqual(['--workers=1', 'my $file.yaml', '--shard=2/3', `--out=${shards[1]}`]);
    expect(await run(2)).toEqual(['--workers=1', 'merge', ...shards, `--out=${plan.folder}`]);
  });

  it('gives each job the variables that it needs, and no others', async () => {
    const needed = {
      ELECTRON_RUN_AS_NODE: '1',
      LD_LIBRARY_PATH: '/opt/lib',
      NODE_OPTIONS: '--max-old-space-size=8000',
      PATH: process.env['PATH'],
      QUORUM_LAB_CONSUL: `/opt/it's "$HOME"/consul`,
    };
    for (const [name, value] of Object.entries({ ...needed, TMPDIR: root, API_TOKEN: 'secret' }))
      vi.stubEnv(name, value);
    submitToSlurm({ ...plan, command: [process.execPath, '-p', 'JSON.stringify(process.env)', '--'] });
    for (const job of [1, 2]) {
      const variables = JSON.parse((await slurm.run(job, 1)).stdout) as NodeJS.ProcessEnv;
      expect(variables).toMatchObject(needed);
      expect([variables['TMPDIR'], variables['API_TOKEN']]).toEqual([undefined, undefined]);
    }
  });

  it('gives each job the submitted files unchanged, even if they do not fit in a pipe', async () => {
    const files = new Map([['/a.yaml', "title: $HOME `id` \\ it's\r\nEND\n".repeat(5_000)]]);
    submitToSlurm({ ...plan, files, command: ['sh', '-c', 'cat', 'sh'] });
    expect(JSON.parse((await slurm.run(1, 1)).stdout)).toMatchObject({ files: [...files] });
  });

  it('shares machines in the simulation', () => {
    submitToSlurm({ ...plan, experiment: parse(TEXT.replace('process', 'simulation')), threads: 4 });
    expect(slurm.readOptions(1)).not.toContain('--exclusive');
    expect(slurm.readOption(1, 'cpus-per-task')).toBe('4');
  });

  it('submits again only what is neither complete nor queued', async () => {
    submitToSlurm(plan);
    slurm.setQueue([1, '1'], [1, '2'], [1, '3'], [2, 'N/A']);
    expect(submitToSlurm(plan)).toMatchObject({ queued: [1, 2, 3], arrayJob: null, mergeJob: '2' });
    expect(() => submitToSlurm({ ...plan, shards: 4 })).toThrow('with other settings');

    finishShard(1);
    finishShard(2, false);
    slurm.setQueue([1, '3'], [2, 'N/A']);
    expect(submitToSlurm(plan)).toEqual({
      complete: [1],
      queued: [3],
      submitted: [2],
      arrayJob: '3',
      mergeJob: '4',
    });
    expect(slurm.readOption(3, 'array')).toBe('2');
    expect(slurm.readOption(4, 'dependency')).toBe('afterany:1,afterany:3,singleton');

    slurm.setQueue();
    const folders = [1, 2, 3].map((index) => finishShard(index));
    expect(submitToSlurm(plan)).toMatchObject({ arrayJob: null, mergeJob: '5' });
    await merge(folders, plan.folder);
    expect(submitToSlurm(plan)).toMatchObject({ arrayJob: null, mergeJob: null });
    expect(() => submitToSlurm({ ...plan, shards: 4 })).toThrow('another number of shards');
    expect(existsSync(path.join(root, 'options-6'))).toBe(false);
  });

  it('reports why sbatch refused a job', () => {
    slurm.install('sbatch', 'cat > /dev/null; echo invalid partition >&2; exit 1');
    expect(() => submitToSlurm(plan)).toThrow('sbatch failed: invalid partition');
  });
});

it.skipIf(process.platform !== 'linux')('a local disk is neither in memory nor missing', () => {
  expect(findLocalDiskFolder(['/dev/shm', path.join(root, 'absent'), '/var/tmp'])).toBe('/var/tmp');
  expect(findLocalDiskFolder(['/dev/shm'])).toBeUndefined();
});

describe('the shards that a released version stored', () => {
  const stored = path.resolve(import.meta.dirname, '../../golden/shards');
  const copyShard = (index: number): string => {
    const folder = path.join(root, `part-${index}`);
    mkdirSync(folder);
    copyFileSync(path.join(stored, `v1-${index}-of-2.db`), path.join(folder, 'results.db'));
    return folder;
  };

  it('open, but do not merge, because the same code may not have made them', () => {
    const folders = [copyShard(1), copyShard(2)];
    const read = (folder: string) =>
      withStoredResults(folder, (saved) => [
        saved.read(0, 4).map(({ readings }) => readings['election']),
        [...saved.readMachines(0).values()].map((machine) => JSON.parse(machine).host),
      ]);
    const near = (...values: number[]) => values.map((value) => expect.closeTo(value, 2));
    expect(folders.map(read)).toEqual([
      [near(141.076, 135.701), ['node-1', 'node-1']],
      [near(144.763, 135.153), ['node-2', 'node-2']],
    ]);
    expect(() => findShards(folders)).toThrow('cannot be merged, because another version');
  });
});
