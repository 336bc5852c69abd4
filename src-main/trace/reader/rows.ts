/** Reads rows from a trace and converts them to the model's types. */
import type { NodeId } from '../../consensus/replica.ts';
import { EVENT_KINDS } from '../model/events.ts';
import type { EventId, EventKind, Nanoseconds, TraceEvent } from '../model/events.ts';
import type { ElectionRow, LeaderlessPeriodRow, OutageRow } from '../model/queries/rows.ts';
import { STATE_CHANGING_EVENT_KINDS } from '../model/state/reducer.ts';
import type { ClusterState } from '../model/state/state.ts';
import type { SqliteDatabase } from '../sqlite.ts';

/** A position in the total order of a trace's events. */
export interface TracePosition {
  atNs: Nanoseconds;
  source: string;
  incarnation: number;
  seq: number;
}

/** Compares events in trace order. */
export function compareEvents(a: TracePosition, b: TracePosition): number {
  if (a.atNs !== b.atNs) return a.atNs - b.atNs;
  if (a.source !== b.source) return a.source < b.source ? -1 : 1;
  return a.incarnation - b.incarnation || a.seq - b.seq;
}

export const EVENT_COLUMNS = 'source, incarnation, seq, at_ns, step, cause, body';
/** Sorts events in trace order. It uses the time index, so only events with equal timestamps need sorting. */
export const ORDER_BY_TIME = 'ORDER BY at_ns, source, incarnation, seq';
export const ORDER_BY_TIME_DESC = 'ORDER BY at_ns DESC, source DESC, incarnation DESC, seq DESC';

export function formatPlaceholders(values: readonly unknown[]): string {
  return values.map(() => '?').join(', ');
}

export interface EventRow {
  source: string;
  incarnation: number;
  seq: number;
  at_ns: number;
  step: number;
  cause: string | null;
  body: string;
}

const KINDS: ReadonlySet<unknown> = new Set(EVENT_KINDS);

/**
 * Converts a row to an event.
 *
 * @throws If the row does not contain an event of a known kind.
 */
export function parseEventRow(row: EventRow): TraceEvent {
  return toEvent([row.source, row.incarnation, row.seq, row.at_ns, row.step, row.cause, row.body]);
}

/** The values of {@link EVENT_COLUMNS}. The driver builds an array in half the time that it needs for an object. */
type EventValues = [string, number, number, Nanoseconds, number, EventId | null, string];

