import { useDocumentVisibility } from '@vueuse/core';
import { onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';
import { sentenceOf } from '../../wording/figures.ts';
import { bestFor, isRight, isStale } from './picture/buffer.ts';
import type { RunFacts, TimelineData } from './picture/look.ts';
import { askFacts, askTimeline } from './picture/look.ts';
import type { TimelineScope } from './scope.ts';

/** The minimum time between two loads of a growing recording. */
const LIVE_MS = 400;
/** The number of loaded ranges that are cached, enough to zoom or pan back a few steps. */
const HELD_MAX = 10;

/**
 * Loads the trace data for the current view. Only one load is in flight at a time, and requests made
 * meanwhile are merged into one for the latest view. The cached data that best fits the view is drawn, which
 * is not necessarily the most recent response.
 */
export function useTimelineData(
  scope: TimelineScope,
  plotPx: Ref<number>,
): {
  data: ShallowRef<TimelineData | null>;
  error: Ref<string | null>;
} {
  const { run, timeline, filter } = scope;
  const visibility = useDocumentVisibility();
  const data = shallowRef<TimelineData | null>(null);
  const error = ref<string | null>(null);
  let held: TimelineData[] = [];
  let facts: { readonly edgeNs: number; readonly of: RunFacts } | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let underWay = false;
  let lastMs = -Infinity;
  let ended = false;
  /** Incremented whenever the cache is invalidated, so that outdated responses are ignored. */
  let question = 0;

  function wish(afterMs: number): void {
    clearTimeout(timer);
    timer = setTimeout(() => void look(), Math.max(afterMs, 0));
  }

  function choose(): void {
    const best = bestFor(held, timeline.view, plotPx.value, run.endNs);
    if (best && best !== data.value) data.value = best;
  }

  async function look(): Promise<void> {
    timer = undefined;
    if (underWay || ended || visibility.value === 'hidden') return;
    const edgeNs = run.endNs;
    if (!run.runId || edgeNs <= 0 || plotPx.value < 50) return;
    const view = timeline.viewAt(edgeNs);
    if (!isStale(data.value?.loaded ?? null, view, plotPx.value, edgeNs)) return;
    underWay = true;
    lastMs = performance.now();
    const asked = question;
    try {
      if (facts?.edgeNs !== edgeNs) facts = { edgeNs, of: await askFacts(run.query) };
      const before = timeline.view;
      const answer = await askTimeline(run.query, facts.of, {
        view,
        plotPx: plotPx.value,
        nodes: run.nodes,
        edgeNs,
        heartbeats: timeline.heartbeats,
        isLed: run.words.isLed,
        filter: filter.active ? filter.filter : undefined,
      });
      if (ended || asked !== question) return;
      // When following, move the view together with its new data, unless the user has moved it in the
      // meantime.
      if (timeline.follow !== 'none' && timeline.view === before) timeline.view = view;
      keep(answer);
      error.value = null;
    } catch (cause) {
      if (!ended && asked === question) error.value = sentenceOf(cause);
    } finally {
      underWay = false;
      if (error.value === null) ask();
    }
  }

  /** Caches a response. Drops older entries that reached the end of the recording if it has grown since. */
  function keep(answer: TimelineData): void {
    const settled = held.filter(
      ({ loaded }) => loaded.edgeNs === answer.loaded.edgeNs || loaded.window.toNs < loaded.edgeNs,
    );
    held = [answer, ...settled].slice(0, HELD_MAX);
    choose();
  }

  /**
   * Schedules a load if one is needed: immediately, or throttled if the only change is that the recording has
   * grown.
   */
  function ask(): void {
    if (ended || underWay || timer !== undefined) return;
    const view = timeline.viewAt(run.endNs);
    const shown = data.value?.loaded;
    if (!isStale(shown ?? null, view, plotPx.value, run.endNs)) return;
    const isOnlyOlder = shown && run.live && isRight(shown, view, plotPx.value, shown.edgeNs);
    wish(isOnlyOlder ? lastMs + LIVE_MS - performance.now() : 0);
  }

  function forget(): void {
    question++;
    held = [];
    facts = null;
  }

  watch(
    () => run.runId,
    () => {
      forget();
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
    ask();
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
      forget();
      if (data.value) data.value = { ...data.value, loaded: { ...data.value.loaded, columnNs: 0 } };
      wish(0);
    },
  );
  watch([() => timeline.follow, visibility, () => run.runId, () => run.endNs], ask);
  wish(0);
  onScopeDispose(() => {
    ended = true;
    clearTimeout(timer);
  });
  return { data, error };
}
