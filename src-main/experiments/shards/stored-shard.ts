/** Reads what a shard's results file says about the shard, and checks that shards belong together. */
import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import {
  experimentRunSettingsSchema,
  isEmptyDatabase,
  prepareToReadResults,
  ResultsFileError,
  type ExperimentRunSettings,
} from '../trials/results-format.ts';
import { getResultsFilePath } from '../trials/results-location.ts';
import { readCorrections } from '../trials/results-tables.ts';

const rowSchema = z.object({
  title: z.string(),
  engine: z.string(),
  seed: z.number(),
  fingerprint: z.string(),
  finished_at: z.string().nullable(),
  asked: z.string(),
});

/** What all shards of one study have in common. */
interface StudyIdentity {
  readonly title: string;
  readonly engine: string;
  readonly seed: number;
  readonly fingerprint: string;
}

export interface StoredResults extends StudyIdentity {
  readonly folder: string;
  readonly isFinished: boolean;
  readonly isFromOtherCode: boolean;
  readonly asked: ExperimentRunSettings;
}

/**
 * Returns undefined if the folder has no results yet. Throws {@link ResultsFileError} if its results file
 * cannot be read.
 */
export function readStoredResults(folder: string): StoredResults | undefined {
  const file = getResultsFilePath(folder);
  if (!existsSync(file)) return undefined;
  try {
    const database = openDatabase(file, { readonly: true });
    try {
      if (isEmptyDatabase(database)) return undefined;
      prepareToReadResults(database);
      const row = rowSchema.parse(database.prepare('SELECT * FROM experiment').get());
      const { title, engine, seed, fingerprint, asked } = row;
      return {
        folder,
        title,
        engine,
        seed,
        fingerprint,
        isFinished: row.finished_at !== null,
        isFromOtherCode: readCorrections(database) !== undefined,
        asked: experimentRunSettingsSchema.parse(JSON.parse(asked)),
      };
    } finally {
      database.close();
    }
  } catch (error) {
    if (error instanceof ResultsFileError) throw error;
    throw new ResultsFileError(
      `${file} is not an experiment results file (${getErrorMessage(error)}). Remove it and run that part again.`,
      { cause: error },
    );
  }
}

/** Describes how the first study differs from the second, or returns undefined if they are the same. */
export function describeStudyDifference(one: StudyIdentity, other: StudyIdentity): string | undefined {
  if (one.title !== other.title) return `another experiment ("${one.title}", not "${other.title}")`;
  if (one.engine !== other.engine) return `another engine (${one.engine}, not ${other.engine})`;
  if (one.seed !== other.seed) return `another seed (${one.seed}, not ${other.seed})`;
  if (one.fingerprint !== other.fingerprint)
    return 'another grid, scenario, profile, system or list of measures';
  return undefined;
}

/** The settings that decide which trials a study runs and reports. */
type StudySettings = Pick<ExperimentRunSettings, 'trials' | 'quantiles'> & {
  readonly chosen: readonly number[];
};

/** True if the results are complete, and were last run with these settings. */
export function isFinishedWith({ isFinished, asked }: StoredResults, settings: StudySettings): boolean {
  return isFinished && describeSettingsDifference(asked, settings) === undefined;
}

/** Describes how the first settings differ from the second, or returns undefined if they are the same. */
export function describeSettingsDifference(one: StudySettings, other: StudySettings): string | undefined {
  if (!isDeepStrictEqual(one.chosen, other.chosen)) return 'another selection of grid points (--only)';
  if (!isDeepStrictEqual(one.trials, other.trials))
    return `another number of trials (${JSON.stringify(one.trials)}, not ${JSON.stringify(other.trials)})`;
  if (!isDeepStrictEqual(one.quantiles, other.quantiles))
    return `other quantiles (${one.quantiles.join(',')}, not ${other.quantiles.join(',')})`;
  return undefined;
}
