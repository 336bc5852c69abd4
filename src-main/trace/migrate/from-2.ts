/**
 * Migrates a trace from version 2, which stored only the progress of the commit index per time bucket.
 * Version 3 also stores how far each node's log had grown.
 */
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../model/events.ts';
import { EventDensityWriter } from '../recorder/density.ts';
import { mapSchemaStatementsByName } from '../schema.ts';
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
 * Migrates a version 2 trace. The commit counts are copied instead of recomputed, because the original events
 * may have been discarded.
 */
export function migrateFromVersion2(database: SqliteDatabase): void {
  database.exec(mapSchemaStatementsByName(SCHEMA_V3).get('log_density') ?? '');
  database.exec(
    `INSERT INTO log_density (slot_ns, slot, appended, committed) SELECT slot_ns, slot, '{}', reached FROM commit_density`,
  );
  database.exec('DROP TABLE commit_density');
  const density = new EventDensityWriter(database);
  countAppendEvents(database, density);
  density.flush();
}

/**
 * Adds the `append` events to the density tables (counts per time bucket). Only the `last` field of each
 * event is read, because the full event bodies contain the log entries and can be large.
 */
export function countAppendEvents(database: SqliteDatabase, density: EventDensityWriter): void {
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
