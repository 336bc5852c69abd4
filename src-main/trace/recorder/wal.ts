/** Limits the size of the write-ahead log during recording. */
import { statSync } from 'node:fs';
import type { SqliteDatabase } from '../sqlite.ts';

/**
 * Checkpoints the write-ahead log if it exceeds `bytesMax`. Returns false if an open read transaction
 * prevents that, in which case the recorder should pause.
 */
export function keepWalBounded(database: SqliteDatabase, file: string, bytesMax: number): boolean {
  const bytes = statSync(`${file}-wal`, { throwIfNoEntry: false })?.size ?? 0;
  if (bytes <= bytesMax) return true;
  const busyTimeout: unknown = database.pragma('busy_timeout', { simple: true });
  database.pragma('busy_timeout = 0');
  try {
    return database.pragma('wal_checkpoint(TRUNCATE)', { simple: true }) === 0;
  } finally {
    database.pragma(`busy_timeout = ${Number(busyTimeout)}`);
  }
}
