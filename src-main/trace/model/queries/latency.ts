/** Computes latency percentiles and histograms. This module does no I/O. */
import { quantile } from '../../../runtime/quantile.ts';
import type { Nanoseconds } from '../events.ts';
import type { OperationBucket } from './timeline-rows.ts';

/**
 * Summarizes the operations in a time bucket. `latenciesNs` holds the latencies of its acknowledged
 * operations and is sorted in place.
 */
export function summarizeOperations(
  span: { fromNs: Nanoseconds; toNs: Nanoseconds },
  counts: { invoked: number; failed: number; unknown: number },
  latenciesNs: number[],
): OperationBucket {
  latenciesNs.sort((a, b) => a - b);
  return {
    ...span,
    ...counts,
    acknowledged: latenciesNs.length,
    p50Ms: getPercentileMs(latenciesNs, 0.5),
    p99Ms: getPercentileMs(latenciesNs, 0.99),
    maxMs: getPercentileMs(latenciesNs, 1),
  };
}

/**
 * Returns the nearest-rank percentile in milliseconds, or null if there are no values. `share` is between 0
 * and 1.
 */
export function getPercentileMs(ascendingNs: ArrayLike<number>, share: number): number | null {
  return ascendingNs.length === 0 ? null : quantile(ascendingNs, share) / 1e6;
}

/** The number of histogram buckets per doubling of latency. Values in one bucket differ by at most 4.5%. */
const BUCKETS_PER_DOUBLING = 16;

/**
 * Returns the histogram bucket of a latency. Bucket k ends at 2^(k/16) ns, and bucket 0 covers up to 1 ns.
 */
export function getLatencyBucketIndex(ns: Nanoseconds): number {
  return ns <= 1 ? 0 : Math.ceil(Math.log2(ns) * BUCKETS_PER_DOUBLING);
}

/** The number of histogram buckets, enough for the longest duration that a trace can represent. */
const CLASS_END = 54 * BUCKETS_PER_DOUBLING;

/** Returns the upper bound of a histogram bucket, in milliseconds. */
export function getLatencyBucketEndMs(at: number): number {
  return 2 ** (at / BUCKETS_PER_DOUBLING) / 1e6;
}

/** Returns the midpoint of the histogram bucket that ends at `end`. It is within 2.2% of the bucket's values. */
export function getLatencyBucketMidpoint(end: number): number {
  return end / 2 ** (0.5 / BUCKETS_PER_DOUBLING);
}

/** Returns the midpoint of the histogram bucket with the index `at`. */
function classNs(at: number): Nanoseconds {
  return getLatencyBucketMidpoint(2 ** (at / BUCKETS_PER_DOUBLING));
}

/** A scratch histogram. It is reused because many time buckets are computed in a row. */
const tally = new Float64Array(CLASS_END);

/**
 * Like `summarizeOperations`, but computed from histograms. Percentiles are within 2.2% of the exact values,
 * and the maximum is exact.
 *
 * @param slots The histograms to combine, one per precomputed time bucket. Each is a flat array of (histogram
 *   bucket, count) pairs, in which a histogram bucket may occur more than once.
 */
export function summarizeHistograms(
  span: { fromNs: Nanoseconds; toNs: Nanoseconds },
  counts: { invoked: number; failed: number; unknown: number },
  slots: readonly (readonly number[])[],
  maxNs: Nanoseconds,
): OperationBucket {
  let acknowledged = 0;
  let lowest = CLASS_END;
  let end = 0;
  for (const classes of slots) {
    for (let at = 0; at + 1 < classes.length; at += 2) {
      // Clamp the index, because the trace may be corrupt.
      const of = Math.min(Math.max(classes[at] ?? 0, 0), CLASS_END - 1);
      const count = classes[at + 1] ?? 0;
      tally[of] = (tally[of] ?? 0) + count;
      acknowledged += count;
      if (of < lowest) lowest = of;
      if (of >= end) end = of + 1;
    }
  }
  const classAt = (share: number): number | null => {
    let left = Math.max(1, Math.ceil(share * acknowledged));
    for (let of = lowest; of < end; of++) {
      left -= tally[of] ?? 0;
      if (left <= 0) return Math.min(classNs(of), maxNs) / 1e6;
    }
    return null;
  };
  const [p50Ms, p99Ms] = [classAt(0.5), classAt(0.99)];
  tally.fill(0, lowest, end);
  return { ...span, ...counts, acknowledged, p50Ms, p99Ms, maxMs: acknowledged === 0 ? null : maxNs / 1e6 };
}
