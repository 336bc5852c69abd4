/** Migrates a trace from an earlier version to the current one. */
import { APPLICATION_ID, SCHEMA_VERSION, SCHEMA_STATEMENTS, mapSchemaStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { convertStoredEvents } from './convert-events.ts';
import { migrateFromVersion1 } from './from-1.ts';
import { SCHEMA_V2, migrateFromVersion2 } from './from-2.ts';
import { SCHEMA_V3, migrateFromVersion3 } from './from-3.ts';
import { SCHEMA_V4, migrateFromVersion4 } from './from-4.ts';
import { SCHEMA_V5, migrateFromVersion5 } from './from-5.ts';
import { SCHEMA_V7, migrateFromVersion7 } from './from-7.ts';
import { SCHEMA_V8, migrateFromVersion8 } from './from-8.ts';
import { migrateFromVersion11 } from './from-11.ts';
import { SCHEMA_V12, migrateFromVersion12 } from './from-12.ts';
import { maskStoredLogs } from './stored-logs.ts';
import { SCHEMA_V1 } from './version-1.ts';
import { SCHEMA_V13 } from './version-13.ts';

interface EarlierVersion {
  /** A file's statements must match exactly. */
  readonly schema: readonly string[];
  readonly step: (database: SqliteDatabase) => void;
  /** The version that results from the step. */
  readonly to: number;
}

const EARLIER_VERSIONS: ReadonlyMap<number, EarlierVersion> = new Map([
  [1, { schema: SCHEMA_V1, step: migrateFromVersion1, to: 3 }],
  [2, { schema: SCHEMA_V2, step: migrateFromVersion2, to: 3 }],
  [3, { schema: SCHEMA_V3, step: migrateFromVersion3, to: 4 }],
  [4, { schema: SCHEMA_V4, step: migrateFromVersion4, to: 5 }],
  [5, { schema: SCHEMA_V5, step: migrateFromVersion5, to: 6 }],
  [6, { schema: SCHEMA_V7, step: migrateFromVersion7, to: 8 }],
  [7, { schema: SCHEMA_V7, step: migrateFromVersion7, to: 8 }],
  [8, { schema: SCHEMA_V8, step: migrateFromVersion8, to: 9 }],
  [9, { schema: SCHEMA_V12, step: migrateFromVersion11, to: 12 }],
  [10, { schema: SCHEMA_V12, step: migrateFromVersion11, to: 12 }],
  [11, { schema: SCHEMA_V12, step: migrateFromVersion11, to: 12 }],
  [12, { schema: SCHEMA_V12, step: migrateFromVersion12, to: 13 }],
  [13, { schema: SCHEMA_V13, step: maskStoredLogs, to: 14 }],
]);

/** Maps each table and index name of a version to its statement. Returns undefined for an unknown version. */
export function getSchemaForVersion(version: number): ReadonlyMap<string, string> | undefined {
  const statements = version === SCHEMA_VERSION ? SCHEMA_STATEMENTS : EARLIER_VERSIONS.get(version)?.schema;
  return statements && mapSchemaStatementsByName(statements);
}

/**
 * Migrates a trace in one transaction, so that a crash leaves it in either the old or the new version. Its
 * tables must match its version.
 *
 * @returns False if the trace was already up to date.
 * @throws If the file is not a trace, has an unknown version, or cannot be written.
 */
export function migrateTraceDatabase(database: SqliteDatabase): boolean {
  if (database.pragma('application_id', { simple: true }) !== APPLICATION_ID)
    throw new Error('the file is not a trace');
  const version = Number(database.pragma('user_version', { simple: true }));
  if (version === SCHEMA_VERSION) return false;
  if (getSchemaForVersion(version) === undefined) throw new Error(`unknown trace version ${version}`);
  database
    .transaction(() => {
      // The steps compute rows from the events, so those come first.
      if (version < 13) convertStoredEvents(database);
      for (let next = EARLIER_VERSIONS.get(version); next !== undefined; next = EARLIER_VERSIONS.get(next.to))
        next.step(database);
      database.pragma(`user_version = ${SCHEMA_VERSION}`);
    })
    .exclusive();
  return true;
}
