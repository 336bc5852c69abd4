/** Loads the throughput of the open run, and reduces it to a line. */
import { computed, type ComputedRef } from 'vue';
import { hasClientTimes, type OperationBucket, type TraceInfo } from '../../../src-main/api/index.ts';
import { computeAlignedTimeBuckets } from '../../../src-main/explain/drawing/ticks.ts';
import { useThrottledClusterStateStore } from '../../stores/displayed.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';

type ThroughputBucket = Pick<OperationBucket, 'fromNs' | 'toNs' | 'acknowledged'>;

const BUCKETS = 250;
/** A live snapshot has the last 30 s, so the trace is read only this often. */
const LIVE_QUERY_NS = 20e9;

/** Returns the acknowledged operations over the whole run. Empty if the run has no timed client operations. */
export function useThroughput(): ComputedRef<readonly ThroughputBucket[]> {
  const run = useRunStore();
  const displayed = useThrottledClusterStateStore();
  const isKnown = computed(() => run.info !== null && run.hasClients && hasClientTimes(run.coverage));
  const untilNs = computed(() =>
    run.live ? Math.floor(run.endNs / LIVE_QUERY_NS) * LIVE_QUERY_NS : run.snapshot ? 0 : run.endNs,
  );
  const { answer } = useLoader(
    () =>
      isKnown.value && untilNs.value > 0
        ? computeAlignedTimeBuckets({ fromNs: 0, toNs: untilNs.value }, untilNs.value / BUCKETS)
        : null,
    (range) => run.query('operationBuckets', range),
    { showsOutdated: true },
  );
  return computed(() => {
    if (!isKnown.value) return [];
    const recent = displayed.snapshot?.operations ?? [];
    const firstNs = recent[0]?.fromNs ?? Infinity;
    return [...(answer.value?.buckets ?? []).filter(({ fromNs }) => fromNs < firstNs), ...recent];
  });
}

export interface ThroughputPoint {
  readonly atNs: number;
  /** Null where the operations were not kept. */
  readonly perSecond: number | null;
}

/** Averages complete buckets over at least `stepNs`. The last bucket of a run is incomplete, and would show a drop. */
export function toThroughputLine(
  buckets: readonly ThroughputBucket[],
  stepNs: number,
  endNs: number,
  forgotten: TraceInfo['forgotten'],
): ThroughputPoint[] {
  const points: ThroughputPoint[] = [];
  let [count, spanNs] = [0, 0];
  for (const { fromNs, toNs, acknowledged } of buckets) {
    if (toNs > endNs) break;
    count += acknowledged;
    spanNs += toNs - fromNs;
    if (spanNs < stepNs) continue;
    const isKept = !forgotten.some((gone) => gone.fromNs < toNs && toNs - spanNs < gone.toNs);
    points.push({ atNs: toNs - spanNs / 2, perSecond: isKept ? (count * 1e9) / spanNs : null });
    [count, spanNs] = [0, 0];
  }
  return points;
}
