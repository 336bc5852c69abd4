/** Makes a compact trace: one without its indexes, which compress poorly. `expand.ts` rebuilds them. */
import { COMPACT_APPLICATION_ID, getExpectedSchemaObjects, isIndexStatement } from './schema.ts';
import { openDatabase } from './sqlite.ts';

/**
 * Drops the indexes of a trace and shrinks the file in place.
 *
 * @param file A closed copy of a trace, in the current version of the file format.
 */
export function compactTrace(file: string): void {
  const database = openDatabase(file);
  try {
    // SQLite cannot open an in-memory image of a database that is in write-ahead log mode.
    database.pragma('journal_mode = DELETE');
    for (const [name, statement] of getExpectedSchemaObjects())
      if (isIndexStatement(statement)) database.exec(`DROP INDEX ${name}`);
    database.pragma(`application_id = ${COMPACT_APPLICATION_ID}`);
    database.exec('VACUUM');
  } finally {
    database.close();
  }
}
