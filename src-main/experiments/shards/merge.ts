/** Joins the shards of an experiment into the results that a run in one piece gives. */
import { copyFileSync, existsSync, mkdirSync } from 'node:fs';
import path from 'node:path';
import { describeEnvironment } from '../../scenarios/header.ts';
import { removeTrace } from '../../trace/side-files.ts';
import { ExperimentResultsDatabase } from '../results/saved-results.ts';
import { findRecordedExperiment } from '../results/stored-experiment.ts';
import { readStoredOutline } from '../results/stored-outline.ts';
import { getMaxTrialCount, type ExperimentOutline } from '../trials/experiment.ts';
import { ResultsFile } from '../trials/results-file.ts';
import { ResultsFileError } from '../trials/results-format.ts';
import { getResultsFilePath } from '../trials/results-location.ts';
import {
  countRequiredTrials,
  keepTraces,
  removeUnselectedTraces,
  type ExperimentRunOptions,
} from '../trials/run-experiment.ts';
import { formatShard, isTrialInShard, type Shard } from '../trials/shard.ts';
import { getTrialTracePath, type TrialResult } from '../trials/trial.ts';
import {
  describeSettingsDifference,
  describeStudyDifference,
  readStoredResults,
  type StoredResults,
} from './stored-shard.ts';

type MergeOptions = ExperimentRunOptions<ExperimentOutline>;

interface StoredShard extends StoredResults {
  readonly shard: Shard;
}

/** The shards that a merge still needs. */
export interface ShardGaps {
  /** The number of shards in the whole study. */
  readonly count: number;
  /** The indexes of the shards that none of the folders contains. */
  readonly missing: readonly number[];
  /** The shards that were interrupted or are still running. */
  readonly incomplete: readonly Pick<StoredShard, 'shard' | 'folder'>[];
}

export interface ShardSet extends ShardGaps {
  /** The shards that were found, in order. */
  readonly shards: readonly [StoredShard, ...StoredShard[]];
  /** The folders that contain no results. */
  readonly empty: readonly string[];
}

/**
 * Reads the shards in these folders. Throws {@link ResultsFileError} if there are none, or if they do not
 * belong together.
 */
export function findShards(folders: readonly string[]): ShardSet {
  const found: StoredShard[] = [];
  const empty: string[] = [];
  for (const folder of new Set(folders)) {
    const stored = readStoredResults(folder);
    if (stored === undefined) empty.push(folder);
    else if (stored.asked.shard !== undefined) found.push({ ...stored, shard: stored.asked.shard });
    // A pattern such as `study/*` also matches the output of an earlier merge.
    else if (stored.asked.mergedShards === undefined)
      throw new ResultsFileError(`${folder} was not written with --shard. Leave it out.`);
  }
  const [first, ...others] = found.sort((one, other) => one.shard.index - other.shard.index);
  if (first === undefined)
    throw new ResultsFileError(
      `There is no shard in ${folders.join(', ')}. Give the folders that --shard I/N --out wrote to.`,
    );
  const outdated = found.find(({ isFromOtherCode }) => isFromOtherCode);
  if (outdated !== undefined)
    throw new ResultsFileError(
      `${outdated.folder} cannot be merged, because another version of Quorum Lab, or an edited one, ran its trials. Merge the shards with the version that ran them, or run ${formatShard(outdated.shard)} again in a new folder.`,
    );
  for (const other of others) assertSameStudy(other, first);
  for (const [at, other] of others.entries())
    if (found[at]?.shard.index === other.shard.index)
      throw new ResultsFileError(
        `${found[at].folder} and ${other.folder} both contain ${formatShard(other.shard)}. Leave one out.`,
      );
  const present = new Set(found.map(({ shard }) => shard.index));
  return {
    shards: [first, ...others],
    count: first.shard.count,
    missing: Array.from({ length: first.shard.count }, (_, at) => at + 1).filter((at) => !present.has(at)),
    incomplete: found.filter(({ isFinished }) => !isFinished),
    empty,
  };
}

function assertSameStudy(one: StoredShard, first: StoredShard): void {
  const difference =
    describeStudyDifference(one, first) ??
    describeSettingsDifference(one.asked, first.asked) ??
    (one.shard.count === first.shard.count
      ? undefined
      : `another number of shards (${one.shard.count}, not ${first.shard.count})`);
  if (difference !== undefined)
    throw new ResultsFileError(
      `${one.folder} cannot be merged with ${first.folder}: it has ${difference}. Run all shards with the same experiment and options.`,
    );
}

