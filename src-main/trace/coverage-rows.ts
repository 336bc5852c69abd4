/**
 * Reads and writes the `coverage` table, which says which kinds of information about a run the trace
 * contains.
 */
import { COVERAGE_ASPECTS, readCoverage, type Coverage } from './model/coverage.ts';
import type { SqliteDatabase } from './sqlite.ts';

export function insertCoverage(database: SqliteDatabase, coverage: Coverage): void {
  const insert = database.prepare('INSERT INTO coverage (aspect, extent) VALUES (?, ?)');
  for (const [aspect, extent] of Object.entries(coverage)) insert.run(aspect, extent);
}

export function readCoverageTable(database: SqliteDatabase): Coverage {
  // An untrusted trace may have any number of rows in this table, so look up only the known aspects.
  const extent = database.prepare('SELECT substr(extent, 1, 20) FROM coverage WHERE aspect = ?').pluck();
  return readCoverage(
    Object.fromEntries(
      [...COVERAGE_ASPECTS, 'times', 'alignment'].map((aspect) => [aspect, extent.get(aspect)]),
    ),
  );
}
