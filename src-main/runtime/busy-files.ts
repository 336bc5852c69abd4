/**
 * Renames and deletes files, with retries. Windows refuses both while another program, such as a virus scanner, has
 * the file open. The retries apply on every system, so that Linux can test them.
 */
import { accessSync, constants, lstatSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';

const BUSY_CODES = ['EPERM', 'EACCES', 'EBUSY'];
/** About a second in total. The first waits are short, because a node sends no heartbeats while it waits. */
const BACKOFF_MS: readonly number[] = [1, 2, 4, 8, 10, 10, 15, 25, 50, 75, 100, 100, 200, 200, 200];
/** The backoff for a caller that tries again later, and must not block now. */
export const NO_RETRIES: readonly number[] = [];

/** Thrown if a file is still busy after the last retry. */
export class BusyFileError extends Error {
  /** What failed, as a sentence without the remedy. */
  readonly problem: string;

  constructor(problem: string, cause: unknown, remedy = 'Close that program or wait, and try again.') {
    super(`${problem} ${remedy}`, { cause });
    this.problem = problem;
  }
}

/** Renames a file or folder. A file replaces an existing file. */
export function renamePath(from: string, to: string, backoffMs = BACKOFF_MS): void {
  retry(() => renameSync(from, to), {
    action: `rename ${from} to ${to}`,
    backoffMs,
    isBusy: (code) =>
      isBusy(code, from, to) &&
      // Windows also reports EPERM if the target is an existing folder.
      lstatSync(to, { throwIfNoEntry: false })?.isDirectory() !== true,
  });
}

/** Deletes a file, if it exists. */
export function removeFile(file: string, backoffMs = BACKOFF_MS): void {
  retry(() => rmSync(file, { force: true }), getRemovalPolicy(file, backoffMs));
}

/** Like {@link removeFile}, without blocking the event loop. */
export async function removeFileAsync(file: string): Promise<void> {
  for (let retries = 0; ; retries++)
    try {
      return await rm(file, { force: true });
    } catch (error) {
      await wait(getWaitMsOrThrow(error, retries, getRemovalPolicy(file)));
    }
}

/** Deletes a folder and its contents, if it exists. */
export function removeFolder(folder: string, backoffMs = BACKOFF_MS): void {
  retry(() => rmSync(folder, { recursive: true, force: true }), {
    ...getRemovalPolicy(folder, backoffMs),
    // On Windows, a deleted file can stay in its folder until the last program closes it.
    isBusy: (code) => code === 'ENOTEMPTY' || isBusy(code, folder),
  });
}

/** Deletes a folder. Throws if it is missing or not empty. */
export function removeEmptyFolder(folder: string): void {
  retry(() => rmdirSync(folder), getRemovalPolicy(folder));
}

/** Deletes a file that does no harm if it stays. Returns false instead of throwing. */
export function tryRemoveFile(file: string, backoffMs = BACKOFF_MS): boolean {
  return succeeds(() => removeFile(file, backoffMs));
}

/** Deletes a folder that does no harm if it stays. Returns false instead of throwing. */
export function tryRemoveFolder(folder: string): boolean {
  return succeeds(() => removeFolder(folder));
}

/** Performs a change that the caller can do without if a file stays busy. */
export function ignoreBusyFile(change: () => void): void {
  try {
    change();
  } catch (error) {
    if (!(error instanceof BusyFileError)) throw error;
  }
}

interface RetryPolicy {
  /** Completes "Cannot …" in the error. */
  readonly action: string;
  /** The wait before each retry. */
  readonly backoffMs: readonly number[];
  isBusy(code: string): boolean;
}

function getRemovalPolicy(file: string, backoffMs = BACKOFF_MS): RetryPolicy {
  return { action: `delete ${file}`, backoffMs, isBusy: (code) => isBusy(code, file) };
}

function retry(change: () => void, policy: RetryPolicy): void {
  for (let retries = 0; ; retries++)
    try {
      return change();
    } catch (error) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, getWaitMsOrThrow(error, retries, policy));
    }
}

function getWaitMsOrThrow(error: unknown, retries: number, policy: RetryPolicy): number {
  const { code: reported, message } = error as NodeJS.ErrnoException;
  // In Node 24, rmSync reports EBUSY as an unknown error with an empty code.
  const code = reported || (/resource busy/i.test(message) ? 'EBUSY' : '');
  if (!policy.isBusy(code)) throw error;
  const waitMs = policy.backoffMs[retries];
  if (waitMs !== undefined) return waitMs;
  throw new BusyFileError(
    `Cannot ${policy.action} (${code}). Another program, such as a virus scanner, may have the file open.`,
    error,
  );
}

/** A read-only folder causes the same error codes as a busy file, but waiting does not help. */
function isBusy(code: string, ...files: string[]): boolean {
  return (
    BUSY_CODES.includes(code) &&
    files.every((file) => succeeds(() => accessSync(path.dirname(file), constants.W_OK)))
  );
}

function succeeds(action: () => void): boolean {
  try {
    action();
    return true;
  } catch {
    return false;
  }
}
