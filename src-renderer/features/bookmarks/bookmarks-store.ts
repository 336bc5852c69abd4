import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { BookmarkRow, Nanoseconds } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { usePanel } from '../../stores/panels.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { formatError } from '../../../src-main/explain/wording/format.ts';

/** A new or edited bookmark that has not been saved to the trace yet. */
interface BookmarkDraft {
  /** The id of the bookmark being edited, or null for a new one. */
  id: string | null;
  atNs: Nanoseconds;
  title: string;
  note: string;
}

/** The bookmarks of the open run, which are stored in its trace file. */
export const useBookmarksStore = defineStore('bookmarks', () => {
  const bridge = useBridge();
  const when = useTimestampFormatter();
  const run = useRunStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const timeline = useTimelineStore();
  const announcer = useAnnouncer();
  const bookmarks = shallowRef<BookmarkRow[]>([]);
  const draft = ref<BookmarkDraft | null>(null);
  /** `error` holds the last failure of a bookmark action, including a failure to load the bookmarks. */
  const { error, attempt } = useActionWithError();
  const busy = ref(false);
  const isListOpen = usePanel('bookmarks');
  /** True while the inspector lists the bookmarks. A run without bookmarks has no list. */
  const isListed = computed({
    get: () => isListOpen.value && bookmarks.value.length > 0,
    set: (isOpen) => (isListOpen.value = isOpen),
  });

  async function load(): Promise<void> {
    const runId = run.runId;
    if (!runId || !run.info) return;
    try {
      const answer = await run.query('bookmarks', {});
      if (run.runId === runId) bookmarks.value = answer.bookmarks;
    } catch (cause) {
      if (run.runId === runId) error.value = formatError(cause);
    }
  }

  /** Starts a new bookmark at the cursor. */
  function begin(): void {
    cursor.pause();
    error.value = null;
    draft.value = { id: null, atNs: Math.round(cursor.atNs), title: '', note: '' };
  }
  function edit({ id, atNs, title, note }: BookmarkRow): void {
    error.value = null;
    draft.value = { id, atNs, title, note };
  }
  function discard(): void {
    draft.value = null;
  }

  /** Saves the draft to the trace. If that fails, the dialog stays open and shows the error. */
  async function save(): Promise<void> {
    const runId = run.runId;
    const given = draft.value;
    if (!runId || !given || busy.value) return;
    const title = given.title.trim() || `At ${when.value(given.atNs)}`;
    const note = given.note.trim();
    const done = await change(() =>
      given.id === null
        ? bridge.call('addBookmark', { runId, bookmark: { ...madeAt(given.atNs), title, note } })
        : bridge.call('changeBookmark', { runId, id: given.id, title, note }),
    );
    if (!done) return;
    draft.value = null;
    isListed.value = true;
    announcer.announce(`Saved bookmark “${title}” at ${when.value(given.atNs)}.`);
  }

  function madeAt(atNs: Nanoseconds): { atNs: number; event?: string; fromNs: number; toNs: number } {
    const item = selection.item;
    const event = item?.kind === 'event' || item?.kind === 'message' ? item.id : undefined;
    return {
      atNs,
      ...(event === undefined ? {} : { event }),
      fromNs: Math.max(0, Math.floor(timeline.view.fromNs)),
      toNs: Math.max(0, Math.ceil(timeline.view.toNs)),
    };
  }

  async function remove(bookmark: BookmarkRow): Promise<void> {
    const runId = run.runId;
    if (!runId) return;
    const done = await change(() => bridge.call('removeBookmark', { runId, id: bookmark.id }));
    if (done) announcer.announce(`Removed bookmark “${bookmark.title}”.`);
  }

  async function change(work: () => Promise<unknown>): Promise<boolean> {
    busy.value = true;
    const done = await attempt(async () => {
      await work();
      await load();
    });
    busy.value = false;
    return done;
  }

  /** Goes to a bookmark, restoring the cursor, the selected event and the visible time range. */
  function goTo(
    bookmark: Pick<BookmarkRow, 'atNs' | 'fromNs' | 'toNs' | 'event' | 'title'>,
    audience?: 'screen-readers',
  ): void {
    cursor.pause();
    if (bookmark.fromNs !== null && bookmark.toNs !== null && bookmark.toNs > bookmark.fromNs)
      timeline.showExactly(bookmark.fromNs, bookmark.toNs);
    cursor.seek(bookmark.atNs);
    if (bookmark.event !== null) void selectEvent(bookmark.event);
    announcer.announce(`${when.value(bookmark.atNs)}: ${bookmark.title}`, audience);
  }

  /**
   * Selects an event. For a `send` event it selects the message instead, so that the inspector explains the
   * message.
   */
  async function selectEvent(id: string): Promise<void> {
    const runId = run.runId;
    const detail = await run.query('event', { id }).catch(() => null);
    if (run.runId !== runId || detail === null) return;
    selection.select(detail.event.kind === 'send' ? 'message' : 'event', id);
  }

  function step(direction: 'next' | 'previous'): void {
    const atNs = cursor.atNs;
    const found =
      direction === 'next'
        ? bookmarks.value.find((bookmark) => bookmark.atNs > atNs)
        : bookmarks.value.findLast((bookmark) => bookmark.atNs < atNs);
    if (found) goTo(found);
    else
      announcer.announce(
        `There is no bookmark ${direction === 'next' ? 'after' : 'before'} ${when.value(atNs)}.`,
      );
  }

  watch(
    () => run.runId,
    () => {
      bookmarks.value = [];
      draft.value = null;
      error.value = null;
    },
    { flush: 'sync' },
  );
  watch(
    () => run.info,
    () => void load(),
    { immediate: true },
  );
  return { isListed, bookmarks, draft, error, busy, load, begin, edit, discard, save, remove, goTo, step };
});
