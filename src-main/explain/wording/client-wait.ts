/** Decides when a first screen shows the time that clients waited beside the length of an outage. */

/** Clients need a retry or two to find a new leader, so a smaller difference is normal. */
const DIFFERENCE_MS_MIN = 250;
const DIFFERENCE_SHARE_MIN = 0.25;

/** True if the wait is so close to an outage's length that it would read as a second duration for that outage. */
export function isWaitLikeOutage(waitMs: number, outageMs: number): boolean {
  return Math.abs(waitMs - outageMs) < Math.max(DIFFERENCE_MS_MIN, outageMs * DIFFERENCE_SHARE_MIN);
}
