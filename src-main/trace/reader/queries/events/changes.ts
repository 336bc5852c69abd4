/** Pages through the state-changing events of a run, in order. */
import { EVENT_KINDS, formatEventId, parseEventId } from '../../../model/events.ts';
import type { QueryResult, QueryParams } from '../../../model/queries/queries.ts';
import { isStateChange } from '../../../model/state/reducer.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, parseEventRow, ORDER_BY_TIME, type EventRow } from '../../rows.ts';

const KINDS = EVENT_KINDS.filter(isStateChange)
  .map((kind) => `'${kind}'`)
  .join(', ');
const BEFORE_ALL = { source: '', incarnation: 0, seq: 0 };

export function queryStateChanges(
  trace: QueryableTrace,
  params: QueryParams<'changes'>,
): QueryResult<'changes'> {
  const { after, toNs, limit } = params;
  const fromNs = after?.atNs ?? 0;
  const { source, incarnation, seq } = (after && parseEventId(after.id)) ?? BEFORE_ALL;
  const rows = trace
    .statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_time
      WHERE at_ns >= ? AND at_ns < ? AND kind IN (${KINDS})
        AND (at_ns > ? OR (source, incarnation, seq) > (?, ?, ?)) ${ORDER_BY_TIME} LIMIT ?`,
    )
    .all(fromNs, toNs, fromNs, source, incarnation, seq, limit) as EventRow[];
  const events = rows.map((row) => parseEventRow(row));
  const last = events.at(-1);
  return {
    events,
    next: last === undefined || events.length < limit ? null : { id: formatEventId(last), atNs: last.atNs },
  };
}
