import type { OperationId } from '../../../../consensus/replica.ts';
import type { Nanoseconds, TraceEvent } from '../../../model/events.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, ORDER_BY_TIME, parseEventRow, type EventRow } from '../../rows.ts';

/** Returns the events that refer to the operation, in order. */
export function readOperationEvents(
  trace: QueryableTrace,
  id: OperationId,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  limit: number,
): TraceEvent[] {
  const named = JSON.stringify(id);
  const rows = trace
    .statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_kind
      WHERE kind IN ('invoke', 'request', 'reads', 'answer', 'complete', 'append', 'accept', 'revealed') AND at_ns >= ? AND at_ns <= ?
        AND instr(body, ?) > 0 ${ORDER_BY_TIME} LIMIT ?`,
    )
    .all(fromNs, toNs, named, limit) as EventRow[];
  // The id may also appear elsewhere in a body, such as in a key or value.
  return rows.map(parseEventRow).filter((event) => {
    if (event.kind === 'append' || event.kind === 'accept' || event.kind === 'revealed')
      return event.entries?.some((entry) => entry.id === id) ?? false;
    if (event.kind === 'reads') return event.ids.includes(id);
    return 'operation' in event && event.operation === id;
  });
}
