/** Infers the time zones of a test's logs from the fact that they were written during that test. This module does no I/O. */
import { ZONE_STEP_US } from '../../formats/files/logged-time.ts';
import type { LoggedSpan } from '../../server-logs/clocks/logged-spans.ts';

/** The times of a test, in microseconds since 1970. */
export interface TestSpan {
  /** The time that the test is known to have spent before its first operation. */
  readonly setupUs: number;
  /** The first and the last operation. */
  readonly fromUs: number;
  readonly toUs: number;
}

const MINUTE_US = 60 * 1e6;
/** The offsets of time zones range from -12 to +14 hours. */
const DIFFERENCE_MAX_US = 26 * 60 * MINUTE_US;
/** The time allowed for a setup of unknown length. With `SLACK_US`, it is less than the step between two zones. */
const SETUP_US = 10 * MINUTE_US;
/** Covers the wait for the first operation, the download of the logs after the last one, and clock skew. */
const SLACK_US = 2 * MINUTE_US;

/**
 * Returns how far the time zone of the logs is ahead of that of the test. That is zero if the logs fit as they are
 * written, and otherwise the only difference with which they fit. Returns undefined if there is none, or several.
 */
export function findZoneDifferenceUs(logs: readonly LoggedSpan[], test: TestSpan): number | undefined {
  const fromUs = Math.min(...logs.map((log) => log.fromUs));
  const toUs = Math.max(...logs.map((log) => log.toUs));
  // Jepsen starts the servers before the first operation.
  const latestStartUs = logs.some((log) => log.beginsWithStart) ? test.fromUs : test.toUs;
  const leastUs = Math.max(
    fromUs - latestStartUs - SLACK_US,
    toUs - test.toUs - SLACK_US,
    -DIFFERENCE_MAX_US,
  );
  const mostUs = Math.min(
    fromUs - test.fromUs + Math.max(test.setupUs + SLACK_US, SETUP_US),
    toUs - test.fromUs + SLACK_US,
    DIFFERENCE_MAX_US,
  );
  if (leastUs <= 0 && mostUs >= 0) return 0;
  const steps = Math.ceil(leastUs / ZONE_STEP_US);
  return steps === Math.floor(mostUs / ZONE_STEP_US) ? steps * ZONE_STEP_US : undefined;
}

/**
 * Returns the offset from UTC of each server whose log states no time zone. It is zero for the others, and wherever
 * the test does not decide it.
 *
 * @param isTestZoned False if the times of the test may be local ones. A log with a time zone then gives UTC.
 */
export function findServerZonesUs(
  servers: readonly LoggedSpan[],
  test: TestSpan,
  isTestZoned: boolean,
): number[] {
  const [zoned, local] = [servers.filter((one) => one.isZoned), servers.filter((one) => !one.isZoned)];
  const utcUs = isTestZoned || zoned.length === 0 ? 0 : findZoneDifferenceUs(zoned, test);
  if (utcUs === undefined || local.length === 0) return servers.map(() => 0);
  // One zone for all comes first, because the log of a server that joined late would also fit a wrong one.
  const sharedUs = findZoneDifferenceUs(local, test);
  return servers.map((server) =>
    server.isZoned ? 0 : (sharedUs ?? findZoneDifferenceUs([server], test) ?? utcUs) - utcUs,
  );
}
