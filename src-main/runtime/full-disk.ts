/** Recognizes the errors that a full disk causes, and replaces them with one sentence that has the folder and the remedy. */
import { statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { formatCliCommand } from './command-text.ts';
import { getDataFolder } from './data-folder.ts';
import { toError } from './error-message.ts';
import { isInFolder } from './real-path.ts';

const FULL_DISK_CODES: ReadonlySet<unknown> = new Set(['ENOSPC', 'EDQUOT', 'SQLITE_FULL']);
/**
 * Errors from other processes arrive as text. A text is no proof, because it may quote a log or an injected fault, and
 * SQLite uses the last two for other causes too.
 */
const SYMPTOMS =
  /ENOSPC|no space left on device|database or disk is full|disk I\/O error|unable to open database file/i;
/** More than zero, because a failed task has usually removed its partial output before its error is examined. */
const NEARLY_FULL_BYTES = 64e6;

export class FullDiskError extends Error {
  /** The trace of the run that the full disk interrupted, if any. */
  readonly traceFile: string | undefined;
  /** The reason to show once that run has been recovered, when the remedy no longer applies. */
  readonly pastReason: string;

  /** @param folders The full folder, or several if it is unknown which of them was full. */
  constructor(folders: readonly string[], cause: unknown, traceFile?: string) {
    const place = [...new Set(folders.map(toKnownFolder))].join(' or ');
    const next =
      traceFile !== undefined
        ? `, then open ${traceFile} to recover the run's remaining events`
        : place === tmpdir()
          ? `, or set ${process.platform === 'win32' ? 'TEMP' : 'TMPDIR'} to a folder on another disk`
          : ', then try again';
    super(`The disk that holds ${place} is full: ${describeHowToFreeSpace(place)}${next}.`, { cause });
    this.traceFile = traceFile;
    this.pastReason = `the disk that holds ${place} was full`;
  }
}

/** Returns why a run failed, in words that are still true after its recovery. */
export function describePastFailure(error: unknown): string {
  return explainFullDisk(error)?.pastReason ?? toError(error).message;
}

export function describeHowToFreeSpace(folder: string): string {
  return isInFolder(folder, getDataFolder())
    ? `free up space in Settings or with "${formatCliCommand('runs --free')}"`
    : 'free up space on it';
}

/**
 * Returns the error to show instead of `error`, or undefined if a full disk is not its cause.
 *
 * @param folders The folders to which the failed task may have written.
 * @param traceFile The trace whose remaining events wait in the spools.
 */
export function explainFullDisk(
  error: unknown,
  folders: readonly string[] = [getDataFolder(), tmpdir()],
  traceFile?: string,
): FullDiskError | undefined {
  const causes: NodeJS.ErrnoException[] = [];
  for (let cause: unknown = toError(error); cause instanceof Error; { cause } = cause) {
    if (cause instanceof FullDiskError) return cause;
    causes.push(cause);
  }
  const proof = causes.find(({ code }) => FULL_DISK_CODES.has(code));
  if (proof === undefined && !causes.some(({ message }) => SYMPTOMS.test(message))) return undefined;
  // The path of a failed copy or rename is its source.
  const full =
    proof?.path === undefined
      ? folders.find((folder) => (readFreeBytes(folder) ?? Infinity) < NEARLY_FULL_BYTES)
      : path.dirname('dest' in proof ? String(proof.dest) : proof.path);
  if (full !== undefined) return new FullDiskError([full], error, traceFile);
  return proof && new FullDiskError(folders, error, traceFile);
}

/** Like `getErrorMessage`, for a task that writes to the data folder or to the temporary folder. */
export function describeTaskError(error: unknown): string {
  return (explainFullDisk(error) ?? toError(error)).message;
}

/** Performs a write that the caller can do without if the disk is full. */
export function ignoreFullDisk(write: () => void): void {
  try {
    write();
  } catch (error) {
    if (explainFullDisk(error) === undefined) throw error;
  }
}

/** Returns the free space on the disk that holds a folder or would hold it, or undefined if that is unknown. */
export function readFreeBytes(folder: string): number | undefined {
  try {
    const { bavail, bsize } = statfsSync(folder);
    return bavail * bsize;
  } catch (error) {
    const parent = path.dirname(folder);
    return (error as NodeJS.ErrnoException).code === 'ENOENT' && parent !== folder
      ? readFreeBytes(parent)
      : undefined;
  }
}

/** Replaces one of the lab's internal folders with the folder that the user knows. */
function toKnownFolder(folder: string): string {
  if (isInFolder(folder, getDataFolder())) return getDataFolder();
  return path.relative(tmpdir(), folder).startsWith('quorum-lab-') ? tmpdir() : path.resolve(folder);
}
