/** Computes how long each operation made its client wait. */
import { countLeading } from '../../../runtime/quantile.ts';
import type { Nanoseconds } from '../events.ts';
import type { OperationTable } from './operation-table.ts';

/** The time from when an operation was due until an answer. */
export interface ClientWait {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  readonly waitedNs: Nanoseconds;
  /** True if a wait has not ended, so that the length is a lower bound. */
  readonly isOpen: boolean;
}

/** If clients send nothing of the same kind for this long, they have given up for good. */
const IDLE_NS = 1e9;

/** The answers to one kind of operation, and the times in which its clients were not idle. All are in time order. */
interface Activity {
  readonly answersNs: Float64Array;
  readonly busyFromNs: readonly Nanoseconds[];
  readonly busyToNs: readonly Nanoseconds[];
}

/** Follows the wait of a client that gave up until the next answer of the same kind. The table must not change. */
export class WaitFinder {
  readonly #operations: OperationTable;
  readonly #endNs: Nanoseconds;
  readonly #activities = new Map<boolean, Activity>();

  /** @param endNs The time up to which a wait that has not ended is counted. */
  constructor(operations: OperationTable, endNs: Nanoseconds) {
    this.#operations = operations;
    this.#endNs = endNs;
  }

  getUnansweredWait(row: number): ClientWait {
    const [fromNs, endedNs] = [this.#operations.getDueNs(row), this.#operations.getEndedNs(row)];
    if (endedNs >= this.#endNs) return createWait(fromNs, this.#endNs, true);
    const isRead = this.#operations.isRead(row);
    const activity = this.#activities.get(isRead) ?? this.#findActivity(isRead);
    const { answersNs, busyFromNs, busyToNs } = activity;
    const answerNs = answersNs[countLeading(answersNs.length, (at) => (answersNs[at] ?? 0) < endedNs)];
    const span = countLeading(busyFromNs.length, (at) => (busyFromNs[at] ?? 0) <= fromNs) - 1;
    const limitNs = Math.min(busyToNs[span] ?? endedNs, this.#endNs);
    return createWait(fromNs, Math.min(answerNs ?? Infinity, limitNs), (answerNs ?? Infinity) > limitNs);
  }

  #findActivity(isRead: boolean): Activity {
    const operations = this.#operations;
    const columns = Array.from({ length: 3 }, () => new Float64Array(operations.length));
    const [dueNs, endedNs, answersNs] = columns as [Float64Array, Float64Array, Float64Array];
    let [count, answers] = [0, 0];
    for (let row = 0; row < operations.length; row++) {
      if (operations.isRead(row) !== isRead) continue;
      dueNs[count] = operations.getDueNs(row);
      endedNs[count++] = operations.getEndedNs(row);
      if (operations.isAnswered(row)) answersNs[answers++] = operations.getEndedNs(row);
    }
    // No operation is outstanding between the n-th end and a later n+1-th start.
    const [starts, ends] = [dueNs.subarray(0, count).sort(), endedNs.subarray(0, count).sort()];
    const [busyFromNs, busyToNs]: [Nanoseconds[], Nanoseconds[]] = [[starts[0] ?? 0], []];
    for (const [at, toNs] of ends.entries()) {
      const nextNs = starts[at + 1];
      if (nextNs !== undefined && nextNs <= toNs + IDLE_NS) continue;
      busyToNs.push(toNs);
      if (nextNs !== undefined) busyFromNs.push(nextNs);
    }
    const activity = { answersNs: answersNs.subarray(0, answers).sort(), busyFromNs, busyToNs };
    this.#activities.set(isRead, activity);
    return activity;
  }
}

export function createWait(fromNs: Nanoseconds, toNs: Nanoseconds, isOpen: boolean): ClientWait {
  return { fromNs, toNs, waitedNs: Math.max(toNs - fromNs, 0), isOpen };
}
