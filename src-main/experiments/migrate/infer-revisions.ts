/** Infers the revisions of the measures in results that do not store them. The numbers describe releases, and never change. */
import type { SqliteDatabase } from '../../trace/sqlite.ts';

type Revisions = Record<string, number>;

const OF_RANGES = ['unavailableShare', 'affectedRanges', 'medianRecovery', 'lastRecovery'];
const OF_FAILOVERS = [
  'leaderless',
  'election',
  'detection',
  'campaign',
  'outage',
  'messagesPerElection',
  'bytesPerElection',
  'messagesPerLeaderChange',
  'bytesPerLeaderChange',
];

/** The revisions of the release that added the hashes of the profiles. */
const WITH_PROFILES: Revisions = { splitVotes: 2, termsWithoutLeader: 2 };
/** The revisions of the release that added `trial.safety`. */
const WITH_SAFETY = { ...WITH_PROFILES, ...toRevisions(2, ['throughput', ...OF_RANGES, ...OF_FAILOVERS]) };
/** The revisions of the last release that did not store them. It added `trial.unmet_details`. */
export const LAST_UNSTORED_REVISIONS: Revisions = {
  ...WITH_SAFETY,
  unavailable: 2,
  ...toRevisions(3, [...OF_RANGES, ...OF_FAILOVERS]),
};

/**
 * Recognizes the release of the oldest trial by the fields that each release added.
 *
 * @param trials A query for the stored trials, with null in the columns that they lack.
 * @param settings The stored value of `experiment.asked`.
 */
export function inferRevisions(database: SqliteDatabase, trials: string, settings: object): Revisions {
  const isInEveryTrial = (column: string): boolean =>
    database.prepare(`SELECT 1 FROM (${trials}) WHERE ${column} IS NULL`).get() === undefined;
  // A merge adds `unmet_details` to older trials, but takes `builtIn` from their shard.
  if (isInEveryTrial('unmet_details') && 'builtIn' in settings) return LAST_UNSTORED_REVISIONS;
  if (isInEveryTrial('safety')) return WITH_SAFETY;
  return 'profiles' in settings ? WITH_PROFILES : {};
}

function toRevisions(revision: number, measures: readonly string[]): Revisions {
  return Object.fromEntries(measures.map((id) => [id, revision]));
}
