import type { Nanoseconds } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';

/** Counts the slots in which a node of basic Paxos re-proposed another node's value. */
export function countAdoptedSlots(trace: QueryableTrace, endNs: Nanoseconds): number {
  return trace
    .statement(
      `SELECT coalesce(sum((body ->> '$.last') - (body ->> '$.first') + 1), 0)
      FROM event INDEXED BY event_by_kind
      WHERE kind = 'accept' AND at_ns <= ? AND body ->> '$.ballot' > term AND source = 'n' || ((body ->> '$.ballot') % 100)`,
    )
    .pluck()
    .get(endNs) as number;
}
