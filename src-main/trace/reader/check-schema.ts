/** Checks that an open SQLite file has exactly the schema of a trace. */
import { getSchemaForVersion } from '../migrate/migrate.ts';
import { APPLICATION_ID, COMPACT_APPLICATION_ID, isIndexStatement, SCHEMA_VERSION } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { CHOOSE_TRACE_HINT, createDamagedTraceError } from './check-trace-file.ts';
import { TraceOpenError } from './trace-open-error.ts';

const RUN_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

/**
 * The statistics tables that `ANALYZE` creates, which are allowed in a trace. Only some SQLite builds create
 * `sqlite_stat4`, but many tools use such builds.
 */
const STATISTICS: ReadonlyMap<string, string> = new Map([
  ['sqlite_stat1', 'CREATE TABLE sqlite_stat1(tbl,idx,stat)'],
  ['sqlite_stat4', 'CREATE TABLE sqlite_stat4(tbl,idx,neq,nlt,ndlt,sample)'],
]);

/**
 * Checks a trace's version, schema and run id. With `compact`, the trace must be one without indexes.
 *
 * @returns The full schema of the trace's version.
 * @throws TraceOpenError if the file is not a trace of a supported version.
 */
export function checkTraceSchema(
  database: SqliteDatabase,
  file: string,
  { compact = false } = {},
): ReadonlyMap<string, string> {
  if (
    database.pragma('application_id', { simple: true }) !==
    (compact ? COMPACT_APPLICATION_ID : APPLICATION_ID)
  ) {
    throw new TraceOpenError(`${file} is an SQLite file, but not a trace. ${CHOOSE_TRACE_HINT}.`);
  }
  const version = Number(database.pragma('user_version', { simple: true }));
  if (version > SCHEMA_VERSION) {
    throw new TraceOpenError(
      `${file} was recorded by a later version of Quorum Lab (trace version ${version}; this one reads up to ${SCHEMA_VERSION}). Update Quorum Lab to open it.`,
    );
  }
  const schema = getSchemaForVersion(version);
  const stored = [...(schema ?? [])].filter(([, sql]) => !compact || !isIndexStatement(sql));
  if (schema === undefined || !matchesSchema(new Map(stored), database))
    throw createDamagedTraceError(file, 'its tables do not match the trace schema');
  const runs = database.prepare('SELECT count(*) FROM (SELECT 1 FROM run LIMIT 2)').pluck().get();
  if (runs !== 1) throw createDamagedTraceError(file, 'it does not describe exactly one run');
  // The run id is used in folder names and links, so it must be validated.
  const runId: unknown = database.prepare('SELECT substr(run_id, 1, 40) FROM run').pluck().get();
  if (typeof runId !== 'string' || !RUN_ID.test(runId))
    throw createDamagedTraceError(file, 'its run id is invalid');
  return schema;
}

/**
 * True if the schema matches `expected` character for character, with no extra views, triggers, tables,
 * indexes or columns.
 */
function matchesSchema(expected: ReadonlyMap<string, string>, database: SqliteDatabase): boolean {
  const missing = new Set(expected.keys());
  const rows = database
    .prepare('SELECT type, name, tbl_name AS owner, sql FROM sqlite_schema LIMIT ?')
    .all(3 * expected.size) as { type: string; name: string; owner: string; sql: string | null }[];
  for (const { type, name, owner, sql } of rows) {
    if (type === 'table' && sql !== null && sql === STATISTICS.get(name)) continue;
    // SQLite creates these indexes automatically for keys, so they have no statement.
    if (type === 'index' && sql === null && name === `sqlite_autoindex_${owner}_1` && expected.has(owner))
      continue;
    if (sql === null || expected.get(name) !== sql || type !== (isIndexStatement(sql) ? 'index' : 'table'))
      return false;
    missing.delete(name);
  }
  return missing.size === 0;
}
