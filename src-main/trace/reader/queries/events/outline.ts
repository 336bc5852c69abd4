/** Pages through the significant events of a run (its outline), which are used to compare two runs. */
import {
  EventSequenceDigest,
  getEventComparisonKey,
  listComparedEventKinds,
} from '../../../model/queries/run-outline.ts';
import type { ComparedEvent } from '../../../model/queries/run-outline.ts';
import { formatEventId, parseEventId } from '../../../model/events.ts';
import type { EventId } from '../../../model/events.ts';
import type { QueryResult, QueryParams } from '../../../model/queries/queries.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, formatPlaceholders, parseEventRow } from '../../rows.ts';
import type { EventRow } from '../../rows.ts';
import { toEventDetail } from './event-rows.ts';

/**
 * Implements the `outline` query, which returns a page of the run's significant events. It streams the events
 * of one process in sequence order, so memory use does not depend on the length of the time range.
 */
export function querySignificantEvents(
  trace: QueryableTrace,
  params: QueryParams<'outline'>,
): QueryResult<'outline'> {
  const { source, scope, fromNs, limit } = params;
  const after = params.after === undefined ? undefined : parseEventId(params.after);
  const kinds = listComparedEventKinds(scope);
  const rows = trace.database
    .prepare(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_id
      WHERE source = ? AND (incarnation, seq) > (?, ?) AND at_ns >= ?
        AND kind IN (${formatPlaceholders(kinds)}) ORDER BY incarnation, seq`,
    )
    .iterate(source, after?.incarnation ?? 0, after?.seq ?? 0, fromNs, ...kinds) as Iterable<EventRow>;
  const digest = new EventSequenceDigest();
  const steps: ComparedEvent[] = [];
  let count = 0;
  let last: EventId | null = null;
  let more = false;
  for (const row of rows) {
    const event = parseEventRow(row);
    const key = getEventComparisonKey(event, scope);
    if (key === undefined) continue;
    if (count === limit) {
      more = true;
      break;
    }
    count++;
    digest.add(key);
    last = formatEventId(event);
    if (params.steps) steps.push({ id: last, atNs: event.atNs, key, text: toEventDetail(trace, event).text });
  }
  return { count, digest: digest.text, last, more, steps };
}
