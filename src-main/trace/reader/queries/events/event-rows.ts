/** Looks up single events and adds their descriptions. */
import { describeEvent } from '../../../wording/describe.ts';
import { formatEventId, parseEventId } from '../../../model/events.ts';
import type { EventId, EventOf, TraceEvent } from '../../../model/events.ts';
import type { EventDetail } from '../../../model/queries/rows.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, parseEventRow } from '../../rows.ts';
import type { EventRow } from '../../rows.ts';
import { toDisplayNames } from '../../../model/display-names.ts';

export function toEventDetail(trace: QueryableTrace, event: TraceEvent): EventDetail {
  const { protocol, displayNames } = trace;
  return {
    id: formatEventId(event),
    event,
    text: describeEvent(toDisplayNames(event, displayNames), protocol, {
      findFault: (id) => toDisplayNames(findFaultStart(trace, id), displayNames),
      findCause: (id) => readEvent(trace, id),
    }),
  };
}

export function findEvent(trace: QueryableTrace, id: EventId): EventDetail | null {
  const event = readEvent(trace, id);
  return event === undefined ? null : toEventDetail(trace, event);
}

function findFaultStart(trace: QueryableTrace, fault: string): EventOf<'fault-started'> | undefined {
  const id = trace.statement('SELECT event FROM fault WHERE id = ?').pluck().get(fault);
  const event = typeof id === 'string' ? readEvent(trace, id) : undefined;
  return event?.kind === 'fault-started' ? event : undefined;
}

export function readEvent(trace: QueryableTrace, id: EventId): TraceEvent | undefined {
  const parts = parseEventId(id);
  if (parts === undefined) return undefined;
  const row = trace
    .statement(`SELECT ${EVENT_COLUMNS} FROM event WHERE source = ? AND incarnation = ? AND seq = ?`)
    .get(parts.source, parts.incarnation, parts.seq) as EventRow | undefined;
  return row && parseEventRow(row);
}
