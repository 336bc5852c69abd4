import { defineStore } from 'pinia';
import { ref, watch } from 'vue';
import type { RunId } from '../../src-main/api/index.ts';
import { useRunStore } from './run.ts';
import { makeStoreAppWide } from './scope.ts';

/**
 * Identifies the event that each of two compared runs is aligned on. `a` is the open run. Null selects the
 * default alignment.
 */
type AlignmentEventKeys = Record<'a' | 'b', string | null>;

/**
 * The state of the Compare view that appears in the URL: which run is compared with the open run, and how the
 * two are aligned.
 */
export const useComparisonRunStore = makeStoreAppWide(
  defineStore('other-run', () => {
    const run = useRunStore();
    const runId = ref<RunId | null>(null);
    const wanted = ref<AlignmentEventKeys>({ a: null, b: null });
    /** True once the initial viewport has been set, so that it is not reset while the user navigates. */
    const placed = ref(false);

    /** Applies the comparison state from a URL. `isPlaced` is true if the URL also specifies the viewport. */
    function take(other: RunId, moments: AlignmentEventKeys, isPlaced: boolean): void {
      runId.value = other;
      wanted.value = moments;
      placed.value = isPlaced;
    }

    function forget(): void {
      placed.value = false;
      runId.value = null;
      wanted.value = { a: null, b: null };
    }

    // The comparison ends when a different run is opened.
    watch(() => run.runId, forget, { flush: 'sync' });

    return { runId, wanted, placed, take, forget };
  }),
);
