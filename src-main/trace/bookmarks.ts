/**
 * Edits the bookmarks of an open trace. Only the process that has write access to the file may do this: the
 * recorder or, once recording has ended, a writer process.
 */
import type { BookmarkChange } from './model/queries/rows.ts';
import type { SqliteDatabase } from './sqlite.ts';

export const BOOKMARKS_MAX = 1_000;

/**
 * Adds, changes or removes a bookmark.
 *
 * @throws With a user-facing message if the bookmark does not exist or there are too many.
 */
export function applyBookmarkChange(database: SqliteDatabase, change: BookmarkChange): void {
  if (change.kind === 'add') {
    const { id, atNs, event, title, note, fromNs, toNs, createdAt } = change.bookmark;
    const count = database.prepare('SELECT count(*) FROM bookmark').pluck().get() as number;
    if (count >= BOOKMARKS_MAX)
      throw new Error(`A trace can have at most ${BOOKMARKS_MAX} notes. Remove one first.`);
    database
      .prepare(
        `INSERT INTO bookmark (id, at_ns, event, title, note, from_ns, to_ns, created_at)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?)`,
      )
      .run(id, atNs, event, title, note, fromNs, toNs, createdAt);
    return;
  }
  const { changes } =
    change.kind === 'change'
      ? database
          .prepare('UPDATE bookmark SET title = ?, note = ? WHERE id = ?')
          .run(change.title, change.note, change.id)
      : database.prepare('DELETE FROM bookmark WHERE id = ?').run(change.id);
  if (changes === 0)
    throw new Error('This note is no longer in the trace; another window may have removed it.');
}
