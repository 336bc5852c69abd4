/**
 * The recorder precomputes counts for fixed-width time intervals, called time slots. This module decides which
 * parts of a time range a query reads from time slots, and which from single rows.
 */
import type { EventKind, Nanoseconds } from '../../../model/events.ts';
import type { TimeInterval } from '../../../model/time-intervals.ts';
import { getRetainedSlotWidthNs } from '../../../schema.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { getTraceEndNs } from '../state-at.ts';

/** A time range that is divided into the equally wide buckets of a chart. */
export interface BucketedRange extends TimeInterval {
  readonly buckets: number;
}

/** Consecutive time slots of one width, from `first` (inclusive) to `end` (exclusive). */
export interface TimeSlotRange {
  readonly slotNs: Nanoseconds;
  readonly first: number;
  readonly end: number;
}

/** The disjoint parts of a time range, in no particular order. */
interface TimeRangeParts {
  readonly slots: TimeSlotRange[];
  readonly rows: TimeInterval[];
}

interface TimeSlotSource {
  /** The widths for which the query's table has time slots, narrowest first. */
  readonly widthsNs: readonly Nanoseconds[];
  /** True if the range has so few rows that all of them can be read. */
  readonly hasFewRows: () => boolean;
  /** If set, the narrowest time slots are also used if one covers up to this many buckets. */
  readonly bucketsPerSlotMax?: number;
}

/**
 * The minimum number of time slots per bucket if their boundaries do not align. A slot that crosses the boundary
 * between two buckets counts towards only one of them.
 */
const SLOTS_PER_BUCKET_MIN = 4;

/**
 * Splits a range into parts that cover it exactly. A range with few rows, or with buckets too narrow for any time
 * slot, is read from rows. Otherwise wide slots cover the middle, ever narrower ones the ends, and rows the rest.
 * Only an end whose rows were discarded is rounded, to the narrowest slot that was kept.
 */
export function splitTimeRange(
  trace: QueryableTrace,
  range: BucketedRange,
  source: TimeSlotSource,
): TimeRangeParts {
  const { fromNs, toNs } = range;
  const widestNs = selectSlotWidth(range, source);
  if (widestNs === undefined) return { slots: [], rows: [{ fromNs, toNs }] };
  const endNs = getTraceEndNs(trace);
  const retainedNs = getRetainedSlotWidthNs(endNs);
  const isDiscarded = overlapsDiscardedRange(trace, range);
  if ((!isDiscarded || widestNs < retainedNs) && source.hasFewRows())
    return { slots: [], rows: [{ fromNs, toNs }] };

  const parts: TimeRangeParts = { slots: [], rows: [] };
  const cover = (part: TimeInterval, level: number): void => {
    if (part.toNs <= part.fromNs) return;
    const slotNs = source.widthsNs[level];
    if (slotNs === undefined) return void parts.rows.push(part);
    const isNarrowestKept = level === 0 || (source.widthsNs[level - 1] ?? 0) < retainedNs;
    const isRounded = (edge: TimeInterval): boolean =>
      isDiscarded && isNarrowestKept && slotNs >= retainedNs && overlapsDiscardedRange(trace, edge);
    const [from, to] = [part.fromNs / slotNs, part.toNs / slotNs];
    const first = isRounded({ ...part, toNs: part.fromNs + 1 }) ? Math.round(from) : Math.ceil(from);
    // Nothing follows the end of the trace, so a range that includes the end includes all of the last slot.
    const end =
      part.toNs > endNs
        ? Math.ceil(to)
        : isRounded({ ...part, fromNs: part.toNs - 1 })
          ? Math.round(to)
          : Math.floor(to);
    if (end <= first) return cover(part, level - 1);
    parts.slots.push({ slotNs, first, end });
    cover({ fromNs: part.fromNs, toNs: first * slotNs }, level - 1);
    cover({ fromNs: end * slotNs, toNs: part.toNs }, level - 1);
  };
  cover({ fromNs, toNs }, source.widthsNs.indexOf(widestNs));
  return parts;
}

/** Selects the widest time slots that align with the buckets or, failing that, fit several times into one. */
function selectSlotWidth(
  range: BucketedRange,
  { widthsNs, bucketsPerSlotMax = 0 }: TimeSlotSource,
): Nanoseconds | undefined {
  const widthNs = getBucketWidthNs(range);
  return (
    widthsNs.findLast((slotNs) => widthNs % slotNs === 0 && range.fromNs % slotNs === 0) ??
    widthsNs.findLast((slotNs) => slotNs * SLOTS_PER_BUCKET_MIN <= widthNs) ??
    widthsNs.find((slotNs) => slotNs <= widthNs * bucketsPerSlotMax)
  );
}

export function getBucketWidthNs({ fromNs, toNs, buckets }: BucketedRange): number {
  return (toNs - fromNs) / buckets;
}

/** Returns the time range of each bucket. */
export function listBuckets(range: BucketedRange): TimeInterval[] {
  const getStartNs = (bucket: number): Nanoseconds =>
    Math.round(range.fromNs + bucket * getBucketWidthNs(range));
  return Array.from({ length: range.buckets }, (_, at) => ({
    fromNs: getStartNs(at),
    toNs: getStartNs(at + 1),
  }));
}

/** Returns the bucket that contains a time, or the nearest one. */
export function getBucketAt(atNs: Nanoseconds, range: BucketedRange): number {
  const bucket = Math.floor((atNs - range.fromNs) / getBucketWidthNs(range));
  return Math.min(Math.max(bucket, 0), range.buckets - 1);
}

/** Returns the bucket that contains the midpoint of a time slot. */
export function getBucketForTimeSlot(slot: number, slotNs: Nanoseconds, range: BucketedRange): number {
  return getBucketAt((slot + 0.5) * slotNs, range);
}

/** True if events were discarded in part of the time range. */
export function overlapsDiscardedRange(trace: QueryableTrace, { fromNs, toNs }: TimeInterval): boolean {
  const discarded = trace.statement(
    `SELECT 1 FROM event INDEXED BY event_by_kind WHERE kind = 'forgotten' AND at_ns < ? AND body ->> '$.toNs' > ? LIMIT 1`,
  );
  return discarded.get(toNs, fromNs) !== undefined;
}

/** Returns the SQL that selects the events of some kinds. Its parameters are the start and end of a time range. */
export function buildEventSelectionSql(kinds: readonly EventKind[]): string {
  const list = kinds.map((kind) => `'${kind}'`).join(', ');
  return `FROM event INDEXED BY event_by_kind WHERE kind IN (${list}) AND at_ns >= ? AND at_ns < ?`;
}

/** True if a selection returns at most `max` rows. It stops counting beyond that. */
export function hasAtMostRows(
  trace: QueryableTrace,
  selection: string,
  values: readonly (string | number)[],
  max: number,
): boolean {
  if (max === Infinity) return true;
  const count = trace.statement(`SELECT count(*) FROM (SELECT 1 ${selection} LIMIT ?)`).pluck();
  return (count.get(...values, max + 1) as number) <= max;
}
