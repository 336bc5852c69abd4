/** Opens every stored results file. Each is compared with its own tables, which the test reads without the lab. */
import {
  chmodSync,
  copyFileSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { MEASURE_REVISIONS } from '../../../src-main/experiments/measures/revisions.ts';
import { queryHandlers } from '../../../src-main/experiments/results/query-handlers.ts';
import { ExperimentResultsDatabase } from '../../../src-main/experiments/results/saved-results.ts';
import { loadStoredExperiment } from '../../../src-main/experiments/results/stored-experiment.ts';
import { ResultsFile } from '../../../src-main/experiments/trials/results-file.ts';
import { prepareToReadResults } from '../../../src-main/experiments/trials/results-format.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';

const GOLDEN = path.resolve(import.meta.dirname, '../../golden');
const SAMPLES = globSync(['{results,shards}/*.db', 'releases/**/results.db'], { cwd: GOLDEN }).sort();
const OTHER_CODE = 'another version of Quorum Lab, or';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());
const root = folder.file('results');

/** Copies a sample into the root of all results. A name such as `aa1083f2 idle/whole` selects one of a release. */
function copySample(sample: string): { id: string; out: string; file: string } {
  const [release = '', name] = sample.split(' ');
  mkdirSync(path.join(root, 'sample'), { recursive: true });
  const out = mkdtempSync(path.join(root, 'sample', 'copy-'));
  const file = path.join(out, 'results.db');
  copyFileSync(path.join(GOLDEN, name ? `releases/${release}/experiments/${name}/results.db` : sample), file);
  return { id: `sample/${path.basename(out)}`, out, file };
}

function open(file: string): ExperimentResultsDatabase {
  const saved = new ExperimentResultsDatabase(file);
  onTestFinished(() => saved.close());
  return saved;
}

function select(file: string, sql: string): unknown[] {
  const database = openDatabase(file, { readonly: true });
  try {
    return database.prepare(sql).raw().all();
  } finally {
    database.close();
  }
}

function runExperiment(name: string, out: string, ...flags: string[]) {
  const file = path.join(GOLDEN, `releases/${name}.yaml`);
  return callCli('experiment', file, '--workers=1', '--json', '--out', out, ...flags);
}

describe.each(SAMPLES)('%s', (sample) => {
  it('opens with every trial and value', async () => {
    const { id, file } = copySample(sample);
    const saved = open(file);
    const trials = saved.points.flatMap((_, point) => saved.read(point, Infinity));
    expect(
      trials.map(({ point, number, seed, failure, unmet }) => [point, number, seed, failure, unmet.length]),
    ).toEqual(
      select(file, 'SELECT point, trial, seed, failure, json_array_length(unmet) FROM trial ORDER BY 1, 2'),
    );
    const values = trials.flatMap(({ point, number, readings }) =>
      Object.entries(readings).map(([measure, value]) => [point, number, measure, value?.atLeast ?? value]),
    );
    expect(values).toEqual(select(file, 'SELECT point, trial, measure, value FROM value ORDER BY 1, 2, 3'));
    const outcome = await queryHandlers.outcome(root, { id });
    expect(outcome).toMatchObject({ done: trials.length, isFromOtherCode: true });
    expect(outcome.corrections?.reasons[0]?.code).toBe('other-version');
  });

  it('prints on the command line', async () => {
    const { code, stdout, stderr } = await callCli(
      'experiment',
      '--json',
      '--out',
      path.dirname(copySample(sample).file),
    );
    expect(code, stderr).not.toBe(2);
    expect(JSON.parse(stdout).reuse).toMatchObject({ ran: 0 });
  });

  it('takes no trials, replays none, and stays as it is', async () => {
    const { id, file } = copySample(sample);
    const saved = open(file);
    const head = { text: saved.head.text, versions: {}, machine: {}, shard: saved.asked.shard };
    expect(() => ResultsFile.open(file, loadStoredExperiment(saved), head)).toThrow(OTHER_CODE);
    const point = saved.firstPoint ?? 0;
    const trial = saved.read(point, 2)[0]?.number ?? 0;
    await expect(queryHandlers.trace(root, { id, point, trial })).rejects.toThrow(OTHER_CODE);
    expect(readFileSync(file).equals(readFileSync(path.join(GOLDEN, sample)))).toBe(true);
  });
});

it.each([
  ['00fe8b83', { splitVotes: 2 }],
  ['aa1083f2', { election: 2, throughput: 2 }],
  ['517e0098', { election: 3, unavailable: 2 }],
])('knows the revisions of the measures in %s, which did not store them', (release, revisions) => {
  const { file } = copySample(`${release} failover/whole`);
  const database = openDatabase(file, { readonly: true });
  onTestFinished(() => void database.close());
  prepareToReadResults(database);
  const stored = JSON.parse(database.prepare('SELECT revisions FROM experiment').pluck().get());
  expect(stored.measures).toMatchObject(revisions);
});

it('names only the measures whose definitions have changed', () => {
  expect(open(copySample('results/v1.db').file).corrections?.measures).toEqual(['election', 'downtime']);
  const { file } = copySample('results/v3.db');
  const database = openDatabase(file);
  const revisions = { measures: { ...MEASURE_REVISIONS, downtime: 1 } };
  database.prepare('UPDATE experiment SET revisions = ?').run(JSON.stringify(revisions));
  database.close();
  expect(open(file).corrections?.measures).toEqual(['downtime']);
});

it('says that a release left out the planted bug', () => {
  const { file } = copySample('results/v1.db');
  expect(open(file).corrections?.ranWithoutBug).toBe(false);
  const database = openDatabase(file);
  database.exec(`UPDATE point SET scenario = scenario || char(10) || 'bug: vote-not-durable'`);
  database.close();
  expect(open(file).corrections?.ranWithoutBug).toBe(true);
});

it.each(['aa1083f2 stall', '517e0098 delay'])(
  'prints %s with one warning, also if it is read-only',
  async (sample) => {
    const { out, file } = copySample(`${sample}/whole`);
    const name = sample.split(' ')[1] ?? '';
    chmodSync(file, 0o444);
    const { code, stdout, stderr } = await callCli('experiment', '--json', '--out', out);
    expect([code, stderr]).toEqual([
      0,
      expect.stringMatching(/^warning: Another version of Quorum Lab, or .*\n$/),
    ]);
    expect(JSON.parse(stdout).reuse).toEqual({ reused: select(file, 'SELECT 1 FROM trial').length, ran: 0 });
    expect(await runExperiment(name, out)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(OTHER_CODE),
    });
  },
);

it('does not merge a released shard with a new one', async () => {
  const newer = folder.file('newer');
  await runExperiment('closed-loop', newer, '--shard=2/2');
  const { out } = copySample('aa1083f2 closed-loop/shard-1');
  const merge = await callCli('experiment', 'merge', out, newer, '--out', folder.file('merged'));
  expect(merge).toMatchObject({ code: 2, stderr: expect.stringContaining(`${out} cannot be merged`) });
});

it('refuses a replay that does not give the stored value', async () => {
  const out = path.join(root, 'sample', 'new');
  await runExperiment('idle', out);
  const database = openDatabase(path.join(out, 'results.db'));
  database.exec('UPDATE value SET value = value + 1; UPDATE trial SET trace = NULL');
  database.close();
  rmSync(path.join(out, 'traces'), { recursive: true, force: true });
  await expect(queryHandlers.trace(root, { id: 'sample/new', point: 0, trial: 1 })).rejects.toThrow(
    'its value of election',
  );
  expect(readdirSync(path.join(out, 'traces'))).toEqual([]);
});
