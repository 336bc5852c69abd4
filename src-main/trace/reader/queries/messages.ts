import type { MessageId, Nanoseconds } from '../../model/events.ts';
import type { QueryResult, QueryParams, TimelineFilter } from '../../model/queries.ts';
import type { MessageDetail, MessageDeliveryOutcome, MessageRow } from '../../model/rows.ts';
import {
  MESSAGE_PRIORITY_ELECTION,
  MESSAGE_PRIORITY_ENTRIES,
  MESSAGE_PRIORITY_HEARTBEAT,
} from '../../recorder/message-facts.ts';
import { COARSE_SLOT_WIDTHS_NS, MESSAGE_DELAY_THRESHOLDS_NS } from '../../schema.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { parseEventId } from './event-rows.ts';
import { isFilterActive, buildMessageConditions } from './filter.ts';
import { splitIntoSearchSlices } from './slices.ts';

const ROWS_MAX = 50_000;
/** If there are too many messages to draw, the time range is sampled in this many intervals. */
const SAMPLE_INTERVALS = 100;
/**
 * The maximum number of messages to sample from one time interval, as a multiple of the average number per
 * interval.
 */
const SHARE_MAX = 2;

const COLUMNS =
  'id, sender, receiver, type, term, sent_ns, arrived_ns, delivered_ns, fate, reason, bytes, entries, granted';

export interface StoredMessage {
  id: string;
  sender: string;
  receiver: string;
  type: string;
  term: number;
  sent_ns: number;
  arrived_ns: number | null;
  delivered_ns: number | null;
  fate: MessageDeliveryOutcome;
  reason: string | null;
  bytes: number;
  entries: number;
  granted: number | null;
}

export function queryMessage(trace: QueryableTrace, { id }: QueryParams<'message'>): MessageDetail | null {
  const row = findMessageById(trace, id);
  return row === null ? null : { ...row, body: readMessageBody(trace, id) };
}

export function findMessageById(trace: QueryableTrace, id: MessageId): MessageRow | null {
  const row = trace.statement(`SELECT ${COLUMNS} FROM message WHERE id = ? AND sent_ns IS NOT NULL`).get(id);
  return row === undefined ? null : toMessageRow(row as StoredMessage);
}

/** Returns a message's body from its `send` event, or an empty object if that event is not in the trace. */
export function readMessageBody(trace: QueryableTrace, id: MessageId): object {
  const parts = parseEventId(id);
  if (parts === undefined) return {};
  const body = trace
    .statement(`SELECT body -> '$.body' FROM event WHERE source = ? AND incarnation = ? AND seq = ?`)
    .pluck()
    .get(parts.source, parts.incarnation, parts.seq) as string | null | undefined;
  return JSON.parse(body ?? '{}') as object;
}

/**
 * Implements the `messages` query. Messages are returned by priority: election messages, then messages with
 * log entries, then heartbeats. If one of these groups exceeds the limit, it is sampled across the whole
 * range, so that a zoomed-out timeline is thinned evenly instead of stopping halfway.
 */
export function queryMessages(
  trace: QueryableTrace,
  params: QueryParams<'messages'>,
): QueryResult<'messages'> {
  const { fromNs, toNs, filter } = params;
  const limit = Math.min(params.limit, ROWS_MAX);
  if (isFilterActive(filter)) return searchMessages(trace, { ...params, limit }, filter);
  const ranks = ranksOf(params.heartbeats);
  const rows: StoredMessage[] = [];
  let total = 0;
  for (const rank of ranks) {
    const count = countTouching(trace, rank, fromNs, toNs);
    const room = limit - rows.length;
    total += count;
    if (room <= 0 || count === 0) continue;
    if (count <= room) rows.push(...readOverlappingMessages(trace, rank, fromNs, toNs, room));
    else rows.push(...sampleMessages(trace, rank, fromNs, toNs, room));
  }
  return { rows: rows.map(toMessageRow), total };
}

function ranksOf(heartbeats: boolean): number[] {
  return heartbeats
    ? [MESSAGE_PRIORITY_ELECTION, MESSAGE_PRIORITY_ENTRIES, MESSAGE_PRIORITY_HEARTBEAT]
    : [MESSAGE_PRIORITY_ELECTION, MESSAGE_PRIORITY_ENTRIES];
}

