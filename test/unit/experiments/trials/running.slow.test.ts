import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { runTrialPool } from '../../../../src-main/experiments/trials/worker-pool.ts';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { hashExperimentInputs } from '../../../../src-main/experiments/trials/fingerprint.ts';
import { chooseResultsFolder } from '../../../../src-main/experiments/trials/results-location.ts';
import { ResultsFile } from '../../../../src-main/experiments/trials/results-file.ts';
import { runExperiment } from '../../../../src-main/experiments/trials/run-experiment.ts';
import {
  recordSimulatedTrial,
  runSimulatedTrial,
} from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { summarizeExperiment } from '../../../../src-main/experiments/trials/summary.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';

const text = `format: quorum-lab/experiment
version: 1
title: Crashes
scenario:
  cluster: { nodes: <nodes>, profile: raft-paper }
  workload: { clients: 2, pause: 2ms to 12ms }
  steps: [{ after: 100ms to 200ms, kill: leader }, { wait: leader elected }, { after: 100ms, end: run }]
grid: { nodes: [3, 5] }
trials: 20
quantiles: [50, 90]
measures: [election, detection, campaign, firstCommit, downtime, splitVotes]
`;
const HEAD = { text, versions: {}, machine: {} };

let folder: string;
beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-trials-'))));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const file = () => path.join(folder, 'crashes.yaml');
const experiment = () => parseExperiment(file(), text);

/**
 * Runs the experiment, aborting it after `stopAfter` progress reports, and returns its progress and summary.
 */
async function run(name: string, threads: number, stopAfter = Infinity) {
  const out = path.join(folder, name);
  const results = ResultsFile.open(path.join(out, 'results.db'), experiment(), HEAD);
  const ended = new AbortController();
  let ran = 0;
  try {
    const plan = { experiment: experiment(), results, folder: out, threads };
    const isWhole = await runExperiment({
      ...plan,
      signal: ended.signal,
      progress: () => {
        if (++ran >= stopAfter) ended.abort();
      },
    });
    return { isWhole, ran, done: results.done(0).size, points: summarizeExperiment(experiment(), results) };
  } finally {
    results.close();
  }
}

describe('a simulated trial', () => {
  it('gives the same result for the same seed, with or without a recorder', async () => {
    const key = { point: 1, number: 7 };
    const trial = await runSimulatedTrial(experiment(), key);
    expect(trial.readings['election']).toBeGreaterThan(70);
    expect(trial.failure).toBeNull();
    expect(await runSimulatedTrial(experiment(), key)).toEqual(trial);
    const trace = path.join(folder, 'one.qlab');
    expect(await recordSimulatedTrial(experiment(), key, trace)).toEqual(trial);
    const database = openDatabase(trace, { readonly: true });
    const [row] = database
      .prepare('SELECT detection_ms + campaign_ms AS ms FROM election WHERE lost_ns IS NOT NULL')
      .all() as { ms: number }[];
    database.close();
    expect(row?.ms).toBeCloseTo(Number(trial.readings['election']), 9);
  });
});

describe('running an experiment', () => {
  it('gives the same result for any number of threads, interrupted or not, and runs no trial twice', async () => {
    const whole = await run('whole', 1);
    expect(whole.isWhole).toBe(true);
    const first = await run('parts', 2, 2);
    expect(first.isWhole).toBe(false);
    expect(first.done).toBeLessThan(20);
    const second = await run('parts', 2);
    expect(second.isWhole).toBe(true);
    expect(second.ran).toBeLessThan(whole.ran);
    expect(second.points).toEqual(whole.points);
    expect((await run('parts', 2)).ran).toBe(0);
    expect(whole.points).toMatchObject([{ trials: 20, censored: 0, failed: 0 }, { trials: 20 }]);
    const { figures } = whole.points[0] ?? {};
    expect(figures?.['election']?.quantiles['p50']).toBeGreaterThan(100);
    expect(figures?.['downtime']?.quantiles['p50']).toBeGreaterThan(
      figures?.['election']?.quantiles['p50'] ?? 0,
    );
  });

  it('does not resume the results of another experiment, or a file of another kind', () => {
    const other = parseExperiment(
      file(),
      text.replace('title: Crashes', 'title: Others').replace('[3, 5]', '[3]'),
    );
    expect(() => ResultsFile.open(path.join(folder, 'whole', 'results.db'), other, HEAD)).toThrow(
      /contains results of another experiment, "Crashes" on the simulation engine, started at .* Choose another folder with --out/,
    );
    const text_ = path.join(folder, 'notes.db');
    writeFileSync(text_, 'bread, milk');
    expect(() => ResultsFile.open(text_, other, HEAD)).toThrow('notes.db is not an experiment results file');
  });

  it('does not write to the results of a newer version', () => {
    const later = path.join(folder, 'later', 'results.db');
    const experiment = parseExperiment(file(), text);
    ResultsFile.open(later, experiment, HEAD).close();
    const database = openDatabase(later);
    database.pragma('user_version = 4');
    database.close();
    expect(() => ResultsFile.open(later, experiment, HEAD)).toThrow(
      `${later} was written by a newer version of Quorum Lab (results version 4; this version supports 3). Update Quorum Lab`,
    );
  });
});

