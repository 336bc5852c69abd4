/**
 * Migrates a trace from version 1 to version 3. It adds bookmark titles and notes, the `lane` table for the
 * timeline, and more tables of precomputed counts.
 */
import { hash } from 'node:crypto';
import type { NodeId } from '../../consensus/replica.ts';
import type { EventKind, Nanoseconds } from '../model/events.ts';
import { TIMELINE_MARKER_EVENT_KINDS } from '../model/queries/lane-marks.ts';
import { readEventsOfKinds } from '../reader/rows.ts';
import { EventDensityWriter } from '../recorder/density.ts';
import { TimelineLaneWriter } from '../recorder/lanes.ts';
import { mapSchemaStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { countAppendEvents } from './from-2.ts';
import { SCHEMA_V3 } from './from-3.ts';
import { SCHEMA_V1 } from './version-1.ts';

const REPLAYED: ReadonlySet<EventKind> = new Set<EventKind>([...TIMELINE_MARKER_EVENT_KINDS, 'commit']);

export function migrateFromVersion1(database: SqliteDatabase): void {
  const bookmarks = database.prepare('SELECT at_ns, event, text FROM bookmark ORDER BY key').all();
  database.exec('DROP TABLE bookmark');
  database.exec('DELETE FROM density');
  const known = mapSchemaStatementsByName(SCHEMA_V1);
  for (const [name, statement] of mapSchemaStatementsByName(SCHEMA_V3)) {
    if (known.get(name) !== statement) database.exec(statement);
  }
  keepBookmarks(database, bookmarks as OldBookmark[]);
  new TimelineLaneWriter(database).rewrite();
  recomputeDensities(database);
}

interface OldBookmark {
  at_ns: Nanoseconds;
  event: string | null;
  text: string;
}

/** Copies the old bookmarks. Their creation time was not recorded, so the run's start time is used. */
function keepBookmarks(database: SqliteDatabase, bookmarks: readonly OldBookmark[]): void {
  const [runId, startedAt] = database.prepare('SELECT run_id, started_at FROM run').raw().get() as string[];
  const insert = database.prepare(
    "INSERT INTO bookmark (id, at_ns, event, title, note, created_at) VALUES (?, ?, ?, ?, '', ?)",
  );
  for (const [at, { at_ns, event, text }] of bookmarks.entries())
    insert.run(deriveUuid(`${runId}/${at}`), at_ns, event, text, startedAt);
}

/** A note must have the same id in a migrated copy, in which the user may have selected it, and in the file. */
function deriveUuid(name: string): string {
  return hash('sha256', name).replace(/^(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-8$3-8$4-$5');
}

/**
 * Recomputes the density tables (event counts per time bucket). All rows are read before any are written,
 * because a connection cannot write while it iterates over a query.
 */
function recomputeDensities(database: SqliteDatabase): void {
  const density = new EventDensityWriter(database);
  const kinds = database.prepare('SELECT kind, at_ns FROM event INDEXED BY event_by_kind').raw();
  for (const row of kinds.iterate()) {
    const [kind, atNs] = row as [EventKind, Nanoseconds];
    density.count(kind, atNs);
  }
  for (const event of readEventsOfKinds(database, REPLAYED)) {
    if (event.kind === 'commit') density.committed(event.source, event.atNs, event.to);
    else density.mark(event);
  }
  countAppendEvents(database, density);
  countMessages(database, density);
  countOperations(database, density);
  density.flush();
}

function countMessages(database: SqliteDatabase, density: EventDensityWriter): void {
  const rows = database
    .prepare('SELECT sender, receiver, rank, sent_ns, fate FROM message WHERE sent_ns IS NOT NULL')
    .raw();
  for (const row of rows.iterate()) {
    const [from, to, rank, sentNs, fate] = row as [NodeId, NodeId, number, Nanoseconds, string];
    density.sent(from, to, rank, sentNs);
    if (fate === 'lost' || fate === 'dropped') density.lost(from, to, sentNs, 1);
  }
}

function countOperations(database: SqliteDatabase, density: EventDensityWriter): void {
  const rows = database.prepare('SELECT invoked_ns, completed_ns, outcome FROM operation').raw();
  for (const row of rows.iterate()) {
    const [invokedNs, completedNs, outcome] = row as [
      Nanoseconds | null,
      Nanoseconds | null,
      'ok' | 'fail' | 'unknown',
    ];
    if (invokedNs !== null) density.invoked(invokedNs);
    if (completedNs !== null)
      density.completed(completedNs, outcome, completedNs - (invokedNs ?? completedNs));
  }
}
