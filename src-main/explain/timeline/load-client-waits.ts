/** Loads the times in which clients waited without an answer, for the Timeline's clients row. */
import { getLeaderlessTimeMs } from '../../trace/model/elections/leaderless-periods.ts';
import type { LongestWait } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import type { OperationBucket } from '../../trace/model/queries/timeline-rows.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { getElectionEndNs } from '../drawing/spans.ts';
import { formatWait, isWaitLikeOutage } from '../wording/client-wait.ts';

export interface ClientWait extends TimeInterval {
  readonly text: string;
}

/** A shorter wait is normal, and is shown only if it overlaps an election. */
const WAIT_NS_MIN = 150e6;
const SILENT_BUCKETS_MIN = 3;
/** The loaded range has no room for more labels. */
const WAITS_MAX = 24;

/** Returns the longest wait in each time range without acknowledgements. The buckets only say where to look. */
export async function loadClientWaits(
  query: TraceQueryFunction,
  buckets: readonly OperationBucket[],
  elections: readonly ElectionRow[],
): Promise<ClientWait[]> {
  const silences = listSilences(buckets)
    .sort((a, b) => b.toNs - b.fromNs - (a.toNs - a.fromNs))
    .slice(0, WAITS_MAX);
  const impacts = await Promise.all(silences.map((silence) => query('clientImpact', silence)));
  return impacts.flatMap(({ longestWait }) => (longestWait ? labelWait(longestWait, elections) : []));
}

/** Returns the runs of consecutive buckets in which no operation was acknowledged. */
function listSilences(buckets: readonly OperationBucket[]): TimeInterval[] {
  const runs: OperationBucket[][] = [[]];
  for (const bucket of buckets)
    if (bucket.acknowledged === 0) runs.at(-1)?.push(bucket);
    else runs.push([]);
  return runs
    .filter(({ length }) => length >= SILENT_BUCKETS_MIN)
    .map((run) => ({ fromNs: run[0]?.fromNs ?? 0, toNs: run.at(-1)?.toNs ?? 0 }));
}

/** The label has no length if it would repeat that of the failover. */
function labelWait(wait: LongestWait, elections: readonly ElectionRow[]): ClientWait[] {
  const { fromNs, toNs, waitedNs } = wait;
  const election = elections.findLast((row) => row.startedNs < toNs && getElectionEndNs(row) > fromNs);
  if (election === undefined && waitedNs < WAIT_NS_MIN) return [];
  const isRepeated =
    election !== undefined && isWaitLikeOutage(waitedNs / 1e6, getLeaderlessTimeMs(election));
  return [{ fromNs, toNs, text: isRepeated ? 'clients waited' : `clients waited ${formatWait(wait)}` }];
}
