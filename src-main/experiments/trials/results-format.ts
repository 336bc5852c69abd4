/** What the writers and readers of a results file share: its identification, its version and its stored settings. */
import { z } from 'zod';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { upgradeResults } from '../migrate/upgrade-results.ts';
import { SHARDS_MAX } from './shard.ts';

/** The SQLite `application_id` that identifies a results file: `QLex` in ASCII. */
const APPLICATION_ID = 0x514c6578;
const VERSION = 3;

/**
 * The settings needed to resume an experiment: the number of trials per grid point, the indexes of the
 * selected grid points, and the quantiles and measures to report.
 */
export const experimentRunSettingsSchema = z.object({
  trials: z.union([
    z.number(),
    z.object({ atLeast: z.number(), atMost: z.number(), medianWithin: z.number() }),
  ]),
  chosen: z.array(z.number()),
  quantiles: z.array(z.number()),
  measures: z.array(z.string()),
  /** Set if the file contains only one shard. */
  shard: z.object({ index: z.int().min(1), count: z.int().min(1).max(SHARDS_MAX) }).optional(),
  /** For a shard: the name of the experiment on the command line, which the merge reports. */
  name: z.string().optional(),
  /** The number of shards, if the file was written by merging them. */
  mergedShards: z.number().optional(),
  /** A hash of each profile's options, by its name. */
  profiles: z.record(z.string(), z.string()),
  /** The name of the built-in experiment, or null for any other. */
  builtIn: z.string().nullable(),
  /** For What if: the names of the input files, and a hash of the model that the lab made of them. */
  input: z.object({ names: z.array(z.string()), hash: z.string() }).optional(),
});
export type ExperimentRunSettings = z.infer<typeof experimentRunSettingsSchema>;

/**
 * Thrown if the file is not a results file, belongs to another experiment, or is in use. The message says
 * what to do.
 */
export class ResultsFileError extends Error {}

export function markAsResults(database: SqliteDatabase): void {
  database.pragma(`application_id = ${APPLICATION_ID}`);
  database.pragma(`user_version = ${VERSION}`);
}

/** Lets a connection read results of any version. Throws if the database is not a results file, or is too new. */
export function prepareToReadResults(database: SqliteDatabase): void {
  if (isOldVersion(database)) upgradeResults(database);
}

/** Throws like {@link prepareToReadResults}. */
export function isOldVersion(database: SqliteDatabase): boolean {
  if (database.pragma('application_id', { simple: true }) !== APPLICATION_ID)
    throw new Error('it is a different kind of database');
  const version = Number(database.pragma('user_version', { simple: true }));
  if (version > VERSION)
    throw new ResultsFileError(
      `${database.name} was written by a newer version of Quorum Lab (results version ${version}; this version supports ${VERSION}). Update Quorum Lab, or choose another folder with --out.`,
    );
  return version < VERSION;
}

/** True for a new file, and for one whose writer was killed before it created the tables. */
export function isEmptyDatabase(database: SqliteDatabase): boolean {
  return (
    database.pragma('application_id', { simple: true }) === 0 &&
    database.prepare('SELECT count(*) FROM sqlite_schema').pluck().get() === 0
  );
}
