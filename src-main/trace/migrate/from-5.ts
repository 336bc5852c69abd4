/**
 * Migrates a trace from version 5, which had no `coverage` table and did not record when faults took effect
 * on the nodes. Elections and leaderless periods are recomputed with the current definitions.
 */
import { insertCoverage } from '../coverage-rows.ts';
import { inferCoverageFromRunHeader } from '../model/format-coverage.ts';
import { ElectionTableWriter } from '../recorder/election-rows.ts';
import { readRunJsonColumn, readRunOptions } from '../run-row.ts';
import { SCHEMA_STATEMENTS, mapSchemaStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { addReasonCodes } from './reason-codes.ts';
import { markAssumedTerms } from './assumed-terms.ts';

const AT_NODES = ',\n    applied_ns INTEGER,\n    lifted_ns INTEGER';

/** The schema of version 5, exactly as every trace of that version stores it. */
export const SCHEMA_V5: readonly string[] = SCHEMA_STATEMENTS.filter(
  (statement) => !statement.startsWith('CREATE TABLE coverage'),
).map((statement) => statement.replace(AT_NODES, ''));

/**
 * Migrates a version 5 trace. Elections in discarded time ranges are not recomputed, because their events are
 * gone.
 */
export function migrateFromVersion5(database: SqliteDatabase): void {
  database.exec(mapSchemaStatementsByName(SCHEMA_STATEMENTS).get('coverage') ?? '');
  insertCoverage(
    database,
    inferCoverageFromRunHeader({
      options: readRunOptions(database),
      versions: readRunJsonColumn(database, 'versions'),
    }),
  );
  markAssumedTerms(database);
  database.exec('ALTER TABLE fault RENAME TO fault_before');
  database.exec(mapSchemaStatementsByName(SCHEMA_STATEMENTS).get('fault') ?? '');
  database.exec('INSERT INTO fault SELECT *, NULL, NULL FROM fault_before');
  database.exec('DROP TABLE fault_before');
  addReasonCodes(database);
  recomputeElections(database);
}

/**
 * Recomputes the elections. A trace with a corrupt event keeps its stored rows, so that it still opens and
 * verification can report the damage.
 */
function recomputeElections(database: SqliteDatabase): void {
  try {
    database.transaction(() => new ElectionTableWriter(database).finish())();
  } catch (error) {
    const { code = '' } = error as { code?: string };
    const isFileError = /^SQLITE_(?!ERROR|CONSTRAINT|MISMATCH)/.test(code);
    if (isFileError) throw error;
  }
}
