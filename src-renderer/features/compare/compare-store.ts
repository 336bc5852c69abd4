import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { RunComparisonScope, Nanoseconds, RunId } from '../../../src-main/api/index.ts';
import type { useCursorStore } from '../../stores/cursor.ts';
import { useComparisonRunStore } from '../../stores/other-run.ts';
import { useRunStore } from '../../stores/run.ts';
import { useRunsStore } from '../../stores/runs.ts';
import { makeStoreAppWide } from '../../stores/scope.ts';
import type { useSelectionStore } from '../../stores/selection.ts';
import type { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import type { AlignmentChoice } from './alignment.ts';
import { getAlignmentTimeNs, chooseDefaultAlignment } from './alignment.ts';
import type { SyncedTimelineState, ComparisonSide } from './linked-sides.ts';

/** The stores for one of the two compared runs, available while its component is mounted. */
interface ComparedRunStores extends SyncedTimelineState {
  readonly timeline: ReturnType<typeof useTimelineStore>;
  readonly cursor: ReturnType<typeof useCursorStore>;
  readonly selection: ReturnType<typeof useSelectionStore>;
}

/**
 * The two runs being compared and how their timelines are aligned. Run A is the one that is open in the other
 * views, and run B is the one it is compared with.
 */
export const useCompareStore = makeStoreAppWide(
  defineStore('compare', () => {
    const run = useRunStore();
    const runs = useRunsStore();
    const view = useViewStore();
    const other = useComparisonRunStore();
    const choices = shallowRef<Record<ComparisonSide, readonly AlignmentChoice[]> | null>(null);
    const active = ref<ComparisonSide>('a');
    /** What the side panel shows, or null if it is closed. */
    const panel = ref<'figures' | 'selected' | null>(null);
    /** The first difference is searched for only while it is shown. */
    const showsDifference = ref(false);
    /** The scale that each run's client bars need, in operations per second. Both timelines use the larger one. */
    const fullBarRates = ref<Record<ComparisonSide, number>>({ a: 0, b: 0 });
    const scope = ref<RunComparisonScope>('everything');
    /**
     * If true, the search for the first difference between the runs begins at their start. Otherwise it
     * begins at the events on which they are aligned.
     */
    const whole = ref(true);
    /** What the timelines show at first: the outages of the aligned runs, or the whole of both. */
    const firstRange = ref<'aligned' | 'whole'>('aligned');
    /** If true, that range is played once when both runs have loaded. */
    const playsOnOpen = ref(false);
    const dialogOpen = ref(false);
    const ticked = ref<RunId[]>([]);
    /** The runs that the user has selected for comparison in the Home view and that still exist, at most two. */
    const chosen = computed(() => ticked.value.filter((id) => runs.byId.has(id)));
    const shown = shallowRef<Partial<Record<ComparisonSide, ComparedRunStores>>>({});

    const keys = computed<Record<ComparisonSide, string>>(() => {
      const defaults = choices.value
        ? chooseDefaultAlignment(choices.value.a, choices.value.b)
        : { a: 'start', b: 'start' };
      return { a: other.wanted.a ?? defaults.a, b: other.wanted.b ?? defaults.b };
    });
    const alignNs = computed<Record<ComparisonSide, Nanoseconds>>((before) => {
      const at = (side: ComparisonSide): number =>
        getAlignmentTimeNs(choices.value?.[side] ?? [], keys.value[side]);
      const next = { a: at('a'), b: at('b') };
      return before && before.a === next.a && before.b === next.b ? before : next;
    });

    /** Opens the Compare view with runs `a` and `b`. */
    async function start(
      a: RunId,
      b: RunId,
      range: 'aligned' | 'whole' = 'aligned',
      { plays = false } = {},
    ): Promise<void> {
      if (a === b) throw new Error('A run cannot be compared with itself. Choose a different run.');
      dialogOpen.value = false;
      ticked.value = [];
      other.forget();
      reset();
      await run.open(a);
      firstRange.value = range;
      playsOnOpen.value = plays;
      other.runId = b;
      view.show('compare');
    }

    function reset(): void {
      choices.value = null;
      active.value = 'a';
      panel.value = null;
      showsDifference.value = false;
      whole.value = true;
      firstRange.value = 'aligned';
      playsOnOpen.value = false;
    }

    function choose(runId: RunId, on: boolean): void {
      const others = chosen.value.filter((id) => id !== runId);
      // At most two runs can be selected, so selecting a third replaces the one that was selected first.
      ticked.value = on ? [...others.slice(-1), runId] : others;
    }

    function align(side: ComparisonSide, key: string): void {
      other.wanted = { ...other.wanted, [side]: key };
    }

    // Reset when run A changes. This runs after the watcher that clears run B.
    watch(() => run.runId, reset, { flush: 'sync' });

    return {
      choices,
      keys,
      alignNs,
      active,
      panel,
      showsDifference,
      fullBarRates,
      scope,
      whole,
      firstRange,
      playsOnOpen,
      dialogOpen,
      chosen,
      shown,
      start,
      choose,
      align,
    };
  }),
);
