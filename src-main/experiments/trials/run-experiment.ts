/**
 * Runs an experiment's remaining trials, adds more if the results are not yet precise enough, and keeps the
 * traces of typical, outlying and failed trials.
 */
import path from 'node:path';
import { getCodeIdentity, readCodeIdentity } from './code-identity.ts';
import type { ResultsFile } from './results-file.ts';
import { ResultsFileError } from './results-format.ts';
import { runTrialPool } from './worker-pool.ts';
import { getMaxTrialCount, getMinTrialCount, type Experiment, type ExperimentOutline } from './experiment.ts';
import { selectTracesToKeep } from './outliers.ts';
import { removeTrace } from '../../trace/side-files.ts';
import { readAwakeMs } from '../../runtime/sleep/awake-clock.ts';
import { keepAwake } from '../../runtime/sleep/keep-awake.ts';
import { ignoreBusyFile } from '../../runtime/busy-files.ts';
import { runProcessTrial } from './process-trial.ts';
import type { TrialBatch } from './worker-messages.ts';
import { isTrialInShard, type Shard } from './shard.ts';
import { isMedianConfidenceIntervalNarrow } from './stop-rule.ts';
import { getTrialTracePath, needsEvaluation, type TrialKey, type TrialResult } from './trial.ts';

export interface ExperimentRunOptions<Study extends ExperimentOutline = Experiment> {
  readonly experiment: Study;
  readonly results: ResultsFile;
  /** The results folder, which also holds the traces. */
  readonly folder: string;
  /** The folder for the disks of nodes on real processes. Defaults to the results folder. */
  readonly diskFolder?: string | undefined;
  /**
   * The number of simulated trials to run in parallel. Trials on real processes run one at a time, because
   * they would disturb each other's timers.
   */
  readonly threads: number;
  /** Stops the experiment early. Completed trials are kept. */
  readonly signal?: AbortSignal;
  readonly progress?: (at: ExperimentProgress) => void;
}

export interface ExperimentProgress {
  readonly done: number;
  /**
   * The planned number of trials. It can grow if the experiment runs until its results are precise enough.
   */
  readonly wanted: number;
  readonly secondsLeft: number;
}

/**
 * Runs the remaining trials of one shard, and resolves to their total number, or to undefined if it was
 * stopped. The stop rule and the choice of traces depend on the other shards, so a shard runs its share of the
 * maximum number of trials and leaves both to the merge.
 */
export async function runShard(run: ExperimentRunOptions, shard: Shard): Promise<number | undefined> {
  const { experiment, results, signal } = run;
  const wanted = experiment.points.map((_, at) =>
    experiment.chosen.includes(at) ? getMaxTrialCount(experiment) : 0,
  );
  const missing = missingTrials(results, wanted).filter((key) => isTrialInShard(key, shard));
  const total = wanted.reduce(
    (sum, count, point) => sum + [...results.done(point)].filter((number) => number <= count).length,
    missing.length,
  );
  if (missing.length > 0) {
    results.reopen();
    await keepAwake(() => runTrials(run, missing, total));
  }
  if (signal?.aborted === true) return undefined;
  if (experiment.traces === 'none') await keepTraces(run, wanted);
  results.finish(wanted);
  return total;
}

/**
 * Resolves to true if the experiment completed, or false if it was stopped. Rejects if a trial cannot run at
 * all.
 */
export function runExperiment(run: ExperimentRunOptions): Promise<boolean> {
  return keepAwake(() => runUntilPrecise(run));
}

async function runUntilPrecise(run: ExperimentRunOptions): Promise<boolean> {
  const { experiment, results, signal } = run;
  const isStopped = (): boolean => signal?.aborted === true;
  const wanted = experiment.points.map((_, at) =>
    experiment.chosen.includes(at) ? getMinTrialCount(experiment) : 0,
  );
  for (;;) {
    const missing = missingTrials(results, wanted);
    if (missing.length > 0) {
      results.reopen();
      await runTrials(
        run,
        missing,
        wanted.reduce((sum, count) => sum + count, 0),
      );
    }
    if (isStopped()) return false;
    const grown = wanted.map((count, point) =>
      getNextTrialCount(experiment, count, () => results.read(point, count)),
    );
    if (grown.every((count, point) => count === wanted[point])) break;
    wanted.splice(0, wanted.length, ...grown);
  }
  await keepTraces(run, wanted);
  if (isStopped()) return false;
  results.finish(wanted);
  return true;
}

/** Returns the number of trials at which the stop rule ends a grid point, given its trials in order. */
export function countRequiredTrials(experiment: ExperimentOutline, trials: readonly TrialResult[]): number {
  let count = 0;
  let next = getMinTrialCount(experiment);
  while (next !== count) {
    count = next;
    next = getNextTrialCount(experiment, count, () => trials.slice(0, count));
  }
  return count;
}

/**
 * Trials run in stages. Returns the total number of trials to reach in the next stage: 50% more than now,
 * unless the primary measure is already precise enough. Precision is checked only between stages, so that
 * results do not depend on thread timing.
 *
 * @param read Returns the first `count` trials of the grid point.
 */
function getNextTrialCount(
  experiment: ExperimentOutline,
  count: number,
  read: () => readonly TrialResult[],
): number {
  const { trials, measures } = experiment;
  const most = getMaxTrialCount(experiment);
  if (typeof trials === 'number' || count >= most || count === 0) return count;
  const isEnough = isMedianConfidenceIntervalNarrow(read(), measures[0] ?? '', trials.medianWithin);
  return isEnough ? count : Math.min(most, Math.ceil(count * 1.5));
}

