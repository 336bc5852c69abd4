/**
 * The SQLite schema of a trace file. `resources/docs/trace-format.md` documents it for users of other tools.
 */
import type { SqliteDatabase } from './sqlite.ts';

/**
 * `QLab` in ASCII. It is stored in the file header, so that a trace can be recognized without reading its
 * tables.
 */
export const APPLICATION_ID = 0x514c6162;
/** `QLac` in ASCII. It replaces {@link APPLICATION_ID} in a compact trace, which has no indexes. */
export const COMPACT_APPLICATION_ID = 0x514c6163;
export const SCHEMA_VERSION = 14;

/** The statements that create the schema. The reader rejects a trace whose tables differ from them. */
export const SCHEMA_STATEMENTS: readonly string[] = [
  `CREATE TABLE run (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    run_id TEXT NOT NULL,
    title TEXT NOT NULL,
    protocol TEXT NOT NULL,
    profile TEXT NOT NULL,
    options TEXT NOT NULL,
    nodes TEXT NOT NULL,
    seed INTEGER NOT NULL,
    started_at TEXT NOT NULL,
    scenario TEXT,
    versions TEXT NOT NULL,
    machine TEXT NOT NULL,
    status TEXT NOT NULL CHECK (status IN ('recording', 'complete', 'truncated')),
    status_reason TEXT,
    recorder_pid INTEGER,
    recorder_token TEXT,
    recorder_seq INTEGER NOT NULL DEFAULT 0,
    duration_ns INTEGER NOT NULL DEFAULT 0,
    events INTEGER NOT NULL DEFAULT 0,
    messages INTEGER NOT NULL DEFAULT 0,
    operations INTEGER NOT NULL DEFAULT 0,
    gaps INTEGER NOT NULL DEFAULT 0
  )`,
  `CREATE TABLE coverage (
    aspect TEXT PRIMARY KEY,
    extent TEXT NOT NULL
  )`,
  `CREATE TABLE event (
    key INTEGER PRIMARY KEY,
    source TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    seq INTEGER NOT NULL,
    at_ns INTEGER NOT NULL,
    step INTEGER NOT NULL,
    cause TEXT,
    kind TEXT NOT NULL,
    term INTEGER,
    body TEXT NOT NULL
  )`,
  'CREATE UNIQUE INDEX event_by_id ON event (source, incarnation, seq)',
  'CREATE INDEX event_by_time ON event (at_ns)',
  'CREATE INDEX event_by_cause ON event (cause) WHERE cause IS NOT NULL',
  'CREATE INDEX event_by_kind ON event (kind, at_ns)',
  `CREATE TABLE message (
    key INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    sender TEXT,
    receiver TEXT,
    type TEXT,
    term INTEGER,
    sent_ns INTEGER,
    arrived_ns INTEGER,
    delivered_ns INTEGER,
    ended_ns INTEGER,
    fate TEXT NOT NULL,
    reason TEXT,
    bytes INTEGER,
    entries INTEGER,
    granted INTEGER,
    rank INTEGER,
    span INTEGER
  )`,
  'CREATE INDEX message_by_rank ON message (rank, span, sent_ns, ended_ns)',
  `CREATE TABLE entry (
    key INTEGER PRIMARY KEY,
    node TEXT NOT NULL,
    first INTEGER NOT NULL,
    last INTEGER NOT NULL,
    term INTEGER NOT NULL,
    ballot INTEGER,
    hash INTEGER,
    from_ns INTEGER NOT NULL,
    to_ns INTEGER,
    commands TEXT
  )`,
  'CREATE INDEX entry_by_end ON entry (node, last)',
  'CREATE INDEX entry_open ON entry (node, first) WHERE to_ns IS NULL',
  'CREATE INDEX entry_commands ON entry (last) WHERE commands IS NOT NULL',
  `CREATE TABLE operation (
    key INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    client TEXT,
    call TEXT,
    op_key TEXT,
    value TEXT,
    expected TEXT,
    stale INTEGER,
    invoked_ns INTEGER,
    completed_ns INTEGER,
    outcome TEXT NOT NULL,
    log_index INTEGER,
    node TEXT,
    result TEXT,
    attempts INTEGER,
    error TEXT,
    due_ns INTEGER
  )`,
  'CREATE INDEX operation_by_invocation ON operation (invoked_ns)',
  'CREATE INDEX operation_by_completion ON operation (completed_ns, outcome, invoked_ns, due_ns)',
  `CREATE TABLE fault (
    key INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    type TEXT,
    targets TEXT,
    parameters TEXT,
    from_ns INTEGER,
    to_ns INTEGER,
    event TEXT,
    applied_ns INTEGER,
    lifted_ns INTEGER
  )`,
  `CREATE TABLE election (
    number INTEGER PRIMARY KEY,
    term INTEGER NOT NULL,
    leader TEXT NOT NULL,
    previous_leader TEXT,
    lost_ns INTEGER,
    started_ns INTEGER NOT NULL,
    first_candidacy_ns INTEGER NOT NULL,
    elected_ns INTEGER NOT NULL,
    first_commit_ns INTEGER,
    detection_ms REAL NOT NULL,
    campaign_ms REAL NOT NULL,
    first_commit_ms REAL,
    split_votes INTEGER NOT NULL,
    candidates TEXT NOT NULL,
    voters TEXT NOT NULL,
    event TEXT NOT NULL
  )`,
  `CREATE TABLE leaderless (
    from_ns INTEGER PRIMARY KEY,
    to_ns INTEGER,
    leader TEXT,
    ended_by TEXT,
    election INTEGER
  )`,
  `CREATE TABLE outage (
    from_ns INTEGER PRIMARY KEY,
    to_ns INTEGER,
    kind TEXT NOT NULL
  )`,
  `CREATE TABLE finding (
    key INTEGER PRIMARY KEY,
    rule TEXT NOT NULL,
    at_ns INTEGER NOT NULL,
    event TEXT,
    text TEXT NOT NULL,
    detail TEXT
  )`,
  `CREATE TABLE bookmark (
    key INTEGER PRIMARY KEY,
    id TEXT NOT NULL UNIQUE,
    at_ns INTEGER NOT NULL,
    event TEXT,
    title TEXT NOT NULL,
    note TEXT NOT NULL,
    from_ns INTEGER,
    to_ns INTEGER,
    created_at TEXT NOT NULL,
    edited_at TEXT
  )`,
  `CREATE TABLE replaced_note (
    key INTEGER PRIMARY KEY,
    hash TEXT NOT NULL UNIQUE
  )`,
  `CREATE TABLE keyframe (
    at_ns INTEGER NOT NULL,
    source TEXT NOT NULL,
    incarnation INTEGER NOT NULL,
    seq INTEGER NOT NULL,
    state TEXT NOT NULL,
    PRIMARY KEY (at_ns, source, incarnation, seq)
  ) WITHOUT ROWID`,
  `CREATE TABLE density (
    slot_ns INTEGER NOT NULL,
    slot INTEGER NOT NULL,
    events INTEGER NOT NULL,
    messages INTEGER NOT NULL,
    operations INTEGER NOT NULL,
    PRIMARY KEY (slot_ns, slot)
  ) WITHOUT ROWID`,
  `CREATE TABLE lane (
    node TEXT NOT NULL,
    from_ns INTEGER NOT NULL,
    to_ns INTEGER,
    status TEXT NOT NULL,
    role TEXT NOT NULL,
    term INTEGER NOT NULL,
    lease INTEGER NOT NULL,
    PRIMARY KEY (node, from_ns)
  ) WITHOUT ROWID`,
  `CREATE TABLE operation_density (
    slot_ns INTEGER NOT NULL,
    slot INTEGER NOT NULL,
    invoked INTEGER NOT NULL,
    acknowledged INTEGER NOT NULL,
    failed INTEGER NOT NULL,
    unknown INTEGER NOT NULL,
    max_ns INTEGER NOT NULL,
    latencies TEXT NOT NULL,
    PRIMARY KEY (slot_ns, slot)
  ) WITHOUT ROWID`,
  `CREATE TABLE log_density (
    slot_ns INTEGER NOT NULL,
    slot INTEGER NOT NULL,
    appended TEXT NOT NULL,
    committed TEXT NOT NULL,
    PRIMARY KEY (slot_ns, slot)
  ) WITHOUT ROWID`,
  `CREATE TABLE link_density (
    slot_ns INTEGER NOT NULL,
    slot INTEGER NOT NULL,
    links TEXT NOT NULL,
    PRIMARY KEY (slot_ns, slot)
  ) WITHOUT ROWID`,
  `CREATE TABLE mark (
    slot_ns INTEGER NOT NULL,
    slot INTEGER NOT NULL,
    node TEXT NOT NULL,
    kind TEXT NOT NULL,
    count INTEGER NOT NULL,
    at_ns INTEGER NOT NULL,
    event TEXT NOT NULL,
    text TEXT NOT NULL,
    PRIMARY KEY (slot_ns, slot, node, kind)
  ) WITHOUT ROWID`,
  `CREATE TABLE spool (
    file TEXT PRIMARY KEY,
    offset INTEGER NOT NULL,
    next_seq INTEGER NOT NULL,
    at_ns INTEGER NOT NULL
  ) WITHOUT ROWID`,
  `CREATE TABLE group_run (
    id INTEGER PRIMARY KEY CHECK (id = 1),
    selected INTEGER NOT NULL,
    nodes TEXT NOT NULL,
    end_ns INTEGER NOT NULL
  )`,
  `CREATE TABLE raft_group (
    id INTEGER PRIMARY KEY,
    start_key TEXT NOT NULL,
    members TEXT NOT NULL,
    violations INTEGER
  )`,
  `CREATE TABLE group_change (
    key INTEGER PRIMARY KEY,
    group_id INTEGER NOT NULL,
    at_ns INTEGER NOT NULL,
    leader TEXT,
    asleep INTEGER NOT NULL
  )`,
  `CREATE TABLE group_node_change (
    key INTEGER PRIMARY KEY,
    node TEXT NOT NULL,
    at_ns INTEGER NOT NULL,
    status TEXT NOT NULL
  )`,
];

