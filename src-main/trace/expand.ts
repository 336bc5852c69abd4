/**
 * Restores a compact trace (see `compact.ts`). This module uses no Node.js API, because the replay page runs
 * it in a browser.
 */
import { APPLICATION_ID, isIndexStatement, SCHEMA_STATEMENTS } from './schema.ts';

/**
 * Rebuilds the indexes of a compact trace. Queries name their indexes, so they fail until this has run.
 *
 * @param exec Runs one SQL statement on the writable trace.
 * @param schema The schema statements of the trace's version. The default is the current version.
 */
export function expandTrace(exec: (sql: string) => void, schema: Iterable<string> = SCHEMA_STATEMENTS): void {
  for (const statement of schema) if (isIndexStatement(statement)) exec(statement);
  exec(`PRAGMA application_id = ${APPLICATION_ID}`);
}