/**
 * Finds the messages that match a filter, until the time limit is reached. If a priority class has too many
 * matches, every Nth message is returned.
 */
function searchMessages(
  trace: QueryableTrace,
  { fromNs, toNs, heartbeats, limit }: QueryParams<'messages'>,
  filter: TimelineFilter,
): QueryResult<'messages'> {
  const { sql, values } = buildMessageConditions(filter);
  const keysOf = trace
    .statement(`SELECT key FROM message INDEXED BY message_by_rank WHERE ${MESSAGE_OVERLAPS_SQL} AND ${sql}`)
    .pluck();
  const found = ranksOf(heartbeats || (filter.types ?? filter.fates ?? filter.text) !== undefined).map(
    (rank) => ({ rank, keys: [] as number[] }),
  );
  let goOnNs: Nanoseconds | undefined;
  for (const slice of splitIntoSearchSlices(trace, { fromNs, toNs })) {
    for (const { rank, keys } of found) {
      for (const { span, sentFromNs } of getSendTimeBoundsByDelayClass(fromNs)) {
        // The first part of the search also covers messages that were sent before the range and were still in
        // flight at its start.
        const sinceNs = slice.fromNs === fromNs ? sentFromNs : slice.fromNs;
        for (const key of keysOf.iterate(rank, span, sinceNs, slice.toNs, fromNs, ...values))
          keys.push(key as number);
      }
    }
    goOnNs = slice.goOnNs;
  }
  const rowOf = trace.statement(`SELECT ${COLUMNS} FROM message WHERE key = ?`);
  const rows: StoredMessage[] = [];
  let total = 0;
  let all = 0;
  for (const { rank, keys } of found) {
    all += countTouching(trace, rank, fromNs, toNs);
    total += keys.length;
    const taken = Math.min(keys.length, limit - rows.length);
    for (let at = 0; at < taken; at++) {
      const key = keys[Math.floor((at * keys.length) / taken)];
      if (key !== undefined) rows.push(rowOf.get(key) as StoredMessage);
    }
  }
  return { rows: rows.map(toMessageRow), total, all, ...(goOnNs === undefined ? {} : { goOnNs }) };
}

/**
 * Messages are indexed by a class (`span`) that reflects how long they were in flight. For each class,
 * returns the earliest time at which a message could have been sent and still be in flight at `fromNs`.
 */
export function getSendTimeBoundsByDelayClass(
  fromNs: Nanoseconds,
): { span: number; sentFromNs: Nanoseconds }[] {
  const bounded = MESSAGE_DELAY_THRESHOLDS_NS.map((boundNs, span) => ({
    span,
    sentFromNs: Math.max(0, fromNs - boundNs),
  }));
  return [...bounded, { span: MESSAGE_DELAY_THRESHOLDS_NS.length, sentFromNs: 0 }];
}

export const MESSAGE_OVERLAPS_SQL =
  'rank = ? AND span = ? AND sent_ns >= ? AND sent_ns < ? AND (ended_ns IS NULL OR ended_ns >= ?)';

/**
 * The maximum number of messages to count individually for each combination of priority (`rank`) and time in
 * flight (`span`). Above this limit, the counts precomputed for fixed time intervals are used.
 */
const COUNTED_MAX = 4_000;
/**
 * The minimum number of precomputed time intervals that a range must span for its message count to be
 * estimated from them.
 */
const SLOTS_MIN = 20;

/**
 * Counts the messages that were in flight during a time range. Above a few thousand messages, the count is
 * estimated from the precomputed intervals whose midpoints are in the range.
 */
function countTouching(trace: QueryableTrace, rank: number, fromNs: Nanoseconds, toNs: Nanoseconds): number {
  let count = 0;
  for (const { span, sentFromNs } of getSendTimeBoundsByDelayClass(fromNs)) {
    const counted = trace
      .statement(
        `SELECT count(*) FROM (SELECT 1 FROM message INDEXED BY message_by_rank WHERE ${MESSAGE_OVERLAPS_SQL} LIMIT ?)`,
      )
      .pluck()
      .get(rank, span, sentFromNs, toNs, fromNs, COUNTED_MAX) as number;
    if (counted === COUNTED_MAX)
      return countSent(trace, rank, fromNs, toNs) ?? countAll(trace, rank, fromNs, toNs);
    count += counted;
  }
  return count;
}

