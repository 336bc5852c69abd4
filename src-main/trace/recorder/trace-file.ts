/** Creates a trace file, or reopens one to continue recording. */
import { closeSync, existsSync, fsyncSync, openSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { RunHeader } from '../trace-messages.ts';
import { migrateTraceDatabase, getSchemaForVersion } from '../migrate/migrate.ts';
import { APPLICATION_ID, SCHEMA_VERSION, createTables } from '../schema.ts';
import { openDatabase, enableFullSync } from '../sqlite.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { isRecorderAlive, getProcessIdentityToken } from '../../runtime/liveness.ts';
import { syncFolder } from '../../runtime/sync-folder.ts';
import { insertCoverage } from '../coverage-rows.ts';
import { toSystemVersions } from '../model/coverage/run-system.ts';

/** The size to which the write-ahead log is truncated after a reader has made it grow. */
const WAL_KEPT_BYTES = 32 * 1024 * 1024;
const CLOSE_WAIT_MS_MAX = 10_000;

export interface StoredRun {
  status: 'recording' | 'complete' | 'truncated';
  recorder_seq: number;
  duration_ns: number;
  events: number;
  messages: number;
  operations: number;
  gaps: number;
}

/**
 * Opens or creates a trace for recording.
 *
 * @param deletesSpools True if the spools (per-process event files) are deleted during the run, once they
 *   have been read. The trace is then the only copy of the events and must be synced to disk.
 * @throws If the file belongs to another run, is not a trace, or is being recorded by another process.
 */
export function openForRecording(
  file: string,
  header: RunHeader,
  deletesSpools = false,
): { database: SqliteDatabase; run: StoredRun } {
  let database: SqliteDatabase | undefined;
  try {
    database = openDatabase(file);
    prepareConnection(database, deletesSpools ? 'NORMAL' : 'OFF');
    const id: unknown = database.pragma('application_id', { simple: true });
    if (id === 0 && database.prepare('SELECT count(*) FROM sqlite_schema').pluck().get() === 0) {
      initializeTrace(database, header);
    }
    return { database, run: claimTraceForRecording(database, file, header.runId) };
  } catch (error) {
    database?.close();
    throw addFileNameToError(error, file);
  }
}

/** Adds the file name to an SQLite error, which does not include it. */
export function addFileNameToError(error: unknown, file: string): unknown {
  if (!(error instanceof Error) || !('code' in error) || !String(error.code).startsWith('SQLITE_'))
    return error;
  const why =
    error.code === 'SQLITE_NOTADB'
      ? `${file} is not a trace; choose another name for the recording.`
      : `Cannot write ${file} (${error.message}); record to a writable folder with free space.`;
  return new Error(why, { cause: error });
}

/**
 * Opens a trace that its recorder did not close.
 *
 * @throws If the file is not a trace or is still being recorded.
 */
export function openForRecovery(file: string): { database: SqliteDatabase; run: StoredRun } {
  if (!existsSync(file)) throw new Error(`The trace ${file} does not exist.`);
  const database = openDatabase(file);
  try {
    // Enable fsync during recovery. If the run had a retention policy, some spool files have been deleted,
    // and the trace is the only copy of their events. The run is over, so the fsyncs cannot slow down any
    // node.
    prepareConnection(database, 'NORMAL');
    return { database, run: claimTraceForRecording(database, file) };
  } catch (error) {
    database.close();
    throw error;
  }
}

/**
 * Configures a database connection for recording. Normally the spools (per-process event files) hold the same
 * events, so the trace is not synced until it is closed; its fsyncs would compete with those of the nodes
 * being measured. If spools are deleted once read, the trace must survive a power loss, so its write-ahead
 * log is synced before each checkpoint (every 16 MB).
 */
function prepareConnection(database: SqliteDatabase, synchronous: 'OFF' | 'NORMAL'): void {
  database.pragma('journal_mode = WAL');
  database.pragma(`synchronous = ${synchronous}`);
  database.pragma('wal_autocheckpoint = 4000');
  database.pragma(`journal_size_limit = ${WAL_KEPT_BYTES}`);
  database.pragma('cache_size = -65536');
}

/**
 * Checkpoints the write-ahead log if it exceeds `bytesMax`. Returns false if an open read transaction
 * prevents that, in which case the recorder should pause.
 */
export function keepWalBounded(database: SqliteDatabase, file: string, bytesMax: number): boolean {
  const bytes = statSync(`${file}-wal`, { throwIfNoEntry: false })?.size ?? 0;
  if (bytes <= bytesMax) return true;
  const busyTimeout: unknown = database.pragma('busy_timeout', { simple: true });
  database.pragma('busy_timeout = 0');
  try {
    return database.pragma('wal_checkpoint(TRUNCATE)', { simple: true }) === 0;
  } finally {
    database.pragma(`busy_timeout = ${Number(busyTimeout)}`);
  }
}

export function claimTraceForRecording(database: SqliteDatabase, file: string, runId?: string): StoredRun {
  const id: unknown = database.pragma('application_id', { simple: true });
  const version = Number(database.pragma('user_version', { simple: true }));
  if (id !== APPLICATION_ID)
    throw new Error(`${file} is not a trace; choose another name for the recording.`);
  if (getSchemaForVersion(version) === undefined)
    throw new Error(
      `${file} has trace version ${version}, but this version of Quorum Lab writes version ${SCHEMA_VERSION}.`,
    );
  const row = database
    .prepare(
      'SELECT run_id, status, recorder_pid, recorder_token, recorder_seq, duration_ns, events, messages, operations, gaps FROM run',
    )
    .get() as
    | (StoredRun & { run_id: string; recorder_pid: number | null; recorder_token: string | null })
    | undefined;
  if (row === undefined) throw new Error(`${file} is a trace that contains no run; remove it.`);
  if (runId !== undefined && row.run_id !== runId) {
    throw new Error(
      `${file} contains a different run (${row.run_id}); choose another name for the recording.`,
    );
  }
  if (row.recorder_pid !== process.pid && isRecorderAlive(row.recorder_pid, row.recorder_token)) {
    throw new Error(`${file} is being recorded by process ${row.recorder_pid}; wait for it to end.`);
  }
  migrateTraceDatabase(database);
  if (row.status !== 'complete') {
    claim(database);
  }
  return row;
}

/** Marks this process as the trace's recorder. */
function claim(database: SqliteDatabase): void {
  database
    .prepare('UPDATE run SET recorder_pid = ?, recorder_token = ?')
    .run(process.pid, getProcessIdentityToken());
}

export function initializeTrace(database: SqliteDatabase, header: RunHeader): void {
  database.transaction(() => {
    createTables(database);
    insertRun(database, header);
    insertCoverage(database, header.coverage);
    // Register this process as the recorder in the same transaction. Otherwise the new trace would briefly
    // look abandoned.
    claim(database);
  })();
}

function insertRun(database: SqliteDatabase, header: RunHeader): void {
  database
    .prepare(
      `INSERT INTO run (id, run_id, title, protocol, profile, options, nodes, seed, started_at, scenario, versions, machine, status)
      VALUES (1, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 'recording')`,
    )
    .run(
      header.runId,
      header.title,
      header.protocol,
      header.profile,
      JSON.stringify(header.options),
      JSON.stringify(header.nodes),
      header.seed,
      header.startedAt,
      header.scenario,
      JSON.stringify({ ...header.versions, ...toSystemVersions(header.system) }),
      JSON.stringify(header.machine),
    );
}

/**
 * Closes the trace, leaving a single file that is synced to disk. This waits for readers, which keep a live
 * trace open only briefly. If a reader still has it open after ten seconds, SQLite's auxiliary files remain,
 * but the trace is complete.
 *
 * @param onWritten Called before the sync, when other processes can use the file.
 */
export async function closeTraceFile(
  database: SqliteDatabase,
  file: string,
  onWritten?: () => void,
): Promise<void> {
  // A trace that is recorded without fsync keeps its spools until this function returns, so one sync at the end is enough.
  if (database.pragma('synchronous', { simple: true }) !== 0) enableFullSync(database);
  database.pragma('busy_timeout = 0');
  const deadlineMs = Date.now() + CLOSE_WAIT_MS_MAX;
  while (!leftWal(database)) {
    // The write-ahead log may outlive this process.
    enableFullSync(database);
    if (Date.now() >= deadlineMs) break;
    await delay(20);
  }
  database.close();
  onWritten?.();
  syncFile(file);
  try {
    // The deleted write-ahead log must not reappear after a power failure.
    syncFolder(dirname(file));
  } catch {
    // Some file systems cannot sync a folder. SQLite ignores that too.
  }
}

export function syncFile(file: string): void {
  const fd = openSync(file, 'r+');
  fsyncSync(fd);
  closeSync(fd);
}

function leftWal(database: SqliteDatabase): boolean {
  try {
    return database.pragma('journal_mode = DELETE', { simple: true }) === 'delete';
  } catch (error) {
    if (error instanceof Error && 'code' in error && String(error.code).startsWith('SQLITE_BUSY'))
      return false;
    throw error;
  }
}
