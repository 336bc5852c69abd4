/** Computes percentiles of the latency that clients saw. The folder's README gives the rules. */
import type { OperationId } from '../../../consensus/replica.ts';
import { getQuantileRank, quantile, sortAscending } from '../../../runtime/quantile.ts';
import type { Nanoseconds } from '../events.ts';
import type { TimeInterval } from '../time-intervals.ts';
import { isOverload, type Backlog } from './backlog.ts';
import { getDueNs, type TimedOperation } from './operation-log.ts';

/** A percentile of the time from when an operation was due until its reply. */
export interface Latency {
  readonly ns: Nanoseconds;
  readonly isLowerBound: boolean;
  /** The acknowledged operation that took this long, if there is one. The rest of its time is the cluster's answer. */
  readonly operation?: { readonly id: OperationId; readonly queuedNs: Nanoseconds };
}

/** A smaller part of a latency is not worth a reader's attention. */
const MATERIAL_SHARE = 0.05;

/**
 * An operation that is answered during the shutdown hung if it took this many times as long as the slowest measured
 * one. With a smaller margin, the ordinary spread of latencies would count as hanging.
 */
export const HANG_FACTOR = 2;

/** True if the wait for a free client is a part of this latency that must be shown. Any unit of time will do. */
export function isQueueMaterial(queued: number, latency: number): boolean {
  return queued > MATERIAL_SHARE * latency;
}

/** The writes, or the reads, that were due and sent in a time range. */
export class LatencySample {
  /** The number of operations. */
  readonly count: number;
  /** Those that were acknowledged within the range, the fastest first. */
  readonly acknowledged: readonly TimedOperation[];
  /** How long each operation without an answer had waited, in ascending order. */
  readonly unansweredNs: Float64Array;

  constructor(operations: readonly TimedOperation[], { fromNs, toNs }: TimeInterval) {
    const measured = operations.filter((one) => getDueNs(one) >= fromNs && one.invokedNs <= toNs);
    this.count = measured.length;
    this.acknowledged = measured
      .filter(({ isAcknowledged, endedNs }) => isAcknowledged && endedNs <= toNs)
      .sort((a, b) => getLatencyNs(a) - getLatencyNs(b));
    const longestNs = this.acknowledged.reduce((most, one) => Math.max(most, one.endedNs - one.invokedNs), 0);
    const hangsAtEnd = ({ invokedNs, endedNs }: TimedOperation): boolean =>
      endedNs > toNs && toNs - invokedNs > longestNs && endedNs - invokedNs > HANG_FACTOR * longestNs;
    this.unansweredNs = sortAscending(
      measured
        .filter((one) => !one.isAnswered || hangsAtEnd(one))
        .map((one) => Math.min(one.endedNs, toNs) - getDueNs(one)),
    );
  }

  /**
   * Returns null if no operation has a latency or a lower bound.
   *
   * @param unsentShare The number of this sample's operations that one unsent operation of the backlog represents.
   */
  getPercentile(share: number, backlog?: Backlog, unsentShare = 1): Latency | null {
    const ofSent = this.#rank(share, 0);
    if (ofSent === null || backlog === undefined) return ofSent;
    if (isOverload(backlog)) return { ...ofSent, isLowerBound: true };
    const unsent = Math.round((backlog.due - backlog.sent) * unsentShare);
    const agesNs = Array.from({ length: unsent }, (_, at) => (at * 1e9) / (backlog.perSecond * unsentShare));
    const unansweredNs = [...this.unansweredNs].map((ns) => Math.max(ns, this.#longestNs));
    const leastNs = quantile(
      sortAscending([...this.acknowledged.map(getLatencyNs), ...unansweredNs, ...agesNs]),
      share,
    );
    const most = this.#rank(share, unsent);
    return most && !most.isLowerBound && most.ns <= (1 + MATERIAL_SHARE) * leastNs
      ? most
      : { ns: leastNs, isLowerBound: true };
  }

  get #longestNs(): Nanoseconds {
    const slowest = this.acknowledged.at(-1);
    return slowest ? getLatencyNs(slowest) : 0;
  }

  /** Ranks the operations without an answer, and `unsent` others, behind those that were acknowledged. */
  #rank(share: number, unsent: number): Latency | null {
    const { acknowledged, unansweredNs } = this;
    const count = acknowledged.length + unansweredNs.length + unsent;
    if (count === 0) return null;
    const at = getQuantileRank(share, count) - 1;
    const operation = acknowledged[at];
    return operation
      ? toLatency(operation)
      : { ns: Math.max(this.#longestNs, unansweredNs[at - acknowledged.length] ?? 0), isLowerBound: true };
  }
}

export function toLatency(operation: TimedOperation): Latency {
  const { id, queuedNs } = operation;
  return { ns: getLatencyNs(operation), isLowerBound: false, operation: { id, queuedNs: queuedNs ?? 0 } };
}

function getLatencyNs(operation: TimedOperation): Nanoseconds {
  return operation.endedNs - getDueNs(operation);
}
