/**
 * Migrates from version 3, which had no `leaderless` table and did not always measure elections from the loss
 * of the leader.
 */
import { objectsOf } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { VERSION_4 } from './from-4.ts';

/** The schema of version 3, exactly as every trace of that version stores it. */
export const VERSION_3: readonly string[] = VERSION_4.filter(
  (statement) => !statement.startsWith('CREATE TABLE leaderless'),
);

/** Creates the `leaderless` table, which the migration from version 5 fills. */
export function from3(database: SqliteDatabase): void {
  database.exec(objectsOf(VERSION_4).get('leaderless') ?? '');
}
