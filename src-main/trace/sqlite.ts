/** The only module that opens SQLite databases, whether for traces, node logs or state machines. */
import path from 'node:path';
import Database from 'better-sqlite3';

export type SqliteDatabase = Database.Database;
export type SqliteStatement = Database.Statement;

/** Outside Windows, SQLite allows 512 bytes for a path, of which it keeps 8 for the suffix `-journal`. */
const PATH_BYTES_MAX = 504;

export class PathTooLongError extends Error {
  readonly code = 'ENAMETOOLONG';
}

/** Throws `PathTooLongError` if the path is too long for SQLite, which would only say that it cannot open the file. */
export function assertSqlitePath(file: string): void {
  const bytes = Buffer.byteLength(path.resolve(file));
  if (bytes > PATH_BYTES_MAX && process.platform !== 'win32')
    throw new PathTooLongError(
      `The path ${file} is too long: it has ${bytes} bytes, and SQLite allows ${PATH_BYTES_MAX}. Use a folder with a shorter path.`,
    );
}

interface OpenDatabaseOptions {
  /** Opens an existing file without write access. */
  readonly?: boolean;
  /** How long a statement waits for another connection's lock. */
  lockTimeoutMs?: number;
}

/**
 * Opens or creates a SQLite database with defensive settings, so that a corrupt or malicious file causes an
 * error instead of undefined behaviour. The file's schema may not call functions with side effects, and cell
 * sizes are checked as pages are read.
 *
 * @throws PathTooLongError, or SQLite's own error if the file cannot be opened.
 */
export function openDatabase(file: string, options: OpenDatabaseOptions = {}): SqliteDatabase {
  if (file !== ':memory:') assertSqlitePath(file);
  const database = new Database(file, {
    readonly: options.readonly ?? false,
    timeout: options.lockTimeoutMs ?? 5000,
  });
  database.pragma('trusted_schema = OFF');
  database.pragma('cell_size_check = ON');
  return database;
}

/**
 * Makes all later SQLite transactions and WAL checkpoints reach stable storage. On macOS this needs
 * `fullfsync`, because a plain fsync only reaches the drive's cache, which is lost on power failure. Other
 * systems make no such distinction.
 */
export function enableFullSync(database: SqliteDatabase): void {
  database.pragma('synchronous = FULL');
  database.pragma('fullfsync = ON');
}
