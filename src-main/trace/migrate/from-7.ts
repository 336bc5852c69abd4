/** Migrates a trace from version 6 or 7, which had no tables for a run with many Raft groups. */
import type { SqliteDatabase } from '../sqlite.ts';
import { SCHEMA_V8 } from './from-8.ts';

const GROUP_TABLE = /^CREATE TABLE (?:group_run|raft_group|group_change|group_node_change) /;

/** The schema of versions 6 and 7, exactly as every trace of those versions stores it. */
export const SCHEMA_V7: readonly string[] = SCHEMA_V8.filter((statement) => !GROUP_TABLE.test(statement));

export function migrateFromVersion7(database: SqliteDatabase): void {
  for (const statement of SCHEMA_V8) if (GROUP_TABLE.test(statement)) database.exec(statement);
}
