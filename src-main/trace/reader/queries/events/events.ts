import type { EventKind, Nanoseconds, SourceId } from '../../../model/events.ts';
import { OPERATOR_REQUEST_KINDS, NOTABLE_SNAPSHOT_STAGES } from '../../../model/notable.ts';
import type { EventFilter, QueryResult, QueryParams } from '../../../model/queries/queries.ts';
import type { EventDetail } from '../../../model/queries/rows.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import {
  EVENT_COLUMNS,
  ORDER_BY_TIME,
  ORDER_BY_TIME_DESC,
  formatPlaceholders,
  parseEventRow,
} from '../../rows.ts';
import type { EventRow } from '../../rows.ts';
import { toEventDetail, findEvent } from './event-rows.ts';
import { NO_CONDITION, buildEventConditions } from './filter.ts';
import type { EventKindCondition, SqlCondition } from './filter.ts';
import { splitIntoSearchSlices } from '../timeline/slices.ts';
import { getTraceEndNs } from '../state-at.ts';

const ROWS_MAX = 50_000;
/**
 * A time range counts as wide if it is longer than 1/WIDE_SHARE of the trace. A wide range contains too many
 * events to scan when only a few of them match the filter.
 */
const WIDE_SHARE = 20;
const MANY = 5_000;

interface Window {
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  newestFirst: boolean;
}

/** A subset of the events that can be read through a single SQL index. */
export interface IndexedEventQuery {
  index: 'event_by_time' | 'event_by_kind' | 'event_by_id' | 'event_by_cause';
  where: string;
  values: (string | number)[];
}

export function queryEvent(trace: QueryableTrace, { id }: QueryParams<'event'>): EventDetail | null {
  return findEvent(trace, id);
}

export function queryEvents(trace: QueryableTrace, params: QueryParams<'events'>): QueryResult<'events'> {
  const { fromNs, toNs, filter = {}, newestFirst = false } = params;
  const window = { fromNs, toNs, newestFirst };
  const limit = Math.min(params.limit, ROWS_MAX);
  const narrow = buildIndexedEventQueries(filter, false);
  if (filter.text !== undefined && filter.text !== '')
    return searchText(trace, narrow, window, limit, filter.text.toLowerCase());
  const selections = buildIndexedEventQueries(filter, (toNs - fromNs) * WIDE_SHARE > getTraceEndNs(trace));
  let total = 0;
  const rows: EventRow[] = [];
  for (const [at, selection] of selections.entries()) {
    const count = countOf(trace, selection, window);
    total += count;
    // If there are many matches, a plain scan finds the first ones quickly, so it is faster than a lookup
    // through the `message` table.
    const near = count > MANY ? (narrow[at] ?? selection) : selection;
    for (const row of readEventRows(trace, near, window, limit)) rows.push(row);
  }
  return {
    events: inOrder(rows, newestFirst)
      .slice(0, limit)
      .map((row) => toEventDetail(trace, parseEventRow(row))),
    total,
  };
}

/**
 * Splits a filter into one SQL selection per event kind, so that events of a rare kind can be found without
 * reading all the others.
 */
export function buildIndexedEventQueries(filter: EventFilter, wide: boolean): IndexedEventQuery[] {
  const { kinds, sources, term, notable, about, what } = filter;
  const parts: SqlCondition[] = [];
  if (sources !== undefined)
    parts.push({ sql: `source IN (${formatPlaceholders(sources)})`, values: sources });
  if (term !== undefined) parts.push({ sql: 'term = ?', values: [term] });
  if (about !== undefined)
    parts.push({ sql: `body ->> '$.about' IN (${formatPlaceholders(about)})`, values: about });
  if (what !== undefined)
    parts.push({ sql: `body ->> '$.what' IN (${formatPlaceholders(what)})`, values: what });
  const passing = buildEventConditions(filter, kinds && [...new Set<EventKind>(kinds)], wide);
  if (!isList(passing)) {
    if (passing.sql !== '') parts.push(passing);
    if (kinds === undefined) {
      const index = sources !== undefined && sources.every(isQuiet) ? 'event_by_id' : 'event_by_time';
      return [selection(index, parts)];
    }
  }
  const ofKinds: EventKindCondition[] = isList(passing)
    ? passing
    : [...new Set<EventKind>(kinds)].map((kind) => ({ kind, where: NO_CONDITION, index: 'event_by_kind' }));
  return ofKinds.map(({ kind, where, index }) =>
    selection(index, [
      { sql: 'kind = ?', values: [kind] },
      ...parts,
      ...(where.sql === '' ? [] : [where]),
      ...(notable === true ? notableWhere(kind).map((sql) => ({ sql, values: [] })) : []),
    ]),
  );
}

