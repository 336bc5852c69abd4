/** Converts between the text of a note and the title and text with which it is stored as a bookmark. */
import type { BookmarkRow } from './queries/rows.ts';

type StoredText = Pick<BookmarkRow, 'title' | 'note'>;

/** The limit on the notes of one trace. */
export const BOOKMARKS_MAX = 1_000;
/** In UTF-16 code units. It leaves room to edit a stored note with a title of its own and 4,000 more. */
export const NOTE_LENGTH_MAX = 5_000;
/** The title of a note whose text was redacted. */
export const REDACTED_NOTE_TITLE = 'Redacted bookmark';
const TITLE_LENGTH_MAX = 120;
const FIRST_WORDS_LENGTH = 60;

/** The title is the first line, or the first words of a long one. */
export function toStoredText(text: string): StoredText {
  const note = text.replace(/\r\n?/g, '\n').trim();
  return { title: takeFirstWords(note), note };
}

function takeFirstWords(text: string): string {
  const line = (text.split('\n', 1)[0] ?? '').trim();
  if (line.length <= TITLE_LENGTH_MAX) return line;
  const start = line.slice(0, FIRST_WORDS_LENGTH);
  // Without a space, the cut may fall inside a surrogate pair.
  return `${/^(.*\S)\s/s.exec(start)?.[1] ?? start.replace(/[\ud800-\udbff]$/, '')}…`;
}

/** A title of its own, as in the notes of an import, becomes the first line. */
export function getNoteText({ title, note }: StoredText): string {
  if (note === '') return title;
  return title === takeFirstWords(note) ? note : `${title}\n${note}`;
}

/** Returns the text to show below the title, without a first line that only repeats it. */
export function getTextBelowTitle({ title, note }: StoredText): string {
  const [first, ...rest] = note.split('\n');
  return first?.trim() === title ? rest.join('\n').trim() : note;
}
