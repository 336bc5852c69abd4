/**
 * A lock between the labs on one machine, for a few small writes. A process creates a claim file with its own
 * id, and holds the lock if it then finds no other claim. With one shared lock file, two processes that both
 * found it abandoned could remove each other's new lock.
 */
import { randomInt } from 'node:crypto';
import { readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { NO_RETRIES, removeFile, tryRemoveFile } from './busy-files.ts';
import { getUniqueProcessId, isProcessPossiblyRunning } from './liveness.ts';
import { createFolder } from './data-folder.ts';

const CLAIM_NAME = /^\.lab-lock-(\d[\d.]*)$/;
const WAIT_MS_MAX = 1_000;
const BACKOFF_MS_MAX = 10;
/** A dead owner can look alive, if its pid was reused or it ran in another container. */
const CLAIM_AGE_MS_MAX = 60_000;

/**
 * Locks a folder, which is created if necessary, and returns a function that unlocks it. The lock is not
 * reentrant. Blocks for up to a second, and then throws.
 */
export function lockFolder(folder: string): () => void {
  const id = getUniqueProcessId();
  const claim = path.join(folder, `.lab-lock-${id}`);
  const release = (): void => void tryRemoveFile(claim);
  const deadlineMs = performance.now() + WAIT_MS_MAX;
  createFolder(folder);
  for (;;) {
    writeFileSync(claim, '');
    if (!hasOtherClaim(folder, id)) return release;
    release();
    if (performance.now() > deadlineMs)
      throw new Error(`Another Quorum Lab is writing to ${folder}. Try again in a minute.`);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, randomInt(1, BACKOFF_MS_MAX));
  }
}

/** Also removes the claims of dead processes. */
function hasOtherClaim(folder: string, ownId: string): boolean {
  return readdirSync(folder).some((name) => {
    const owner = CLAIM_NAME.exec(name)?.[1];
    if (owner === undefined || owner === ownId) return false;
    const claim = path.join(folder, name);
    try {
      if (isProcessPossiblyRunning(owner))
        return Math.abs(Date.now() - statSync(claim).mtimeMs) < CLAIM_AGE_MS_MAX;
      removeFile(claim, NO_RETRIES);
    } catch {
      // The claim has just been released, or its owner is dead.
    }
    return false;
  });
}
