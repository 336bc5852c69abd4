/**
 * Migrates from version 2, whose density table had only commits. Version 3 also records how far each log had
 * grown.
 */
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../model/events.ts';
import { DensityWriter } from '../recorder/density.ts';
import { indexStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { SCHEMA_V3 } from './from-3.ts';

const COMMIT_DENSITY = `CREATE TABLE commit_density (
    slot_ns INTEGER NOT NULL,
    slot INTEGER NOT NULL,
    reached TEXT NOT NULL,
    PRIMARY KEY (slot_ns, slot)
  ) WITHOUT ROWID`;

/** The schema of version 2, exactly as every trace of that version stores it. */
export const SCHEMA_V2: readonly string[] = SCHEMA_V3.map((statement) =>
  statement.startsWith('CREATE TABLE log_density') ? COMMIT_DENSITY : statement,
);

/**
 * Copies the commit counts instead of recomputing them, because discarded time ranges have no other record of
 * them.
 */
export function migrateFromVersion2(database: SqliteDatabase): void {
  database.exec(indexStatementsByName(SCHEMA_V3).get('log_density') ?? '');
  database.exec(
    `INSERT INTO log_density (slot_ns, slot, appended, committed) SELECT slot_ns, slot, '{}', reached FROM commit_density`,
  );
  database.exec('DROP TABLE commit_density');
  const density = new DensityWriter(database);
  countAppended(database, density);
  density.flush();
}

/**
 * Adds `append` events to the density tables. It reads only `last`, because the full bodies contain the
 * entries.
 */
export function countAppended(database: SqliteDatabase, density: DensityWriter): void {
  const rows = database
    .prepare(
      `SELECT source, at_ns, body ->> '$.last' FROM event INDEXED BY event_by_kind WHERE kind = 'append'`,
    )
    .raw();
  for (const row of rows.iterate()) {
    const [node, atNs, last] = row as [NodeId, Nanoseconds, LogIndex];
    density.appended(node, atNs, last);
  }
}
