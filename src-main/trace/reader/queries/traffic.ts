/**
 * Implements the `traffic` query: individual messages if there are few, and otherwise counts per link and
 * bucket.
 */
import { rowsToColumns } from '../../model/columns.ts';
import type { Nanoseconds } from '../../model/events.ts';
import type { QueryResult, QueryParams } from '../../model/queries.ts';
import type { LinkTrafficCounts, MessageClass } from '../../model/timeline-rows.ts';
import {
  MESSAGE_PRIORITY_ELECTION,
  MESSAGE_PRIORITY_ENTRIES,
  MESSAGE_PRIORITY_HEARTBEAT,
} from '../../recorder/message-facts.ts';
import { COARSE_SLOT_WIDTHS_NS, MESSAGE_DELAY_THRESHOLDS_NS } from '../../schema.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { buildJsonArraySql, readColumns, buildValueArraySql } from './columns.ts';
import {
  MESSAGE_OVERLAPS_SQL,
  toMessageRow,
  getSendTimeBoundsByDelayClass,
  readOverlappingMessages,
} from './messages.ts';
import type { StoredMessage } from './messages.ts';
import { overlapsDiscardedRange } from './time-slots.ts';

const CLASSES: readonly { rank: number; class: MessageClass }[] = [
  { rank: MESSAGE_PRIORITY_ELECTION, class: 'elections' },
  { rank: MESSAGE_PRIORITY_ENTRIES, class: 'entries' },
  { rank: MESSAGE_PRIORITY_HEARTBEAT, class: 'heartbeats' },
];

/**
 * The approximate number of messages to sample from a message class (such as heartbeats) that has too many to
 * draw individually.
 */
const LOOKED_AT_MAX = 20_000;
/**
 * Row keys are hashed into this range for sampling. Taking every Nth row would be biased, because a leader
 * sends to its followers in turn.
 */
const SPREAD = 65_536;
const SPREAD_BY = 40_503;

/** The columns to read: the link as `from>to`, the send time, and 1 if the message was never delivered. */
const PASSAGE = [
  buildValueArraySql("sender || '>' || receiver"),
  buildValueArraySql('sent_ns'),
  buildValueArraySql("fate IN ('lost', 'dropped')"),
];
const SENT =
  'FROM message INDEXED BY message_by_rank WHERE rank = ? AND span = ? AND sent_ns >= ? AND sent_ns < ?';

export function queryTraffic(trace: QueryableTrace, params: QueryParams<'traffic'>): QueryResult<'traffic'> {
  const { fromNs, toNs, buckets, heartbeats, limit } = params;
  const rows: StoredMessage[] = [];
  const crowded: MessageClass[] = [];
  const haze: LinkTrafficCounts[] = [];
  if (toNs <= fromNs) return { rows: {}, crowded, haze };
  const dense: MessageClass[] = [];
  const isPartly = overlapsDiscardedRange(trace, params, slotFor((toNs - fromNs) / buckets) ?? 0);
  for (const { rank, class: of } of CLASSES) {
    if (rank === MESSAGE_PRIORITY_HEARTBEAT && !heartbeats) continue;
    const room = limit - rows.length;
    if (!isPartly && countUpTo(trace, rank, fromNs, toNs, room + 1) <= room) {
      rows.push(...readOverlappingMessages(trace, rank, fromNs, toNs, room));
    } else {
      crowded.push(of);
      if (slotFor((toNs - fromNs) / buckets) === undefined)
        haze.push(...sampleLinkCounts(trace, rank, of, params));
      else dense.push(of);
    }
  }
  if (dense.length > 0) haze.push(...countedLinks(trace, dense, params));
  return { rows: rowsToColumns(rows.map(toMessageRow)), crowded, haze };
}

/** Returns the largest width of precomputed time intervals that divides the bucket width evenly. */
function slotFor(widthNs: number): number | undefined {
  return COARSE_SLOT_WIDTHS_NS.findLast((slotNs) => widthNs >= slotNs && widthNs % slotNs === 0);
}

/**
 * The position of each message class in a link's array of precomputed counts. The count of undelivered
 * messages comes last.
 */
const COUNTED: Record<MessageClass, number> = { elections: 0, entries: 1, heartbeats: 2 };
const COUNTED_LOST = 3;

/**
 * Reads the precomputed message counts per link and time interval. The recorder does not count lost messages
 * per message class, so they are all reported under the first requested class.
 */
