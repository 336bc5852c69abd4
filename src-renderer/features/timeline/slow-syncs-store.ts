import { defineStore } from 'pinia';
import { computed, shallowRef } from 'vue';
import type { FaultRow } from '../../../src-main/api/index.ts';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import {
  chooseSyncRanges,
  loadSlowSyncs,
  NO_SLOW_SYNCS,
} from '../../../src-main/explain/timeline/faults/slow-syncs.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';

/**
 * The slow syncs of the open run. The search reads every sync, so its result is kept while other views are shown. In a
 * live run, only the new events are searched, and all of them once more when the run has ended.
 */
export const useSlowSyncsStore = defineStore('slow-syncs', () => {
  const run = useRunStore();
  const wanted = shallowRef<{ runId: string | null; ranges: readonly Viewport[] } | null>(null);
  const { answer, error } = useLoader(
    () => (wanted.value?.runId === run.runId ? wanted.value.ranges : null),
    (ranges): ReturnType<typeof loadSlowSyncs> => loadSlowSyncs(run.query, ranges, answer.value ?? undefined),
    { source: () => run.runId && `${run.runId} ${run.live}`, showsOutdated: true },
  );

  function load(range: Viewport, faults: readonly FaultRow[]): void {
    if (run.info) wanted.value = { runId: run.runId, ranges: chooseSyncRanges(range, faults, run.info) };
  }

  return { syncs: computed(() => (answer.value ?? NO_SLOW_SYNCS).syncs), error, load };
});
