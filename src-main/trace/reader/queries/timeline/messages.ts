import { parseEventId } from '../../../model/events.ts';
import type { MessageId, Nanoseconds } from '../../../model/events.ts';
import type { QueryResult, QueryParams, TimelineFilter } from '../../../model/queries/queries.ts';
import type { MessageDetail, MessageDeliveryOutcome, MessageRow } from '../../../model/queries/rows.ts';
import {
  MESSAGE_PRIORITY_ELECTION,
  MESSAGE_PRIORITY_ENTRIES,
  MESSAGE_PRIORITY_HEARTBEAT,
} from '../../../recorder/message-facts.ts';
import { COARSE_SLOT_WIDTHS_NS, MESSAGE_DELAY_THRESHOLDS_NS } from '../../../schema.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { isFilterActive, buildMessageConditions } from '../events/filter.ts';
import { splitIntoSearchSlices } from './slices.ts';
import { hasAtMostRows, splitTimeRange } from './time-slots.ts';

const ROWS_MAX = 50_000;
/** If there are too many messages to draw, the time range is sampled in this many intervals. */
const SAMPLE_INTERVALS = 100;
/**
 * The maximum number of messages to sample from one time interval, as a multiple of the average number per
 * interval.
 */
const SHARE_MAX = 2;

export const MESSAGE_COLUMNS =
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
  const row = trace
    .statement(`SELECT ${MESSAGE_COLUMNS} FROM message WHERE id = ? AND sent_ns IS NOT NULL`)
    .get(id);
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
 * range, so that a zoomed-out timeline is thinned evenly instead of stopping halfway. The total comes from time
 * slots if the range has more than `rowsMax` messages of one priority and delay class.
 */
export function queryMessages(
  trace: QueryableTrace,
  params: QueryParams<'messages'>,
  rowsMax = COUNTED_MAX,
): QueryResult<'messages'> {
  const { fromNs, toNs, filter } = params;
  const limit = Math.min(params.limit, ROWS_MAX);
  if (isFilterActive(filter)) return searchMessages(trace, { ...params, limit }, filter);
  const ranks = listMessageRanks(params.heartbeats);
  const rows: StoredMessage[] = [];
  let total = 0;
  for (const rank of ranks) {
    const count = countTouching(trace, rank, fromNs, toNs, rowsMax);
    const room = limit - rows.length;
    total += count;
    if (room <= 0 || count === 0) continue;
    if (count <= room) rows.push(...readOverlappingMessages(trace, rank, fromNs, toNs, room));
    else rows.push(...sampleMessages(trace, rank, fromNs, toNs, room));
  }
  return { rows: rows.map(toMessageRow), total };
}

/** Returns the priorities to read. A filter by type, outcome or text also finds heartbeats. */
export function listMessageRanks(heartbeats: boolean, { types, fates, text }: TimelineFilter = {}): number[] {
  return heartbeats || (types ?? fates ?? text) !== undefined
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
  const found = listMessageRanks(heartbeats, filter).map((rank) => ({ rank, keys: [] as number[] }));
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
  const rowOf = trace.statement(`SELECT ${MESSAGE_COLUMNS} FROM message WHERE key = ?`);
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

const OVERLAPPING = `FROM message INDEXED BY message_by_rank WHERE ${MESSAGE_OVERLAPS_SQL}`;

/** Counts the messages that were in flight at the start of a time range, or were sent during it. */
function countTouching(
  trace: QueryableTrace,
  rank: number,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  rowsMax = COUNTED_MAX,
): number {
  const delayClasses = getSendTimeBoundsByDelayClass(fromNs);
  const countRows = trace.statement(`SELECT count(*) ${OVERLAPPING}`).pluck();
  const isFew = delayClasses.every(({ span, sentFromNs }) =>
    hasAtMostRows(trace, OVERLAPPING, [rank, span, sentFromNs, toNs, fromNs], rowsMax),
  );
  // Discarded messages cannot be listed, so a short list does not count them as omitted.
  const { slots, rows } = isFew
    ? { slots: [], rows: [{ fromNs, toNs }] }
    : splitTimeRange(
        trace,
        { fromNs, toNs, buckets: 1 },
        { widthsNs: COARSE_SLOT_WIDTHS_NS, hasFewRows: () => false },
      );
  let count = 0;
  for (const { span, sentFromNs } of delayClasses)
    for (const sent of [{ fromNs: sentFromNs, toNs: fromNs }, ...rows])
      count += countRows.get(rank, span, sent.fromNs, sent.toNs, fromNs) as number;
  const readSlots = trace
    .statement('SELECT links FROM link_density WHERE slot_ns = ? AND slot >= ? AND slot < ?')
    .pluck();
  for (const { slotNs, first, end } of slots)
    for (const text of readSlots.iterate(slotNs, first, end)) {
      const links = JSON.parse(text as string) as Record<string, readonly number[]>;
      for (const link in links) count += links[link]?.[rank] ?? 0;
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
    `SELECT ${MESSAGE_COLUMNS} FROM message INDEXED BY message_by_rank WHERE ${MESSAGE_OVERLAPS_SQL} ORDER BY sent_ns LIMIT ?`,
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
    `SELECT ${MESSAGE_COLUMNS} FROM message INDEXED BY message_by_rank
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