function selection(index: IndexedEventQuery['index'], parts: readonly SqlCondition[]): IndexedEventQuery {
  return {
    index,
    where: parts.map(({ sql }) => ` AND ${sql}`).join(''),
    values: parts.flatMap(({ values }) => values),
  };
}

function isList(passing: ReturnType<typeof buildEventConditions>): passing is EventKindCondition[] {
  return Array.isArray(passing);
}

/** Returns the SQL equivalent of `isNotable` for one kind. */
function notableWhere(kind: EventKind): string[] {
  switch (kind) {
    case 'role':
      return ["(body ->> '$.to' <> 'follower' OR body ->> '$.from' <> 'follower')"];
    case 'ballot':
      return ["body ->> '$.stage' = 'outbid'"];
    case 'snapshot':
      return [`body ->> '$.stage' IN (${quoted(NOTABLE_SNAPSHOT_STAGES)})`];
    case 'lease':
      return ["body ->> '$.held' = 0"];
    case 'refuse':
      return [`body ->> '$.what' IN (${quoted(OPERATOR_REQUEST_KINDS)})`];
    default:
      return [];
  }
}

function quoted(words: readonly string[]): string {
  return words.map((word) => `'${word}'`).join(', ');
}

/**
 * Returns true for event sources that record few events (the lab and the recorder). Their events are faster
 * to find by source than by time.
 */
function isQuiet(source: SourceId): boolean {
  return source === 'lab' || source === 'recorder';
}

function countOf(
  trace: QueryableTrace,
  { index, where, values }: IndexedEventQuery,
  { fromNs, toNs }: Window,
): number {
  return trace
    .statement(`SELECT count(*) FROM event INDEXED BY ${index} WHERE at_ns >= ? AND at_ns < ?${where}`)
    .pluck()
    .get(fromNs, toNs, ...values) as number;
}

export function readEventRows(
  trace: QueryableTrace,
  { index, where, values }: IndexedEventQuery,
  { fromNs, toNs, newestFirst }: Window,
  limit: number,
): Iterable<EventRow> {
  return trace.database
    .prepare(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY ${index} WHERE at_ns >= ? AND at_ns < ?${where}
      ${newestFirst ? ORDER_BY_TIME_DESC : ORDER_BY_TIME} LIMIT ?`,
    )
    .iterate(fromNs, toNs, ...values, limit) as Iterable<EventRow>;
}

/**
 * Searches the events for text until the time limit is reached. It must read every event, because
 * descriptions are not stored.
 */
function searchText(
  trace: QueryableTrace,
  selections: readonly IndexedEventQuery[],
  window: Window,
  limit: number,
  text: string,
): QueryResult<'events'> {
  const found: EventRow[] = [];
  let total = 0;
  let goOnNs: Nanoseconds | undefined;
  for (const slice of splitIntoSearchSlices(trace, window, window.newestFirst)) {
    const rows: EventRow[] = [];
    for (const selection of selections)
      for (const row of readEventRows(trace, selection, { ...window, ...slice }, -1))
        if (eventContainsText(trace, row, text)) rows.push(row);
    total += rows.length;
    found.push(...inOrder(rows, window.newestFirst).slice(0, limit - found.length));
    goOnNs = slice.goOnNs;
  }
  return {
    events: found.map((row) => toEventDetail(trace, parseEventRow(row))),
    total,
    ...(goOnNs === undefined ? {} : { goOnNs }),
  };
}

/** True if the event's body or description contains `text`, which must be lower case. */
export function eventContainsText(trace: QueryableTrace, row: EventRow, text: string): boolean {
  const event = parseEventRow(row);
  // The rest of this event is the same on every line, and contains common search words such as "log".
  if (event.kind === 'said') return String(event.text).toLowerCase().includes(text);
  return (
    row.body.toLowerCase().includes(text) || toEventDetail(trace, event).text.toLowerCase().includes(text)
  );
}

function inOrder(rows: EventRow[], newestFirst: boolean): EventRow[] {
  rows.sort(
    (a, b) =>
      a.at_ns - b.at_ns ||
      (a.source === b.source ? a.incarnation - b.incarnation || a.seq - b.seq : a.source < b.source ? -1 : 1),
  );
  return newestFirst ? rows.reverse() : rows;
}
