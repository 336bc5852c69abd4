/**
 * Applies one change to a saved trace, treating the file as untrusted. It runs in the writer process, because
 * the reader process only queries traces.
 */
import { statSync } from 'node:fs';
import { migrateTraceFile, needsMigration } from '../migrate/migrate-file.ts';
import type { TraceStatus } from '../model/queries/queries.ts';
import { checkTraceHeader, toTraceOpenError } from '../reader/check-trace-file.ts';
import { checkTraceSchema } from '../reader/check-schema.ts';
import { isRecorderAlive } from '../../runtime/liveness.ts';
import { openDatabase, enableFullSync } from '../sqlite.ts';
import type { SqliteDatabase } from '../sqlite.ts';

/**
 * Runs `change` on a saved trace in one transaction.
 *
 * @param what What is being saved, for error messages.
 * @throws If the file is not this run's trace, is being recorded, or cannot be written.
 */
export function updateSavedTrace(
  file: string,
  runId: string,
  what: 'notes' | 'findings',
  change: (database: SqliteDatabase) => void,
): void {
  let database: SqliteDatabase | undefined;
  try {
    checkTraceHeader(file);
    database = openDatabase(file);
    checkTraceSchema(database, file);
    checkRun(database, file, runId);
    // A reader that could not migrate the file in place has used a copy. Another attempt shows the cause, or succeeds.
    if (needsMigration(database)) {
      // The permissions would not stop the root user.
      if ((statSync(file).mode & 0o222) === 0) throw readOnly(file, what);
      migrateTraceFile(file);
    }
    enableFullSync(database);
    const opened = database;
    opened.transaction(() => change(opened)).immediate();
  } catch (error) {
    throw unwritable(error, file, what) ?? error;
  } finally {
    database?.close();
  }
}

function checkRun(database: SqliteDatabase, file: string, runId: string): void {
  const run = database.prepare('SELECT run_id, status, recorder_pid, recorder_token FROM run').get() as {
    run_id: string;
    status: TraceStatus;
    recorder_pid: number | null;
    recorder_token: string | null;
  };
  if (run.run_id !== runId)
    throw new Error(`${file} now contains a different run. Open it again before you add notes.`);
  if (run.status === 'recording' && isRecorderAlive(run.recorder_pid, run.recorder_token))
    throw new Error(`${file} is being recorded by another process. Add notes after the run has ended.`);
}

function readOnly(file: string, what: string, options?: ErrorOptions): Error {
  return new Error(
    `Cannot save ${what}, because ${file} is not writable. Copy it to one of your own folders and open it there.`,
    options,
  );
}

/** Converts a write error to a user-facing one. Returns undefined if it already has a suitable message. */
function unwritable(error: unknown, file: string, what: string): Error | undefined {
  const code = error instanceof Error && 'code' in error ? String(error.code) : '';
  if (/^SQLITE_(READONLY|CANTOPEN|PERM)/.test(code) || code === 'EROFS')
    return readOnly(file, what, { cause: error });
  if (code.startsWith('SQLITE_FULL'))
    return new Error(
      `Cannot save ${what} to ${file}, because the disk is full. Free up space and try again.`,
      { cause: error },
    );
  return code.startsWith('SQLITE_') || code === 'EACCES' ? toTraceOpenError(error, file) : undefined;
}
