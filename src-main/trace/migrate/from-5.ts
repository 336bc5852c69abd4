/**
 * Migrates from version 5, which recorded neither coverage nor when faults took effect on the nodes.
 * Elections and leaderless periods are recomputed with the current definitions.
 */
import { insertCoverage } from '../coverage-rows.ts';
import { deriveCoverage } from '../model/format-coverage.ts';
import { ElectionRows } from '../recorder/election-rows.ts';
import { objectIn, optionsOf } from '../run-row.ts';
import { STATEMENTS, objectsOf } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { addReasonCodes } from './reason-codes.ts';
import { markAssumedTerms } from './assumed-terms.ts';

const AT_NODES = ',\n    applied_ns INTEGER,\n    lifted_ns INTEGER';

/** The schema of version 5, exactly as every trace of that version stores it. */
export const VERSION_5: readonly string[] = STATEMENTS.filter(
  (statement) => !statement.startsWith('CREATE TABLE coverage'),
).map((statement) => statement.replace(AT_NODES, ''));

/**
 * Migrates a version 5 trace. Elections in discarded time ranges are not recomputed, because their events are
 * gone.
 */
export function from5(database: SqliteDatabase): void {
  database.exec(objectsOf(STATEMENTS).get('coverage') ?? '');
  insertCoverage(
    database,
    deriveCoverage({ options: optionsOf(database), versions: objectIn(database, 'versions') }),
  );
  markAssumedTerms(database);
  database.exec('ALTER TABLE fault RENAME TO fault_before');
  database.exec(objectsOf(STATEMENTS).get('fault') ?? '');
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
    database.transaction(() => new ElectionRows(database).finish())();
  } catch (error) {
    const { code = '' } = error as { code?: string };
    const isOfTheFile = /^SQLITE_(?!ERROR|CONSTRAINT|MISMATCH)/.test(code);
    if (isOfTheFile) throw error;
  }
}
