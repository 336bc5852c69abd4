/**
 * Migrates a trace from version 5, which had no `coverage` table and did not record when faults took effect
 * on the nodes.
 */
import { insertCoverage } from '../coverage-rows.ts';
import { readRunJsonColumn, readRunOptions } from '../run-row.ts';
import { mapSchemaStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { markAssumedTerms } from './assumed-terms.ts';
import { SCHEMA_V7 } from './from-7.ts';
import { inferCoverageFromRunHeader } from './infer-coverage.ts';

const AT_NODES = ',\n    applied_ns INTEGER,\n    lifted_ns INTEGER';

/** The schema of version 5, exactly as every trace of that version stores it. */
export const SCHEMA_V5: readonly string[] = SCHEMA_V7.filter(
  (statement) => !statement.startsWith('CREATE TABLE coverage'),
).map((statement) => statement.replace(AT_NODES, ''));

export function migrateFromVersion5(database: SqliteDatabase): void {
  database.exec(mapSchemaStatementsByName(SCHEMA_V7).get('coverage') ?? '');
  insertCoverage(
    database,
    inferCoverageFromRunHeader({
      options: readRunOptions(database),
      versions: readRunJsonColumn(database, 'versions'),
    }),
  );
  markAssumedTerms(database);
  database.exec('ALTER TABLE fault RENAME TO fault_before');
  database.exec(mapSchemaStatementsByName(SCHEMA_V7).get('fault') ?? '');
  database.exec('INSERT INTO fault SELECT *, NULL, NULL FROM fault_before');
  database.exec('DROP TABLE fault_before');
}