it('does not mix trials on in-memory disks with trials on real disks', () => {
  const by = (engine: string, disks: string) =>
    hashExperimentInputs(parseExperiment(file(), `${text}engine: ${engine}\ndisks: ${disks}\n`));
  expect(by('process', 'memory')).not.toBe(by('process', 'real'));
  expect(by('simulation', 'memory')).toBe(by('simulation', 'real'));
});

it('resumes after a rewording, and after an edit of the code only if there is no trial yet', async () => {
  const root = path.join(folder, 'edits');
  const stored = path.join(root, 'first', 'results.db');
  const editCode = () => openDatabase(stored).exec(`UPDATE experiment SET code = 'other'`).close();
  ResultsFile.open(stored, experiment(), HEAD).close();
  editCode();
  const reworded = parseExperiment(file(), text.replace('  cluster:', '  title: One crash\n  cluster:'));
  const results = ResultsFile.open(stored, reworded, HEAD);
  results.add([await runSimulatedTrial(reworded, { point: 0, number: 1 })]);
  results.close();
  expect(chooseResultsFolder(root, experiment()).folder).toBe(path.dirname(stored));
  editCode();
  expect(() => ResultsFile.open(stored, experiment(), HEAD)).toThrow('cannot be mixed with new trials');
  expect(chooseResultsFolder(root, experiment()).leftBehind?.change).toBe(
    'the code of Quorum Lab has changed',
  );
});

it('finds an interrupted run again, and reports it if it cannot be resumed', () => {
  const root = path.join(folder, 'interrupted');
  const left = path.join(root, '2026-01-01T00-00-00');
  ResultsFile.open(path.join(left, 'results.db'), experiment(), HEAD).close();
  expect(chooseResultsFolder(root, experiment())).toEqual({ folder: left, leftBehind: undefined });
  const changed = parseExperiment(file(), text.replace('clients: 2', 'clients: 3'));
  expect(chooseResultsFolder(root, changed).leftBehind?.folder).toBe(left);
  expect(chooseResultsFolder(root, changed).folder).not.toBe(left);
  const other = parseExperiment(
    file(),
    text.replace('title: Crashes', 'title: Others').replace('[3, 5]', '[3]'),
  );
  expect(chooseResultsFolder(root, other).leftBehind).toBeUndefined();
});

describe('the temporary files of a trial', () => {
  it('are removed if the threads are stopped during the trial', async () => {
    const temporary = path.join(folder, 'temporary');
    mkdirSync(temporary);
    for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
    try {
      const recorded = text.replace('[election,', '[redirections,');
      const numbers = Array.from({ length: 1_000 }, (_, at) => at + 1);
      const ended = new AbortController();
      const start = { experiment: parseExperiment(file(), recorded), folder };
      const crew = runTrialPool(
        start,
        [{ point: 0, numbers, record: false }],
        1,
        () => undefined,
        ended.signal,
      );
      const unfinished = () =>
        readdirSync(temporary, { recursive: true }).filter((name) => String(name).endsWith('.making'));
      await vi.waitFor(() => expect(unfinished()).not.toEqual([]), { timeout: 60_000, interval: 5 });
      ended.abort();
      await crew;
      expect(readdirSync(temporary)).toEqual([]);
    } finally {
      vi.unstubAllEnvs();
    }
  });
});

describe('a stopping rule', () => {
  it('stops once the median is precise enough, at the same trial for any number of threads', async () => {
    const rule = text.replace('trials: 20', 'trials: { atLeast: 10, atMost: 100, medianWithin: 0.3 }');
    const ruled = parseExperiment(file(), rule);
    const counts = [];
    for (const threads of [1, 2]) {
      const out = path.join(folder, `ruled-${threads}`);
      const results = ResultsFile.open(path.join(out, 'results.db'), ruled, HEAD);
      await runExperiment({ experiment: ruled, results, folder: out, threads });
      const points = summarizeExperiment(ruled, results);
      counts.push(results.counted);
      for (const { figures } of points) {
        const { medianFrom, medianTo, quantiles } = figures['election'] ?? {};
        const median = quantiles?.['p50'] ?? 0;
        expect(Math.max(median - (medianFrom ?? 0), (medianTo ?? 0) - median)).toBeLessThanOrEqual(
          0.3 * median,
        );
      }
      results.close();
    }
    expect(counts[0]).toEqual(counts[1]);
    expect(Math.min(...(counts[0] ?? []).map(Number))).toBeLessThan(100);
  });
});
