/**
 * Estimates fsyncs per command from intervals sampled across the run, so that the query stays fast for any
 * run length.
 */
import type { Nanoseconds } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import type { CommandCounter } from './command-count.ts';
import { IS_LOG_CHANGE_OR_WRITE } from './cost-sql.ts';

const SAMPLE_INTERVALS = 20;
/**
 * The maximum number of disk writes to read per sampled interval. If no interval has more, the whole run is
 * read and the result is exact.
 */
const WRITES_PER_INTERVAL = 2_500;

interface Interval {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

/**
 * Returns the number of fsyncs per command. In leader-based protocols, disk writes that store only a vote or
 * promise are excluded. In basic Paxos they are included, because every command needs its own promises.
 */
export function estimateFsyncsPerCommand(
  trace: QueryableTrace,
  startNs: Nanoseconds,
  endNs: Nanoseconds,
  commandsDone: CommandCounter,
  isLed: boolean,
): number | null {
  const writes = trace
    .statement(
      `SELECT count(*) FROM (
        SELECT kind, lag(kind) OVER (PARTITION BY source ORDER BY incarnation, seq) AS earlier
        FROM event INDEXED BY event_by_kind
        WHERE ${IS_LOG_CHANGE_OR_WRITE}
          AND at_ns >= ? AND at_ns < ?
      ) WHERE kind = 'persist-begun'${isLed ? " AND earlier <> 'persist-begun'" : ''}`,
    )
    .pluck();
  let syncs = 0;
  let done = 0;
  for (const { fromNs, toNs } of sampleIntervals(trace, startNs, endNs)) {
    syncs += writes.get(fromNs, toNs) as number;
    done += commandsDone(fromNs, toNs);
  }
  return done > 0 ? syncs / done : null;
}

/**
 * Returns the time intervals to sample. Adjacent intervals are merged, because a boundary could separate a
 * disk write from the event that it stores.
 */
function sampleIntervals(trace: QueryableTrace, startNs: Nanoseconds, endNs: Nanoseconds): Interval[] {
  const beyond = trace
    .statement(
      `SELECT at_ns FROM event INDEXED BY event_by_kind WHERE kind = 'persist-begun' AND at_ns >= ? AND at_ns < ?
      ORDER BY at_ns LIMIT 1 OFFSET ${WRITES_PER_INTERVAL}`,
    )
    .pluck();
  const borderNs = (at: number): Nanoseconds =>
    startNs + Math.floor(((endNs + 1 - startNs) * at) / SAMPLE_INTERVALS);
  const intervals: Interval[] = [];
  for (let at = 0; at < SAMPLE_INTERVALS; at++) {
    const [fromNs, nextNs] = [borderNs(at), borderNs(at + 1)];
    const toNs = (beyond.get(fromNs, nextNs) as Nanoseconds | undefined) ?? nextNs;
    const last = intervals.at(-1);
    if (last?.toNs === fromNs) intervals.splice(-1, 1, { fromNs: last.fromNs, toNs });
    else intervals.push({ fromNs, toNs });
  }
  return intervals;
}
