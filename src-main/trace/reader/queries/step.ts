/** Implements the `step` query: finds the nearest item of a kind before or after the cursor. */
import type { EventId, EventKind, Nanoseconds } from '../../model/events.ts';
import { nobodyLeads } from '../../model/protocols.ts';
import type { EventFilter, MetStep, QueryAnswer, QueryParams } from '../../model/queries.ts';
import type { TraceConnection } from '../connection.ts';
import { EVENT_COLUMNS, IN_ORDER, IN_REVERSE, eventOf } from '../rows.ts';
import type { EventRow, Position } from '../rows.ts';
import { detailOf, findEvent, parseEventId } from './event-rows.ts';
import { holdsText, rowsOf, selectionsOf } from './events.ts';
import type { Selection } from './events.ts';
import { isFiltering, isOfKinds } from './filter.ts';
import { slicesOf } from './slices.ts';

export function step(trace: TraceConnection, params: QueryParams<'step'>): QueryAnswer<'step'> {
  switch (params.kind) {
    case 'event':
      return stepEvents(trace, params);
    case 'message':
      return stepEvents(trace, params, ['send']);
    case 'fault':
      return stepFaults(trace, params);
    case 'election':
      return nobodyLeads(trace.protocol) ? stepBallots(trace, params) : stepElections(trace, params);
    case 'term':
      return stepTerms(trace, params);
    case 'finding':
      return stepFindings(trace, params);
  }
}

function stepEvents(
  trace: TraceConnection,
  params: QueryParams<'step'>,
  kinds?: EventKind[],
): QueryAnswer<'step'> {
  const filter: EventFilter = {
    ...(isFiltering(params.filter) ? params.filter : {}),
    ...(kinds === undefined ? {} : { kinds }),
  };
  const selections = selectionsOf(filter, false);
  if (isFiltering(params.filter) && !isOfKinds(params.filter))
    return search(trace, params, selections, filter.text?.toLowerCase() ?? '');
  const forward = params.direction === 'next';
  const nearest = nearestOf(
    selections.map((selection) => neighbourOf(trace, params, selection)),
    forward,
  );
  return nearest === undefined ? null : metStep(trace, nearest);
}

/** If a trace records no faults, stepping uses process exits and restarts instead. */
const FATES: readonly Selection[] = [
  { index: 'event_by_kind', where: " AND kind = 'process-exited'", values: [] },
  { index: 'event_by_kind', where: " AND kind = 'node-started' AND incarnation > 1", values: [] },
];

function stepFaults(trace: TraceConnection, params: QueryParams<'step'>): QueryAnswer<'step'> {
  if (trace.coverage.faults !== 'none')
    return stepEvents(trace, { ...params, filter: {} }, ['fault-started']);
  const found = FATES.map((selection) => neighbourOf(trace, params, selection));
  const nearest = nearestOf(found, params.direction === 'next');
  return nearest === undefined ? null : metStep(trace, nearest);
}

/** Picks the nearest row among the results for each kind. */
function nearestOf(found: readonly (EventRow | undefined)[], forward: boolean): EventRow | undefined {
  let nearest: EventRow | undefined;
  for (const row of found)
    if (row !== undefined && (nearest === undefined || isBefore(row, nearest) === forward)) nearest = row;
  return nearest;
}

function neighbourOf(
  trace: TraceConnection,
  { atNs, id, direction }: QueryParams<'step'>,
  { index, where, values }: Selection,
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
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY ${index} WHERE ${bound}${where} ${forward ? IN_ORDER : IN_REVERSE} LIMIT 1`,
    )
    .get(...bounds, ...values) as EventRow | undefined;
}

/**
 * Searches slice by slice from the cursor until the time limit, because matches may be rare. An empty text
 * matches every event.
 */
function search(
  trace: TraceConnection,
  { atNs, id, direction }: QueryParams<'step'>,
  selections: readonly Selection[],
  text: string,
): QueryAnswer<'step'> {
  const forward = direction === 'next';
  const parts = id === undefined ? undefined : parseEventId(id);
  const from = parts && { ...parts, at_ns: atNs };
  const isBeyond = (row: EventRow): boolean =>
    from === undefined || (forward ? isBefore(from, row) : isBefore(row, from));
  // At the cursor's own timestamp, only events beyond the current one count.
  const window = forward
    ? { fromNs: from ? atNs : atNs + 1, toNs: Number.MAX_SAFE_INTEGER }
    : { fromNs: 0, toNs: from ? atNs + 1 : atNs };
  let goOnNs: Nanoseconds | undefined;
  for (const slice of slicesOf(trace, window, !forward)) {
    const found = selections.map((selection) => {
      for (const row of rowsOf(trace, selection, { ...slice, newestFirst: !forward }, -1))
        if (isBeyond(row) && holdsText(trace, row, text)) return row;
      return undefined;
    });
    const nearest = nearestOf(found, forward);
    if (nearest !== undefined) return metStep(trace, nearest);
    goOnNs = slice.goOnNs;
  }
  // The next query excludes its start time, so adjust for that.
  return goOnNs === undefined ? null : { goOnNs: forward ? goOnNs - 1 : goOnNs };
}

function metStep(trace: TraceConnection, row: EventRow): MetStep {
  const { id, event, text } = detailOf(trace, eventOf(row));
  return { atNs: event.atNs, id, text };
}

type Place = Pick<EventRow, 'at_ns' | 'source' | 'incarnation' | 'seq'>;

/** True if `a` comes before `b` in trace order. */
function isBefore(a: Place, b: Place): boolean {
  const order =
    a.at_ns - b.at_ns || compare(a.source, b.source) || a.incarnation - b.incarnation || a.seq - b.seq;
  return order < 0;
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** Steps to the nearest election. It uses the `election` table, which is small even in a long trace. */
function stepElections(trace: TraceConnection, { atNs, direction }: QueryParams<'step'>): MetStep | null {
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

const ENDS_OF_BALLOTS: Selection = {
  index: 'event_by_kind',
  where: " AND kind = 'ballot' AND body ->> '$.stage' IN ('chosen', 'outbid', 'ended')",
  values: [],
};

/** Steps to the nearest end of a basic Paxos ballot. */
function stepBallots(trace: TraceConnection, params: QueryParams<'step'>): MetStep | null {
  const row = neighbourOf(trace, params, ENDS_OF_BALLOTS);
  const event = row && eventOf(row);
  if (row === undefined || event?.kind !== 'ballot') return null;
  return { ...metStep(trace, row), ballot: event.ballot };
}

/**
 * Steps to the nearest event in which a node was the first to enter a term. It reads only term changes,
 * starting at the cursor.
 */
function stepTerms(trace: TraceConnection, { atNs, direction }: QueryParams<'step'>): MetStep | null {
  const forward = direction === 'next';
  const rows = trace.database
    .prepare(
      `SELECT source, incarnation, seq, at_ns AS atNs, term FROM event INDEXED BY event_by_kind
      WHERE kind = 'term' AND at_ns ${forward ? '>' : '<'} ? ${forward ? IN_ORDER : IN_REVERSE}`,
    )
    .iterate(atNs) as Iterable<Position & { term: number }>;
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

function stepTo(trace: TraceConnection, id: EventId): MetStep | null {
  const detail = findEvent(trace, id);
  return detail === null ? null : { atNs: detail.event.atNs, id, text: detail.text };
}

function stepFindings(trace: TraceConnection, { atNs, direction }: QueryParams<'step'>): MetStep | null {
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
