import { useDocumentVisibility } from '@vueuse/core';
import { computed, ref, shallowRef, watch } from 'vue';
import type { ComputedRef, Ref } from 'vue';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import { useLoader } from '../../stores/loader.ts';
import {
  findBestCachedRange,
  isLoadedAtCurrentZoom,
  needsReload,
} from '../../../src-main/explain/timeline/loaded-ranges.ts';
import type { WholeRunAnnotations, TimelineData } from '../../../src-main/explain/timeline/load-timeline.ts';
import {
  loadWholeRunAnnotations,
  loadTimelineData,
} from '../../../src-main/explain/timeline/load-timeline.ts';
import type { TimelineDependencies } from './scope.ts';

/** The minimum time between two data loads while the trace is still being recorded. */
const LIVE_MS = 400;
/** The number of loaded ranges that are cached, enough to zoom or pan back a few steps. */
const CACHE_SIZE = 10;

interface TimelineRequest {
  readonly view: Viewport;
  readonly plotPx: number;
  readonly edgeNs: number;
  readonly generation: number;
}

interface TimelineResponse extends TimelineRequest {
  readonly loaded: TimelineData;
  /** The range that was visible when the load began. */
  readonly shownView: Viewport;
}

/**
 * Loads the trace data for the current view. The cached data that best fits the view is drawn, which is not
 * necessarily the most recent response.
 */
export function useTimelineData(
  scope: TimelineDependencies,
  plotPx: Ref<number>,
): {
  data: ComputedRef<TimelineData | null>;
  error: Ref<string | null>;
} {
  const { run, timeline, filter, slowSyncs } = scope;
  const visibility = useDocumentVisibility();
  const data = shallowRef<TimelineData | null>(null);
  let cache: TimelineData[] = [];
  let facts: (TimelineRequest & { readonly of: WholeRunAnnotations }) | null = null;
  /** Incremented whenever the cache is invalidated, so that outdated responses are ignored. */
  const generation = ref(0);

  function choose(): void {
    const best = findBestCachedRange(cache, timeline.view, plotPx.value, run.endNs);
    if (best && best !== data.value) data.value = best;
  }

  function getRequest(): TimelineRequest | null {
    const edgeNs = run.endNs;
    if (visibility.value === 'hidden' || edgeNs <= 0 || plotPx.value < 50) return null;
    const view = timeline.viewAt(edgeNs);
    if (!needsReload(data.value?.loaded ?? null, view, plotPx.value, edgeNs)) return null;
    return { view, plotPx: plotPx.value, edgeNs, generation: generation.value };
  }

  async function load(request: TimelineRequest): Promise<TimelineResponse> {
    const { view, edgeNs } = request;
    const shownView = timeline.view;
    if (facts?.edgeNs !== edgeNs || facts.generation !== request.generation)
      facts = { ...request, of: await loadWholeRunAnnotations(run.query) };
    const loaded = await loadTimelineData(run.query, facts.of, {
      view,
      plotPx: request.plotPx,
      nodes: run.nodes,
      edgeNs,
      heartbeats: timeline.heartbeats,
      isLed: run.words.isLed,
      filter: filter.active ? filter.filter : undefined,
    });
    return { ...request, loaded, shownView };
  }

  function receive(response: TimelineResponse): void {
    if (response.generation !== generation.value) return;
    // If the view is scrolling automatically, it is moved only now that the data for the new range has
    // arrived. Skip the move if the user has moved the view in the meantime.
    if (timeline.follow !== 'none' && timeline.view === response.shownView) timeline.view = response.view;
    keep(response.loaded);
    // Slow syncs take longer to find, and must not delay the first paint.
    const { loaded, faults } = response.loaded;
    slowSyncs.load(
      { fromNs: loaded.window.fromNs, toNs: Math.min(loaded.window.toNs, response.edgeNs) },
      faults,
    );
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

  /** Loads are throttled if the only change is that the recording has grown. */
  function getMinIntervalMs(): number {
    const shown = data.value?.loaded;
    const view = timeline.viewAt(run.endNs);
    return shown && run.live && isLoadedAtCurrentZoom(shown, view, plotPx.value, shown.edgeNs) ? LIVE_MS : 0;
  }

  function clearCache(): void {
    generation.value++;
    cache = [];
  }

  watch(
    () => run.runId,
    () => {
      clearCache();
      data.value = null;
    },
    { flush: 'sync' },
  );
  watch([() => timeline.view, plotPx], choose);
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
    },
  );
  const { error } = useLoader(getRequest, load, {
    source: () => run.runId,
    minIntervalMs: getMinIntervalMs,
    showsOutdated: true,
    onAnswer: receive,
  });
  return {
    data: computed(() => data.value && { ...data.value, slowSyncs: slowSyncs.syncs }),
    error: computed(() => error.value ?? slowSyncs.error),
  };
}
