/** Migrates a trace from an earlier version to the current one. */
import { APPLICATION_ID, SCHEMA_VERSION, STATEMENTS, objectsOf } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { from1 } from './from-1.ts';
import { VERSION_2, from2 } from './from-2.ts';
import { VERSION_3, from3 } from './from-3.ts';
import { VERSION_4, from4 } from './from-4.ts';
import { VERSION_5, from5 } from './from-5.ts';
import { VERSION_1 } from './version-1.ts';

/** The schema of each version. A file's statements must match exactly. */
const VERSIONS: ReadonlyMap<number, readonly string[]> = new Map([
  [1, VERSION_1],
  [2, VERSION_2],
  [3, VERSION_3],
  [4, VERSION_4],
  [5, VERSION_5],
  [SCHEMA_VERSION, STATEMENTS],
]);

/** Maps each version to the steps that migrate it to the current one. */
const MIGRATIONS: ReadonlyMap<number, readonly ((database: SqliteDatabase) => void)[]> = new Map([
  [1, [from1, from3, from4, from5]],
  [2, [from2, from3, from4, from5]],
  [3, [from3, from4, from5]],
  [4, [from4, from5]],
  [5, [from5]],
]);

/** Maps each table and index name of a version to its statement. Returns undefined for an unknown version. */
export function schemaOf(version: number): ReadonlyMap<string, string> | undefined {
  const statements = VERSIONS.get(version);
  return statements && objectsOf(statements);
}

/**
 * Migrates a trace in one transaction, so that a crash leaves it in either the old or the new version. Its
 * tables must match its version.
 *
 * @returns False if the trace was already up to date.
 * @throws If the file is not a trace, has an unknown version, or cannot be written.
 */
export function migrate(database: SqliteDatabase): boolean {
  if (database.pragma('application_id', { simple: true }) !== APPLICATION_ID)
    throw new Error('the file is not a trace');
  const version = Number(database.pragma('user_version', { simple: true }));
  if (version === SCHEMA_VERSION) return false;
  if (schemaOf(version) === undefined) throw new Error(`unknown trace version ${version}`);
  database
    .transaction(() => {
      for (const step of MIGRATIONS.get(version) ?? []) step(database);
      database.pragma(`user_version = ${SCHEMA_VERSION}`);
    })
    .exclusive();
  return true;
}
