import { getRecordedNs, type ClusterObserver, type ObservedClusterState } from '../../control/live-state.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';

/** The longest time to wait for the recorded events to catch up with the running cluster. */
export const BEHIND_MS_MAX = 60_000;
/** The recorded state normally trails the cluster by much less than this. */
const USUAL_LAG_NS = 1e9;

/**
 * Resolves with whether `holds` becomes true within `msMax` of the cluster's time. On a busy machine the recorder can
 * fall behind, so the wait does not fail before the events up to its deadline have been recorded.
 */
export async function untilRecorded(
  live: Pick<ClusterObserver, 'latest' | 'until'>,
  cluster: { readonly nowNs: Nanoseconds },
  holds: (seen: ObservedClusterState) => boolean,
  msMax: number,
  signal?: AbortSignal,
): Promise<boolean> {
  if (await live.until((seen) => holds(seen) || undefined, msMax, signal)) return true;
  const deadlineNs = cluster.nowNs;
  if (deadlineNs - getRecordedNs(live.latest) < USUAL_LAG_NS) return false;
  const look = (seen: ObservedClusterState): boolean | undefined =>
    holds(seen) || (getRecordedNs(seen) >= deadlineNs ? false : undefined);
  return (await live.until(look, BEHIND_MS_MAX, signal)) === true;
}

/** Waits until the observed state includes every event up to now. Resolves with false if the recorder does not catch up. */
export async function untilCaughtUp(
  live: Pick<ClusterObserver, 'until'>,
  { nowNs }: { readonly nowNs: Nanoseconds },
  signal?: AbortSignal,
): Promise<boolean> {
  return (
    (await live.until((seen) => getRecordedNs(seen) >= nowNs || undefined, BEHIND_MS_MAX, signal)) === true
  );
}
