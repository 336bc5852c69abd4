/** Migrates a trace from version 12, which had no due times and no history of its notes, and kept old data and credentials as they were recorded. */
import { getExpectedSchemaObjects, listTableColumns, SCHEMA_STATEMENTS } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { convertRun } from './convert-run.ts';
import { correctStoredLogs } from './stored-logs.ts';

/** The schema of versions 9 to 12, exactly as every trace of those versions stores it. */
export const SCHEMA_V12: readonly string[] = SCHEMA_STATEMENTS.filter(
  (statement) => !statement.startsWith('CREATE TABLE replaced_note'),
).map((statement) =>
  statement
    .replace(',\n    edited_at TEXT', '')
    .replace(',\n    due_ns INTEGER', '')
    .replace(', due_ns)', ')')
    .replace('first_commit_ms REAL,', '$&\n    downtime_ms REAL,'),
);

export function migrateFromVersion12(database: SqliteDatabase): void {
  const schema = getExpectedSchemaObjects();
  // ALTER TABLE would not store the exact statement that the reader expects.
  database.exec(`ALTER TABLE bookmark RENAME TO old_bookmark;
    ${schema.get('bookmark')};
    INSERT INTO bookmark SELECT *, NULL FROM old_bookmark;
    DROP TABLE old_bookmark;
    ${schema.get('replaced_note')};
    ALTER TABLE election RENAME TO old_election;
    ${schema.get('election')};
    INSERT INTO election SELECT ${listTableColumns()['election']?.join()} FROM old_election;
    DROP TABLE old_election;
    ALTER TABLE operation RENAME TO old_operation;
    ${schema.get('operation')};
    INSERT INTO operation SELECT *, invoked_ns FROM old_operation;
    DROP TABLE old_operation;
    ${schema.get('operation_by_invocation')};
    ${schema.get('operation_by_completion')}`);
  convertRun(database);
  correctStoredLogs(database);
}
