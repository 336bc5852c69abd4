import type { Span } from '../../formats/model/lane-picture.ts';
import type { Slowdown } from '../../formats/model/slowdowns.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ActiveFault } from '../../trace/model/state/state.ts';

/**
 * Returns the slowdown at one time. The slowdown of a recurring fault does not apply between its occurrences, and
 * none applies during an outage.
 *
 * @param recentNs In a live run, a slowdown that was measured until this time or later continues while its faults do.
 */
export function findSlowdownAt(
  slowdowns: readonly Slowdown[],
  outages: readonly Span[],
  { atNs, faults }: { readonly atNs: Nanoseconds; readonly faults: readonly Pick<ActiveFault, 'id'>[] },
  recentNs: Nanoseconds = Infinity,
): Slowdown | undefined {
  const slowdown = slowdowns.findLast(({ fromNs }) => fromNs <= atNs);
  const isDown = outages.some(({ fromNs, toNs }) => fromNs <= atNs && atNs < (toNs ?? Infinity));
  if (slowdown === undefined || isDown) return undefined;
  const isFaultActive = faults.some(({ id }) => [...slowdown.faults, ...slowdown.suspects].includes(id));
  const isCurrent =
    atNs < slowdown.toNs
      ? isFaultActive || slowdown.faults.length <= 1
      : isFaultActive && slowdown.toNs >= recentNs;
  return isCurrent ? slowdown : undefined;
}
