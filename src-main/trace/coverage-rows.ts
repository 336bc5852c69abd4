/**
 * Reads and writes the `coverage` table, which says which kinds of information about a run the trace
 * contains.
 */
import { COVERAGE_ASPECTS, readCoverage, type Coverage } from './model/coverage/coverage.ts';
import { parseStoredJson } from './stored-json.ts';
import type { SqliteDatabase } from './sqlite.ts';
import { getImportFormat } from './model/coverage/imported.ts';
import { readRunOptions } from './run-row.ts';

/** The row with this `aspect` holds a JSON object instead of an extent. */
const EXCLUDED_RULES = 'excludedRules';
const EXCLUDED_RULES_LENGTH_MAX = 65_536;

export function insertCoverage(database: SqliteDatabase, coverage: Coverage): void {
  const insert = database.prepare('INSERT INTO coverage (aspect, extent) VALUES (?, ?)');
  for (const [aspect, extent] of Object.entries(coverage))
    insert.run(aspect, aspect === EXCLUDED_RULES ? JSON.stringify(extent) : extent);
}

export function readCoverageTable(database: SqliteDatabase): Coverage {
  // An untrusted trace may have any number of rows in this table, so look up only the known aspects.
  const select = database.prepare('SELECT substr(extent, 1, ?) FROM coverage WHERE aspect = ?').pluck();
  return readCoverage({
    ...Object.fromEntries(
      [...COVERAGE_ASPECTS, 'times', 'alignment', 'subject', 'clusterSize'].map((aspect) => [
        aspect,
        select.get(20, aspect),
      ]),
    ),
    [EXCLUDED_RULES]: parseStoredJson(select.get(EXCLUDED_RULES_LENGTH_MAX, EXCLUDED_RULES)),
  });
}

/**
 * Records that a migration could not recompute the tables `election` and `leaderless`. The row is not part of
 * `Coverage`, because an import computes these tables again.
 */
export function markElectionsOutdated(database: SqliteDatabase): void {
  database.exec("INSERT OR REPLACE INTO coverage (aspect, extent) VALUES ('elections', 'outdated')");
}

export function hasOutdatedElections(database: SqliteDatabase): boolean {
  return database.prepare("SELECT 1 FROM coverage WHERE aspect = 'elections'").get() !== undefined;
}

/** Records that an import made the trace. The lab's own export brings the options of its run, which do not say so. */
export function markImported(database: SqliteDatabase): void {
  database.exec("INSERT INTO coverage (aspect, extent) VALUES ('origin', 'import')");
}

/** Works on a trace of any version. */
export function isImportedTrace(database: SqliteDatabase): boolean {
  if (getImportFormat(readRunOptions(database)) !== undefined) return true;
  const has = (sql: string): boolean => database.prepare(sql).get() !== undefined;
  return (
    has("SELECT 1 FROM sqlite_schema WHERE name = 'coverage'") &&
    has("SELECT 1 FROM coverage WHERE aspect = 'origin'")
  );
}
