/** A read-only connection to a trace file, wherever the file lies and whoever else has it open. */
import { chmodSync, constants, copyFileSync, existsSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { makeScratch, type Scratch } from '../../runtime/scratch.ts';
import { isEarlier, migrateFile } from '../migrate/migrate-file.ts';
import { migrate } from '../migrate/migrate.ts';
import { recorderAlive } from '../../runtime/liveness.ts';
import { coverageOf } from '../coverage-rows.ts';
import type { Coverage } from '../model/coverage.ts';
import { protocolIn } from '../run-row.ts';
import { openDatabase } from '../sqlite.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import { checkForeign } from './foreign.ts';
import { checkBytes, recordedByEarlier, refusalOf } from './refusal.ts';
import { checkTables } from './tables.ts';

export interface ConnectionOptions {
  /** It was recorded elsewhere: nothing in it is believed, and nothing is written to it. */
  readonly foreign?: boolean;
  /** A trace of an earlier version stays as it is; its tables are not those that queries ask. */
  readonly anyVersion?: boolean;
}

interface Opened {
  readonly database: SqliteDatabase;
  /** Goes with the connection. */
  readonly temporary?: Scratch;
}

export class TraceConnection {
  readonly file: string;
  readonly database: SqliteDatabase;
  /** Whether somebody may still write the file. A recorder cannot close a trace that others hold open. */
  readonly shared: boolean;
  readonly #statements = new Map<string, SqliteStatement>();
  readonly #temporary: Scratch | undefined;
  #protocol: string | undefined;
  #coverage: Coverage | undefined;

  /** @throws TraceRefused */
  constructor(file: string, { foreign = false, anyVersion = false }: ConnectionOptions = {}) {
    this.file = file;
    try {
      checkBytes(file);
      const { database, temporary } = anyVersion ? openAnywhere(file) : openOfThisVersion(file, foreign);
      this.database = database;
      this.#temporary = temporary;
    } catch (error) {
      throw refusalOf(error, file);
    }
    try {
      checkTables(this.database, file);
      if (foreign) checkForeign(this.database, file);
      this.shared =
        this.#temporary === undefined && this.database.pragma('journal_mode', { simple: true }) === 'wal';
    } catch (error) {
      this.close();
      throw refusalOf(error, file);
    }
  }

  /** The one that ran, in whose words its events are told. */
  get protocol(): string {
    this.#protocol ??= protocolIn(this.database);
    return this.#protocol;
  }

  get coverage(): Coverage {
    this.#coverage ??= coverageOf(this.database);
    return this.#coverage;
  }

  /** Prepared once a connection. */
  statement(sql: string): SqliteStatement {
    let statement = this.#statements.get(sql);
    if (statement === undefined) {
      statement = this.database.prepare(sql);
      this.#statements.set(sql, statement);
    }
    return statement;
  }

  close(): void {
    this.database.close();
    this.#temporary?.remove();
  }
}

/** A trace of an earlier version is brought to this one: the file itself where it is ours and can be written, else a copy. */
function openOfThisVersion(file: string, foreign: boolean): Opened {
  const opened = openAnywhere(file);
  if (!isEarlier(opened.database)) return opened;
  try {
    checkTables(opened.database, file);
    if (foreign) checkForeign(opened.database, file);
    else if (isBeingRecorded(opened.database)) throw recordedByEarlier(file);
  } finally {
    opened.database.close();
    opened.temporary?.remove();
  }
  if (foreign) return openCopy(file, migrate);
  try {
    migrateFile(file);
    return openAnywhere(file);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (!/^SQLITE_(CANTOPEN|READONLY|PERM|IOERR|BUSY|FULL)/.test(code)) throw error;
    return openCopy(file, migrate);
  }
}

/** Its recorder, of an earlier lab, goes on to write the tables of its own version. */
function isBeingRecorded(database: SqliteDatabase): boolean {
  const row = database.prepare('SELECT status, recorder_pid AS pid, recorder_token AS token FROM run').get();
  const { status, pid, token } = row as { status: string; pid: number | null; token: string | null };
  return status === 'recording' && recorderAlive(pid, token);
}

/**
 * A trace that was cut off needs a file beside it even to be read, and one whose last write was interrupted must be taken back to before it.
 * In a folder that cannot be written both are done in a copy.
 */
function openAnywhere(file: string): Opened {
  try {
    return { database: openReadable(file) };
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (!/^SQLITE_(CANTOPEN|READONLY|PERM|IOERR)/.test(code)) throw error;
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

/** @param change what is done to it before it can only be read */
function openCopy(file: string, change?: (database: SqliteDatabase) => void): Opened {
  const temporary = makeScratch('trace');
  try {
    const copy = join(temporary.folder, basename(file));
    // Without a copy of its blocks, where the file system can do that.
    for (const suffix of ['', ...sideFiles(file)]) {
      copyFileSync(file + suffix, copy + suffix, constants.COPYFILE_FICLONE);
      // A file that can only be read has a copy that can only be read.
      chmodSync(copy + suffix, 0o600);
    }
    const database = openDatabase(copy);
    change?.(database);
    // The reader may be killed at any moment. Where the system lets go of a name while the file is open, none is left then.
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
