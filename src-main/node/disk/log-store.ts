import { randomUUID } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { ProtocolId } from '../../consensus/protocols.ts';
import type { LogIndex, PersistRequest, StorageRow } from '../../consensus/replica.ts';
import { STORAGE_TABLES_BY_PROTOCOL } from '../../consensus/storage-tables.ts';
import { openDatabase, enableFullSync } from '../../trace/sqlite.ts';
import type { SqliteDatabase, SqliteStatement } from '../../trace/sqlite.ts';
import { NO_FAILPOINTS } from '../host/failpoints.ts';
import type { Failpoints } from '../host/failpoints.ts';
import type { Disk, DurableStateSummary } from '../host/ports.ts';
import { NODE_FILES } from '../../trace/run-files.ts';
import { checkDatabaseBeforeOpen } from './before-open.ts';
import { DamagedDiskError, createWriteError, WrongDiskError, REPLACE_NODE_ADVICE } from './disk-errors.ts';
import type { DiskFaults } from './disk-faults.ts';
import { LogSyncManager } from './durability.ts';
import { DISK_SUMMARY_TRACKER_FACTORIES, type DiskSummaryTracker } from './disk-summary-tracker.ts';
import { getLogStartIndex } from './raft-disk-summary-tracker.ts';
import { isEmptyDisk, createLostDiskError } from './empty-disk.ts';
import { LastRowDigestTracker } from './last-rows.ts';
import { assertContiguous, buildLastRowQuery, loadRows, computeRowChecksum, createTableSql } from './rows.ts';
import { syncFolder } from '../../runtime/sync-folder.ts';

interface LogStoreOptions {
  /** The node's data folder. It is created if missing. */
  readonly folder: string;
  /** The expected id of the disk. An empty disk is initialized with this id. */
  readonly storageId: string;
  /** The protocol whose rows are stored. */
  readonly protocol: ProtocolId;
  /** The node's name, for error messages. */
  readonly node: string;
  /** If false, an empty disk is rejected, because a disk with this id was written before. */
  readonly mayBeEmpty: boolean;
  /**
   * Enables a deliberately injected bug: the disk id is not checked, and an unexpectedly empty disk gets a
   * new random id.
   */
  readonly anyDisk?: boolean;
  /**
   * A file outside the data folder that records the last write, to detect a disk that was rolled back to an
   * older copy.
   */
  readonly witness?: string;
  readonly failpoints?: Failpoints;
  readonly faults?: DiskFaults;
  /** Kills the process immediately. Defaults to SIGKILL, and tests can override it. */
  readonly die?: () => void;
}

interface SpaceStatements {
  readonly put: SqliteStatement;
  /** Inserts {@link rowsAtOnce} rows. */
  readonly putMany: SqliteStatement;
  readonly remove: SqliteStatement;
  readonly last: SqliteStatement;
}

const pageBytes = 4096;
/** Inserting this many rows per statement is about 25% faster per row. Larger batches gain nothing more. */
const rowsAtOnce = 8;
/** The write-ahead log is checkpointed after about this many frames (8 MB). */
const checkpointFrames = 2000;
const format = { format: 'quorum-lab-log', version: 2 };

/**
 * Stores a replica's log and protocol state durably in the SQLite database `log.db`. Every transaction is
 * synced before `write` reports it as done. A corrupt file is rejected when it is opened.
 */
export class LogStore implements Disk {
  readonly file: string;
  /** All rows found when the store was opened, ordered by table and key. */
  readonly rows: readonly StorageRow[];
  readonly #database: SqliteDatabase;
  readonly #durability: LogSyncManager;
  readonly #failpoints: Failpoints;
  readonly #statements = new Map<string, SpaceStatements>();
  readonly #begin: SqliteStatement;
  readonly #commit: SqliteStatement;
  readonly #facts: DiskSummaryTracker;
  readonly #lastRows = new LastRowDigestTracker();
  #storageId = '';
  #oldestNeeded: LogIndex = 0;

