import { useDocumentVisibility } from '@vueuse/core';
import { computed, type ComputedRef } from 'vue';
import { takesNodeDown, type Slowdown } from '../../../../src-main/api/index.ts';
import { loadSlowdowns } from '../../../../src-main/explain/slowdowns/add-write-effects.ts';
import { findSlowdownAt } from '../../../../src-main/explain/slowdowns/find-slowdown-at.ts';
import { loadRunRows } from '../../../../src-main/explain/summary/load-run-rows.ts';
import { useThrottledClusterStateStore } from '../../../stores/displayed.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useIncidentsStore } from '../../incidents/incidents-store.ts';
import { usePacedLoader } from '../../../stores/paced-loader.ts';

const LIVE_INTERVAL_MS = 2_000;

/** Returns the slowdown of writes at the cursor, if there is one. */
export function useCurrentSlowdown(): ComputedRef<Slowdown | undefined> {
  const run = useRunStore();
  const displayed = useThrottledClusterStateStore();
  const incidents = useIncidentsStore();
  const visibility = useDocumentVisibility();

  // The incidents of a live run are loaded when a fault starts, which is before it has slowed any write.
  const isMeasuring = computed(
    () =>
      run.live &&
      visibility.value !== 'hidden' &&
      (run.snapshot?.state.faults.some((fault) => !takesNodeDown(fault)) ?? false),
  );
  const { answer: measured } = usePacedLoader(
    () => (isMeasuring.value ? {} : null),
    async () => {
      const ask = incidents.bindQuery();
      return (await loadSlowdowns(ask, await loadRunRows(ask))).slowdowns;
    },
    { endNs: () => run.endNs, intervalMs: LIVE_INTERVAL_MS },
  );

  return computed(() => {
    const { periods = [], stalls = [] } = incidents.loaded?.run ?? {};
    const slowdowns = (isMeasuring.value ? measured.value : null) ?? incidents.loaded?.slowdowns ?? [];
    return findSlowdownAt(
      slowdowns,
      [...periods, ...stalls],
      displayed,
      run.live ? run.endNs - 3 * LIVE_INTERVAL_MS * 1e6 : Infinity,
    );
  });
}