/**
 * The widths of the time buckets ("slots") in the density tables, which hold precomputed counts for
 * zoomed-out views. The narrowest comes first, and each width is a multiple of the previous one. A chart bar
 * with a round width (1, 2 or 5 times a power of ten) covers at most two buckets, so a view reads only a few
 * hundred rows.
 */
export const DENSITY_SLOT_WIDTHS_NS: readonly number[] = [
  1e6, 5e6, 1e7, 5e7, 1e8, 5e8, 1e9, 5e9, 1e10, 5e10, 1e11, 5e11,
];
/**
 * The time bucket widths for the precomputed counts of operations, of timeline markers and of messages per
 * link. These counts need no buckets narrower than 10 ms, because a view that is zoomed in that far can read
 * the individual rows.
 */
export const COARSE_SLOT_WIDTHS_NS: readonly number[] = DENSITY_SLOT_WIDTHS_NS.filter(
  (widthNs) => widthNs >= 1e7,
);

/** The number of time buckets needed to draw a whole run at screen resolution. */
const SLOTS_SEEN = 8_000;

/**
 * Returns the narrowest time bucket width for which precomputed counts are kept for the whole run, even if
 * the individual events are discarded. The width grows with the run's duration.
 */
export function getRetainedSlotWidthNs(durationNs: number): number {
  return DENSITY_SLOT_WIDTHS_NS.findLast((widthNs) => durationNs / widthNs >= SLOTS_SEEN) ?? 0;
}

