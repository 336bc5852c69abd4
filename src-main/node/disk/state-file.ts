import { join } from 'node:path';
import type { StoreSnapshot } from '../../consensus/kv/image.ts';
import type { SessionRecord } from '../../consensus/kv/sessions.ts';
import type { LogIndex } from '../../consensus/replica.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { NO_FAILPOINTS } from '../host/failpoints.ts';
import type { Failpoints } from '../host/failpoints.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import type { SqliteDatabase, SqliteStatement } from '../../trace/sqlite.ts';
import { NODE_FILES } from '../../trace/run-files.ts';
import { DamagedDiskError, createWriteError } from './disk-errors.ts';
import { computeRowChecksum } from './rows.ts';

const rebuildRemedy =
  'Delete state.db and the other files whose names start with state.db. The node rebuilds them from its snapshot and log when it starts.';
const tables = [
  'CREATE TABLE pair (key TEXT PRIMARY KEY, value TEXT NOT NULL, checksum INTEGER NOT NULL) STRICT, WITHOUT ROWID',
  'CREATE TABLE session (client TEXT PRIMARY KEY, used_at INTEGER NOT NULL, body TEXT NOT NULL, checksum INTEGER NOT NULL) STRICT, WITHOUT ROWID',
  'CREATE TABLE applied (position INTEGER NOT NULL, checksum INTEGER NOT NULL) STRICT',
];

/**
 * The changes to the key-value state since `state.db` was last written. A null value marks a deleted key or
 * session.
 */
interface UnsavedKeyValueChanges {
  readonly applied: LogIndex;
  readonly pairs: Iterable<readonly [key: string, value: string | null]>;
  readonly sessions: Iterable<readonly [client: string, session: SessionRecord | null]>;
}

/**
 * Stores the replicated state in `state.db`: key-value pairs, client sessions (`body` is the JSON list
 * `[forgotten, numbers, results]`) and the applied index. Each row has a checksum, and one transaction
 * updates them all. Transactions are not synced (`synchronous=NORMAL`), because anything lost in a crash is
 * rebuilt from the snapshots and the log.
 */
export class StateFile {
  readonly file: string;
  readonly #apart: boolean;
  readonly #database: SqliteDatabase;
  readonly #begin: SqliteStatement;
  readonly #commit: SqliteStatement;
  readonly #putPair: SqliteStatement;
  readonly #removePair: SqliteStatement;
  readonly #putSession: SqliteStatement;
  readonly #removeSession: SqliteStatement;
  readonly #setApplied: SqliteStatement;

