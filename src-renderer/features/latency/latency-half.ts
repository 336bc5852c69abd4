import { computed, ref, watch, type WritableComputedRef } from 'vue';
import { isLatencyMetric } from '../../../src-main/explain/charts/distribution-metrics.ts';
import { areIncidentsMild } from '../../../src-main/explain/summary/opening/headline.ts';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { usePageParam } from '../../stores/place/page-params.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { hasOperations, type LatencyData } from './latency-data.ts';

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
  const incidents = useIncidentsStore();
  const metric = usePageParam('latency', 'metric', null);

  const isSlowdownMain = computed(() => {
    const { loaded } = incidents;
    return (
      loaded !== null && loaded.slowdowns.length > 0 && areIncidentsMild(loaded.incidents, loaded.run.info)
    );
  });

  function chooseDefault(loaded: LatencyData): LatencyHalf {
    // A link may name a metric or an election, but no half.
    if (metric.value !== null) return isLatencyMetric(metric.value) ? 'writes' : 'elections';
    if (selection.item?.kind === 'election') return 'elections';
    if (isSlowdownMain.value) return 'writes';
    if (loaded.failovers.some(({ isFirst, election }) => !isFirst || election === null)) return 'elections';
    return hasOperations(loaded) ? 'writes' : 'elections';
  }
  const initial = ref<LatencyHalf | null>(null);
  watch(data, (loaded) => (initial.value = loaded && (initial.value ?? chooseDefault(loaded))), {
    immediate: true,
    flush: 'sync',
  });
  // After a reload, the incidents can arrive later than the data.
  watch(
    () => incidents.loaded !== null,
    () => {
      const loaded = data();
      if (loaded && isSlowdownMain.value) initial.value = chooseDefault(loaded);
    },
  );
  return computed({
    get: () => (run.words.isLed ? (place.half ?? initial.value ?? 'elections') : 'writes'),
    set: (half) => (place.half = half),
  });
}
