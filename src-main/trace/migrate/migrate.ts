/** Brings a trace of an earlier version to this one. */
import { APPLICATION_ID, SCHEMA_VERSION, STATEMENTS, objectsOf } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { from1 } from './from-1.ts';
import { VERSION_2, from2 } from './from-2.ts';
import { VERSION_3, from3 } from './from-3.ts';
import { VERSION_4, from4 } from './from-4.ts';
import { VERSION_5, from5 } from './from-5.ts';
import { VERSION_1 } from './version-1.ts';

/** The statements that made the tables and indexes of each version, which a file must hold word for word. */
const VERSIONS: ReadonlyMap<number, readonly string[]> = new Map([
  [1, VERSION_1],
  [2, VERSION_2],
  [3, VERSION_3],
  [4, VERSION_4],
  [5, VERSION_5],
  [SCHEMA_VERSION, STATEMENTS],
]);

/** Version -> the steps that bring a trace of it to this one. */
const MIGRATIONS: ReadonlyMap<number, readonly ((database: SqliteDatabase) => void)[]> = new Map([
  [1, [from1, from3, from4, from5]],
  [2, [from2, from3, from4, from5]],
  [3, [from3, from4, from5]],
  [4, [from4, from5]],
  [5, [from5]],
]);

/** Name -> statement of every table and index of a trace of that version; undefined for one that never was. */
export function schemaOf(version: number): ReadonlyMap<string, string> | undefined {
  const statements = VERSIONS.get(version);
  return statements && objectsOf(statements);
}

/**
 * In one transaction: the file is of its old version or of this one, whenever the process ends. Its tables must be those of its version.
 * @returns whether anything was to be done
 * @throws when the file is no trace, of a version that never was, or cannot be written
 */
export function migrate(database: SqliteDatabase): boolean {
  if (database.pragma('application_id', { simple: true }) !== APPLICATION_ID)
    throw new Error('this is no trace');
  const version = Number(database.pragma('user_version', { simple: true }));
  if (version === SCHEMA_VERSION) return false;
  if (schemaOf(version) === undefined) throw new Error(`there is no trace version ${version}`);
  database
    .transaction(() => {
      for (const step of MIGRATIONS.get(version) ?? []) step(database);
      database.pragma(`user_version = ${SCHEMA_VERSION}`);
    })
    .exclusive();
  return true;
}
