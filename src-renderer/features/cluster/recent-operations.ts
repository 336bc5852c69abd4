import { createSharedComposable } from '@vueuse/core';
import { computed } from 'vue';
import type { ComputedRef } from 'vue';
import type { Nanoseconds, OperationBucket } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { measureCurrentLoad, type CurrentLoad } from './current-load.ts';

const BUCKET_NS = 250e6;
const BUCKETS = 120;

interface RecentOperations {
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  atNs: Nanoseconds;
  buckets: OperationBucket[];
  load: CurrentLoad | null;
}

/**
 * Provides the client operations of the 30 s before the cursor, in 250 ms buckets. They come from the live
 * snapshot while following a live run, and from a trace query otherwise.
 */
export const useRecentOperations = createSharedComposable((): ComputedRef<RecentOperations> => {
  const run = useRunStore();
  const cursor = useCursorStore();
  const displayed = useThrottledClusterStateStore();
  /** The end of the displayed time range, rounded up to a bucket boundary. */
  const endNs = computed(
    () => Math.ceil(Math.max(displayed.atNs, BUCKET_NS * BUCKETS) / BUCKET_NS) * BUCKET_NS,
  );
  const { answer: loaded } = useLoader(
    () => {
      if (!run.info || cursor.atEdge) return null;
      // Nothing is known about the time after a saved run, so the range ends with its last bucket.
      const lastNs = run.live ? Infinity : Math.max(1, Math.ceil(run.endNs / BUCKET_NS)) * BUCKET_NS;
      return { fromNs: endNs.value - BUCKET_NS * BUCKETS, toNs: Math.min(endNs.value, lastNs) };
    },
    async (range) => {
      const count = (range.toNs - range.fromNs) / BUCKET_NS;
      const { buckets } = await run.query('operationBuckets', { ...range, buckets: count });
      return { ...range, buckets };
    },
    { again: () => run.info, showsOutdated: true },
  );

  return computed(() => {
    const live = cursor.atEdge ? displayed.snapshot : null;
    const atNs = displayed.atNs;
    if (!live) {
      const saved = loaded.value ?? { fromNs: 0, toNs: BUCKET_NS * BUCKETS, buckets: [] };
      // During playback, the cursor is ahead of the last query.
      return { ...saved, atNs, load: measureCurrentLoad(saved.buckets, Math.min(atNs, saved.toNs)) };
    }
    // Skip the newest bucket: it is incomplete and would look like a drop in throughput.
    const buckets = live.operations.filter(({ toNs }) => toNs <= atNs);
    return {
      fromNs: endNs.value - BUCKET_NS * BUCKETS,
      toNs: endNs.value,
      atNs,
      buckets,
      load: measureCurrentLoad(buckets, atNs),
    };
  });
});
