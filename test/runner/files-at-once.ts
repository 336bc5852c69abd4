/** How many test files run in parallel. */
import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';

/**
 * Files with real processes or windows spend half their time waiting, so three of them keep two CPUs busy.
 */
export const FILES_AT_ONCE = 3;

/** Node starts faster than this on a fast CPU. On a 2 GHz server CPU it takes 55 ms or more. */
const QUICK_START_MS_MAX = 40;

/**
 * Returns how many window test files to run in parallel. On a slow CPU, a window and its cluster are
 * CPU-bound. A third file then only makes each test take longer, and its cluster uses CPU time for as long as
 * the test runs.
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
