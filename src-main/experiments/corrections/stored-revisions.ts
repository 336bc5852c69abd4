/** Reads what produced the trials of a results file. Files of results version 1 do not store it. */
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { CURRENT_REVISIONS, revisionsSchema, type Revisions } from '../measures/revisions.ts';
import { FAILOVER_MEASURES, RANGE_MEASURES, toRevisions } from './known-corrections.ts';
import { hasColumn } from '../trials/results-tables.ts';

/** The revisions of the release that added the hashes of the profiles. */
const WITH_PROFILES: Revisions = { schedule: 3, measures: { splitVotes: 2, termsWithoutLeader: 2 } };
/** The revisions of the release that added `trial.safety`. */
const WITH_SAFETY: Revisions = {
  schedule: 3,
  measures: {
    ...WITH_PROFILES.measures,
    ...toRevisions(2, ['throughput', ...RANGE_MEASURES, ...FAILOVER_MEASURES]),
  },
};
/** The revisions of the last release that did not store them. It added `trial.unmet_details`. */
export const LAST_UNSTORED_REVISIONS: Revisions = {
  schedule: 4,
  measures: {
    ...WITH_SAFETY.measures,
    unavailable: 2,
    ...toRevisions(3, [...RANGE_MEASURES, ...FAILOVER_MEASURES]),
  },
};

export function readRevisions(database: SqliteDatabase): Revisions {
  if (database.prepare('SELECT 1 FROM trial').get() === undefined) return CURRENT_REVISIONS;
  const row = database.prepare('SELECT * FROM experiment').get() as Partial<Record<string, string | null>>;
  return row['revisions']
    ? revisionsSchema.parse(JSON.parse(row['revisions']))
    : inferRevisions(database, JSON.parse(row['asked'] ?? '{}') as object);
}

/** Recognizes the release of the oldest trial by the fields that each release added. */
function inferRevisions(database: SqliteDatabase, settings: object): Revisions {
  const isInEveryTrial = (column: string): boolean =>
    hasColumn(database, 'trial', column) &&
    database.prepare(`SELECT 1 FROM trial WHERE ${column} IS NULL`).get() === undefined;
  // A merge adds `unmet_details` to older trials, but takes `builtIn` from their shard.
  if (isInEveryTrial('unmet_details') && 'builtIn' in settings) return LAST_UNSTORED_REVISIONS;
  if (isInEveryTrial('safety')) return WITH_SAFETY;
  if ('profiles' in settings) return WITH_PROFILES;
  // The first release with schedule version 2 wrote the same fields as the one before it.
  return { schedule: hasColumn(database, 'point', 'system') ? 2 : 1, measures: {} };
}
