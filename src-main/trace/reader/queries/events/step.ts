/**
 * Implements the `step` query: finds the next or previous event, election, fault or other item relative to
 * the timeline cursor.
 */
import { parseEventId } from '../../../model/events.ts';
import type { EventId, EventKind, Nanoseconds } from '../../../model/events.ts';
import { isLeaderlessProtocol } from '../../../model/protocols/protocols.ts';
import type {
  EventFilter,
  TimelineStepResult,
  QueryResult,
  QueryParams,
} from '../../../model/queries/queries.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { EVENT_COLUMNS, ORDER_BY_TIME, ORDER_BY_TIME_DESC, parseEventRow } from '../../rows.ts';
import type { EventRow, TracePosition } from '../../rows.ts';
import { toEventDetail, findEvent } from './event-rows.ts';
import { eventContainsText, readEventRows, buildIndexedEventQueries } from './events.ts';
import type { IndexedEventQuery } from './events.ts';
import { isFilterActive, filtersOnlyByKind } from './filter.ts';
import { splitIntoSearchSlices } from '../timeline/slices.ts';

export function queryAdjacentTimelineItem(
  trace: QueryableTrace,
  params: QueryParams<'step'>,
): QueryResult<'step'> {
  switch (params.kind) {
    case 'event':
      return stepEvents(trace, params);
    case 'message':
      return stepEvents(trace, params, ['send']);
    case 'fault':
      return stepFaults(trace, params);
    case 'election':
      return isLeaderlessProtocol(trace.protocol) ? stepBallots(trace, params) : stepElections(trace, params);
    case 'term':
      return stepTerms(trace, params);
    case 'finding':
      return stepFindings(trace, params);
  }
}

function stepEvents(
  trace: QueryableTrace,
  params: QueryParams<'step'>,
  kinds?: EventKind[],
): QueryResult<'step'> {
  const filter: EventFilter = {
    ...(isFilterActive(params.filter) ? params.filter : {}),
    ...(kinds === undefined ? {} : { kinds }),
  };
  const selections = buildIndexedEventQueries(filter, false);
  if (isFilterActive(params.filter) && !filtersOnlyByKind(params.filter))
    return search(trace, params, selections, filter.text?.toLowerCase() ?? '');
  const forward = params.direction === 'next';
  const nearest = nearestOf(
    selections.map((selection) => neighbourOf(trace, params, selection)),
    forward,
  );
  return nearest === undefined ? null : toStepResult(trace, nearest);
}

const FAULTS: IndexedEventQuery = {
  index: 'event_by_kind',
  where: " AND kind = 'fault-started'",
  values: [],
};
const EXITS: IndexedEventQuery = {
  index: 'event_by_kind',
  where: " AND kind = 'process-exited'",
  values: [],
};
const RESTARTS: IndexedEventQuery = {
  index: 'event_by_kind',
  where: " AND kind = 'node-started' AND incarnation > 1",
  values: [],
};

/**
 * In a trace that may lack faults, "next fault" and "previous fault" also go to restarts. In one that records no
 * faults at all, process exits take their place.
 */
function stepFaults(trace: QueryableTrace, params: QueryParams<'step'>): QueryResult<'step'> {
  const { faults } = trace.coverage;
  if (faults === 'full') return stepEvents(trace, { ...params, filter: {} }, ['fault-started']);
  const found = [faults === 'none' ? EXITS : FAULTS, RESTARTS].map((selection) =>
    neighbourOf(trace, params, selection),
  );
  const nearest = nearestOf(found, params.direction === 'next');
  return nearest === undefined ? null : toStepResult(trace, nearest);
}

/** Given the nearest event of each kind, returns the one that is closest to the cursor. */
function nearestOf(found: readonly (EventRow | undefined)[], forward: boolean): EventRow | undefined {
  let nearest: EventRow | undefined;
  for (const row of found)
    if (row !== undefined && (nearest === undefined || isBefore(row, nearest) === forward)) nearest = row;
  return nearest;
}

