/**
 * The recorder precomputes event counts for fixed-width time intervals, called time slots. This module
 * selects the time slots that cover the buckets of a chart.
 */
import type { Nanoseconds } from '../../model/events.ts';
import { DENSITY_SLOT_WIDTHS_NS, getRetainedSlotWidthNs } from '../../schema.ts';
import type { QueryableTrace } from '../queryable-trace.ts';
import { getTraceEndNs } from './state-at.ts';

export interface BucketedRange {
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  buckets: number;
}

/**
 * The minimum number of precomputed time intervals per chart bucket if their boundaries do not align. This
 * keeps the error at the bucket edges small.
 */
const SLOTS_PER_BUCKET_MIN = 4;

/**
 * A range of consecutive time slots (the fixed-width intervals for which counts are precomputed), from
 * `first` (inclusive) to `end` (exclusive).
 */
export interface TimeSlotRange {
  slotNs: Nanoseconds;
  first: number;
  end: number;
}

/**
 * Selects the widest time slots (intervals with precomputed counts) that align with the chart's buckets or,
 * failing that, that fit several times into one bucket. Returns undefined if the buckets are too narrow for
 * any available width.
 */
export function selectTimeSlots(
  { fromNs, toNs, buckets }: BucketedRange,
  widthsNs: readonly Nanoseconds[] = DENSITY_SLOT_WIDTHS_NS,
): TimeSlotRange | undefined {
  const widthNs = (toNs - fromNs) / buckets;
  const fitting = widthsNs.filter((slotNs) => widthNs % slotNs === 0 && fromNs % slotNs === 0).pop();
  const slotNs = fitting ?? widthsNs.filter((one) => one * SLOTS_PER_BUCKET_MIN <= widthNs).pop();
  if (slotNs === undefined) return undefined;
  return { slotNs, first: Math.round(fromNs / slotNs), end: Math.round(toNs / slotNs) };
}

/** Returns the chart bucket that contains the midpoint of a precomputed time interval. */
export function getBucketForTimeSlot(
  slot: number,
  slotNs: Nanoseconds,
  { fromNs, toNs, buckets }: BucketedRange,
): number {
  const at = Math.floor((((slot + 0.5) * slotNs - fromNs) / (toNs - fromNs)) * buckets);
  return Math.min(Math.max(at, 0), buckets - 1);
}

/**
 * Returns true if events were discarded in part of the time range, but the precomputed counts for intervals
 * of width `slotNs` are still available there.
 */
export function overlapsDiscardedRange(
  trace: QueryableTrace,
  { fromNs, toNs }: Pick<BucketedRange, 'fromNs' | 'toNs'>,
  slotNs: Nanoseconds,
): boolean {
  if (slotNs < getRetainedSlotWidthNs(getTraceEndNs(trace))) return false;
  const discarded = trace.statement(
    `SELECT 1 FROM event INDEXED BY event_by_kind WHERE kind = 'forgotten' AND at_ns < ? AND body ->> '$.toNs' > ? LIMIT 1`,
  );
  return discarded.get(toNs, fromNs) !== undefined;
}

/** True if a selection returns at most `max` rows. It stops counting beyond that. */
export function hasAtMostRows(
  trace: QueryableTrace,
  selection: string,
  values: readonly (string | number)[],
  max: number,
): boolean {
  const count = trace.statement(`SELECT count(*) FROM (SELECT 1 ${selection} LIMIT ?)`).pluck();
  return (count.get(...values, max + 1) as number) <= max;
}
