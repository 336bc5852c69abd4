/** How many test files run in parallel. */
import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';

/**
 * Files with real processes or windows spend half their time waiting, so three of them keep two CPUs busy.
 */
export const FILES_AT_ONCE = 3;

/** A CPU counts as fast if Node starts within this time. On a 2 GHz server CPU, Node takes 55 ms or more. */
const QUICK_START_MS_MAX = 40;

/**
 * Returns how many end-to-end test files to run in parallel. On a slow machine with few cores, each file's
 * window and cluster are CPU-bound. A third file would only make every test slower, and a slower test keeps
 * its cluster running for longer.
 */
export function windowsAtOnce(): number {
  if (availableParallelism() >= FILES_AT_ONCE) return FILES_AT_ONCE;
  const startMs = Math.min(...Array.from({ length: 3 }, timeStart));
  return startMs <= QUICK_START_MS_MAX ? FILES_AT_ONCE : FILES_AT_ONCE - 1;
}

function timeStart(): number {
  const startedMs = performance.now();
  spawnSync(process.execPath, ['--eval', '0'], { stdio: 'ignore' });
  return performance.now() - startedMs;
}
