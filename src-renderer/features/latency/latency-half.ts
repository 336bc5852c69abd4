import { computed, ref, watch, type WritableComputedRef } from 'vue';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { usePageParam } from '../../stores/place/page-params.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import type { LatencyData } from './latency-data.ts';

export const HALVES = [
  { value: 'elections', label: 'Elections' },
  { value: 'writes', label: 'Writes' },
] as const;
export type LatencyHalf = (typeof HALVES)[number]['value'];

/** Returns the half that is shown. Its default is chosen once, so that a live run does not switch it. */
export function useLatencyHalf(data: () => LatencyData | null): WritableComputedRef<LatencyHalf> {
  const run = useRunStore();
  const selection = useSelectionStore();
  const place = useFailoverPlaceStore();
  const metric = usePageParam('latency', 'metric', null);

  function chooseDefault({ failovers, whole }: LatencyData): LatencyHalf {
    // A link may name a metric or an election, but no half.
    if (metric.value !== null) return metric.value === 'operation' ? 'writes' : 'elections';
    if (selection.item?.kind === 'election') return 'elections';
    if (failovers.some(({ isFirst, election }) => !isFirst || election === null)) return 'elections';
    const hasOperations = whole !== null && whole.invoked + whole.acknowledged > 0;
    return hasOperations ? 'writes' : 'elections';
  }
  const initial = ref<LatencyHalf | null>(null);
  watch(data, (loaded) => (initial.value = loaded && (initial.value ?? chooseDefault(loaded))), {
    immediate: true,
    flush: 'sync',
  });
  return computed({
    get: () => (run.words.isLed ? (place.half ?? initial.value ?? 'elections') : 'writes'),
    set: (half) => (place.half = half),
  });
}
