/** Reads and writes the `coverage` table of a trace. */
import { COVERAGE_ASPECTS, readCoverage, type Coverage } from './model/coverage.ts';
import type { SqliteDatabase } from './sqlite.ts';

export function insertCoverage(database: SqliteDatabase, coverage: Coverage): void {
  const insert = database.prepare('INSERT INTO coverage (aspect, extent) VALUES (?, ?)');
  for (const [aspect, extent] of Object.entries(coverage)) insert.run(aspect, extent);
}

export function readCoverageTable(database: SqliteDatabase): Coverage {
  // The table of an untrusted trace may be of any size, so only the known rows are read.
  const extent = database.prepare('SELECT substr(extent, 1, 20) FROM coverage WHERE aspect = ?').pluck();
  return readCoverage(
    Object.fromEntries([...COVERAGE_ASPECTS, 'times'].map((aspect) => [aspect, extent.get(aspect)])),
  );
}
