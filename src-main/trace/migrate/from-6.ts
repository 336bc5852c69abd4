/**
 * Migrates a trace from version 6, which has the same tables as version 7. Its elections counted from the
 * time at which a stalled leader lost its role, and not from the start of the stall.
 */
import { markElectionsOutdated } from '../coverage-rows.ts';
import { MALFORMED_ROW_CONDITIONS } from '../reader/malformed-rows.ts';
import { ElectionTableWriter } from '../recorder/election-rows.ts';
import type { SqliteDatabase } from '../sqlite.ts';

const lacks = (path: string, type: string): string => `json_type(body, '$.${path}') IS NOT '${type}'`;
const hasWrong = (path: string, type: string): string => `json_type(body, '$.${path}') <> '${type}'`;
const LACKS_VOTERS = `${lacks('configuration.voters', 'array')} OR ${lacks('configuration.outgoing', 'array')}`;

/** Matches an event that is valid JSON, but lacks a field without which elections cannot be detected. */
const IS_INCOMPLETE_EVENT = `body ->> '$.kind' IS NOT kind OR CASE kind
  WHEN 'run-started' THEN ${lacks('nodes', 'array')}
  WHEN 'role' THEN ${lacks('term', 'integer')}
  WHEN 'configuration' THEN ${LACKS_VOTERS}
  WHEN 'node-started' THEN json_type(body, '$.configuration') IS NOT NULL AND (${LACKS_VOTERS})
  WHEN 'fault-started' THEN ${lacks('parameters', 'object')} OR ${lacks('targets', 'array')}
    OR EXISTS (SELECT 1 FROM json_each(body, '$.targets') WHERE type <> 'text')
    OR ${hasWrong('confirmedBy', 'array')} OR ${hasWrong('parameters.messages', 'array')}
END`;

/**
 * Recomputes the elections and leaderless periods, except in discarded time ranges, whose events are gone. A
 * damaged trace keeps its stored rows and is marked, so that it still opens and verification can report the
 * damage.
 *
 * @throws If the computation fails although the trace is not damaged.
 */
export function migrateFromVersion6(database: SqliteDatabase): void {
  try {
    database.transaction(() => new ElectionTableWriter(database, { deferDetection: true }).finish())();
  } catch (error) {
    const { code = '' } = error as { code?: string };
    const isFileError = /^SQLITE_(?!ERROR|CONSTRAINT|MISMATCH)/.test(code);
    if (isFileError || !isDamaged(database)) throw error;
    markElectionsOutdated(database);
  }
}

function isDamaged(database: SqliteDatabase): boolean {
  const hasRow = (table: string, condition: string): boolean =>
    database.prepare(`SELECT 1 FROM ${table} WHERE ${condition} LIMIT 1`).get() !== undefined;
  return (
    Object.entries(MALFORMED_ROW_CONDITIONS).some(([table, condition]) => hasRow(table, condition)) ||
    hasRow('event', IS_INCOMPLETE_EVENT)
  );
}
