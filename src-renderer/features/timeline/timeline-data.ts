import { useDocumentVisibility } from '@vueuse/core';
import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';
import { getErrorMessage } from '../../wording/format.ts';
import { findBestCachedRange, isLoadedAtCurrentZoom, needsReload } from './picture/loaded-ranges.ts';
import type { WholeRunAnnotations, TimelineData } from './picture/load-timeline.ts';
import { loadWholeRunAnnotations, loadTimelineData } from './picture/load-timeline.ts';
import type { TimelineDependencies } from './scope.ts';

/** The minimum time between two data loads while the trace is still being recorded. */
const LIVE_MS = 400;
/** The number of loaded ranges that are cached, enough to zoom or pan back a few steps. */
const CACHE_SIZE = 10;

/**
 * Loads the trace data for the current view. Only one load is in flight at a time, and requests made
 * meanwhile are merged into one for the latest view. The cached data that best fits the view is drawn, which
 * is not necessarily the most recent response.
 */
export function useTimelineData(
  scope: TimelineDependencies,
  plotPx: Ref<number>,
): {
  data: ShallowRef<TimelineData | null>;
  error: Ref<string | null>;
} {
  const { run, timeline, filter } = scope;
  const visibility = useDocumentVisibility();
  const data = shallowRef<TimelineData | null>(null);
  const error = ref<string | null>(null);
  let cache: TimelineData[] = [];
  let facts: { readonly edgeNs: number; readonly of: WholeRunAnnotations } | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isLoading = false;
  let lastMs = -Infinity;
  let ended = false;
  /** Incremented whenever the cache is invalidated, so that outdated responses are ignored. */
  let generation = 0;

  function scheduleLoad(afterMs: number): void {
    clearTimeout(timer);
    timer = setTimeout(() => void load(), Math.max(afterMs, 0));
  }

  function choose(): void {
    const best = findBestCachedRange(cache, timeline.view, plotPx.value, run.endNs);
    if (best && best !== data.value) data.value = best;
  }

  async function load(): Promise<void> {
    timer = undefined;
    if (isLoading || ended || visibility.value === 'hidden') return;
    const edgeNs = run.endNs;
    if (!run.runId || edgeNs <= 0 || plotPx.value < 50) return;
    const view = timeline.viewAt(edgeNs);
    if (!needsReload(data.value?.loaded ?? null, view, plotPx.value, edgeNs)) return;
    isLoading = true;
    lastMs = performance.now();
    const asked = generation;
    try {
      if (facts?.edgeNs !== edgeNs) facts = { edgeNs, of: await loadWholeRunAnnotations(run.query) };
      const before = timeline.view;
      const answer = await loadTimelineData(run.query, facts.of, {
        view,
        plotPx: plotPx.value,
        nodes: run.nodes,
        edgeNs,
        heartbeats: timeline.heartbeats,
        isLed: run.words.isLed,
        filter: filter.active ? filter.filter : undefined,
      });
      if (ended || asked !== generation) return;
      // If the view is scrolling automatically, it is moved only now that the data for the new range has
      // arrived. Skip the move if the user has moved the view in the meantime.
      if (timeline.follow !== 'none' && timeline.view === before) timeline.view = view;
      keep(answer);
      error.value = null;
    } catch (cause) {
      if (!ended && asked === generation) error.value = getErrorMessage(cause);
    } finally {
      isLoading = false;
      if (error.value === null) loadIfStale();
    }
  }

  /**
   * Caches a response. If the trace has grown, also drops cached ranges that included its previous end,
   * because they are now incomplete.
   */
  function keep(answer: TimelineData): void {
    const settled = cache.filter(
      ({ loaded }) => loaded.edgeNs === answer.loaded.edgeNs || loaded.window.toNs < loaded.edgeNs,
    );
    cache = [answer, ...settled].slice(0, CACHE_SIZE);
    choose();
  }

  /**
   * Schedules a load if one is needed: immediately, or throttled if the only change is that the recording has
   * grown.
   */
  function loadIfStale(): void {
    if (ended || isLoading || timer !== undefined) return;
    const view = timeline.viewAt(run.endNs);
    const shown = data.value?.loaded;
    if (!needsReload(shown ?? null, view, plotPx.value, run.endNs)) return;
    const isOnlyOlder = shown && run.live && isLoadedAtCurrentZoom(shown, view, plotPx.value, shown.edgeNs);
    scheduleLoad(isOnlyOlder ? lastMs + LIVE_MS - performance.now() : 0);
  }

  function clearCache(): void {
    generation++;
    cache = [];
    facts = null;
  }

  watch(
    () => run.runId,
    () => {
      clearCache();
      data.value = null;
      error.value = null;
    },
    { flush: 'sync' },
  );
  watch([() => timeline.view, plotPx], () => {
    choose();
    if (timer !== undefined && !run.live) return;
    clearTimeout(timer);
    timer = undefined;
    loadIfStale();
  });
  watch(
    [
      () => timeline.heartbeats,
      () => filter.filter,
      () => run.nodes.length,
      () => run.live,
      () => run.startedAt,
    ],
    () => {
      clearCache();
      if (data.value) data.value = { ...data.value, loaded: { ...data.value.loaded, columnNs: 0 } };
      scheduleLoad(0);
    },
  );
  watch([() => timeline.follow, visibility, () => run.runId, () => run.endNs], loadIfStale);
  scheduleLoad(0);
  onScopeDispose(() => {
    ended = true;
    clearTimeout(timer);
  });
  return { data, error };
}
