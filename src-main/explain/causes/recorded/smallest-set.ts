/** Finds the smallest set of faults that accounts for every obstacle that an outage had. */
import type { Nanoseconds } from '../../../trace/model/events.ts';
import type { TimeInterval } from '../../../trace/model/time-intervals.ts';
import type { Impairment } from './impairments.ts';
import type { DelayFunction, Estimate } from '../../../trace/model/faults/quorum-model.ts';

/** A delay that the faults of an interval caused together, and that is long enough to matter. */
export interface Obstacle extends TimeInterval {
  readonly active: readonly Impairment[];
  /** True if the faults blocked the cluster outright, so that their effect is no estimate. */
  readonly isCertain: boolean;
  /** Obstacles whose weights add up to less than 1 are too brief to need a cause. */
  readonly weight: number;
  /** True if some of the impairments cause this obstacle without the others. */
  isCausedBy(impairments: readonly Impairment[]): boolean;
  /** True if they also block the cluster outright. */
  isBlockedBy(impairments: readonly Impairment[]): boolean;
}

/** What makes a delay an obstacle. */
export interface DelayTest {
  readonly getDelayNs: DelayFunction;
  readonly estimate: Estimate;
  /** A shorter delay is harmless. */
  readonly harmfulNs: Nanoseconds;
  /** A longer delay does no more harm. */
  readonly enoughNs: Nanoseconds;
}

/** Faults that cause this share of a delay explain it. */
const MAIN_SHARE = 0.7;

/** Returns the obstacle that the impairments of an interval cause, if they cause one. */
export function findObstacle(
  impairments: readonly Impairment[],
  { fromNs, toNs }: TimeInterval,
  { getDelayNs, estimate, harmfulNs, enoughNs }: DelayTest,
): Obstacle | undefined {
  const active = impairments.filter((impairment) => impairment.fromNs < toNs && impairment.toNs > fromNs);
  const delayNs = getDelayNs(active, estimate);
  if (delayNs < harmfulNs) return undefined;
  const neededNs = Math.min(MAIN_SHARE * delayNs, enoughNs);
  const getOwnNs = (some: readonly Impairment[]): Nanoseconds =>
    getDelayNs(
      active.filter((impairment) => some.includes(impairment)),
      estimate,
    );
  return {
    fromNs,
    toNs,
    active,
    isCertain: delayNs === Infinity && estimate === 'usualNs',
    weight: 1,
    isCausedBy: (some) => getOwnNs(some) >= neededNs,
    isBlockedBy: (some) => getOwnNs(some) === Infinity,
  };
}

/** Divides an interval at each time at which an impairment begins or ends. */
export function splitAtChanges(
  impairments: readonly TimeInterval[],
  { fromNs, toNs }: TimeInterval,
): TimeInterval[] {
  const changesNs = impairments.flatMap((impairment) => [impairment.fromNs, impairment.toNs]);
  const startsNs = [fromNs, ...new Set(changesNs.filter((ns) => fromNs < ns && ns < toNs))].sort(
    (a, b) => a - b,
  );
  return startsNs.map((ns, index) => ({ fromNs: ns, toNs: startsNs[index + 1] ?? toNs }));
}

/**
 * Returns impairments that cause the obstacles, and of which none can be left out. Of several such sets, it
 * prefers faults that block outright, then those that explain the most on their own, then those that had not been
 * healed, and then the earlier ones.
 *
 * @param among By default, every impairment that was active during an obstacle.
 */
export function findSmallestSet(
  obstacles: readonly Obstacle[],
  among: readonly Impairment[] = [...new Set(obstacles.flatMap(({ active }) => active))],
): Impairment[] {
  const weakestFirst = among
    .map((impairment) => ({
      impairment,
      isHard: Number(impairment.usualNs === Infinity),
      alone: obstacles.filter((obstacle) => obstacle.isCausedBy([impairment])).length,
      unhealed: obstacles.filter(({ fromNs }) => fromNs < (impairment.fault.toNs ?? Infinity)).length,
    }))
    .sort(
      (a, b) =>
        a.isHard - b.isHard ||
        a.alone - b.alone ||
        a.unhealed - b.unhealed ||
        b.impairment.fromNs - a.impairment.fromNs,
    );
  let kept = [...among];
  for (const { impairment } of weakestFirst) {
    const rest = kept.filter((other) => other !== impairment);
    const unexplained = obstacles.filter((obstacle) => !obstacle.isCausedBy(rest));
    if (unexplained.reduce((sum, { weight }) => sum + weight, 0) < 1) kept = rest;
  }
  return kept;
}
