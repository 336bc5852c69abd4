import type { QueryParams } from '../../../src-main/api/index.ts';
import { computeAlignedTimeBuckets } from '../../../src-main/explain/drawing/ticks.ts';

const BUCKETS = 240;
/** The minimum length of a time bucket. Shorter buckets hold too few operations for a meaningful p99. */
const BUCKET_NS_MIN = 20_000_000;

/** Returns the time buckets of the charts, which have a round width. */
export function chooseRunBuckets(endNs: number): QueryParams<'operationBuckets'> {
  return computeAlignedTimeBuckets({ fromNs: 0, toNs: endNs }, Math.max(endNs / BUCKETS, BUCKET_NS_MIN));
}