/**
 * Estimates the number of messages sent in a time range from the precomputed counts. Returns undefined if the
 * range is too short for an estimate.
 */
function countSent(
  trace: QueryableTrace,
  rank: number,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
): number | undefined {
  const slotNs = COARSE_SLOT_WIDTHS_NS.filter((one) => one * SLOTS_MIN <= toNs - fromNs).pop();
  if (slotNs === undefined) return undefined;
  const rows = trace
    .statement('SELECT links FROM link_density WHERE slot_ns = ? AND slot >= ? AND slot < ?')
    .pluck();
  let count = 0;
  for (const text of rows.iterate(slotNs, Math.round(fromNs / slotNs), Math.round(toNs / slotNs))) {
    const links = JSON.parse(text as string) as Record<string, readonly number[]>;
    for (const link in links) count += links[link]?.[rank] ?? 0;
  }
  return count;
}

function countAll(trace: QueryableTrace, rank: number, fromNs: Nanoseconds, toNs: Nanoseconds): number {
  let count = 0;
  for (const { span, sentFromNs } of getSendTimeBoundsByDelayClass(fromNs)) {
    count += trace
      .statement(`SELECT count(*) FROM message INDEXED BY message_by_rank WHERE ${MESSAGE_OVERLAPS_SQL}`)
      .pluck()
      .get(rank, span, sentFromNs, toNs, fromNs) as number;
  }
  return count;
}

export function readOverlappingMessages(
  trace: QueryableTrace,
  rank: number,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  limit: number,
): StoredMessage[] {
  const statement = trace.statement(
    `SELECT ${COLUMNS} FROM message INDEXED BY message_by_rank WHERE ${MESSAGE_OVERLAPS_SQL} ORDER BY sent_ns LIMIT ?`,
  );
  const rows: StoredMessage[] = [];
  for (const { span, sentFromNs } of getSendTimeBoundsByDelayClass(fromNs)) {
    const left = limit - rows.length;
    if (left > 0)
      rows.push(...(statement.all(rank, span, sentFromNs, toNs, fromNs, left) as StoredMessage[]));
  }
  return rows;
}

function sampleMessages(
  trace: QueryableTrace,
  rank: number,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  limit: number,
): StoredMessage[] {
  const statement = trace.statement(
    `SELECT ${COLUMNS} FROM message INDEXED BY message_by_rank
    WHERE rank = ? AND span = ? AND sent_ns >= ? AND sent_ns < ? ORDER BY sent_ns LIMIT ?`,
  );
  const intervals = Math.min(SAMPLE_INTERVALS, limit);
  const rows: StoredMessage[] = [];
  for (let interval = 0; interval < intervals; interval++) {
    const sentFromNs = fromNs + Math.floor(((toNs - fromNs) * interval) / intervals);
    const sentToNs = fromNs + Math.floor(((toNs - fromNs) * (interval + 1)) / intervals);
    // Quiet intervals leave part of their sample quota unused. Limit how much of it one interval may take, or
    // the next busy interval would look much busier than the others.
    const due = Math.floor((limit * (interval + 1)) / intervals) - rows.length;
    let share = Math.min(due, SHARE_MAX * Math.ceil(limit / intervals));
    for (let span = MESSAGE_DELAY_THRESHOLDS_NS.length; span >= 0 && share > 0; span--) {
      const found = statement.all(rank, span, sentFromNs, sentToNs, share) as StoredMessage[];
      rows.push(...found);
      share -= found.length;
    }
  }
  return rows;
}

export function toMessageRow(row: StoredMessage): MessageRow {
  return {
    id: row.id,
    from: row.sender,
    to: row.receiver,
    type: row.type,
    term: row.term,
    sentNs: row.sent_ns,
    arrivedNs: row.arrived_ns,
    deliveredNs: row.delivered_ns,
    fate: row.fate,
    reason: row.reason,
    bytes: row.bytes,
    entries: row.entries,
    granted: row.granted === null ? null : row.granted === 1,
  };
}