/**
 * Returns the trials that still have to run. They are interleaved across grid points, so that the average
 * speed so far is a good predictor of the remaining time.
 */
function missingTrials(results: ResultsFile, wanted: readonly number[]): TrialKey[] {
  const missing = wanted.flatMap((count, point) => {
    const done = results.done(point);
    return Array.from({ length: count }, (_, at) => ({ point, number: at + 1 })).filter(
      ({ number }) => !done.has(number),
    );
  });
  return missing.sort((one, other) => one.number - other.number || one.point - other.point);
}

async function runTrials(
  run: ExperimentRunOptions,
  missing: readonly TrialKey[],
  all: number,
): Promise<void> {
  const { experiment, results, folder, diskFolder, signal, progress } = run;
  const begunMs = readAwakeMs();
  let done = 0;
  const reportProgress = (count: number): void => {
    done += count;
    const secondsLeft = ((readAwakeMs() - begunMs) / 1000 / done) * (missing.length - done);
    progress?.({ done: all - missing.length + done, wanted: all, secondsLeft });
  };
  if (experiment.engine === 'simulation') {
    const batches = toBatches(experiment, missing, experiment.traces === 'all');
    await runBatches(run, batches, (some) => {
      results.add(some);
      reportProgress(some.length);
    });
    return;
  }
  for (const key of missing) {
    const result = await runProcessTrial(experiment, key, folder, signal, diskFolder).catch(
      (error: unknown) => {
        // Ctrl-C is also delivered to the node processes and kills any that are still starting, so errors after
        // an abort are expected and ignored.
        if (signal?.aborted !== true) throw error;
        return undefined;
      },
    );
    // Discard an interrupted trial.
    if (result === undefined || signal?.aborted === true) {
      removeTrace(path.join(folder, getTrialTracePath(key)));
      return;
    }
    assertCodeUnchanged(results);
    results.add([result]);
    reportProgress(1);
  }
}

/** The threads load the code when they start, so an edit after their first result cannot affect them. */
function runBatches(
  { experiment, results, folder, threads, signal }: ExperimentRunOptions,
  batches: readonly TrialBatch[],
  take: (results: readonly TrialResult[]) => void,
): Promise<void> {
  let isChecked = false;
  const checkAndTake = (some: readonly TrialResult[]): void => {
    if (!isChecked) assertCodeUnchanged(results);
    isChecked = true;
    take(some);
  };
  return runTrialPool({ experiment, folder }, batches, threads, checkAndTake, signal);
}

/** In a checkout, each new thread or node loads the sources as they are at that time. */
function assertCodeUnchanged({ file }: ResultsFile): void {
  if (readCodeIdentity() !== getCodeIdentity())
    throw new ResultsFileError(
      `The sources of Quorum Lab were edited while the experiment ran. ${file} has the trials from before the edit. Undo the edit to resume, or start a new run.`,
    );
}

const ORDER_TRIALS = 10;

/**
 * Groups trials into small batches. All trials in a batch use the same grid point (parameter combination).
 */
function toBatches({ points }: Experiment, keys: readonly TrialKey[], record: boolean): TrialBatch[] {
  // An evaluated trial can take seconds, so a batch of them would leave threads idle.
  const size = points.some(needsEvaluation) ? 1 : ORDER_TRIALS;
  const batches = new Map<string, { point: number; numbers: number[]; record: boolean }>();
  for (const { point, number } of keys) {
    const group = `${Math.floor(number / size)} ${point}`;
    const order = batches.get(group);
    if (order === undefined) batches.set(group, { point, numbers: [number], record });
    else order.numbers.push(number);
  }
  return [...batches.values()];
}

/**
 * Keeps only the traces of the selected trials. Simulated trials run without recording, so the selected ones
 * are run again to record them. On real processes every trial is recorded, so the unwanted traces are
 * deleted.
 */
export async function keepTraces(run: ExperimentRunOptions, wanted: readonly number[]): Promise<void> {
  const { experiment, results } = run;
  const keys = removeUnselectedTraces(run, wanted);
  if (experiment.engine !== 'simulation' || keys.length === 0) return;
  await runBatches(run, toBatches(experiment, keys, true), (recorded) => {
    for (const result of recorded) results.setTrace(result, result.trace);
  });
}

/** Deletes the traces that are not kept, and returns the selected trials that have none. */
export function removeUnselectedTraces(
  { experiment, results, folder }: ExperimentRunOptions<ExperimentOutline>,
  wanted: readonly number[],
): TrialKey[] {
  if (experiment.traces === 'all') return [];
  const keys: TrialKey[] = [];
  for (const [point, count] of wanted.entries()) {
    const trials = results.read(point, count);
    if (count === 0) continue;
    const kept = experiment.traces === 'none' ? [] : selectTracesToKeep(trials, experiment.measures[0] ?? '');
    for (const { number, trace } of trials) {
      const isKept = kept.includes(number);
      if (isKept && trace === null) keys.push({ point, number });
      if (isKept || trace === null) continue;
      ignoreBusyFile(() => {
        removeTrace(path.join(folder, trace));
        results.setTrace({ point, number }, null);
      });
    }
  }
  return keys;
}
