/** Selects the notes that are part of a run's story, and places them among its effects. */
import type { Effect, UserNote } from '../../formats/model/story.ts';
import { getNoteText, REDACTED_NOTE_TITLE } from '../../trace/model/note-text.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { BookmarkRow } from '../../trace/model/queries/rows.ts';
import { formatRunTime } from '../drawing/ruler.ts';
import { isImportNote } from '../summary/unknowns.ts';

/** A row of the table: an effect with the notes from its time, or a note at a time without an effect. */
export type StoryRow<Note> =
  | { readonly effect: Effect; readonly notes: readonly Note[] }
  | { readonly effect: null; readonly notes: readonly [Note] };

/** False for what an import added, unless the user has edited it, and for a note whose text was redacted. */
export function isUserNote(bookmark: BookmarkRow, info: TraceInfo): boolean {
  return !isImportNote(bookmark, info) && getNoteText(bookmark) !== REDACTED_NOTE_TITLE;
}

/** Returns the notes in time order. */
export async function loadUserNotes(ask: TraceQueryFunction, info: TraceInfo): Promise<UserNote[]> {
  const { bookmarks } = await ask('bookmarks', {});
  return bookmarks
    .filter((one) => isUserNote(one, info))
    .map((one) => ({ atNs: one.atNs, time: formatRunTime(info, one.atNs), text: getNoteText(one) }));
}

/** Returns the rows in time order. A note belongs to the latest effect that was in progress at its time. */
export function placeNotes<Note extends { readonly atNs: number }>(
  effects: readonly Effect[],
  notes: readonly Note[],
): StoryRow<Note>[] {
  const byEffect = Map.groupBy(notes, ({ atNs }) => effects.findLast((effect) => contains(effect, atNs)));
  const getTime = (row: StoryRow<Note>): number => (row.effect ?? row.notes[0]).atNs;
  const rows: StoryRow<Note>[] = [
    ...effects.map((effect) => ({ effect, notes: byEffect.get(effect) ?? [] })),
    ...(byEffect.get(undefined) ?? []).map((note) => ({ effect: null, notes: [note] as const })),
  ];
  return rows.sort((a, b) => getTime(a) - getTime(b));
}

/** Notes have whole nanoseconds. Trouble without an end does not take all later notes. */
function contains({ kind, atNs, toNs }: Effect, noteNs: number): boolean {
  return Math.round(atNs) <= noteNs && noteNs <= Math.round(toNs ?? (kind === 'outage' ? Infinity : atNs));
}
