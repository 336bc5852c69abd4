/**
 * The suites test each behaviour once, with a sample of seeds, hosts and engines. `npm run campaign:full` runs all of them, and also the files
 * named `*.campaign.test.ts`.
 */
import { it } from 'vitest';

export const isFullSize = process.env['QUORUM_LAB_FULL_SIZE'] === '1';

/** Returns `sample` in the suites and `full` in the campaign. */
export const sized = <T>(sample: T, full: T): T => (isFullSize ? full : sample);

/** Defines a test only in the campaign. Use it where a cheaper test covers the same behaviour, and name that test. */
export function itInCampaign(name: string, test: () => unknown, timeoutMs?: number): void {
  if (isFullSize) it(name, test, timeoutMs);
}