/**
 * Reads the experiment from a shard and opens the file for the merged results, which the caller must close. Throws
 * {@link ResultsFileError} if the folder contains other results.
 */
export function openMergedResults(
  { shards }: ShardSet,
  folder: string,
): { readonly experiment: ExperimentOutline; readonly results: ResultsFile } {
  const [first] = shards;
  const { fingerprint, asked, shard } = first;
  const [experiment, text] = readShard(
    first,
    (saved) => [readStoredOutline(saved), saved.head.text] as const,
  );
  const results = ResultsFile.openForMerge(getResultsFilePath(folder), experiment, {
    text,
    ...describeEnvironment(),
    fingerprint,
    profiles: asked.profiles,
    builtIn: asked.builtIn,
    mergedShards: shard.count,
  });
  return { experiment, results };
}

/**
 * Fills the results with the trials of a complete set of shards, replacing those of an earlier merge.
 * Resolves to false if it was stopped.
 */
export async function mergeShards({ shards }: ShardSet, run: MergeOptions): Promise<boolean> {
  const { experiment, results, folder, signal } = run;
  for (const key of results.clear()) removeTrace(path.join(folder, getTrialTracePath(key)));
  const counts = experiment.points.map((_, point) =>
    experiment.chosen.includes(point) ? mergeGridPoint(shards, run, point) : 0,
  );
  // Traces can be recorded only if the profiles still have the options that the trials ran with.
  const replayable =
    experiment.engine === 'simulation' ? readShard(shards[0], findRecordedExperiment) : undefined;
  if (replayable === undefined) removeUnselectedTraces(run, counts);
  else await keepTraces({ ...run, experiment: replayable }, counts);
  if (signal?.aborted === true) return false;
  if (experiment.engine === 'process' || experiment.traces === 'all')
    for (const [point, count] of counts.entries())
      for (const trial of results.read(point, count)) copyTrace(shards, run, trial);
  results.finish(counts);
  return true;
}

/** Adds the trials of one grid point, up to where the stop rule ends them, and returns their number. */
function mergeGridPoint(
  shards: readonly StoredShard[],
  { experiment, results }: MergeOptions,
  point: number,
): number {
  const most = getMaxTrialCount(experiment);
  const trials = shards
    .flatMap((stored) =>
      readShard(stored, (saved) => {
        const machines = saved.readMachines(point);
        return saved
          .read(point, most)
          .filter((trial) => isTrialInShard(trial, stored.shard))
          .map((trial) => ({
            ...trial,
            // The stored path is not trusted, because the traces that are not kept get deleted.
            trace: trial.trace === null ? null : getTrialTracePath(trial),
            origin: { shard: stored.shard.index, machine: machines.get(trial.number) ?? '{}' },
          }));
      }),
    )
    .sort((one, other) => one.number - other.number);
  if (trials.length !== most) {
    const gap = trials.findIndex(({ number }, at) => number !== at + 1);
    const key = { point, number: (gap === -1 ? trials.length : gap) + 1 };
    const owner = shards.find(({ shard }) => isTrialInShard(key, shard));
    throw new Error(
      `${owner?.folder} lacks trial ${key.number} of configuration ${point + 1}. Run that shard again.`,
    );
  }
  const count = countRequiredTrials(experiment, trials);
  results.add(trials.slice(0, count));
  return count;
}

/** A trace that was not copied along with its shard is recorded as not kept. */
function copyTrace(
  shards: readonly StoredShard[],
  { results, folder }: MergeOptions,
  trial: TrialResult,
): void {
  const owner = shards.find(({ shard }) => isTrialInShard(trial, shard));
  if (trial.trace === null || owner === undefined) return;
  const [from, to] = [path.join(owner.folder, trial.trace), path.join(folder, trial.trace)];
  if (!existsSync(from)) {
    results.setTrace(trial, null);
    return;
  }
  mkdirSync(path.dirname(to), { recursive: true });
  copyFileSync(from, to);
}

function readShard<T>({ folder }: StoredShard, read: (saved: ExperimentResultsDatabase) => T): T {
  const saved = new ExperimentResultsDatabase(getResultsFilePath(folder));
  try {
    return read(saved);
  } finally {
    saved.close();
  }
}
