/** Operations on sorted lists of disjoint, half-open time ranges. This module does no I/O. */
import type { Nanoseconds } from './events.ts';

export interface TimeInterval {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

/** Returns the list with one more range, merged with any ranges that it touches. */
export function addInterval(intervals: readonly TimeInterval[], added: TimeInterval): TimeInterval[] {
  const touches = ({ fromNs, toNs }: TimeInterval): boolean => fromNs <= added.toNs && toNs >= added.fromNs;
  const joined = intervals
    .filter(touches)
    .reduce(
      (all, one) => ({ fromNs: Math.min(all.fromNs, one.fromNs), toNs: Math.max(all.toNs, one.toNs) }),
      added,
    );
  const apart = intervals.filter((one) => !touches(one));
  return [...apart, joined].sort((one, other) => one.fromNs - other.fromNs);
}

/** Returns the parts of a range that none of the listed ranges cover. */
export function findUncoveredIntervals(
  intervals: readonly TimeInterval[],
  { fromNs, toNs }: TimeInterval,
): TimeInterval[] {
  const rest: TimeInterval[] = [];
  let atNs = fromNs;
  for (const one of intervals) {
    if (one.toNs <= atNs || one.fromNs >= toNs) continue;
    if (one.fromNs > atNs) rest.push({ fromNs: atNs, toNs: one.fromNs });
    atNs = one.toNs;
  }
  if (atNs < toNs) rest.push({ fromNs: atNs, toNs });
  return rest;
}

/** Returns the total duration of the ranges. */
export function getTotalDurationNs(intervals: readonly TimeInterval[]): Nanoseconds {
  return intervals.reduce((all, { fromNs, toNs }) => all + toNs - fromNs, 0);
}
