/**
 * Counts the round trips of a write by following its causal chain, which shows how many consecutive messages
 * were needed before the client got its reply.
 */
import { median } from '../../../../runtime/quantile.ts';
import { splitEventId } from '../../../model/events.ts';
import type { EventId, EventKind, Nanoseconds } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { CHAIN_START_KINDS, IS_ACKNOWLEDGED_WRITE } from './cost-sql.ts';

/**
 * Writes are sampled from this many intervals across the run. A sample is enough, because a stable leader
 * handles all writes in the same way.
 */
const SAMPLE_INTERVALS = 20;
const WRITES_PER_INTERVAL = 25;
/** The maximum number of replies to scan per interval, in case it has few writes. */
const ANSWERS_PER_INTERVAL = 5_000;
/** Limits the length of a causal chain, because an untrusted trace may contain a cycle. */
const CAUSES_MAX = 1_000;

interface Cause {
  readonly kind: EventKind;
  readonly cause: EventId | null;
}

/**
 * Returns the median number of round trips between servers per write. Reads that go through the log count as
 * writes. Returns null if no client got a reply.
 */
export function computeMedianRoundTrips(trace: QueryableTrace, endNs: Nanoseconds): number | null {
  const messages = median(
    [...answeredWrites(trace, endNs).values()].map((cause) => messagesBefore(trace, cause)),
  );
  return messages === null ? null : messages / 2;
}

/**
 * Samples acknowledged writes. Returns a map from the row key of each `answer` event (the reply to the
 * client) to the event that caused it.
 */
function answeredWrites(trace: QueryableTrace, endNs: Nanoseconds): Map<number, EventId | null> {
  const answers = trace.statement(
    `SELECT key, cause FROM (
      SELECT key, cause, body FROM event INDEXED BY event_by_kind
      WHERE kind = 'answer' AND at_ns >= ? AND at_ns <= ? ORDER BY at_ns LIMIT ${ANSWERS_PER_INTERVAL}
    ) WHERE ${IS_ACKNOWLEDGED_WRITE} LIMIT ${WRITES_PER_INTERVAL}`,
  );
  const found = new Map<number, EventId | null>();
  for (let interval = 0; interval < SAMPLE_INTERVALS; interval++) {
    const fromNs = Math.floor((endNs * interval) / SAMPLE_INTERVALS);
    for (const { key, cause } of answers.all(fromNs, endNs) as { key: number; cause: EventId | null }[])
      found.set(key, cause);
  }
  return found;
}

function messagesBefore(trace: QueryableTrace, cause: EventId | null): number {
  const event = trace.statement(
    `SELECT kind, cause FROM event WHERE source = ? AND incarnation = ? AND seq = ? AND kind NOT IN ${CHAIN_START_KINDS}`,
  );
  let messages = 0;
  let next = cause;
  for (let followed = 0; next !== null && followed < CAUSES_MAX; followed++) {
    const found = event.get(...splitEventId(next)) as Cause | undefined;
    if (found === undefined) break;
    if (found.kind === 'send') messages++;
    next = found.cause;
  }
  return messages;
}
