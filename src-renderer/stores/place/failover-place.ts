import { defineStore } from 'pinia';
import { computed } from 'vue';
import type { Failover } from '../../../src-main/explain/elections/failovers.ts';
import { useSelectionStore } from '../selection.ts';
import { useViewStore } from '../view.ts';
import { usePageParam } from './page-params.ts';

/** The half of the Latency view and the failover that the user has chosen. Each is null until then. */
export const useFailoverPlaceStore = defineStore('failover-place', () => {
  const selection = useSelectionStore();
  const view = useViewStore();
  const half = usePageParam('latency', 'half', null, ['elections', 'writes']);
  const failover = usePageParam('latency', 'failover', null);
  const startedNs = computed(() => (failover.value === null ? null : Number(failover.value)));

  /** Shows the rounds of a failover, and selects its election for the other views and for links. */
  function show(chosen: Pick<Failover, 'startedNs' | 'election'>): void {
    half.value = 'elections';
    failover.value = String(chosen.startedNs);
    if (chosen.election) selection.select('election', String(chosen.election.number));
    else selection.clear();
    view.show('latency');
  }

  return { half, startedNs, show };
});
