import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import { getNoteText, NOTE_LENGTH_MAX, toStoredText } from '../../../src-main/api/index.ts';
import type { BookmarkRow, Nanoseconds } from '../../../src-main/api/index.ts';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';
import { isUserNote } from '../../../src-main/explain/story/notes.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { usePanel } from '../../stores/panels.ts';
import { useSessionState } from '../../stores/place/session-state.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { formatCount, formatError } from '../../../src-main/explain/wording/format.ts';
import { describeMerge } from './describe-merge.ts';

/** A new or edited note that has not been saved to the trace yet. */
interface NoteDraft {
  /** The id of the note being edited, or null for a new one. */
  id: string | null;
  atNs: Nanoseconds;
  text: string;
  /** The text when the dialog opened. */
  readonly savedText: string;
  /** The time range to save with a new note, if it is not the visible one. */
  range?: Viewport | undefined;
}

/** The notes of the open run, which are stored in its trace file. */
export const useNotesStore = defineStore('notes', () => {
  const bridge = useBridge();
  const when = useTimestampFormatter();
  const run = useRunStore();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const timeline = useTimelineStore();
  const announcer = useAnnouncer();
  /** Everything that is stored, including what an import added. */
  const bookmarks = shallowRef<BookmarkRow[]>([]);
  /** The notes that are part of the run's story. */
  const notes = computed(() =>
    bookmarks.value.filter((one) => run.info !== null && isUserNote(one, run.info)),
  );
  const draft = ref<NoteDraft | null>(null);
  /** `error` holds the last failure to load or change the notes. */
  const { error, attempt } = useActionWithError();
  const busy = ref(false);
  /** A reload must not repeat the announcement. */
  const announcedMerge = useSessionState('announced-merge', '');
  const isListOpen = usePanel('bookmarks');
  /** True while the inspector lists the notes. A run without notes has no list. */
  const isListed = computed({
    get: () => isListOpen.value && bookmarks.value.length > 0,
    set: (isOpen) => (isListOpen.value = isOpen),
  });

  async function load(): Promise<void> {
    const runId = run.runId;
    if (!runId || !run.info) return;
    try {
      const answer = await run.query('bookmarks', {});
      if (run.runId !== runId) return;
      bookmarks.value = answer.bookmarks;
      announceMerge();
    } catch (cause) {
      if (run.runId === runId) error.value = formatError(cause);
    }
  }

  function announceMerge(): void {
    const merge = run.summary?.merge;
    if (merge === undefined || merge.id === announcedMerge.value) return;
    announcedMerge.value = merge.id;
    // A trial or a sample that is opened twice needs no remark.
    if (notes.value.length > 0 || merge.removed > 0) announcer.announce(describeMerge(merge));
  }

  /** Starts a new note, by default at the cursor. */
  function begin(atNs: Nanoseconds = cursor.atNs, range?: Viewport): void {
    cursor.pause();
    error.value = null;
    draft.value = { id: null, atNs: Math.round(atNs), text: '', savedText: '', range };
  }
  function edit(note: BookmarkRow): void {
    error.value = null;
    const text = getNoteText(note);
    draft.value = { id: note.id, atNs: note.atNs, text, savedText: text };
  }
  function discard(): void {
    draft.value = null;
  }

  /** Saves the draft to the trace. If that fails, the dialog stays open and shows the error. */
  async function save(): Promise<void> {
    const runId = run.runId;
    const given = draft.value;
    if (!runId || !given || busy.value) return;
    const text = toStoredText(given.text.trim() || (given.id === null ? `At ${when.value(given.atNs)}` : ''));
    error.value = findProblem(text.note);
    if (error.value !== null) return;
    const done = await change(() =>
      given.id === null
        ? bridge.call('addBookmark', { runId, bookmark: { ...getPlace(given), ...text } })
        : bridge.call('changeBookmark', { runId, id: given.id, ...text }),
    );
    if (!done) return;
    draft.value = null;
    announcer.announce(`Saved the note at ${when.value(given.atNs)}.`);
  }

  function findProblem({ length }: string): string | null {
    if (length === 0) return 'The note is empty. To delete it, click Cancel, and then Remove.';
    return length > NOTE_LENGTH_MAX
      ? `The note has ${formatCount(length)} characters, but the limit is ${formatCount(NOTE_LENGTH_MAX)}. Shorten it, or split it into two notes.`
      : null;
  }

  /** The selection and the visible range belong to a note only if they are from its time. */
  function getPlace({ atNs, range = timeline.view }: NoteDraft): {
    atNs: number;
    event?: string;
    fromNs?: number;
    toNs?: number;
  } {
    const item = atNs === Math.round(cursor.atNs) ? selection.item : null;
    const [fromNs, toNs] = [Math.max(0, Math.floor(range.fromNs)), Math.max(0, Math.ceil(range.toNs))];
    return {
      atNs,
      ...((item?.kind === 'event' || item?.kind === 'message') && { event: item.id }),
      ...(fromNs <= atNs && atNs <= toNs && { fromNs, toNs }),
    };
  }

  /** Returns false if the note could not be removed. */
  async function remove({ id, atNs }: BookmarkRow): Promise<boolean> {
    const runId = run.runId;
    const done = runId !== null && (await change(() => bridge.call('removeBookmark', { runId, id })));
    if (done) announcer.announce(`Removed the note at ${when.value(atNs)}.`);
    return done;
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

  /** Goes to a note, restoring the cursor, the selected event and the visible time range. */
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
        `There is no note ${direction === 'next' ? 'after' : 'before'} ${when.value(atNs)}.`,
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
  return {
    isListed,
    bookmarks,
    notes,
    draft,
    error,
    busy,
    load,
    begin,
    edit,
    discard,
    save,
    remove,
    goTo,
    step,
  };
});
