/**
 * Decides how often to send the state of a running cluster to the UI. Updates are throttled when little is
 * happening, because a redraw costs the same CPU and GPU time no matter how little has changed.
 */
import { getMessageTypeInfo } from '../../trace/model/protocols/protocols.ts';
import { isUnderHeavyLoad, type LiveSnapshot } from '../../trace/model/state/live-snapshot.ts';
import { findRunningLeader } from '../../trace/model/state/state.ts';

/** The interval between UI updates while clients are active and only counters change. */
const SERVING_MS = 100;
/** The interval between UI updates while the cluster is idle and only the clock advances. */
const IDLE_MS = 250;
/** The interval for an idle cluster with a leader and no faults, in which nothing is about to happen. */
const RESTING_MS = 500;

/** How long after a notable event, such as a command, more changes are expected. */
const EVENTFUL_MS = 1_000;
export const SNAPSHOTS_PER_SECOND_MAX = 30;

/**
 * Chooses how often the recorder sends snapshots of a run that the UI shows. Each one costs a transaction in the
 * trace, so a steady cluster sends no more than the UI displays. Under heavy load, only the loss of the
 * leader raises the rate.
 */
export class SnapshotRate {
  #latest: LiveSnapshot | undefined;
  #eventfulUntilMs = 0;

  take(snapshot: LiveSnapshot): void {
    if (!this.#latest || hasNotableChange(this.#latest, snapshot))
      this.#eventfulUntilMs = performance.now() + EVENTFUL_MS;
    this.#latest = snapshot;
  }

  get perSecond(): number {
    if (!this.#latest || isFrozen(this.#latest)) return SNAPSHOTS_PER_SECOND_MAX;
    const { state } = this.#latest;
    const hasLeader = Boolean(findRunningLeader(state.nodes));
    if (isUnderHeavyLoad(state) && hasLeader) return 1000 / IDLE_MS;
    if (performance.now() < this.#eventfulUntilMs) return SNAPSHOTS_PER_SECOND_MAX;
    const isResting = hasLeader && state.clients === 0 && state.faults.length === 0;
    return 1000 / (isResting ? RESTING_MS : SERVING_MS);
  }
}

/** Returns the minimum delay between sending two snapshots of the cluster's state to the UI. */
export function getLiveSnapshotIntervalMs(before: LiveSnapshot, after: LiveSnapshot): number {
  if (hasNotableChange(before, after) || isFrozen(after)) return 0;
  return isServing(after) ? SERVING_MS : IDLE_MS;
}

/** True if the newer snapshot has a new significant event, vote or rule violation. */
function hasNotableChange(before: LiveSnapshot, after: LiveSnapshot): boolean {
  return (
    before.notable.at(-1)?.id !== after.notable.at(-1)?.id ||
    findLastVote(before) !== findLastVote(after) ||
    before.checks?.findings !== after.checks?.findings
  );
}

function findLastVote({ traffic }: LiveSnapshot): string | undefined {
  return traffic.messages.findLast(({ type }) => getMessageTypeInfo(type)?.isElection)?.id;
}

/** True in step-by-step mode, where the user is watching the effect of each message. */
function isFrozen({ state }: LiveSnapshot): boolean {
  return state.faults.some(({ type }) => type === 'clock-freeze');
}

/**
 * True if clients are active. It checks the last two time buckets of operation counts, because the latest
 * bucket may have only just started.
 */
function isServing({ operations }: LiveSnapshot): boolean {
  return operations.slice(-2).some(({ invoked, acknowledged }) => invoked + acknowledged > 0);
}
