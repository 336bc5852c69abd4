import { useDocumentVisibility } from '@vueuse/core';
import { computed, ref, watch, type ComputedRef, type Ref } from 'vue';
import { MANUAL_CLIENT } from '../../../../src-main/api/index.ts';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useThrottledClusterStateStore } from '../../../stores/displayed.ts';
import { useLoader } from '../../../stores/loader.ts';
import { LIVE_INTERVAL_FACTOR } from '../../../stores/paced-loader.ts';
import { useRunStore } from '../../../stores/run.ts';
import { buildConsoleLines, LINES_MAX, type ConsoleLine, type RecordedOperations } from './console-lines.ts';
import { useConsoleStore } from './console-store.ts';

/** The time between two loads in a live run, without and with a workload. */
const IDLE_INTERVAL_MS = 250;
const LOADED_INTERVAL_MS = 1_000;
const NOTHING: RecordedOperations = { operations: [], writes: [], staleReads: [], isFinal: false };

/** Provides the console's lines at the cursor. It queries the trace for as long as the calling component is mounted. */
export function useConsoleLines(): { lines: ComputedRef<ConsoleLine[]>; error: Ref<string | null> } {
  const run = useRunStore();
  const cursor = useCursorStore();
  const displayed = useThrottledClusterStateStore();
  const store = useConsoleStore();
  const visibility = useDocumentVisibility();
  const isPresent = computed(() => run.live && cursor.atEdge);
  let tookMs = 0;

  /** The start of the latest manual operation in the live snapshots, which also show those of a scenario's steps. */
  const latestNs = ref(-1);
  watch(
    () => displayed.snapshot,
    (snapshot) => {
      const latest = snapshot?.traffic.operations.findLast(({ client }) => client === MANUAL_CLIENT);
      if (latest !== undefined || snapshot === null) latestNs.value = latest?.invokedNs ?? -1;
    },
  );

  /** True if the trace has, or will soon have, an operation to show. */
  const isExpected = computed(
    () => latestNs.value > store.clearedNs || store.typed.some(({ command }) => command !== undefined),
  );

  async function load(at: { atNs?: number }): Promise<RecordedOperations> {
    const startedMs = performance.now();
    const all = await run.query('manualOperations', { ...at, limit: LINES_MAX });
    const operations = all.operations.filter(isAfterClear);
    const fates =
      operations.length === 0
        ? NOTHING
        : await run.query('fates', { ...at, operations: operations.map(({ id }) => id) });
    tookMs = performance.now() - startedMs;
    return { ...fates, operations };
  }

  function isAfterClear({ invokedNs }: { invokedNs: number }): boolean {
    return invokedNs > store.clearedNs;
  }

  function getIntervalMs(): number {
    const usualMs = run.snapshot?.state.clients ? LOADED_INTERVAL_MS : IDLE_INTERVAL_MS;
    return Math.max(usualMs, LIVE_INTERVAL_FACTOR * tookMs);
  }

  const { answer, error } = useLoader(
    () => {
      if (visibility.value === 'hidden') return null;
      return isPresent.value ? {} : { atNs: Math.round(displayed.atNs) };
    },
    load,
    {
      showsOutdated: true,
      again: () => `${run.info?.status} ${isExpected.value}`,
      minIntervalMs: () => (run.live && cursor.playing ? getIntervalMs() : 0),
      pollMs: (): number | null =>
        isPresent.value && (isExpected.value || answer.value?.operations.length) ? getIntervalMs() : null,
    },
  );

  const lines = computed(() => {
    const recorded = answer.value ?? NOTHING;
    return buildConsoleLines(
      store.typed.filter(({ atNs }) => isPresent.value || atNs <= displayed.atNs),
      { ...recorded, operations: recorded.operations.filter(isAfterClear) },
      { words: run.words, isPresent: isPresent.value },
    );
  });
  return { lines, error };
}
