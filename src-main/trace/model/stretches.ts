/** Operations on sorted lists of disjoint, half-open time ranges. Pure. */
import type { Nanoseconds } from './events.ts';

export interface Stretch {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

/** Returns the list with one more range, merged with any ranges that it touches. */
export function withStretch(stretches: readonly Stretch[], added: Stretch): Stretch[] {
  const touches = ({ fromNs, toNs }: Stretch): boolean => fromNs <= added.toNs && toNs >= added.fromNs;
  const joined = stretches
    .filter(touches)
    .reduce(
      (all, one) => ({ fromNs: Math.min(all.fromNs, one.fromNs), toNs: Math.max(all.toNs, one.toNs) }),
      added,
    );
  const apart = stretches.filter((one) => !touches(one));
  return [...apart, joined].sort((one, other) => one.fromNs - other.fromNs);
}

/** Returns the parts of a range that none of the listed ranges cover. */
export function between(stretches: readonly Stretch[], { fromNs, toNs }: Stretch): Stretch[] {
  const rest: Stretch[] = [];
  let atNs = fromNs;
  for (const one of stretches) {
    if (one.toNs <= atNs || one.fromNs >= toNs) continue;
    if (one.fromNs > atNs) rest.push({ fromNs: atNs, toNs: one.fromNs });
    atNs = one.toNs;
  }
  if (atNs < toNs) rest.push({ fromNs: atNs, toNs });
  return rest;
}

/** Returns the total duration of the ranges. */
export function lengthNs(stretches: readonly Stretch[]): Nanoseconds {
  return stretches.reduce((all, { fromNs, toNs }) => all + toNs - fromNs, 0);
}
