/**
 * Computes the client downtime and the number of recovered slots for basic Paxos. For other protocols these
 * metrics are derived from elections. Basic Paxos has no elections, so downtime is measured from the last
 * fault, and recovered slots are counted from `accept` events.
 */
import type { Nanoseconds } from '../../../model/events.ts';
import type { ConsensusCosts } from '../../../model/queries/run-metrics.ts';
import { IS_ANSWERED } from '../../../model/state/answers.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { queryClientImpact } from '../clients/client-impact.ts';

export function computeBasicPaxosCosts(
  trace: QueryableTrace,
  endNs: Nanoseconds,
): Pick<ConsensusCosts, 'downtimeMs' | 'slotsRecovered' | 'noOps'> {
  return { downtimeMs: downtime(trace, endNs), slotsRecovered: adopted(trace, endNs), noOps: 0 };
}

/** Returns the clients' longest wait between the last fault and the first answer to a later operation, in milliseconds. */
function downtime(trace: QueryableTrace, endNs: Nanoseconds): number | null {
  const faultNs = trace
    .statement(
      `SELECT max(at_ns) FROM event INDEXED BY event_by_kind WHERE kind = 'fault-started' AND at_ns <= ?`,
    )
    .pluck()
    .get(endNs) as Nanoseconds | null;
  if (faultNs === null) return null;
  const servedNs = trace
    .statement(
      `SELECT min(completed_ns) FROM operation INDEXED BY operation_by_completion
      WHERE completed_ns >= @faultNs AND completed_ns <= @endNs AND ${IS_ANSWERED} AND invoked_ns >= @faultNs`,
    )
    .pluck()
    .get({ faultNs, endNs }) as Nanoseconds | null;
  if (servedNs === null) return null;
  const { unanswered } = queryClientImpact(trace, { fromNs: faultNs, toNs: servedNs });
  return unanswered && unanswered.waitedNs / 1e6;
}

/** Counts the slots in which a node re-proposed another node's value. */
function adopted(trace: QueryableTrace, endNs: Nanoseconds): number {
  return trace
    .statement(
      `SELECT coalesce(sum((body ->> '$.last') - (body ->> '$.first') + 1), 0)
      FROM event INDEXED BY event_by_kind
      WHERE kind = 'accept' AND at_ns <= ? AND body ->> '$.ballot' > term AND source = 'n' || ((body ->> '$.ballot') % 100)`,
    )
    .pluck()
    .get(endNs) as number;
}
