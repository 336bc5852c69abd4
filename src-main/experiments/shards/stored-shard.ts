/** Reads what a shard's results file says about the shard, and checks that shards belong together. */
import { existsSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import type { Revisions } from '../measures/revisions.ts';
import type { Corrections } from '../model/results.ts';
import { readCorrections } from '../corrections/corrections.ts';
import {
  assertResultsDatabase,
  experimentRunSettingsSchema,
  isEmptyDatabase,
  ResultsFileError,
  type ExperimentRunSettings,
} from '../trials/results-file.ts';
import { getResultsFilePath } from '../trials/results-location.ts';
import { parseLabVersion } from '../trials/results-tables.ts';
import { readRevisions } from '../corrections/stored-revisions.ts';

const rowSchema = z.object({
  title: z.string(),
  engine: z.string(),
  seed: z.number(),
  fingerprint: z.string(),
  versions: z.string(),
  finished_at: z.string().nullable(),
  asked: z.string().nullish(),
});

/** What all shards of one study have in common. */
interface StudyIdentity {
  readonly title: string;
  readonly engine: string;
  readonly seed: number;
  readonly fingerprint: string;
  /** The version of Quorum Lab. */
  readonly version: string;
}

export interface StoredResults extends StudyIdentity {
  readonly folder: string;
  readonly isFinished: boolean;
  /** What produced its trials. Undefined if it has none. */
  readonly revisions: Revisions | undefined;
  readonly corrections: Corrections | undefined;
  /** Undefined in older files. */
  readonly asked: ExperimentRunSettings | undefined;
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
      assertResultsDatabase(database);
      const row = rowSchema.parse(database.prepare('SELECT * FROM experiment').get());
      const { title, engine, seed, fingerprint, asked } = row;
      const hasTrials = database.prepare('SELECT 1 FROM trial').get() !== undefined;
      return {
        folder,
        title,
        engine,
        seed,
        fingerprint,
        version: parseLabVersion(row.versions),
        isFinished: row.finished_at !== null,
        revisions: hasTrials ? readRevisions(database) : undefined,
        corrections: readCorrections(database),
        asked: typeof asked === 'string' ? experimentRunSettingsSchema.parse(JSON.parse(asked)) : undefined,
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
  if (one.version !== other.version)
    return `another version of Quorum Lab (${one.version}, not ${other.version})`;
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
  return isFinished && asked !== undefined && describeSettingsDifference(asked, settings) === undefined;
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
