/**
 * Merges the notes of two copies of a trace. A text disappears only if a user replaced or deleted that very text, so
 * the order in which copies are exchanged does not matter, and both texts remain if both sides edited a note.
 */
import { hash } from 'node:crypto';
import type { NoteHistory, NoteVersion } from './model/queries/rows.ts';

export interface NoteMergePlan {
  readonly added: readonly NoteVersion[];
  readonly removed: readonly NoteVersion[];
  /** The hashes that only the other copy has. */
  readonly replaced: readonly string[];
}

/** Leaves out the id, which a merge changes if it is taken. */
export function hashNote({ createdAt, editedAt, atNs, title, note }: NoteVersion): string {
  return hash('sha256', JSON.stringify([createdAt, editedAt, atNs, title, note]));
}

/** Returns the changes that give `own` everything that the users of `other` did. */
export function planNoteMerge(own: NoteHistory, other: NoteHistory): NoteMergePlan {
  const replaced = new Set([...own.replaced, ...other.replaced]);
  const isCurrent = (note: NoteVersion): boolean => !replaced.has(hashNote(note));
  const known = new Set(own.notes.map(hashNote));
  return {
    added: other.notes.filter((note) => isCurrent(note) && !known.has(hashNote(note))),
    removed: own.notes.filter((note) => !isCurrent(note)),
    replaced: [...replaced].slice(own.replaced.length),
  };
}