function neighbourOf(
  trace: QueryableTrace,
  { atNs, id, direction }: QueryParams<'step'>,
  { index, where, values }: IndexedEventQuery,
): EventRow | undefined {
  const forward = direction === 'next';
  const at = id === undefined ? undefined : parseEventId(id);
  const beyond = forward ? '>' : '<';
  const [bound, bounds] =
    at === undefined
      ? [`at_ns ${beyond} ?`, [atNs]]
      : [
          `at_ns ${beyond}= ? AND (at_ns ${beyond} ? OR (source, incarnation, seq) ${beyond} (?, ?, ?))`,
          [atNs, atNs, at.source, at.incarnation, at.seq],
        ];
  return trace
    .statement(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY ${index} WHERE ${bound}${where} ${forward ? ORDER_BY_TIME : ORDER_BY_TIME_DESC} LIMIT 1`,
    )
    .get(...bounds, ...values) as EventRow | undefined;
}

/**
 * Searches slice by slice from the cursor until the time limit, because matches may be rare. An empty text
 * matches every event.
 */
function search(
  trace: QueryableTrace,
  { atNs, id, direction }: QueryParams<'step'>,
  selections: readonly IndexedEventQuery[],
  text: string,
): QueryResult<'step'> {
  const forward = direction === 'next';
  const parts = id === undefined ? undefined : parseEventId(id);
  const from = parts && { ...parts, at_ns: atNs };
  const isBeyond = (row: EventRow): boolean =>
    from === undefined || (forward ? isBefore(from, row) : isBefore(row, from));
  // Among events with the same timestamp as the cursor, consider only those beyond the current event in the
  // search direction.
  const window = forward
    ? { fromNs: from ? atNs : atNs + 1, toNs: Number.MAX_SAFE_INTEGER }
    : { fromNs: 0, toNs: from ? atNs + 1 : atNs };
  let goOnNs: Nanoseconds | undefined;
  for (const slice of splitIntoSearchSlices(trace, window, !forward)) {
    const found = selections.map((selection) => {
      for (const row of readEventRows(trace, selection, { ...slice, newestFirst: !forward }, -1))
        if (isBeyond(row) && eventContainsText(trace, row, text)) return row;
      return undefined;
    });
    const nearest = nearestOf(found, forward);
    if (nearest !== undefined) return toStepResult(trace, nearest);
    goOnNs = slice.goOnNs;
  }
  // The follow-up query searches strictly after its start time, so start it 1 ns earlier.
  return goOnNs === undefined ? null : { goOnNs: forward ? goOnNs - 1 : goOnNs };
}

function toStepResult(trace: QueryableTrace, row: EventRow): TimelineStepResult {
  const { id, event, text } = toEventDetail(trace, parseEventRow(row));
  return { atNs: event.atNs, id, text };
}

type EventPosition = Pick<EventRow, 'at_ns' | 'source' | 'incarnation' | 'seq'>;

/** True if `a` comes before `b` in trace order. */
function isBefore(a: EventPosition, b: EventPosition): boolean {
  const order =
    a.at_ns - b.at_ns || compare(a.source, b.source) || a.incarnation - b.incarnation || a.seq - b.seq;
  return order < 0;
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Finds the next or previous election. It uses the `election` table, which is small even in a long trace. */
function stepElections(
  trace: QueryableTrace,
  { atNs, direction }: QueryParams<'step'>,
): TimelineStepResult | null {
  const forward = direction === 'next';
  const event = trace
    .statement(
      `SELECT event FROM election WHERE elected_ns ${forward ? '>' : '<'} ?
      ORDER BY elected_ns ${forward ? 'ASC' : 'DESC'} LIMIT 1`,
    )
    .pluck()
    .get(atNs) as EventId | undefined;
  return event === undefined ? null : stepTo(trace, event);
}

const ENDS_OF_BALLOTS: IndexedEventQuery = {
  index: 'event_by_kind',
  where: " AND kind = 'ballot' AND body ->> '$.stage' IN ('chosen', 'outbid', 'ended')",
  values: [],
};

/** Finds the next or previous event that ends a basic Paxos ballot. */
function stepBallots(trace: QueryableTrace, params: QueryParams<'step'>): TimelineStepResult | null {
  const row = neighbourOf(trace, params, ENDS_OF_BALLOTS);
  const event = row && parseEventRow(row);
  if (row === undefined || event?.kind !== 'ballot') return null;
  return { ...toStepResult(trace, row), ballot: event.ballot };
}

/**
 * Finds the next or previous start of a term, that is, the event in which the first node entered it. Only
 * term changes are read, starting at the cursor.
 */
function stepTerms(
  trace: QueryableTrace,
  { atNs, direction }: QueryParams<'step'>,
): TimelineStepResult | null {
  const forward = direction === 'next';
  const rows = trace.database
    .prepare(
      `SELECT source, incarnation, seq, at_ns AS atNs, term FROM event INDEXED BY event_by_kind
      WHERE kind = 'term' AND at_ns ${forward ? '>' : '<'} ? ${forward ? ORDER_BY_TIME : ORDER_BY_TIME_DESC}`,
    )
    .iterate(atNs) as Iterable<TracePosition & { term: number }>;
  const earlier = trace
    .statement(
      `SELECT 1 FROM event INDEXED BY event_by_kind WHERE kind = 'term' AND term = ?
        AND at_ns <= ? AND (at_ns < ? OR (source, incarnation, seq) < (?, ?, ?)) LIMIT 1`,
    )
    .pluck();
  for (const { source, incarnation, seq, atNs: enteredNs, term } of rows) {
    const entered = earlier.get(term, enteredNs, enteredNs, source, incarnation, seq) !== undefined;
    if (!entered) return stepTo(trace, `${source}/${incarnation}/${seq}`);
  }
  return null;
}

function stepTo(trace: QueryableTrace, id: EventId): TimelineStepResult | null {
  const detail = findEvent(trace, id);
  return detail === null ? null : { atNs: detail.event.atNs, id, text: detail.text };
}

function stepFindings(
  trace: QueryableTrace,
  { atNs, direction }: QueryParams<'step'>,
): TimelineStepResult | null {
  const forward = direction === 'next';
  const row = trace
    .statement(
      `SELECT key, at_ns, event, text FROM finding WHERE at_ns ${forward ? '>' : '<'} ?
      ORDER BY at_ns ${forward ? 'ASC' : 'DESC'}, key LIMIT 1`,
    )
    .get(atNs) as { key: number; at_ns: Nanoseconds; event: EventId | null; text: string } | undefined;
  return row === undefined
    ? null
    : { atNs: row.at_ns, id: row.event ?? `finding ${row.key}`, text: row.text };
}
