/** Formats the time that clients waited, and decides when a first screen shows it beside the length of an outage. */
import { formatDuration } from '../../text/time-format.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import type { ClientWait } from '../../trace/model/load/client-waits.ts';

type Wait = Pick<ClientWait, 'waitedNs' | 'isOpen'>;

/** Clients need a retry or two to find a new leader, so a smaller difference is normal. */
const DIFFERENCE_MS_MIN = 250;
const DIFFERENCE_SHARE_MIN = 0.25;

/** True if the wait is so close to an outage's length that it would read as a second duration for that outage. */
export function isWaitLikeOutage(waitMs: number, outageMs: number): boolean {
  return Math.abs(waitMs - outageMs) < Math.max(DIFFERENCE_MS_MIN, outageMs * DIFFERENCE_SHARE_MIN);
}

/** True if the wait exceeds the outages by so much that the first sentence must give it. */
export function isWaitMuchLonger(waitNs: number, outageNs: number): boolean {
  return waitNs - outageNs >= Math.max(WINDOW_NS.clientRetry, outageNs * DIFFERENCE_SHARE_MIN);
}

/** Returns `2.02 s`, or `at least 2.02 s` if a wait has not ended. */
export function formatWait({ waitedNs, isOpen }: Wait): string {
  return isOpen ? `at least ${formatDuration(waitedNs, 'down')}` : formatDuration(waitedNs);
}

/** Like `formatWait`, for a sentence about all clients: `up to 2.02 s`. */
export function formatLongestWait(wait: Wait): string {
  return wait.isOpen ? formatWait(wait) : `up to ${formatWait(wait)}`;
}
