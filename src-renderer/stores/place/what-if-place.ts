import { defineStore } from 'pinia';
import { ref, watch } from 'vue';
import { useRunStore } from '../run.ts';
import { useViewStore } from '../view.ts';

/** The incident number that selects the whole run. */
export const WHOLE_RUN = 0;

/** The state of the What if view that appears in the URL. */
export const useWhatIfPlaceStore = defineStore('what-if-place', () => {
  const run = useRunStore();
  const view = useViewStore();
  /** The number of the chosen incident, `WHOLE_RUN`, or null for the default. */
  const incident = ref<number | null>(null);
  /** The name of the selected change, or null for the default. `custom` shows the user's own change. */
  const change = ref<string | null>(null);

  function choose(number: number | null, name: string | null = null): void {
    incident.value = number;
    change.value = name;
  }

  /** Shows the usual changes for an incident of the open run. */
  function show(number: number): void {
    choose(number);
    view.show('what-if');
  }

  watch(
    () => run.runId,
    () => choose(null),
    { flush: 'sync' },
  );

  return { incident, change, choose, show };
});
