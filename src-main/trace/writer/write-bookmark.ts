import { applyBookmarkChange } from '../bookmarks.ts';
import type { BookmarkChange } from '../model/queries/rows.ts';
import { updateSavedTrace } from './write-trace.ts';

/**
 * Applies one bookmark change to a saved trace.
 *
 * @throws With a message that names the file and says what to do.
 */
export function writeBookmark(file: string, runId: string, change: BookmarkChange): void {
  updateSavedTrace(file, runId, 'notes', (database) => applyBookmarkChange(database, change));
}
