/** Migrates a trace from version 12, which had no history of its notes, and kept old data and credentials as they were recorded. */
import { getExpectedSchemaObjects, SCHEMA_STATEMENTS } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { convertRun } from './convert-run.ts';
import { correctStoredLogs } from './stored-logs.ts';

/** The schema of versions 9 to 12, exactly as every trace of those versions stores it. */
export const SCHEMA_V12: readonly string[] = SCHEMA_STATEMENTS.filter(
  (statement) => !statement.startsWith('CREATE TABLE replaced_note'),
).map((statement) => statement.replace(',\n    edited_at TEXT', ''));

export function migrateFromVersion12(database: SqliteDatabase): void {
  const schema = getExpectedSchemaObjects();
  // ALTER TABLE would not store the exact statement that the reader expects.
  database.exec(`ALTER TABLE bookmark RENAME TO old_bookmark;
    ${schema.get('bookmark')};
    INSERT INTO bookmark SELECT *, NULL FROM old_bookmark;
    DROP TABLE old_bookmark;
    ${schema.get('replaced_note')}`);
  convertRun(database);
  correctStoredLogs(database);
}
