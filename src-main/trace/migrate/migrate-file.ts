/** Migrates a trace file from an earlier version, in place. */
import { APPLICATION_ID, SCHEMA_VERSION } from '../schema.ts';
import { openDatabase } from '../sqlite.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { migrateTraceDatabase } from './migrate.ts';
import { eraseOldLogTexts } from './stored-logs.ts';

/** True if the database is a trace from an earlier version, which must be migrated before it can be read. */
export function needsMigration(database: SqliteDatabase): boolean {
  if (database.pragma('application_id', { simple: true }) !== APPLICATION_ID) return false;
  const version = Number(database.pragma('user_version', { simple: true }));
  return version > 0 && version < SCHEMA_VERSION;
}

/**
 * Migrates a trace file. The caller must already have checked that its tables match its version.
 *
 * @throws If the file cannot be written.
 */
export function migrateTraceFile(file: string): void {
  const database = openDatabase(file);
  try {
    if (migrateTraceDatabase(database)) eraseOldLogTexts(database);
  } finally {
    database.close();
  }
}