function toEvent([source, incarnation, seq, atNs, step, cause, body]: EventValues): TraceEvent {
  const event = parsed(body) as
    | { -readonly [Field in keyof TraceEvent]: TraceEvent[Field] }
    | null
    | undefined;
  if (typeof event !== 'object' || event === null || !KINDS.has(event.kind)) {
    throw new Error(`event ${source}/${incarnation}/${seq} is damaged; copy the trace again from its source`);
  }
  event.source = source;
  event.incarnation = incarnation;
  event.seq = seq;
  event.atNs = atNs;
  event.step = step;
  if (cause !== null) event.cause = cause;
  return event as TraceEvent;
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/**
 * Yields the state-changing events in order, from just past the given position (`after`) up to and including
 * `toNs`.
 */
export function* readStateChangingEvents(
  database: SqliteDatabase,
  after: TracePosition,
  toNs: Nanoseconds,
  kinds: Iterable<EventKind> = STATE_CHANGING_EVENT_KINDS,
): Generator<TraceEvent> {
  const list = Array.from(kinds, (kind) => `'${kind}'`).join(', ');
  const rows = database
    .prepare(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_time
      WHERE at_ns >= ? AND at_ns <= ? AND kind IN (${list})
        AND (at_ns > ? OR (source, incarnation, seq) > (?, ?, ?)) ${ORDER_BY_TIME}`,
    )
    .raw()
    .iterate(after.atNs, toNs, after.atNs, after.source, after.incarnation, after.seq);
  for (const row of rows) yield toEvent(row as EventValues);
}

/** Selects the events of some kinds. If `messageTypes` is set, `send` events of other types are left out. */
interface EventSelection {
  readonly kinds: ReadonlySet<EventKind>;
  readonly messageTypes?: readonly string[] | undefined;
}

/**
 * Yields the events in order, holding only one row in memory at a time. For rare kinds, {@link readEventsOfKinds} is
 * faster.
 */
export function* readAllEvents(database: SqliteDatabase, selection?: EventSelection): Generator<TraceEvent> {
  const { kinds, messageTypes } = selection ?? {};
  const conditions = ['TRUE'];
  if (kinds) conditions.push(`kind IN (${formatPlaceholders([...kinds])})`);
  // A damaged event is never left out, so that it is reported.
  if (messageTypes)
    conditions.push(
      `iif(kind = 'send' AND json_valid(body),
        body ->> '$.kind' = 'send' AND body ->> '$.type' NOT IN (${formatPlaceholders(messageTypes)}), FALSE) IS NOT TRUE`,
    );
  const rows = database
    .prepare(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_time WHERE ${conditions.join(' AND ')} ${ORDER_BY_TIME}`,
    )
    .raw()
    .iterate(...(kinds ?? []), ...(messageTypes ?? []));
  for (const row of rows) yield toEvent(row as EventValues);
}

export function countEventsOfKinds(database: SqliteDatabase, kinds: ReadonlySet<EventKind>): number {
  const marks = formatPlaceholders([...kinds]);
  return database
    .prepare(`SELECT count(*) FROM event INDEXED BY event_by_kind WHERE kind IN (${marks})`)
    .pluck()
    .get(...kinds) as number;
}

/** Yields the events of the given kinds, in order. */
export function* readEventsOfKinds(
  database: SqliteDatabase,
  kinds: ReadonlySet<EventKind>,
  fromNs: Nanoseconds = 0,
  toNs: Nanoseconds = Number.MAX_SAFE_INTEGER,
): Generator<TraceEvent> {
  const marks = formatPlaceholders([...kinds]);
  const rows = database
    .prepare(
      `SELECT ${EVENT_COLUMNS} FROM event INDEXED BY event_by_kind
      WHERE kind IN (${marks}) AND at_ns >= ? AND at_ns < ? ${ORDER_BY_TIME}`,
    )
    .raw()
    .iterate(...kinds, fromNs, toNs);
  for (const row of rows) yield toEvent(row as EventValues);
}

/** Reads up to `limit` elections in order, starting with the one numbered `first`. */
export function readElections(database: SqliteDatabase, limit: number, first = 0): ElectionRow[] {
  const rows = database
    .prepare(
      `SELECT number, term, leader, previous_leader AS previousLeader, lost_ns AS lostNs, started_ns AS startedNs,
        first_candidacy_ns AS firstCandidacyNs, elected_ns AS electedNs, first_commit_ns AS firstCommitNs,
        detection_ms AS detectionMs, campaign_ms AS campaignMs, first_commit_ms AS firstCommitMs,
        NULL AS downtimeMs, split_votes AS splitVotes, candidates, voters, event
      FROM election WHERE number >= ? ORDER BY number LIMIT ?`,
    )
    .all(first, limit) as (Omit<ElectionRow, 'candidates' | 'voters'> & {
    candidates: string;
    voters: string;
  })[];
  return rows.map((row) => ({
    ...row,
    candidates: JSON.parse(row.candidates) as NodeId[],
    voters: JSON.parse(row.voters) as NodeId[],
  }));
}

/** Reads up to `limit` leaderless periods, in order. */
export function readLeaderlessPeriods(database: SqliteDatabase, limit: number): LeaderlessPeriodRow[] {
  return database
    .prepare(
      `SELECT leader, from_ns AS fromNs, to_ns AS toNs, ended_by AS endedBy, election
      FROM leaderless ORDER BY from_ns LIMIT ?`,
    )
    .all(limit) as LeaderlessPeriodRow[];
}

/** Reads up to `limit` outages, in order. */
export function readOutages(database: SqliteDatabase, limit: number): OutageRow[] {
  return database
    .prepare('SELECT kind, from_ns AS fromNs, to_ns AS toNs FROM outage ORDER BY from_ns LIMIT ?')
    .all(limit) as OutageRow[];
}

/**
 * Reads the latest keyframe (a stored cluster state) at or before `atNs`, with the position of the last event
 * that it includes.
 */
export function readKeyframe(
  database: SqliteDatabase,
  atNs: Nanoseconds,
): (TracePosition & { state: ClusterState }) | undefined {
  const row = database
    .prepare(
      `SELECT at_ns, source, incarnation, seq, state FROM keyframe WHERE at_ns <= ?
      ORDER BY at_ns DESC, source DESC, incarnation DESC, seq DESC LIMIT 1`,
    )
    .get(atNs) as
    | { at_ns: number; source: string; incarnation: number; seq: number; state: string }
    | undefined;
  if (row === undefined) return undefined;
  const { at_ns, source, incarnation, seq } = row;
  return { atNs: at_ns, source, incarnation, seq, state: JSON.parse(row.state) as ClusterState };
}
