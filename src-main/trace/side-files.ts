/**
 * The suffixes of the auxiliary files that SQLite keeps next to a trace. If such files are left behind, they
 * would corrupt a new trace with the same name.
 */
import { removeFile } from '../runtime/busy-files.ts';
import { CATCH_UP_FILE_SUFFIXES } from './catch-up.ts';

export const SQLITE_SIDE_FILE_SUFFIXES = ['-wal', '-shm', '-journal'] as const;

export function removeSideFiles(traceFile: string): void {
  for (const suffix of [...SQLITE_SIDE_FILE_SUFFIXES, ...CATCH_UP_FILE_SUFFIXES])
    removeFile(traceFile + suffix);
}

/**
 * Removes a trace and its SQLite auxiliary files (such as `-wal`). The trace is removed last, because nothing
 * would clean up the auxiliary files once it is gone.
 */
export function removeTrace(traceFile: string): void {
  removeSideFiles(traceFile);
  removeFile(traceFile);
}
