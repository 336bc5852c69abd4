/**
 * Lets a reader in any process ask a recorder to bring its trace up to date. While a recorder postpones its work, a
 * marker file with its process id is next to the trace. A reader renames the marker, and the recorder removes it
 * once the trace has the events up to that time. A recovery sets the renamed marker, so that readers wait for it too.
 */
import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { getProcessIdentityToken, isRecorderAlive } from '../runtime/liveness.ts';
import { resolveRealPath } from '../runtime/real-path.ts';
import { renamePath, tryRemoveFile } from '../runtime/busy-files.ts';

const BEHIND = '-behind';
const WANTED = '-wanted';
export const CATCH_UP_FILE_SUFFIXES = [BEHIND, WANTED] as const;

const POLL_MS = 50;
const MARKER_BYTES_MAX = 64 * 1024;

/** Marks the trace as behind. Only its recorder calls this. */
export function markBehind(traceFile: string): void {
  writeMarker(traceFile, BEHIND);
}

/** Makes readers wait until this process calls {@link markCaughtUp} or exits. */
export function markRecovering(traceFile: string): void {
  writeMarker(traceFile, WANTED);
}

export function isCatchUpRequested(traceFile: string): boolean {
  return existsSync(resolveRealPath(traceFile) + WANTED);
}

/** Removes the marker, which also ends the wait of any reader. Returns false if the marker cannot be removed now. */
export function markCaughtUp(traceFile: string): boolean {
  return CATCH_UP_FILE_SUFFIXES.every((suffix) => tryRemoveFile(resolveRealPath(traceFile) + suffix));
}

/** Asks the recorder to catch up, if the trace is behind. */
export function requestCatchUp(traceFile: string): void {
  const file = resolveRealPath(traceFile);
  if (readMarkedTrace(file, BEHIND) !== file) return;
  try {
    renamePath(file + BEHIND, file + WANTED);
  } catch {
    // Another reader has asked first, or the folder is read-only.
  }
}

/** Asks the recorder to catch up, and waits until it has done so or has exited. */
export async function waitForCatchUp(traceFile: string, onWaiting?: () => void): Promise<void> {
  const file = resolveRealPath(traceFile);
  requestCatchUp(file);
  if (readMarkedTrace(file, WANTED) === file) onWaiting?.();
  while (readMarkedTrace(file, WANTED) === file) await wait(POLL_MS);
}

/** True if the file was copied together with its marker. The recorder brings only the original up to date. */
export function isCopyOfLaggingTrace(traceFile: string): boolean {
  const file = resolveRealPath(traceFile);
  return CATCH_UP_FILE_SUFFIXES.some((suffix) => (readMarkedTrace(file, suffix) ?? file) !== file);
}

function writeMarker(traceFile: string, suffix: string): void {
  const file = resolveRealPath(traceFile);
  writeFileSync(file + suffix, `${process.pid} ${getProcessIdentityToken()}\n${file}`);
}

/** Returns the trace for which a marker was written, or undefined if there is no marker of a live recorder. */
function readMarkedTrace(file: string, suffix: string): string | undefined {
  try {
    const stats = statSync(file + suffix, { throwIfNoEntry: false });
    if (stats?.isFile() !== true || stats.size > MARKER_BYTES_MAX) return undefined;
    const [, pid, token, marked = file] =
      /^(\d+) ([^\n]+)(?:\n(.+))?$/s.exec(readFileSync(file + suffix, 'utf8')) ?? [];
    return token !== undefined && isRecorderAlive(Number(pid), token) ? marked : undefined;
  } catch {
    return undefined;
  }
}
