/** Migrates a trace from version 8, which had no `outage` table. The next step fills it. */
import { mapSchemaStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { SCHEMA_V12 } from './from-12.ts';

/** The schema of version 8, exactly as every trace of that version stores it. */
export const SCHEMA_V8: readonly string[] = SCHEMA_V12.filter(
  (statement) => !statement.startsWith('CREATE TABLE outage'),
);

export function migrateFromVersion8(database: SqliteDatabase): void {
  database.exec(mapSchemaStatementsByName(SCHEMA_V12).get('outage') ?? '');
}
