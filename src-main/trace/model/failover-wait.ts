/** Keeps the time that clients waited at a failover to the operations that the failover delayed. */
import type { Nanoseconds } from './events.ts';
import type { RunHighlights } from './queries/queries.ts';

/**
 * An election's `downtimeMs` adds up all waiting between two answers. With few operations, that includes those that
 * were sent long after the failover. Returns null if no client was waiting during the failover.
 *
 * @param wait The longest wait without a break that overlaps the failover.
 * @param endNs The end of the run, at which `wait` is cut off.
 */
export function limitWaitToFailover(
  downtimeMs: number | null,
  wait: RunHighlights['unanswered'],
  endNs: Nanoseconds,
): number | null {
  if (downtimeMs === null || wait === null) return null;
  const haveGivenUp = wait.operation === null && wait.toNs < endNs;
  return haveGivenUp ? Math.min(downtimeMs, (wait.toNs - wait.fromNs) / 1e6) : downtimeMs;
}
