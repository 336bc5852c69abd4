import type { QueryParams } from '../../../src-main/api/index.ts';
import { computeAlignedTimeBuckets } from '../../drawing/ticks.ts';

const BUCKETS = 240;
/** The minimum length of a time bucket. Shorter buckets hold too few operations for a meaningful p99. */
const BUCKET_NS_MIN = 20_000_000;

/**
 * Returns the time buckets of the charts, and one bucket for the whole run. Both end at a round time, because
 * the reader rounds any other range to its precomputed intervals, which can leave out the end of the run.
 */
export function chooseRunBuckets(endNs: number): Record<'chart' | 'whole', QueryParams<'operationBuckets'>> {
  const chart = computeAlignedTimeBuckets(
    { fromNs: 0, toNs: endNs },
    Math.max(endNs / BUCKETS, BUCKET_NS_MIN),
  );
  return { chart, whole: { ...chart, buckets: 1 } };
}
