/** Reads the elections for every view and result. */
import { getLeaderlessTimeMs } from '../../model/elections/leaderless-periods.ts';
import type { ElectionRow } from '../../model/queries/rows.ts';
import { getDiscardedRangeEndNs } from '../discarded-range.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { readElections } from '../rows.ts';
import { queryClientImpact } from './clients/client-impact.ts';

export const ELECTIONS_MAX = 100_000;
/** Clients need a retry or two to find a new leader, so a wait that is longer by less than this is not examined. */
const RETRIES_MS = 250;

export function queryElections(trace: QueryableTrace): { elections: ElectionRow[] } {
  const discardedNs = getDiscardedRangeEndNs(trace.database);
  const elections = readElections(trace.database, ELECTIONS_MAX).map((row) =>
    row.startedNs < discardedNs ? row : { ...row, downtimeMs: limitWaitMs(trace, row) },
  );
  return { elections };
}

/**
 * The stored wait covers all the time between two answers. With few operations, that can include a write that was
 * sent long after the failover, and that waited for another reason. Returns null if no client waited for the failover.
 */
function limitWaitMs(trace: QueryableTrace, election: ElectionRow): number | null {
  const { downtimeMs, startedNs } = election;
  const failoverMs = getLeaderlessTimeMs(election);
  if (downtimeMs === null || downtimeMs <= failoverMs + RETRIES_MS) return downtimeMs;
  const failover = { fromNs: startedNs, toNs: startedNs + Math.round(failoverMs * 1e6) + 1 };
  const { unanswered } = queryClientImpact(trace, failover);
  if (unanswered === null) return null;
  // The query does not follow a wait into the shutdown.
  return unanswered.isOpen ? downtimeMs : Math.min(downtimeMs, unanswered.waitedNs / 1e6);
}
