/**
 * The regular test suites test each behaviour once, with a sample of seeds, hosts and engines.
 * `npm run campaign -- exhaustive` uses all seeds, hosts and engines, and also runs the files named
 * `*.campaign.test.ts`.
 */
import { it } from 'vitest';

export const isFullSize = process.env['QUORUM_LAB_FULL_SIZE'] === '1';

/** Returns `sample` in the regular test suites and `full` under `npm run campaign -- exhaustive`. */
export const sized = <T>(sample: T, full: T): T => (isFullSize ? full : sample);

/**
 * Defines a test that runs only under `npm run campaign -- exhaustive`. Use it when a cheaper test covers the same
 * behaviour, and name that test in a comment.
 */
export function itInCampaign(name: string, test: () => unknown, timeoutMs?: number): void {
  if (isFullSize) it(name, test, timeoutMs);
}
