import { computed } from 'vue';
import type { OperationId, OperationLifecycle } from '../../../src-main/api/index.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';
import type { ChartPoint } from '../../components/charts/chart-points.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useLoader, type Loader } from '../../stores/loader.ts';
import { useWritesPlaceStore, type TimeRange } from '../../stores/place/writes-place.ts';
import { useRunStore } from '../../stores/run.ts';
import type { LatencyData } from './latency-data.ts';

/** In a live run, the grey rows of a write can still change for this long after its reply. */
const SETTLING_NS = 3e9;

/**
 * Loads the write that the user has chosen, or else a typical one. In a run without writes, it is a read.
 *
 * @param range Returns the time range of the typical write: null for the whole run, and undefined while unknown.
 * @param rank Returns the quantile of that write within the range.
 * @param typicalWrite Returns the typical write of the measured time, if the view's headline is about it.
 */
export function useChosenWrite(
  data: () => LatencyData,
  range: () => TimeRange | null | undefined,
  rank: () => number,
  typicalWrite: () => OperationId | null,
): Loader<OperationLifecycle | null> & { choosePoint: (point: ChartPoint) => Promise<void> } {
  const run = useRunStore();
  const place = useWritesPlaceStore();
  const announcer = useAnnouncer();

  async function find(
    { fromNs, toNs }: TimeRange,
    quantile: number,
    byInvocation = false,
  ): Promise<OperationId | null> {
    const params = { fromNs, toNs, quantile, writesOnly: data().isMixed, byInvocation };
    return (await run.query('operationAtQuantile', params)).operation?.id ?? null;
  }

  const typical = useLoader(
    () => {
      if (place.write !== null || range() === undefined) return null;
      // A live run keeps its write until another slowdown starts, or the number of writes has grown tenfold.
      const count = data().latencyBuckets.reduce((sum, { acknowledged }) => sum + acknowledged, 0);
      return [
        range()?.fromNs,
        rank() === 0.5,
        Math.floor(Math.log10(count)),
        data().isMixed,
        run.live,
        typicalWrite() === null,
      ];
    },
    async () => {
      const wanted = range();
      return (
        (wanted && (await find(wanted, rank(), true))) ??
        typicalWrite() ??
        find({ fromNs: 0, toNs: data().endNs + 1 }, 0.5)
      );
    },
  );
  const story: Loader<OperationLifecycle | null> = useLoader(
    () => place.write ?? typical.answer.value,
    (id) => run.query('operationStory', { id }),
    {
      again: () => run.live,
      pollMs: () =>
        run.live && run.endNs < (story.answer.value?.operation.completedNs ?? Infinity) + SETTLING_NS
          ? 1_000
          : null,
    },
  );

  /** Shows the write that gave a point of the p50 or p99 line its value. */
  async function choosePoint({ line, x }: ChartPoint): Promise<void> {
    const bucket = data().latencyBuckets.find(
      ({ toNs, acknowledged }) => acknowledged > 0 && toNs > Math.round(x * 1e9),
    );
    try {
      const id = bucket && (await find(bucket, line === 0 ? 0.5 : 0.99));
      if (id) place.write = id;
      else announcer.announce('The trace does not have the individual operations of this time.');
    } catch (cause) {
      announcer.announceError(formatError(cause));
    }
  }

  return { ...story, error: computed(() => story.error.value ?? typical.error.value), choosePoint };
}
