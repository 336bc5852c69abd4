/**
 * Moves an existing trace to a backup path while a new run takes its name, so that it can be restored if the
 * run fails to start. Every step is crash-safe: after a crash, the app can still tell which file is which.
 */
import { existsSync } from 'node:fs';
import { renamePath } from '../../runtime/busy-files.ts';
import { removeTrace, SQLITE_SIDE_FILE_SUFFIXES } from '../../trace/side-files.ts';

/** Returns an unused backup path for an existing trace, or undefined if there is no trace. */
export function findBackupPath(traceFile: string): string | undefined {
  if (!existsSync(traceFile)) return undefined;
  for (let number = 1; ; number++) {
    const place = `${traceFile}.older${number === 1 ? '' : number}`;
    if (!existsSync(place)) return place;
  }
}

/**
 * Moves a trace and its SQLite side files to the backup path. The main file is moved last, so that after a
 * crash partway through, the file at the original path is still the older trace.
 */
export function moveTraceToBackup(traceFile: string, older: string): void {
  for (const side of [...SQLITE_SIDE_FILE_SUFFIXES, ''])
    if (existsSync(traceFile + side)) renamePath(traceFile + side, older + side);
}

/** Restores a trace from its backup path, replacing whatever the new run has written. */
export function restoreTraceBackup(traceFile: string, older: string): void {
  if (existsSync(older)) {
    removeTrace(traceFile);
    renamePath(older, traceFile);
  }
  for (const side of SQLITE_SIDE_FILE_SUFFIXES)
    if (existsSync(older + side)) renamePath(older + side, traceFile + side);
}
