/**
 * Edits the bookmarks of an open trace. Only the process that has write access to the file may do this: the
 * recorder or, once recording has ended, a writer process.
 */
import { randomUUID } from 'node:crypto';
import { BOOKMARKS_MAX } from './model/note-text.ts';
import type { BookmarkChange, NoteVersion } from './model/queries/rows.ts';
import { hashNote, planNoteMerge } from './note-merge.ts';
import { readNoteHistory } from './reader/queries/bookmarks.ts';
import type { SqliteDatabase } from './sqlite.ts';

/**
 * Adds, changes, removes or merges bookmarks. Call it in a transaction.
 *
 * @throws With a user-facing message if the bookmark does not exist or there are too many.
 */
export function applyBookmarkChange(database: SqliteDatabase, change: BookmarkChange): void {
  if (change.kind === 'add') {
    insert(database, [{ ...change.bookmark, editedAt: null }]);
    return;
  }
  const own = readNoteHistory(database);
  if (change.kind === 'merge') {
    const { added, removed, replaced } = planNoteMerge(own, change.other);
    for (const { id } of removed) remove(database, id);
    markReplaced(database, replaced);
    insert(database, added);
    return;
  }
  const before = own.notes.find(({ id }) => id === change.id);
  if (before === undefined)
    throw new Error('This note is no longer in the trace; another window may have removed it.');
  if (change.kind === 'remove') remove(database, change.id);
  else if (change.title === before.title && change.note === before.note) return;
  else
    database
      .prepare('UPDATE bookmark SET title = ?, note = ?, edited_at = ? WHERE id = ?')
      .run(change.title, change.note, change.editedAt, change.id);
  markReplaced(database, [hashNote(before)]);
}

function insert(database: SqliteDatabase, notes: readonly NoteVersion[]): void {
  const excess =
    (database.prepare('SELECT count(*) FROM bookmark').pluck().get() as number) +
    notes.length -
    BOOKMARKS_MAX;
  if (excess > 0 && notes.length > 0)
    throw new Error(
      `A trace can have at most ${BOOKMARKS_MAX} notes. Remove ${excess === 1 ? 'one' : excess} first.`,
    );
  // The id is taken if both copies of the trace have their own text for a note.
  const statement = database.prepare(
    `INSERT INTO bookmark (id, at_ns, event, title, note, from_ns, to_ns, created_at, edited_at)
    VALUES (iif(@id IN (SELECT id FROM bookmark), @spareId, @id), @atNs, @event, @title, @note, @fromNs, @toNs, @createdAt, @editedAt)`,
  );
  for (const note of notes) statement.run({ ...note, spareId: randomUUID() });
}

function remove(database: SqliteDatabase, id: string): void {
  database.prepare('DELETE FROM bookmark WHERE id = ?').run(id);
}

function markReplaced(database: SqliteDatabase, hashes: readonly string[]): void {
  const statement = database.prepare('INSERT OR IGNORE INTO replaced_note (hash) VALUES (?)');
  for (const hash of hashes) statement.run(hash);
}
