import { defineStore } from 'pinia';
import { computed } from 'vue';
import { loadLogCauses, type LogCause } from '../../../src-main/explain/timeline/faults/log-causes.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { useIncidentsStore } from './incidents-store.ts';

const NO_CAUSES: readonly LogCause[] = [];

/** The causes that were diagnosed from the open run's server logs, which the Timeline and the Cluster view draw. */
export const useLogCausesStore = defineStore('log-causes', () => {
  const run = useRunStore();
  const incidents = useIncidentsStore();
  const { answer } = useLoader(
    () => (run.hasServerClocks && incidents.loaded ? {} : null),
    () => loadLogCauses(incidents.bindQuery(), run, incidents.loaded?.incidents ?? []),
    { again: () => incidents.loaded },
  );
  return { causes: computed(() => answer.value ?? NO_CAUSES) };
});
