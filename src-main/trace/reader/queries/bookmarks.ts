import type { QueryResult } from '../../model/queries/queries.ts';
import type { BookmarkRow, NoteHistory, NoteVersion } from '../../model/queries/rows.ts';
import { BOOKMARKS_MAX } from '../../model/note-text.ts';
import type { SqliteDatabase } from '../../sqlite.ts';
import type { QueryableTrace } from '../queryable-trace.ts';

const COLUMNS =
  'id, at_ns AS atNs, event, title, note, from_ns AS fromNs, to_ns AS toNs, created_at AS createdAt';
/** Only this many of the latest hashes are read. Without its hash, an old text can return, but none is lost. */
const REPLACED_MAX = 50_000;

export function queryBookmarks(trace: QueryableTrace): QueryResult<'bookmarks'> {
  return {
    bookmarks: trace
      .statement(`SELECT ${COLUMNS} FROM bookmark ORDER BY at_ns, key LIMIT ?`)
      .all(BOOKMARKS_MAX) as BookmarkRow[],
  };
}

export function readNoteHistory(database: SqliteDatabase): NoteHistory {
  return {
    notes: database
      .prepare(`SELECT ${COLUMNS}, edited_at AS editedAt FROM bookmark ORDER BY key LIMIT ?`)
      .all(BOOKMARKS_MAX) as NoteVersion[],
    replaced: database
      .prepare('SELECT hash FROM replaced_note ORDER BY key DESC LIMIT ?')
      .pluck()
      .all(REPLACED_MAX)
      .reverse() as string[],
  };
}
