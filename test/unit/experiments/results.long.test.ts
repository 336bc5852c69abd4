/**
 * Tests the experiment results that the window receives, and that the SQL shown next to each chart returns
 * the same data.
 */
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseReportFlags } from '../../../src-main/cli/experiments/experiment-report.ts';
import { formatExperiment } from '../../../src-main/cli/experiments/format-experiment.ts';
import type { ExperimentResults } from '../../../src-main/experiments/model/results.ts';
import { queryHandlers } from '../../../src-main/experiments/results/query-handlers.ts';
import { getResultsFolder } from '../../../src-main/experiments/results/folders.ts';
import { runExperimentRequest } from '../../../src-main/experiments/results/run.ts';
import { parseExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { ResultsFile } from '../../../src-main/experiments/trials/results-file.ts';
import { runSimulatedTrial } from '../../../src-main/experiments/trials/simulated-trial.ts';
import { summarizeExperiment } from '../../../src-main/experiments/trials/summary.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { computeBoxPlot } from '../../../src-main/explain/charts/box-plot.ts';
import { createSample } from '../../../src-main/experiments/statistics/sample.ts';
import { cdfFromValues } from '../../../src-main/experiments/statistics/cdf.ts';
import {
  buildBoxPlotSql,
  buildDistributionsSql,
  buildElectionPhasesSql,
  buildTrialsSql,
} from '../../../src-renderer/features/experiments/results-sql.ts';
import {
  buildDistributionSql,
  ELECTIONS_SQL,
  buildOperationsSql,
} from '../../../src-renderer/features/latency/trace-sql.ts';

const text = `format: quorum-lab/experiment
version: 1
title: Crashes
description: Leaders of two sizes of clusters.
scenario:
  cluster: { nodes: <nodes>, profile: raft-paper }
  workload: { clients: 2, pause: 2ms to 12ms }
  steps: [{ after: 100ms to 200ms, kill: leader }, { wait: leader elected }, { after: 100ms, end: run }]
grid: { nodes: [3, 5] }
trials: 12
quantiles: [50]
measures: [election, detection, campaign, firstCommit, splitVotes]
`;
const ID = 'crashes/2026-01-02T03-04-05';
const experiment = parseExperiment('crashes.yaml', text);

let root: string;
let file: string;
beforeAll(async () => {
  root = mkdtempSync(path.join(tmpdir(), 'quorum-lab-results-'));
  file = path.join(root, ID, 'results.db');
  const results = ResultsFile.open(file, experiment, { text, versions: {}, machine: {} });
  for (const point of [0, 1])
    for (let number = 1; number <= 8; number++)
      results.add([await runSimulatedTrial(experiment, { point, number })]);
  results.close();
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

function ask(sql: string, of = file): Record<string, unknown>[] {
  const database = openDatabase(of, { readonly: true });
  try {
    return database.prepare(sql).all() as Record<string, unknown>[];
  } finally {
    database.close();
  }
}

/** Copies the results file, marks the copy as complete, and returns its results. */
async function completeOutcome(reference?: number): Promise<ExperimentResults> {
  const id = 'complete/2026-01-02T03-04-05';
  cpSync(path.dirname(file), path.join(root, id), { recursive: true });
  try {
    const results = ResultsFile.open(path.join(root, id, 'results.db'), experiment, {
      text,
      versions: {},
      machine: {},
    });
    results.finish([8, 8]);
    results.close();
    return await queryHandlers.outcome(root, { id, ...(reference === undefined ? {} : { reference }) });
  } finally {
    rmSync(path.join(root, 'complete'), { recursive: true });
  }
}

describe('results of experiments', () => {
  it('are listed with their progress', async () => {
    const results = await queryHandlers.results(root, {});
    expect(results).toHaveLength(1);
    expect(results[0]).toMatchObject({
      id: ID,
      title: 'Crashes',
      engine: 'simulation',
      state: 'interrupted',
      done: 16,
      wanted: 24,
    });
  });

  it('have the same metrics as the command line prints', async () => {
    const outcome = await completeOutcome();
    const results = ResultsFile.open(file, experiment, { text, versions: {}, machine: {} });
    const points = summarizeExperiment(experiment, results);
    results.close();
    expect(outcome.points.map(({ figures }) => figures)).toEqual(points.map(({ figures }) => figures));
    expect(outcome.points.map(({ labels }) => labels)).toEqual([{ nodes: 3 }, { nodes: 5 }]);
    expect(outcome).toMatchObject({ description: 'Leaders of two sizes of clusters.', published: null });
  });

  it('provide the trace of a trial, recording it on demand if it was not kept', async () => {
    const trace = await queryHandlers.trace(root, { id: ID, point: 1, trial: 3 });
    const trials = await queryHandlers.trials(root, { id: ID, measures: ['election'] });
    expect(trials[1]?.recorded).toEqual([2]);
    expect(trials[1]?.trials[2]).toBe(3);
    const opened = openTrace(trace);
    const election = opened.query('elections', {}).elections.findLast(({ lostNs }) => lostNs !== null);
    opened.close();
    expect((election?.detectionMs ?? 0) + (election?.campaignMs ?? 0)).toBeCloseTo(
      trials[1]?.values['election']?.[2] ?? 0,
      9,
    );
    expect(await queryHandlers.trace(root, { id: ID, point: 1, trial: 3 })).toBe(trace);
    await expect(queryHandlers.trace(root, { id: ID, point: 1, trial: 99 })).rejects.toThrow(/no trial 99/);
  });

  it('record a deleted trace again, only once for concurrent requests', async () => {
    const trial = { id: ID, point: 0, trial: 2 };
    const gone = await queryHandlers.trace(root, trial);
    rmSync(gone);
    const both = await Promise.all([queryHandlers.trace(root, trial), queryHandlers.trace(root, trial)]);
    expect(both).toEqual([gone, gone]);
    openTrace(gone).close();
    const left = readdirSync(path.dirname(gone)).filter((name) => name.includes('trial-2'));
    expect(left).toEqual([path.basename(gone)]);
  });

  it('can be resumed and provide traces after the experiment’s scenario file is deleted', async () => {
    const elsewhere = path.join(root, 'elsewhere');
    mkdirSync(elsewhere);
    const scenario = path.join(elsewhere, 'mine.yaml');
    writeFileSync(
      scenario,
      `format: quorum-lab/scenario
version: 1
title: Mine
cluster: { nodes: 3, profile: raft-paper }
steps: [{ after: 100ms to 200ms, kill: leader }, { wait: leader elected }, { end: run }]
`,
    );
    const own = `format: quorum-lab/experiment
version: 1
title: Beside
scenario: ./mine.yaml
trials: 3
quantiles: [50]
measures: [election]
`;
    const beside = parseExperiment(path.join(elsewhere, 'own.yaml'), own);
    rmSync(elsewhere, { recursive: true });
    const id = 'beside/2026-01-02T03-04-05';
    const of = path.join(root, id, 'results.db');
    const results = ResultsFile.open(of, beside, { text: own, versions: {}, machine: {} });
    results.add([await runSimulatedTrial(beside, { point: 0, number: 1 })]);
    results.close();
    const begun: string[] = [];
    await runExperimentRequest({
      root,
      order: { id },
      signal: new AbortController().signal,
      begun: (one) => begun.push(one),
      progress: () => undefined,
    });
    expect(begun).toEqual([id]);
    const [trials] = await queryHandlers.trials(root, { id, measures: ['election'] });
    expect(trials?.trials).toEqual([1, 2, 3]);
    openTrace(await queryHandlers.trace(root, { id, point: 0, trial: 2 })).close();
    rmSync(path.join(root, 'beside'), { recursive: true });
  });

  it('are not compared until all trials have finished', async () => {
    const { points } = await queryHandlers.outcome(root, { id: ID });
    expect(points.map(({ trials, figures }) => [trials, figures['election']?.comparison])).toEqual([
      [8, null],
      [8, null],
    ]);
  });

  it('are printed with the size of the effect and the number of trials', () => {
    const results = ResultsFile.open(file, experiment, { text, versions: {}, machine: {} });
    const outcome = { points: summarizeExperiment(experiment, results, 0), reference: 0 };
    const printed = formatExperiment(experiment, results, outcome, { showsDetails: true }).text;
    results.close();
    expect(printed).toMatch(/^nodes +trials +median +longer +p/m);
    expect(printed).toMatch(/^ +5 +8 +[+-][\d.]+ ms \([+-][\d.]+%\) /m);
  });

  it('keep their fixed remarks for --details', () => {
    const results = ResultsFile.open(file, experiment, { text, versions: {}, machine: {} });
    const outcome = { points: summarizeExperiment(experiment, results, 0), reference: 0 };
    const [plain, detailed, kept] = [{}, { details: true }, { details: true, out: 'study' }].map((flags) =>
      formatExperiment(experiment, results, outcome, parseReportFlags(experiment, flags)),
    );
    results.close();
    expect(JSON.stringify(plain)).not.toMatch(/--out/);
    expect(detailed).toEqual({
      text: expect.stringContaining('max CDF gap'),
      hints: [expect.stringContaining('--out')],
    });
    expect(kept.hints).toEqual([]);
  });

  it('have the same conclusion in the terminal and in the window', async () => {
    const { conclusions } = await completeOutcome();
    const results = ResultsFile.open(file, experiment, { text, versions: {}, machine: {} });
    const outcome = { points: summarizeExperiment(experiment, results, 0), reference: 0 };
    const [answer] = formatExperiment(experiment, results, outcome, { showsDetails: false }).text.split(
      '\n\n',
    );
    results.close();
    expect(answer.replaceAll('\n', ' ')).toBe(conclusions.election.join(' '));
  });

  it('are compared with the first configuration, or with the requested one', async () => {
    const first = await completeOutcome();
    const second = await completeOutcome(1);
    const larger = [first, second].map(({ reference, points }) => [
      reference,
      ...points.map(({ figures }) => figures['election']?.comparison?.larger ?? null),
    ]);
    expect(larger).toEqual([
      [0, null, expect.any(Number)],
      [1, expect.closeTo(1 - Number(larger[0]?.[2]), 9), null],
    ]);
  });

  it('list the trials from which their metrics are computed', async () => {
    const results = ResultsFile.open(file, experiment, { text, versions: {}, machine: {} });
    results.finish([5, 0]);
    results.close();
    const [few, all] = await queryHandlers.trials(root, { id: ID, measures: ['election'] });
    const { points } = await queryHandlers.outcome(root, { id: ID });
    expect([few, all].map((one) => [one?.total, one?.trials.length])).toEqual([
      [5, 5],
      [8, 8],
    ]);
    expect(points.map(({ trials }) => trials)).toEqual([5, 8]);
  });

  it.each(['../secret/x', 'crashes', 'a/b/c/d', 'crashes/..', '/etc/passwd'])(
    'cannot have the id %s',
    (id) => {
      expect(() => getResultsFolder(root, id)).toThrow(/is not a valid results id/);
    },
  );
});

describe('the SQL shown with an experiment chart', () => {
  it('returns the data that the chart shows', async () => {
    const [trials] = await queryHandlers.trials(root, { id: ID, measures: ['election'] });
    const values = trials?.values['election'] ?? [];
    const shares = ask(buildDistributionsSql('election', true)).filter(
      ({ parameters }) => parameters === '{"nodes":3}',
    );
    expect(shares.map(({ value, share }) => ({ value, share }))).toEqual(
      cdfFromValues(values.flatMap((value) => value ?? [])),
    );
    const box = computeBoxPlot(createSample(values.flatMap((value) => value ?? [])));
    expect(ask(buildBoxPlotSql('election', true))[0]).toMatchObject({
      quarter: box?.quarter,
      median: box?.median,
      three_quarters: box?.threeQuarters,
    });
    const slowest = Math.max(...values.map((value) => value ?? 0));
    expect(ask(buildTrialsSql('election', 0))[0]).toMatchObject({ value: slowest, seed: expect.any(Number) });
    const parts = ['detection', 'campaign', 'firstCommit'];
    const [drawn] = await queryHandlers.trials(root, { id: ID, measures: parts });
    expect(ask(buildElectionPhasesSql(parts, 0, [2, 4]))).toEqual(
      [2, 4].map((trial) => ({
        trial,
        ...Object.fromEntries(parts.map((part) => [part, drawn?.values[part]?.[trial - 1]])),
      })),
    );
  });
});

describe('a box plot with timed-out trials', () => {
  it.each([
    [true, [100, 300, 400]],
    [false, [100, null, null]],
  ])('has the same quartiles in its SQL as in the chart (censored: %s)', (isCensored, quartiles) => {
    const database = openDatabase(':memory:');
    database.exec(`CREATE TABLE point (point, parameters, trials); INSERT INTO point VALUES (0, '{}', 7);
      CREATE TABLE value (point, trial, measure, value, at_least);
      INSERT INTO value SELECT 0, key + 1, 'election', abs(value), value < 0
      FROM json_each('[0, 100, -150, -160, 300, 400, 500, 1]')`);
    const select = (statistic?: string) =>
      database.prepare(buildBoxPlotSql('election', isCensored, statistic)).get();
    const [quarter, median, three_quarters] = quartiles;
    expect(select()).toMatchObject({ count: 7, quarter, median, three_quarters });
    for (const [name, value] of Object.entries({ p25: 100, mean: null, max: null, share: 6 / 7 }))
      expect(select(name)).toHaveProperty(name, value);
    database.close();
    const box = computeBoxPlot(createSample([0, 100, 300, 400, 500], [150, 160], isCensored));
    expect([box.quarter, box.median, box.threeQuarters]).toEqual(quartiles.map((value) => value ?? Infinity));
  });
});

describe('the SQL shown with a chart of a run', () => {
  it('does not truncate the rate for buckets of whole seconds', () => {
    const database = openDatabase(':memory:');
    database.exec(`CREATE TABLE operation (due_ns INTEGER, completed_ns INTEGER, outcome);
      INSERT INTO operation VALUES (0, 1000000, 'ok'), (0, 2000000, 'ok'), (0, 3000000, 'ok')`);
    const [row] = database.prepare(buildOperationsSql(2e9)).all();
    database.close();
    expect(row).toMatchObject({ acknowledged: 3, per_second: 1.5 });
  });

  it('returns the data that the chart shows', async () => {
    const trace = await queryHandlers.trace(root, { id: ID, point: 0, trial: 1 });
    expect(existsSync(trace)).toBe(true);
    const opened = openTrace(trace);
    const { durationNs } = opened.query('info', {});
    const { elections } = opened.query('elections', {});
    const bucketNs = 100_000_000;
    const buckets = Math.ceil(durationNs / bucketNs);
    const whole = { fromNs: 0, toNs: buckets * bucketNs, buckets };
    const drawn = opened
      .query('operationBuckets', whole)
      .buckets.filter(({ acknowledged }) => acknowledged > 0);
    const clients = {
      measures: opened.query('clientMeasures', {}),
      latencies: opened.query('latencies', {}),
    };
    const data = { measuredEndNs: Number.MAX_SAFE_INTEGER, clients };
    const { classes } = clients.latencies.writes;
    const largest = classes.at(-1)?.toMs ?? 0;
    const { operation } = opened.query('operationTaking', { fromNs: 0, toNs: largest * 1e6, isRead: false });
    opened.close();

    expect(ask(ELECTIONS_SQL, trace).map((row) => [row['leader'], row['detection_ms']])).toEqual(
      elections.map(({ leader, detectionMs }) => [leader, detectionMs]),
    );
    expect(ask(buildOperationsSql(bucketNs), trace)).toEqual(
      drawn.map(({ fromNs, acknowledged, p50Ms, p99Ms, maxMs }) => ({
        from_s: fromNs / 1e9,
        acknowledged,
        per_second: acknowledged / (bucketNs / 1e9),
        p50_ms: p50Ms,
        p99_ms: p99Ms,
        longest_ms: maxMs,
      })),
    );
    const took = ask(buildDistributionSql('operation', data), trace);
    expect(classes.reduce((sum, { count }) => sum + count, 0)).toBe(took.length);
    // The upper bound of a histogram bucket is at most 4.5% higher than any value in the bucket.
    const longestMs = Number(took.at(-1)?.['ms']);
    expect(longestMs).toBeLessThanOrEqual(largest);
    expect(longestMs).toBeGreaterThan(largest / 1.045);
    expect(((operation?.completedNs ?? 0) - (operation?.dueNs ?? 0)) / 1e6).toBeCloseTo(longestMs, 9);
    for (const part of ['election', 'detection', 'campaign', 'firstCommit', 'downtime'] as const)
      expect(ask(buildDistributionSql(part, data), trace)).toHaveLength(
        elections.filter(({ previousLeader }) => previousLeader !== null).length,
      );
  });
});
