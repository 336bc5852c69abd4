import { useDocumentVisibility } from '@vueuse/core';
import { computed, onScopeDispose, ref, shallowRef, watch, type ShallowRef } from 'vue';
import {
  canNarrate,
  getNarrationKey,
  loadNarration,
  type Narration,
} from '../../../../src-main/explain/narration/load-narration.ts';
import { getHoldMs } from '../../../../src-main/explain/narration/pacing.ts';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../../stores/displayed.ts';
import { useLoader } from '../../../stores/loader.ts';
import { useRunStore } from '../../../stores/run.ts';
import { useIncidentsStore } from '../../incidents/incidents-store.ts';

/** In a live run, loads start this far apart. Within these limits, they take a fifth of the reader's time. */
const LIVE_INTERVAL_MS = { min: 100, underLoad: 500, max: 1_000 } as const;
const LIVE_INTERVAL_FACTOR = 5;

/** Returns the narration of the displayed time. While the view follows a live run, each one stays to be read. */
export function useCurrentNarration(): ShallowRef<Narration | null> {
  const run = useRunStore();
  const cursor = useCursorStore();
  const displayed = useThrottledClusterStateStore();
  const incidents = useIncidentsStore();
  const visibility = useDocumentVisibility();

  const goal = ref<number>();
  const key = computed(() => {
    const { state } = displayed;
    if (!state || !run.info || !canNarrate(run.info) || (run.live && visibility.value === 'hidden'))
      return null;
    return cursor.atEdge ? getNarrationKey(state, goal.value) : state.atNs;
  });
  /** True if the last load found the trace file behind the displayed state. */
  let isBehind = false;
  let tookMs = 0;
  function getIntervalMs(): number {
    const leastMs = displayed.state?.clients ? LIVE_INTERVAL_MS.underLoad : LIVE_INTERVAL_MS.min;
    return Math.min(Math.max(leastMs, LIVE_INTERVAL_FACTOR * tookMs), LIVE_INTERVAL_MS.max);
  }
  const { answer, error } = useLoader(
    () => key.value,
    async () => {
      const startedMs = performance.now();
      const ask = incidents.bindQuery();
      const { state } = displayed;
      const info = run.live || !run.info ? await ask('info', {}) : run.info;
      const recorded =
        state && state.atNs <= info.durationNs ? state : await ask('stateAt', { atNs: info.durationNs });
      isBehind =
        run.live &&
        state !== null &&
        getNarrationKey(recorded, goal.value) !== getNarrationKey(state, goal.value);
      const narration = await loadNarration(ask, info, recorded);
      tookMs = performance.now() - startedMs;
      return narration;
    },
    {
      again: () => run.info,
      minIntervalMs: () => (cursor.atEdge ? getIntervalMs() : 0),
      pollMs: (): number | null => (isBehind && error.value === null ? getIntervalMs() : null),
      onAnswer: ({ catchUp }) => (goal.value = catchUp?.goal),
      showsOutdated: true,
    },
  );

  const shown = shallowRef<Narration | null>(null);
  let shownAtMs = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;
  function show(next: Narration | null): void {
    if (next?.happenings.at(-1)?.text !== shown.value?.happenings.at(-1)?.text) shownAtMs = performance.now();
    shown.value = next;
  }
  watch([answer, error], () => {
    clearTimeout(timer);
    // After an error, the sentence falls back to the state of the cluster.
    const next = error.value === null ? answer.value : null;
    const holdMs =
      cursor.atEdge && shown.value && next ? getHoldMs(shown.value, next, performance.now() - shownAtMs) : 0;
    if (holdMs > 0) timer = setTimeout(() => show(next), holdMs);
    else show(next);
  });
  onScopeDispose(() => clearTimeout(timer));
  return shown;
}
