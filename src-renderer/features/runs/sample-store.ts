import { defineStore } from 'pinia';
import { computed, ref } from 'vue';
import type { RunId } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useBookmarksStore } from '../bookmarks/bookmarks-store.ts';
import { useRunLibraryStore } from './library-store.ts';

/**
 * Holds the state of the bundled sample run, a recording of a leader crash. While the sample is open, its
 * bookmarks serve as captions: the UI shows the last one before the playback cursor.
 */
export const useSampleRunStore = defineStore('sample', () => {
  const library = useRunLibraryStore();
  const run = useRunStore();
  const cursor = useCursorStore();
  const bookmarks = useBookmarksStore();
  const watched = ref<RunId | null>(null);

  /** The current caption. Null if the sample is not open or its bookmarks have been removed. */
  const caption = computed(() =>
    run.runId !== null && run.runId === watched.value
      ? (bookmarks.bookmarks.findLast(({ atNs }) => atNs <= cursor.atNs) ?? null)
      : null,
  );
  const isOver = computed(() => !cursor.playing && cursor.atNs >= run.endNs);

  async function open(): Promise<void> {
    watched.value = (await library.openSample()) ?? watched.value;
  }

  function leave(): void {
    watched.value = null;
  }

  return { caption, isOver, open, leave };
});
