import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch, watchEffect } from 'vue';
import type { StreamParams, WhatIfProgress, WhatIfResult } from '../../../src-main/api/index.ts';
import { sortWorstFirst } from '../../../src-main/explain/summary-layout/sort-worst-first.ts';
import { HAS_LAB } from '../../bridge/replay.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';
import { useWhatIfPlaceStore, WHOLE_RUN } from '../../stores/place/what-if-place.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';
import { useLocationStore } from '../places/location-store.ts';

export type OwnChange = NonNullable<StreamParams<'whatIf'>['change']>;

/** Loads and computes the What if results of the open run. */
export const useWhatIfStore = defineStore('what-if', () => {
  const bridge = useBridge();
  const announcer = useAnnouncer();
  const run = useRunStore();
  const view = useViewStore();
  const location = useLocationStore();
  const place = useWhatIfPlaceStore();
  const incidents = useIncidentsStore();
  /** Null unless a result is being computed. */
  const progress = shallowRef<WhatIfProgress | null>(null);
  /** Why the last computation gave no result. */
  const reason = ref<string | null>(null);
  /** The new timers with which that computation failed. */
  const rejectedTimers = ref<string | null>(null);
  const isCancelled = ref(false);
  let unsubscribe: (() => void) | undefined;

  /** True while the view shows a finished run. Only a run that is still recording opens on Cluster. */
  const isWanted = computed(
    () =>
      view.name === 'what-if' && !location.isNavigating && run.info !== null && run.firstView !== 'cluster',
  );
  const { answer: saved, error: loadError } = useLoader(
    () => (isWanted.value ? run.runId : null),
    async (runId) => (await bridge.call('listWhatIfs', { runId })).results,
    { showsOutdated: true },
  );

  const savedIncidents = computed(() => saved.value?.map((one) => one.incident ?? WHOLE_RUN) ?? []);
  /** The worst incident of logs. For another run, the one with the newest result, or else the whole run. */
  const defaultIncident = computed(() => {
    if (!HAS_LAB || !run.hasServerClocks || incidents.error !== null)
      return savedIncidents.value[0] ?? WHOLE_RUN;
    const { loaded } = incidents;
    return loaded && (sortWorstFirst(loaded.incidents, loaded.run.info)[0]?.number ?? WHOLE_RUN);
  });
  /** The number of the incident in question, or null while it is unknown. */
  const incident = computed(
    () =>
      (HAS_LAB ? place.incident : savedIncidents.value.find((one) => one === place.incident)) ??
      defaultIncident.value,
  );
  const findSaved = (isCustom: boolean): WhatIfResult | undefined =>
    saved.value?.find((one) => (one.incident ?? WHOLE_RUN) === incident.value && one.isCustom === isCustom);
  const usual = computed(() => findSaved(false));
  const custom = computed(() => findSaved(true));
  const result = computed(() => {
    if (place.change === 'custom') return custom.value ?? usual.value;
    return usual.value ?? (HAS_LAB ? undefined : custom.value);
  });
  const selected = computed(() => {
    const { changes = [], recommended } = result.value ?? {};
    return (
      changes.find(({ name }) => name === place.change) ??
      changes.find(({ name }) => name === recommended) ??
      changes[0]
    );
  });

  function reset(): void {
    unsubscribe?.();
    unsubscribe = undefined;
    progress.value = reason.value = rejectedTimers.value = null;
    isCancelled.value = false;
  }

  /** Stops the computation, if one is in progress. */
  function cancel(): void {
    if (progress.value === null) return;
    reset();
    isCancelled.value = true;
  }

  function fail(text: string, timers?: string): void {
    reset();
    rejectedTimers.value = timers ?? null;
    reason.value = text;
  }

  function finish(found: WhatIfResult): void {
    reset();
    saved.value = [found, ...(saved.value ?? [])];
    place.choose(found.incident ?? WHOLE_RUN, found.isCustom ? 'custom' : null);
    announcer.announce(`${found.headline}.`, view.name === 'what-if' ? 'screen-readers' : 'everyone');
  }

  /** Tries the given change or, by default, the usual ones. The timers of the last answer apply until new ones are given. */
  function compute(change?: OwnChange, newTimers?: string): void {
    const timers = newTimers ?? (usual.value ?? custom.value)?.timers?.given;
    reset();
    if (run.runId === null) return;
    progress.value = { done: 0, wanted: 0 };
    unsubscribe = bridge.subscribe(
      'whatIf',
      {
        runId: run.runId,
        ...(incident.value ? { incident: incident.value } : {}),
        ...(change && { change }),
        ...(timers && { timers }),
      },
      (snapshot) => {
        if ('progress' in snapshot) progress.value = snapshot.progress;
        else if ('reason' in snapshot) fail(snapshot.reason, newTimers);
        else finish(snapshot.result);
      },
      fail,
    );
  }

  watch([() => run.runId, incident], reset, { flush: 'sync' });

  const isLoaded = computed(() => incident.value !== null && (saved.value ?? loadError.value) !== null);
  const isUntried = computed(
    () => !result.value && !progress.value && reason.value === null && !isCancelled.value,
  );
  watchEffect(() => {
    if (HAS_LAB && isWanted.value && isLoaded.value && isUntried.value) compute();
  });

  return {
    savedIncidents,
    incident,
    usual,
    custom,
    result,
    selected,
    progress,
    reason,
    rejectedTimers,
    isCancelled,
    compute,
    cancel,
    reset,
  };
});
