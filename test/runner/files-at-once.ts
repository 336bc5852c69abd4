/** How many test files run in parallel. */
import { availableParallelism } from 'node:os';

/** Files with real processes spend half their time waiting, so three of them keep two CPUs busy. */
export const FILES_AT_ONCE = 3;

/**
 * A window and its cluster keep one CPU busy. More files than CPUs would only make every test slower, and a slower
 * test keeps its cluster running for longer.
 */
export const WINDOWS_AT_ONCE = Math.min(FILES_AT_ONCE, availableParallelism());
