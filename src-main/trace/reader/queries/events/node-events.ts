/** Reads the events of one kind on one node. */
import type { NodeId } from '../../../../consensus/replica.ts';
import type { EventKind, EventOf, Nanoseconds } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, parseEventRow, type EventRow } from '../../rows.ts';
import { getTraceEndNs } from '../state-at.ts';

/**
 * A time range on one node. It is half-open, because a node can remove an entry and process its replacement
 * at the same timestamp.
 */
export interface NodeSpan {
  readonly node: NodeId;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds | null;
}

const EVENTS = `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_kind
  WHERE kind = ? AND at_ns >= ? AND at_ns < ? AND source = ?`;
/** The order of the SQL index. Any other would make SQLite scan ahead for another match, which may not exist. */
const IN_ORDER = 'ORDER BY at_ns, key';

/** Returns the first event that matches an SQL condition. */
export function findNodeEvent<Kind extends EventKind>(
  trace: QueryableTrace,
  { node, fromNs, toNs }: NodeSpan,
  kind: Kind,
  where: string,
  values: readonly (number | string)[],
): EventOf<Kind> | undefined {
  const row = trace
    .statement(`${EVENTS} AND ${where} ${IN_ORDER} LIMIT 1`)
    .get(kind, fromNs, toNs ?? lastOf(trace, node) + 1, node, ...values) as EventRow | undefined;
  return row && (parseEventRow(row) as EventOf<Kind>);
}

export function readNodeEvents<Kind extends EventKind>(
  trace: QueryableTrace,
  { node, fromNs, toNs }: NodeSpan,
  kind: Kind,
): EventOf<Kind>[] {
  const rows = trace
    .statement(`${EVENTS} ${IN_ORDER}`)
    .all(kind, fromNs, toNs ?? lastOf(trace, node) + 1, node);
  return (rows as EventRow[]).map(parseEventRow) as EventOf<Kind>[];
}

/** Returns the time of a node's last event, which bounds searches. */
function lastOf(trace: QueryableTrace, node: NodeId): Nanoseconds {
  const last = trace
    .statement(
      'SELECT at_ns FROM event INDEXED BY event_by_id WHERE source = ? ORDER BY incarnation DESC, seq DESC LIMIT 1',
    )
    .pluck()
    .get(node) as Nanoseconds | undefined;
  return last ?? getTraceEndNs(trace);
}
