import { computed, shallowRef, watch } from 'vue';
import type { ComputedRef } from 'vue';
import type { Nanoseconds, OperationBucket } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useQueryLoop } from '../../stores/query-loop.ts';
import { useRunStore } from '../../stores/run.ts';

const BUCKET_NS = 250e6;
const BUCKETS = 120;

export interface RecentOperations {
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  atNs: Nanoseconds;
  buckets: OperationBucket[];
}

/**
 * Provides the client operations of the 30 s before the cursor, in 250 ms buckets. They come from the live
 * snapshot while following a live run, and from a trace query otherwise.
 */
export function useRecentOperations(): ComputedRef<RecentOperations> {
  const run = useRunStore();
  const cursor = useCursorStore();
  const displayed = useThrottledClusterStateStore();
  const loaded = shallowRef<Omit<RecentOperations, 'atNs'>>({
    fromNs: 0,
    toNs: BUCKET_NS * BUCKETS,
    buckets: [],
  });
  /** The end of the displayed time range, rounded up to a bucket boundary. */
  const endNs = computed(
    () => Math.ceil(Math.max(displayed.atNs, BUCKET_NS * BUCKETS) / BUCKET_NS) * BUCKET_NS,
  );
  const load = useQueryLoop(
    () => run.info && !cursor.atEdge && endNs.value,
    async (toNs: number) => {
      const fromNs = toNs - BUCKET_NS * BUCKETS;
      const answer = await run.query('operationBuckets', { fromNs, toNs, buckets: BUCKETS });
      loaded.value = { fromNs, toNs, buckets: answer.buckets };
    },
  );
  watch(
    () => [run.info, cursor.atEdge, cursor.atEdge ? 0 : endNs.value],
    () => void load(),
    { immediate: true },
  );

  return computed(() => {
    const live = cursor.atEdge ? displayed.snapshot : null;
    const atNs = displayed.atNs;
    if (!live) return { ...loaded.value, atNs };
    // Skip the newest bucket: it is incomplete and would look like a drop in throughput.
    const buckets = live.operations.filter(({ toNs }) => toNs <= atNs);
    return { fromNs: endNs.value - BUCKET_NS * BUCKETS, toNs: endNs.value, atNs, buckets };
  });
}
