/**
 * Migrates a trace from version 3, which had no `leaderless` table and did not always measure an election
 * from the time at which the leader was lost.
 */
import { mapSchemaStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { SCHEMA_V4 } from './from-4.ts';

/** The schema of version 3, exactly as every trace of that version stores it. */
export const SCHEMA_V3: readonly string[] = SCHEMA_V4.filter(
  (statement) => !statement.startsWith('CREATE TABLE leaderless'),
);

/** Creates the empty `leaderless` table. The later migration from version 8 fills it. */
export function migrateFromVersion3(database: SqliteDatabase): void {
  database.exec(mapSchemaStatementsByName(SCHEMA_V4).get('leaderless') ?? '');
}