  /**
   * Opens and verifies the store.
   *
   * @throws DamagedDiskError that names the file, the location and the remedy.
   * @throws WrongDiskError if the disk is unexpectedly empty or belongs to another node.
   */
  constructor(options: LogStoreOptions) {
    const { folder, storageId, protocol, node, mayBeEmpty, anyDisk = false } = options;
    const spaces = STORAGE_TABLES_BY_PROTOCOL[protocol].map(({ name }) => name);
    this.#facts = DISK_SUMMARY_TRACKER_FACTORIES[protocol]();
    this.file = join(folder, NODE_FILES.log);
    if (isEmptyDisk(this.file) && !mayBeEmpty && !anyDisk)
      throw createLostDiskError(this.file, node, storageId);
    mkdirSync(folder, { recursive: true });
    this.#durability = new LogSyncManager({ ...options, databaseFile: this.file, pageBytes });
    this.#failpoints = options.failpoints ?? NO_FAILPOINTS;
    let database: SqliteDatabase | undefined;
    try {
      const { claim } = this.#durability;
      const missing = checkDatabaseBeforeOpen(this.file, pageBytes, claim);
      database = withFileNamed(this.file, () => openDatabase(this.file));
      this.#database = database;
      this.rows = withFileNamed(this.file, () => {
        configureDurability(this.#database, this.file);
        return this.#load(options);
      });
      if (missing !== undefined && this.#lastRows.digest !== claim?.digest) throw missing;
      if (!this.#durability.vouchesFor(this.#lastRows.digest)) throw createRollbackError(this.file, node);
    } catch (error) {
      database?.close();
      this.#durability.close();
      throw error;
    }
    this.#durability.begin(this.#database, this.#lastRows.digest);
    syncFolder(folder);
    this.#facts.load(this.rows);
    this.#trackSyncedSnapshot();
    this.#begin = this.#database.prepare('BEGIN IMMEDIATE');
    this.#commit = this.#database.prepare('COMMIT');
    for (const space of spaces) {
      this.#statements.set(space, {
        put: this.#database.prepare(insertStatement(space, 1)),
        putMany: this.#database.prepare(insertStatement(space, rowsAtOnce)),
        remove: this.#database.prepare(`DELETE FROM ${space} WHERE key BETWEEN ? AND ?`),
        last: this.#database.prepare(buildLastRowQuery(space)),
      });
    }
  }

  /**
   * Writes a batch in one durable transaction. After a failure, it is unknown what is durable, and the
   * process must exit.
   */
  write(batch: readonly PersistRequest[], done: () => void): void {
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'write-begin', batch });
    let digest: number;
    try {
      this.#durability.prepare(this.#database);
      this.#begin.run();
      for (const persist of batch) this.#run(persist);
      if (this.#failpoints.armed) this.#failpoints.pass({ at: 'write-open', batch });
      digest = this.#lastRows.digest;
      this.#durability.announce(digest);
      this.#commit.run();
      this.#durability.sync();
    } catch (error) {
      throw createWriteError(this.file, error);
    }
    const frames = this.#durability.committed(digest);
    if (frames > checkpointFrames && !this.#durability.checkpointsOff) this.#checkpoint();
    for (const persist of batch) this.#facts.absorb(persist);
    this.#trackSyncedSnapshot();
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'write-durable', batch });
    done();
  }

  /** The storage id recorded on the disk. */
  get storageId(): string {
    return this.#storageId;
  }

  /** The index of the latest snapshot, which the log depends on, or 0 if there is none. */
  get snapshotIndex(): LogIndex {
    return this.#facts.snapshotIndex;
  }

  /** The index of the oldest snapshot that may still be needed, even after a power loss. */
  get oldestNeeded(): LogIndex {
    return this.#oldestNeeded;
  }

  durable(): DurableStateSummary {
    return this.#facts.copy();
  }

  /** Checkpoints the write-ahead log and closes the store. */
  close(): void {
    this.#durability.withdraw();
    this.#durability.release();
    this.#database.close();
    this.#durability.close();
  }

  /**
   * Closes the store as a crash would, without updating the record of how much is synced. Use it to simulate
   * a crash without exiting the process.
   */
  abandon(): void {
    this.#durability.release();
    this.#database.close();
    this.#durability.close();
  }

  #trackSyncedSnapshot(): void {
    if (this.#durability.isSynced) this.#oldestNeeded = this.snapshotIndex;
  }

  #run({ deletes, puts }: PersistRequest): void {
    for (const { space, from, to } of deletes) {
      const { remove, last } = this.#statementsOf(space);
      remove.run(from, to);
      if (this.#lastRows.includes(space, from, to))
        this.#lastRows.replace(space, last.get() as { key: number; checksum: number } | undefined);
    }
    for (let at = 0; at < puts.length;) at = this.#putRun(puts, at);
  }

  /**
   * Inserts the rows from position `from` in `puts` onwards, as long as they belong to the same table.
   * Returns the position of the first row that was not inserted.
   */
  #putRun(puts: readonly StorageRow[], from: number): number {
    const space = puts[from]?.space ?? '';
    let end = from + 1;
    while (puts[end]?.space === space) end++;
    const { put, putMany } = this.#statementsOf(space);
    let at = from;
    for (; at + rowsAtOnce <= end; at += rowsAtOnce) putMany.run(this.#columnsOf(puts, at, at + rowsAtOnce));
    for (; at < end; at++) put.run(this.#columnsOf(puts, at, at + 1));
    return end;
  }

  /**
   * Returns the column values of the rows as a flat list, and updates the record of each table's last row.
   */
  #columnsOf(puts: readonly StorageRow[], from: number, end: number): (number | string)[] {
    const columns: (number | string)[] = [];
    for (let at = from; at < end; at++) {
      const row = puts[at];
      if (row === undefined) break;
      const { space, key, value } = row;
      const text = JSON.stringify(value);
      const checksum = computeRowChecksum(space, key, text);
      columns.push(key, text, checksum);
      this.#lastRows.put(space, key, checksum);
    }
    return columns;
  }

  #statementsOf(space: string): SpaceStatements {
    const statements = this.#statements.get(space);
    if (statements === undefined) throw new Error(`${this.file} has no table for rows of the space ${space}`);
    return statements;
  }

  #checkpoint(): void {
    this.#durability.restart();
    this.#database.pragma('wal_checkpoint(RESTART)');
  }

  #load({ protocol, storageId, node, mayBeEmpty, anyDisk = false }: LogStoreOptions): StorageRow[] {
    const kinds = STORAGE_TABLES_BY_PROTOCOL[protocol];
    const spaces = kinds.map(({ name }) => name);
    assertIntegrity(this.#database);
    const tables = ['disk', ...spaces].map(createTableSql);
    const found = this.#database.prepare('SELECT sql FROM sqlite_schema ORDER BY rowid').pluck().all();
    if (found.length === 0) {
      if (!mayBeEmpty && !anyDisk) throw createLostDiskError(this.file, node, storageId);
      // Register the tables in the same order as when the file is reopened, because their order affects the
      // digest.
      for (const space of spaces) this.#lastRows.replace(space, undefined);
      this.#makeTables(tables, mayBeEmpty ? storageId : randomUUID());
      return [];
    }
    if (found[0] === tables[0]) this.#storageId = this.#identity(storageId, anyDisk);
    if (found.length !== tables.length || tables.some((table, at) => table !== found[at])) {
      throw new DamagedDiskError(
        this.file,
        'its schema',
        `its ${found.length} tables do not match the expected schema`,
      );
    }
    const rows = spaces.map((space) => ({ space, found: loadRows(this.#database, space) }));
    const start = getLogStartIndex(rows.find(({ space }) => space === 'snapshot')?.found[0]?.value);
    for (const [at, { space, found }] of rows.entries())
      if (kinds[at]?.isContiguous === true) assertContiguous(this.#database, space, found, start + 1);
    for (const space of spaces) {
      const last = this.#database.prepare(buildLastRowQuery(space)).get();
      this.#lastRows.replace(space, last as { key: number; checksum: number } | undefined);
    }
    return rows.flatMap(({ found }) => found);
  }

  #makeTables(tables: readonly string[], storageId: string): void {
    this.#storageId = storageId;
    const identity = JSON.stringify({ ...format, storageId });
    this.#database.transaction(() => {
      for (const table of tables) this.#database.exec(table);
      this.#database
        .prepare('INSERT INTO disk VALUES (0, ?, ?)')
        .run(identity, computeRowChecksum('disk', 0, identity));
    })();
    this.#durability.committed(this.#lastRows.digest);
  }

  /** Reads the disk's storage id. Throws if it is not the expected one, unless `anyDisk` is set. */
  #identity(storageId: string, anyDisk: boolean): string {
    const [row] = loadRows(this.#database, 'disk');
    const found = row?.value as { format?: unknown; version?: unknown; storageId?: unknown } | undefined;
    if (found?.format !== format.format) throw new DamagedDiskError(this.file, 'row disk/0', 'it is missing');
    if (found.version !== format.version) {
      throw new WrongDiskError(
        `${this.file} has format version ${String(found.version)}, but this node reads version ${format.version}. Use the version of Quorum Lab that wrote it`,
      );
    }
    const carried = String(found.storageId);
    if (carried !== storageId && !anyDisk) {
      throw new WrongDiskError(
        `${this.file} has storage id ${carried}, but the configuration expects ${storageId}: the disk belongs to another node or run. Give the node its own folder`,
      );
    }
    return carried;
  }
}

/**
 * Creates the error for a disk that was rolled back to an older copy. Its storage id and log are valid: only
 * the record of the last write, kept outside the disk, shows that it is out of date.
 */
function createRollbackError(file: string, node: string): DamagedDiskError {
  const found = `it is a valid but older copy of what ${node} wrote, so all later writes are missing`;
  return new DamagedDiskError(file, 'its last rows', found, REPLACE_NODE_ADVICE);
}

function insertStatement(space: string, rows: number): string {
  return `INSERT OR REPLACE INTO ${space} VALUES ${Array<string>(rows).fill('(?, ?, ?)').join(', ')}`;
}

/**
 * Configures SQLite to sync every transaction, and verifies the setting. This is done on every open, because
 * the library's default in WAL mode does not sync each transaction.
 */
function configureDurability(database: SqliteDatabase, file: string): void {
  database.pragma(`page_size = ${pageBytes}`);
  const journal: unknown = database.pragma('journal_mode = WAL', { simple: true });
  enableFullSync(database);
  database.pragma('wal_autocheckpoint = 0');
  // Overwrite deleted rows with zeros. Otherwise, free space in the file would hold stale copies of rows, and
  // a flipped byte in one of those would look like damage although no live row changed.
  database.pragma('secure_delete = FAST');
  const synchronous: unknown = database.pragma('synchronous', { simple: true });
  if (journal !== 'wal' || synchronous !== 2) {
    throw new Error(
      `${file}: SQLite reported journal_mode ${String(journal)} and synchronous ${String(synchronous)} instead of wal and 2, so commits would not be durable`,
    );
  }
}

/**
 * Checks the structure of pages, cells and free space. This finds corruption outside of rows, which row
 * checksums do not cover.
 */
function assertIntegrity(database: SqliteDatabase): void {
  const [first] = database.pragma('quick_check(1)') as { quick_check: string }[];
  if (first?.quick_check === 'ok') return;
  throw new DamagedDiskError(
    database.name,
    'its pages',
    (first?.quick_check ?? 'SQLite cannot check it').replaceAll('\n', ' '),
  );
}

/** Runs `read` and converts SQLite's corruption errors to a {@link DamagedDiskError} that names the file. */
function withFileNamed<T>(file: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (!code.startsWith('SQLITE_')) throw error;
    const why = error instanceof Error ? error.message : code;
    if (code === 'SQLITE_NOTADB')
      throw new DamagedDiskError(file, 'its header (byte 0)', why, undefined, { cause: error });
    if (code.startsWith('SQLITE_CORRUPT') || code.startsWith('SQLITE_ERROR'))
      throw new DamagedDiskError(file, 'its pages', why, undefined, { cause: error });
    throw new Error(`${file} cannot be opened: ${why} (${code})`, { cause: error });
  }
}