function countedLinks(
  trace: QueryableTrace,
  classes: readonly MessageClass[],
  { fromNs, toNs, buckets }: QueryParams<'traffic'>,
): LinkTrafficCounts[] {
  const widthNs = (toNs - fromNs) / buckets;
  const slotNs = slotFor(widthNs) ?? widthNs;
  const [slots = [], counted = []] = readColumns(
    trace,
    [buildValueArraySql('slot'), buildJsonArraySql('links')],
    'FROM (SELECT slot, links FROM link_density WHERE slot_ns = ? AND slot >= ? AND slot < ? ORDER BY slot)',
    [slotNs, Math.floor(fromNs / slotNs), Math.ceil(toNs / slotNs)],
  ) as [number[], Record<string, number[]>[]];
  const places = classes.map((of) => COUNTED[of]);
  const ofClass = classes.map((): LinkTallies => new Map());
  for (const [row, slot] of slots.entries()) {
    const bucket = Math.min(Math.max(Math.floor((slot * slotNs - fromNs) / widthNs), 0), buckets - 1);
    const links = counted[row] ?? {};
    for (const name in links) {
      const counts = links[name] ?? [];
      let lost = counts[COUNTED_LOST] ?? 0;
      for (let at = 0; at < places.length; at++) {
        const count = counts[places[at] ?? 0] ?? 0;
        const tallies = ofClass[at];
        if (count > 0 && tallies !== undefined) addTo(tallies, name, buckets, bucket, count, lost);
        lost = 0;
      }
    }
  }
  return ofClass.flatMap((tallies, at) => toLinkCounts(tallies, classes[at] ?? 'entries'));
}

/**
 * Counts the messages of one priority (`rank`) that overlap the time range, stopping at the limit (`most`).
 */
function countUpTo(
  trace: QueryableTrace,
  rank: number,
  fromNs: Nanoseconds,
  toNs: Nanoseconds,
  most: number,
): number {
  const statement = trace
    .statement(
      `SELECT count(*) FROM (SELECT 1 FROM message INDEXED BY message_by_rank WHERE ${MESSAGE_OVERLAPS_SQL} LIMIT ?)`,
    )
    .pluck();
  let count = 0;
  for (const { span, sentFromNs } of getSendTimeBoundsByDelayClass(fromNs)) {
    if (count < most) count += statement.get(rank, span, sentFromNs, toNs, fromNs, most - count) as number;
  }
  return count;
}

function sampleLinkCounts(
  trace: QueryableTrace,
  rank: number,
  of: MessageClass,
  { fromNs, toNs, buckets }: QueryParams<'traffic'>,
): LinkTrafficCounts[] {
  const widthNs = (toNs - fromNs) / buckets;
  const tallies: LinkTallies = new Map();
  for (let span = 0; span <= MESSAGE_DELAY_THRESHOLDS_NS.length; span++) {
    const values = [rank, span, fromNs, toNs];
    const count = trace
      .statement(`SELECT count(*) ${SENT}`)
      .pluck()
      .get(...values) as number;
    if (count === 0) continue;
    const each = Math.ceil(count / LOOKED_AT_MAX);
    const [names = [], sentNs = [], lost = []] = readColumns(
      trace,
      PASSAGE,
      `${SENT} AND (key * ${SPREAD_BY}) & ${SPREAD - 1} < ?`,
      [...values, Math.ceil(SPREAD / each)],
    ) as [string[], number[], number[]];
    for (const [at, name] of names.entries()) {
      const bucket = Math.min(Math.floor(((sentNs[at] ?? 0) - fromNs) / widthNs), buckets - 1);
      addTo(tallies, name, buckets, bucket, each, lost[at] ?? 0);
    }
  }
  return toLinkCounts(tallies, of);
}

/**
 * For each link (`from>to`), the number of messages of one class in each time bucket, and the buckets in
 * which messages were lost.
 */
type LinkTallies = Map<string, { counts: Uint32Array; lost: Set<number> }>;

function addTo(
  tallies: LinkTallies,
  name: string,
  buckets: number,
  bucket: number,
  count: number,
  lost: number,
): void {
  let tally = tallies.get(name);
  if (tally === undefined) {
    tally = { counts: new Uint32Array(buckets), lost: new Set() };
    tallies.set(name, tally);
  }
  tally.counts[bucket] = (tally.counts[bucket] ?? 0) + count;
  if (lost > 0) tally.lost.add(bucket);
}

function toLinkCounts(tallies: LinkTallies, of: MessageClass): LinkTrafficCounts[] {
  return [...tallies].map(([name, { counts, lost }]) => {
    const [from = '', to = ''] = name.split('>');
    return { from, to, class: of, counts: inRuns(counts), lost: [...lost].sort((a, b) => a - b) };
  });
}

/**
 * Compresses the counts by replacing each sequence of N empty buckets with -N (see
 * `LinkTrafficCounts.counts`).
 */
function inRuns(counts: Uint32Array): number[] {
  const runs: number[] = [];
  let empty = 0;
  for (const count of counts) {
    if (count === 0) {
      empty++;
      continue;
    }
    if (empty > 0) runs.push(-empty);
    empty = 0;
    runs.push(count);
  }
  return runs;
}
