/**
 * In keyframes and lanes that earlier versions stored, a deposed leader leads its new term from its `term` event until
 * its `role` event. Queries use this lookup to correct them.
 */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../../model/events.ts';
import type { QueryableTrace } from '../queryable-trace.ts';

/** True if the leader left a known term between the two times, inclusive, and recorded no role since. */
export function isSteppingDown(
  trace: QueryableTrace,
  leader: NodeId,
  sinceNs: Nanoseconds,
  atNs: Nanoseconds,
): boolean {
  const statement = trace.statement(
    `SELECT kind = 'term' AND body ->> '$.from' > 0 FROM event INDEXED BY event_by_kind
    WHERE kind IN ('term', 'role') AND at_ns BETWEEN ? AND ? AND source = ? ORDER BY at_ns DESC, seq DESC LIMIT 1`,
  );
  return statement.pluck().get(sinceNs, atNs, leader) === 1;
}
