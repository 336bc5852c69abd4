/** Runs trials that releases stored again. A value may differ only if the lab says so and accepts no more trials. */
import { copyFileSync, globSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { CURRENT_REVISIONS } from '../../../src-main/experiments/measures/revisions.ts';
import { affectsRun } from '../../../src-main/experiments/model/result-changes.ts';
import { queryHandlers } from '../../../src-main/experiments/results/query-handlers.ts';
import { ExperimentResultsDatabase } from '../../../src-main/experiments/results/saved-results.ts';
import { loadStoredExperiment } from '../../../src-main/experiments/results/stored-experiment.ts';
import { ResultsFile, ResultsFileError } from '../../../src-main/experiments/trials/results-file.ts';
import { runSimulatedTrial } from '../../../src-main/experiments/trials/simulated-trial.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';

const GOLDEN = path.resolve(import.meta.dirname, '../../golden');
const SAMPLES = globSync(['{results,shards}/*.db', 'releases/**/results.db'], { cwd: GOLDEN }).sort();
const FIXES = 'the protocols had bugs';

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

function edit(file: string, sql: string): void {
  const database = openDatabase(file);
  database.exec(sql);
  database.close();
}

function acceptsTrials(saved: ExperimentResultsDatabase): boolean {
  const { file, head, asked } = saved;
  const versions = { 'quorum-lab': saved.version };
  try {
    const metadata = { text: head.text, versions, machine: {}, shard: asked?.shard };
    ResultsFile.open(file, loadStoredExperiment(saved), metadata).close();
    return true;
  } catch (error) {
    if (error instanceof ResultsFileError) return false;
    throw error;
  }
}

function runExperiment(name: string, out: string, ...flags: string[]) {
  const file = path.join(GOLDEN, `releases/${name}.yaml`);
  return callCli('experiment', file, '--workers=1', '--json', '--out', out, ...flags);
}

it.each(SAMPLES)('gets the stored values of %s again, or accepts no more trials', async (sample) => {
  const { id, file } = copySample(sample);
  const saved = open(file);
  const [trial] = saved.read(saved.firstPoint ?? 0, 2);
  if (trial === undefined) throw new Error('The sample has no trial.');
  const { readings } = await runSimulatedTrial(loadStoredExperiment(saved), trial);
  const different = Object.keys(trial.readings).filter(
    (name) => !isDeepStrictEqual(readings[name], trial.readings[name]),
  );
  const { changed, corrections, measures } = await queryHandlers.outcome(root, { id });
  const explainsAll = changed !== undefined || corrections?.reasons.some(affectsRun) === true;
  const unexplained = measures
    .map((measure) => measure.id)
    .filter((name) => different.includes(name) && !explainsAll && !corrections?.measures.includes(name));
  expect(unexplained).toEqual([]);
  expect(acceptsTrials(saved) ? different : []).toEqual([]);
});

it.each([
  ['aa1083f2', 'stall', ['protocol-fixes', 'outage-detection'], 'message filters'],
  ['aa1083f2', 'idle', ['idle-waits', 'protocol-fixes'], 'idle cluster'],
  [
    '517e0098',
    'delay',
    ['implied-clients', 'protocol-fixes', 'unanswered-writes', 'hidden-overload', 'writes-in-flight'],
    'too few clients',
  ],
])('prints the trials of %s %s with a warning, and adds none', async (release, name, codes, reason) => {
  const { out } = copySample(`${release} ${name}/whole`);
  const saying = { stderr: expect.stringContaining(reason) };
  expect(await runExperiment(name, out, '--trials=6')).toMatchObject({ code: 2, ...saying });
  const printed = await runExperiment(name, out);
  expect(printed).toMatchObject({ code: 0, ...saying });
  expect(JSON.parse(printed.stdout).corrections.reasons).toMatchObject(codes.map((code) => ({ code })));
});

it.each(['closed-loop', 'stall', 'idle'])('adds no trials to %s of an earlier simulation', async (name) => {
  const { out, file } = copySample(`517e0098 ${name}/whole`);
  expect(await runExperiment(name, out, '--trials=4')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(FIXES),
  });
  expect(open(file).revisions.schedule).toBeLessThan(CURRENT_REVISIONS.schedule);
});

it('does not merge a shard of an earlier simulation with a new one', async () => {
  const newer = folder.file('newer');
  await runExperiment('closed-loop', newer, '--shard=2/2');
  const { out } = copySample('aa1083f2 closed-loop/shard-1');
  const merge = await callCli('experiment', 'merge', out, newer, '--out', folder.file('merged'));
  expect(merge).toMatchObject({ code: 2, stderr: expect.stringContaining(FIXES) });
});

it('carries the revisions of old shards into their merge', async () => {
  const shards = [1, 2].map((index) => copySample(`aa1083f2 throughput/shard-${index}`));
  const merged = folder.file('old-merged');
  await callCli('experiment', 'merge', ...shards.map(({ out }) => out), '--out', merged);
  expect(open(path.join(merged, 'results.db')).revisions).toEqual(open(shards[0]?.file ?? '').revisions);
});

it.each([
  ['$.schedule', []],
  ['$.measures.downtime', ['downtime']],
])('notices another number in %s that no rule explains', (field, measures) => {
  const { file } = copySample('results/v2.db');
  edit(file, `UPDATE experiment SET revisions = '${JSON.stringify(CURRENT_REVISIONS)}'`);
  edit(file, `UPDATE experiment SET revisions = json_set(revisions, '${field}', 99)`);
  const saved = open(file);
  expect(saved.findCorrections()?.reasons).toMatchObject([{ code: 'other-version', measures }]);
  expect(acceptsTrials(saved)).toBe(false);
});

it('asks to run the experiment again for a trial of an earlier simulation', async () => {
  const { id } = copySample('517e0098 idle/whole');
  await expect(queryHandlers.trace(root, { id, point: 0, trial: 1 })).rejects.toThrow(
    'another version of the simulation ran it. Run the experiment again.',
  );
});

it('refuses a replay that does not give the stored value', async () => {
  const { id, out, file } = copySample('517e0098 idle/whole');
  edit(file, 'ALTER TABLE experiment ADD COLUMN revisions TEXT');
  edit(file, `UPDATE experiment SET revisions = '${JSON.stringify(CURRENT_REVISIONS)}'`);
  edit(file, 'UPDATE value SET value = value + 1');
  await expect(queryHandlers.trace(root, { id, point: 0, trial: 1 })).rejects.toThrow(
    'its value of election',
  );
  expect(readdirSync(path.join(out, 'traces'))).toEqual([]);
});
