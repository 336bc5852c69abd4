/** Looks up single events and adds their descriptions. */
import { describeEvent } from '../../../wording/describe.ts';
import { formatEventId, parseEventId } from '../../../model/events.ts';
import type { EventId, TraceEvent } from '../../../model/events.ts';
import type { EventDetail } from '../../../model/queries/rows.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, parseEventRow } from '../../rows.ts';
import type { EventRow } from '../../rows.ts';
import { toDisplayNames } from '../../../model/display-names.ts';

export function toEventDetail({ protocol, displayNames }: QueryableTrace, event: TraceEvent): EventDetail {
  return {
    id: formatEventId(event),
    event,
    text: describeEvent(toDisplayNames(event, displayNames), protocol),
  };
}

export function findEvent(trace: QueryableTrace, id: EventId): EventDetail | null {
  const parts = parseEventId(id);
  if (parts === undefined) return null;
  const row = trace
    .statement(`SELECT ${EVENT_COLUMNS} FROM event WHERE source = ? AND incarnation = ? AND seq = ?`)
    .get(parts.source, parts.incarnation, parts.seq) as EventRow | undefined;
  return row === undefined ? null : toEventDetail(trace, parseEventRow(row));
}
