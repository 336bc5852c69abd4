/** Computes percentiles of latencies of which some are known only as lower bounds. */
import { countLeading, getQuantileRank } from '../../../runtime/quantile.ts';
import type { Nanoseconds } from '../events.ts';
import { countDueBy, type UnsentOperations } from './unsent-operations.ts';

/** A percentile of the time from when an operation was due until its answer. */
export interface Latency {
  readonly ns: Nanoseconds;
  readonly isLowerBound: boolean;
  /** The answered operation that took this long or, for a lower bound, nearly as long, with the two parts of its latency. */
  readonly operation?: {
    readonly dueNs: Nanoseconds;
    readonly queuedNs: Nanoseconds;
    readonly answerNs: Nanoseconds;
  };
}

/** A smaller part of a latency is not worth a reader's attention, and a smaller uncertainty does not make it a bound. */
export const MATERIAL_SHARE = 0.05;

/** True if the wait for a free client is a part of this latency that must be shown. Any unit of time will do. */
export function isQueueMaterial(queued: number, latency: number): boolean {
  return queued > MATERIAL_SHARE * latency;
}

export interface LatencySample {
  /** The latencies of the answered operations, in ascending order. */
  readonly answeredNs: Float64Array;
  /** The waits of the operations that were sent but not answered, in ascending order. */
  readonly unansweredNs: Float64Array;
  readonly unsent: readonly UnsentOperations[];
}

export function countOperations({ answeredNs, unansweredNs, unsent }: LatencySample): number {
  return unsent.reduce((sum, { count }) => sum + count, answeredNs.length + unansweredNs.length);
}

/**
 * Ranks the operations without an answer twice: at their waits, and at infinity. One that was sent counts at least as
 * the slowest answered one, so that quick refusals cannot lower a percentile. Returns null for an empty sample.
 */
export function getPercentile(sample: LatencySample, share: number): Latency | null {
  const { answeredNs, unansweredNs, unsent } = sample;
  const count = countOperations(sample);
  if (count === 0) return null;
  const rank = getQuantileRank(share, count);
  const slowestNs = answeredNs.at(-1) ?? 0;
  const countIn = (values: Float64Array, ns: Nanoseconds): number =>
    countLeading(values.length, (at) => (values[at] ?? 0) <= ns);
  const countAtMost = (ns: Nanoseconds): number =>
    unsent.reduce(
      (sum, one) => sum + one.count - countDueBy(one, one.stopNs - ns - 1),
      countIn(answeredNs, ns) + (ns < slowestNs ? 0 : countIn(unansweredNs, ns)),
    );
  // The unsent operations are not listed one by one, so this searches for the value.
  let [tooLowNs, ns] = [-1, Number.MAX_SAFE_INTEGER];
  while (ns - tooLowNs > 1) {
    const middleNs = tooLowNs + Math.floor((ns - tooLowNs) / 2);
    if (countAtMost(middleNs) < rank) tooLowNs = middleNs;
    else ns = middleNs;
  }
  return { ns, isLowerBound: (answeredNs[rank - 1] ?? Infinity) > (1 + MATERIAL_SHARE) * ns };
}