  /**
   * @param apart Enables a deliberately injected bug: the applied index is stored in a separate, earlier
   *   transaction.
   * @throws DamagedDiskError if the file is corrupt.
   */
  constructor(folder: string, apart = false) {
    this.file = join(folder, NODE_FILES.state);
    this.#apart = apart;
    this.#database = this.#trusted(() => {
      const database = openDatabase(this.file);
      prepareFile(database);
      return database;
    });
    this.#begin = this.#database.prepare('BEGIN IMMEDIATE');
    this.#commit = this.#database.prepare('COMMIT');
    this.#putPair = this.#database.prepare('INSERT OR REPLACE INTO pair VALUES (?, ?, ?)');
    this.#removePair = this.#database.prepare('DELETE FROM pair WHERE key = ?');
    this.#putSession = this.#database.prepare('INSERT OR REPLACE INTO session VALUES (?, ?, ?, ?)');
    this.#removeSession = this.#database.prepare('DELETE FROM session WHERE client = ?');
    this.#setApplied = this.#database.prepare('UPDATE applied SET position = ?, checksum = ?');
  }

  /**
   * Reads and verifies the whole state.
   *
   * @throws DamagedDiskError that names the corrupt row.
   */
  load(): StoreSnapshot {
    return this.#trusted(() => {
      const [sound] = this.#database.pragma('quick_check(1)') as { quick_check: string }[];
      if (sound?.quick_check !== 'ok')
        this.#refuse('its pages', sound?.quick_check ?? 'SQLite cannot check it');
      return { applied: this.#loadApplied(), pairs: this.#loadPairs(), sessions: this.#loadSessions() };
    });
  }

  /**
   * Writes changes in one transaction.
   *
   * @throws Error if the write fails. Memory is then ahead of the disk, and the process must exit.
   */
  store(changes: UnsavedKeyValueChanges, failpoints: Failpoints = NO_FAILPOINTS): void {
    if (this.#apart) this.#inTransaction(() => this.#writeApplied(changes.applied));
    this.#inTransaction(() => {
      this.#write(changes);
      if (failpoints.armed) failpoints.pass({ at: 'store-open', applied: changes.applied });
    });
  }

  /** Replaces the entire contents of the file. */
  replace({ applied, pairs, sessions }: StoreSnapshot): void {
    this.#inTransaction(() => {
      this.#database.exec('DELETE FROM pair; DELETE FROM session');
      this.#write({ applied, pairs, sessions: withNames(sessions) });
    });
  }

  close(): void {
    this.#database.close();
  }

  #inTransaction(write: () => void): void {
    try {
      this.#begin.run();
      write();
      this.#commit.run();
    } catch (error) {
      throw createWriteError(this.file, error);
    }
  }

  #write({ applied, pairs, sessions }: UnsavedKeyValueChanges): void {
    for (const [key, value] of pairs) {
      if (value === null) this.#removePair.run(key);
      else this.#putPair.run(key, value, pairChecksum(key, value));
    }
    for (const [client, session] of sessions) {
      if (session === null) this.#removeSession.run(client);
      else this.#storeSession(session);
    }
    this.#writeApplied(applied);
  }

  #writeApplied(applied: LogIndex): void {
    this.#setApplied.run(applied, computeRowChecksum('applied', applied, ''));
  }

  #storeSession({ client, usedAt, forgotten, numbers, results }: SessionRecord): void {
    const body = JSON.stringify([forgotten, numbers, results]);
    this.#putSession.run(client, usedAt, body, computeRowChecksum(client, usedAt, body));
  }

  #loadPairs(): [string, string][] {
    const pairs: [string, string][] = [];
    for (const found of this.#database.prepare('SELECT key, value, checksum FROM pair').iterate()) {
      const { key, value, checksum } = found as { key: string; value: string; checksum: number };
      if (pairChecksum(key, value) !== checksum) this.#refuse(`key ${JSON.stringify(key)}`, mismatch);
      pairs.push([key, value]);
    }
    return pairs;
  }

  #loadSessions(): SessionRecord[] {
    const sessions: SessionRecord[] = [];
    for (const found of this.#database
      .prepare('SELECT client, used_at, body, checksum FROM session')
      .iterate()) {
      const row = found as { client: string; used_at: number; body: string; checksum: number };
      const { client, used_at: usedAt, body, checksum } = row;
      if (computeRowChecksum(client, usedAt, body) !== checksum)
        this.#refuse(`the session of ${JSON.stringify(client)}`, mismatch);
      const [forgotten, numbers, results] = JSON.parse(body) as [
        SessionRecord['forgotten'],
        SessionRecord['numbers'],
        SessionRecord['results'],
      ];
      sessions.push({ client, usedAt, forgotten, numbers, results });
    }
    return sessions;
  }

  #loadApplied(): LogIndex {
    const rows = this.#database.prepare('SELECT position, checksum FROM applied').all() as {
      position: number;
      checksum: number;
    }[];
    const [row] = rows;
    if (
      row === undefined ||
      rows.length !== 1 ||
      computeRowChecksum('applied', row.position, '') !== row.checksum
    )
      return this.#refuse('the applied index', mismatch);
    return row.position;
  }

  /** Runs `read` and converts any error to a {@link DamagedDiskError}. */
  #trusted<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      if (error instanceof DamagedDiskError) throw error;
      return this.#refuse('its pages', getErrorMessage(error));
    }
  }

  #refuse(place: string, found: string): never {
    throw new DamagedDiskError(this.file, place, found, rebuildRemedy);
  }
}

const mismatch = 'its checksum does not match its contents';

function prepareFile(database: SqliteDatabase): void {
  database.pragma('journal_mode = WAL');
  database.pragma('synchronous = NORMAL');
  // Without this, a power loss on macOS could lose the write-ahead log and leave a checkpoint half written.
  database.pragma('checkpoint_fullfsync = ON');
  database.pragma('wal_autocheckpoint = 2000');
  const found = database
    .prepare("SELECT sql FROM sqlite_schema WHERE type = 'table' ORDER BY rowid")
    .pluck()
    .all();
  if (found.length > 0) {
    if (found.length === tables.length && tables.every((table, at) => table === found[at])) return;
    throw new Error(`its ${found.length} tables do not match the expected schema`);
  }
  database.exec(`
    BEGIN;
    ${tables.join(';\n')};
    INSERT INTO applied VALUES (0, ${computeRowChecksum('applied', 0, '')});
    COMMIT;`);
}

function pairChecksum(key: string, value: string): number {
  return computeRowChecksum(key, value.length, value);
}

function* withNames(sessions: Iterable<SessionRecord>): Iterable<readonly [string, SessionRecord]> {
  for (const session of sessions) yield [session.client, session];
}
