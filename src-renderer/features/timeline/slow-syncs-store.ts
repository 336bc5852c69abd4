import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import { loadSlowSyncs, NO_SLOW_SYNCS } from '../../../src-main/explain/timeline/faults/slow-syncs.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';

/**
 * The slow syncs of the open run. The search reads every sync, so its result is kept while other views are shown. In a
 * live run, only the new events are searched, and all of them once more when the run has ended.
 */
export const useSlowSyncsStore = defineStore('slow-syncs', () => {
  const run = useRunStore();
  const wanted = shallowRef<{ runId: string | null; endNs: number } | null>(null);
  const { answer, error } = useLoader(
    () => (wanted.value?.runId === run.runId ? wanted.value.endNs : null),
    (endNs): ReturnType<typeof loadSlowSyncs> => loadSlowSyncs(run.query, endNs, answer.value ?? undefined),
    { source: () => run.runId && `${run.runId} ${run.live}`, showsOutdated: true },
  );

  function loadUntil(endNs: number): void {
    wanted.value = { runId: run.runId, endNs };
  }

  return { syncs: computed(() => (answer.value ?? NO_SLOW_SYNCS).syncs), error, loadUntil };
});