/**
 * Thresholds that divide messages into classes by their time in flight. A slow message can still be in flight
 * in a time range long after it was sent, so each class is queried separately.
 */
export const MESSAGE_DELAY_THRESHOLDS_NS: readonly number[] = [50_000_000, 5_000_000_000];

/**
 * Creates the tables in an empty file. `application_id` is set last, because it marks the file as a trace.
 */
export function createTables(database: SqliteDatabase): void {
  database.transaction(() => {
    for (const statement of SCHEMA_STATEMENTS) database.exec(statement);
    database.pragma(`user_version = ${SCHEMA_VERSION}`);
    database.pragma(`application_id = ${APPLICATION_ID}`);
  })();
}

/**
 * The indexes whose creation is postponed when a trace is built from a finished run. Building them once,
 * after all rows are inserted, is cheaper than updating them for every row.
 */
const DEFERRED: readonly string[] = ['event_by_id', 'event_by_cause', 'event_by_kind', 'message_by_rank'];

export function dropDeferredIndexes(database: SqliteDatabase): void {
  for (const name of DEFERRED) database.exec(`DROP INDEX ${name}`);
}

export function createDeferredIndexes(database: SqliteDatabase): void {
  const objects = getExpectedSchemaObjects();
  for (const name of DEFERRED) database.exec(objects.get(name) ?? '');
}

/** True if a schema statement creates an index, and false if it creates a table. */
export function isIndexStatement(statement: string): boolean {
  return !statement.startsWith('CREATE TABLE');
}

/** Returns the names of all tables in a trace. */
export function listTableNames(): string[] {
  return SCHEMA_STATEMENTS.flatMap((statement) => /^CREATE TABLE (\w+)/.exec(statement)?.[1] ?? []);
}

/** Maps the name of each table to the names of its columns. */
export function listTableColumns(): Record<string, string[]> {
  const statements = getExpectedSchemaObjects();
  return Object.fromEntries(
    listTableNames().map((table) => [
      table,
      statements.get(table)?.match(/(?<=^ +)[a-z_]+(?= [A-Z])/gm) ?? [],
    ]),
  );
}

/** Maps the name of each table and index in `statements` to its statement. */
export function mapSchemaStatementsByName(statements: readonly string[]): Map<string, string> {
  const objects = new Map<string, string>();
  for (const statement of statements) {
    const name = /^CREATE (?:UNIQUE )?(?:TABLE|INDEX) (\w+)/.exec(statement)?.[1];
    if (name === undefined)
      throw new Error(`a schema statement does not create a named table or index: ${statement}`);
    objects.set(name, statement);
  }
  return objects;
}

/** Maps the name of each table and index in the current schema to its statement. */
export function getExpectedSchemaObjects(): Map<string, string> {
  return mapSchemaStatementsByName(SCHEMA_STATEMENTS);
}
