/** How many test files run side by side. */
import { spawnSync } from 'node:child_process';
import { availableParallelism } from 'node:os';

/** Files with real processes or windows wait half of their time: three of them keep two processors busy. */
export const FILES_AT_ONCE = 3;

/** Node starts in less on a quick processor, and takes 55 ms and more on a server's of 2 GHz. */
const QUICK_START_MS_MAX = 40;

/**
 * On a slow processor a window and its cluster wait for nothing else. A third file then only makes each test last longer, and its cluster costs
 * for as long as it lasts.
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
