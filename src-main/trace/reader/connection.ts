/**
 * A read-only connection to a trace file. It works in read-only folders and while other processes have the
 * file open.
 */
import { chmodSync, constants, copyFileSync, existsSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { createScratchFolder, type ScratchFolder } from '../../runtime/scratch.ts';
import { needsMigration, migrateTraceFile } from '../migrate/migrate-file.ts';
import { migrateTraceDatabase } from '../migrate/migrate.ts';
import { isRecorderAlive } from '../../runtime/liveness.ts';
import { openDatabase } from '../sqlite.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { checkExternalTrace } from './check-external-trace.ts';
import { checkTraceHeader, createInUseByOlderVersionError, toTraceOpenError } from './check-trace-file.ts';
import { checkTraceSchema } from './check-schema.ts';
import { QueryableTrace } from './queryable-trace.ts';
import { isCopyOfLaggingTrace } from '../catch-up.ts';

interface ConnectionOptions {
  /**
   * True if the trace is external. Its contents are then validated, and the file is not migrated in place.
   */
  readonly foreign?: boolean;
  /**
   * Opens a trace from an earlier version of the file format without migrating it. Queries do not work on
   * such a trace.
   */
  readonly anyVersion?: boolean;
}

interface Opened {
  readonly database: SqliteDatabase;
  /** The scratch folder of a temporary copy of the trace. It is removed when the connection closes. */
  readonly temporary?: ScratchFolder;
}

export class TraceConnection extends QueryableTrace {
  readonly file: string;
  readonly database: SqliteDatabase;
  /**
   * True if another process may still write to the file. Such a connection must not stay open for long,
   * because a recorder cannot close a trace while other processes have it open.
   */
  readonly shared: boolean;
  readonly #temporary: ScratchFolder | undefined;

  /**
   * Opens the trace.
   *
   * @throws TraceOpenError if the file is not a readable trace.
   */
  constructor(file: string, { foreign = false, anyVersion = false }: ConnectionOptions = {}) {
    super();
    this.file = file;
    try {
      checkTraceHeader(file);
      const { database, temporary } = anyVersion ? openOrCopy(file) : openMigrated(file, foreign);
      this.database = database;
      this.#temporary = temporary;
    } catch (error) {
      throw toTraceOpenError(error, file);
    }
    try {
      checkTraceSchema(this.database, file);
      if (foreign) checkExternalTrace(this.database, file);
      this.shared =
        this.#temporary === undefined && this.database.pragma('journal_mode', { simple: true }) === 'wal';
    } catch (error) {
      this.close();
      throw toTraceOpenError(error, file);
    }
  }

  readFileBytes(): number {
    let bytes = 0;
    for (const name of [this.file, `${this.file}-wal`])
      bytes += statSync(name, { throwIfNoEntry: false })?.size ?? 0;
    return bytes;
  }

  isRecorderAlive(pid: number | null, token: string | null): boolean {
    return isRecorderAlive(pid, token) && !isCopyOfLaggingTrace(this.file);
  }

  close(): void {
    this.database.close();
    this.#temporary?.remove();
  }
}

/**
 * Opens a trace, migrating it if necessary. A local, writable file is migrated in place; any other is
 * migrated in a temporary copy.
 */
function openMigrated(file: string, foreign: boolean): Opened {
  const opened = openOrCopy(file);
  if (!needsMigration(opened.database)) return opened;
  try {
    checkTraceSchema(opened.database, file);
    if (foreign) checkExternalTrace(opened.database, file);
    else if (isBeingRecorded(opened.database)) throw createInUseByOlderVersionError(file);
  } finally {
    opened.database.close();
    opened.temporary?.remove();
  }
  // The permissions would not stop the root user.
  if (foreign || (statSync(file).mode & 0o222) === 0) return openCopy(file, migrateTraceDatabase);
  try {
    migrateTraceFile(file);
    return openOrCopy(file);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (!/^SQLITE_(CANTOPEN|READONLY|PERM|IOERR|BUSY|FULL)|^ENAMETOOLONG/.test(code)) throw error;
    return openCopy(file, migrateTraceDatabase);
  }
}

/**
 * True if a recorder is still writing the trace. An older recorder would keep writing its own schema, so the
 * file must not be migrated.
 */
function isBeingRecorded(database: SqliteDatabase): boolean {
  const row = database.prepare('SELECT status, recorder_pid AS pid, recorder_token AS token FROM run').get();
  const { status, pid, token } = row as { status: string; pid: number | null; token: string | null };
  return status === 'recording' && isRecorderAlive(pid, token);
}

/**
 * Opens a trace or a results file, falling back to a temporary copy if the folder is read-only or the path is too long. SQLite must create
 * auxiliary files to read a database in WAL mode, such as a truncated trace, or to roll back an interrupted write.
 */
export function openOrCopy(file: string): Opened {
  try {
    return { database: openReadable(file) };
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (!/^SQLITE_(CANTOPEN|READONLY|PERM|IOERR)|^ENAMETOOLONG/.test(code)) throw error;
  }
  return openCopy(file);
}

function openReadable(file: string): SqliteDatabase {
  const database = openDatabase(file, { readonly: true });
  try {
    database.pragma('user_version');
    return database;
  } catch (error) {
    database.close();
    throw error;
  }
}

/**
 * Opens a temporary copy of a trace.
 *
 * @param change Modifies the copy before it becomes read-only.
 */
function openCopy(file: string, change?: (database: SqliteDatabase) => void): Opened {
  const temporary = createScratchFolder('trace');
  try {
    const copy = join(temporary.folder, basename(file));
    // Use a copy-on-write clone if the file system supports it.
    for (const suffix of ['', ...sideFiles(file)]) {
      copyFileSync(file + suffix, copy + suffix, constants.COPYFILE_FICLONE);
      // The copy inherits the original's permissions, which may be read-only.
      chmodSync(copy + suffix, 0o600);
    }
    const database = openDatabase(copy);
    change?.(database);
    // The reader process can be killed at any time. Where the operating system allows it, unlink the
    // temporary copy while it is still open, so that no file is left behind.
    database.pragma('journal_mode = DELETE');
    database.pragma('query_only = ON');
    if (process.platform === 'win32') return { database, temporary };
    temporary.remove();
    return { database };
  } catch (error) {
    temporary.remove();
    throw error;
  }
}

function sideFiles(file: string): string[] {
  return ['-wal', '-journal'].filter(
    (suffix) => existsSync(file + suffix) && statSync(file + suffix).size > 0,
  );
}
