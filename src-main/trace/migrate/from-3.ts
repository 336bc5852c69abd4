/** Version 3 knew elections alone, and counted some of them from another moment than the loss of the leader. */
import { objectsOf } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { VERSION_4 } from './from-4.ts';

/** The tables of version 3, statement by statement, as every trace of that version holds them. */
export const VERSION_3: readonly string[] = VERSION_4.filter(
  (statement) => !statement.startsWith('CREATE TABLE leaderless'),
);

/** The migration from version 5 fills the table. */
export function from3(database: SqliteDatabase): void {
  database.exec(objectsOf(VERSION_4).get('leaderless') ?? '');
}
