/** Defines an answer to a client, and records how long clients waited between answers. This module does no I/O. */
import type { OperationId } from '../../../consensus/replica.ts';
import { countLeading } from '../../../runtime/quantile.ts';
import { CAS_MISMATCH_ERROR, type EventOf, type Nanoseconds, type TraceEvent } from '../events.ts';

/** True if the cluster performed the operation. A compare-and-set that found another value has failed, but is an answer. */
export function isAnswer({
  outcome,
  index,
  error,
}: Pick<EventOf<'complete'>, 'outcome' | 'index' | 'error'>): boolean {
  return outcome === 'ok' || (outcome === 'fail' && (index !== undefined || error === CAS_MISMATCH_ERROR));
}

/** `isAnswer` as a condition on a row of the table `operation`. */
export const IS_ANSWERED = `(outcome = 'ok' OR (outcome = 'fail' AND (log_index IS NOT NULL OR error IS '${CAS_MISMATCH_ERROR}')))`;

export class AnswerTracker {
  #atNs: Nanoseconds[] = [];
  /**
   * For each answer, how long clients had been waiting since the previous one. Only time with an
   * operation in flight counts.
   */
  #waitedNs: Nanoseconds[] = [];
  readonly #inFlight = new Set<OperationId>();
  #countedToNs: Nanoseconds = 0;
  #waitedSinceLastNs: Nanoseconds = 0;

  /** The time of the latest answer, or 0 if there is none. */
  get lastNs(): Nanoseconds {
    return this.#atNs.at(-1) ?? 0;
  }

  /** Processes the next event. Events must be passed in trace order. */
  feed(event: Extract<TraceEvent, { kind: 'invoke' | 'complete' | 'forgotten' }>): void {
    this.#waitedSinceLastNs = this.waitedSinceLastNs(event.atNs);
    this.#countedToNs = Math.max(this.#countedToNs, event.atNs);
    // A `forgotten` event marks a time range whose events were discarded. The operations in flight may have
    // completed in that range, so stop tracking them.
    if (event.kind === 'forgotten') this.#inFlight.clear();
    else if (event.kind === 'invoke') this.#inFlight.add(event.operation);
    else {
      this.#inFlight.delete(event.operation);
      if (!isAnswer(event)) return;
      this.#atNs.push(event.atNs);
      this.#waitedNs.push(this.#waitedSinceLastNs);
      this.#waitedSinceLastNs = 0;
    }
  }

  /** Returns how long operations have been in flight between the latest answer and `nowNs`. */
  waitedSinceLastNs(nowNs: Nanoseconds): Nanoseconds {
    return this.#waitedSinceLastNs + (this.#inFlight.size > 0 ? Math.max(0, nowNs - this.#countedToNs) : 0);
  }

  /**
   * Discards answers before `beforeNs`, except the last one, so that a wait that spans `beforeNs`
   * can still be measured.
   */
  forget(beforeNs: Nanoseconds): void {
    const first = Math.max(0, firstAbove(this.#atNs, beforeNs) - 1);
    this.#atNs = this.#atNs.slice(first);
    this.#waitedNs = this.#waitedNs.slice(first);
  }

  /**
   * Returns the longest wait between two consecutive answers whose interval overlaps [startedNs,
   * endNs]. Only time with an operation in flight counts. Returns null unless operations were answered
   * both before and after that range.
   */
  longestWaitMs(startedNs: Nanoseconds, endNs: Nanoseconds): number | null {
    let before = firstAbove(this.#atNs, startedNs) - 1;
    let longest: number | null = null;
    for (; before >= 0 && (this.#atNs[before] ?? Infinity) <= endNs; before++) {
      const waitedNs = this.#waitedNs[before + 1];
      if (waitedNs === undefined) return null;
      longest = Math.max(longest ?? 0, waitedNs / 1e6);
    }
    return longest;
  }
}

/**
 * Returns the index of the first element greater than `bound` in a sorted array, or its length if there is
 * none.
 */
function firstAbove(ascending: readonly number[], bound: number): number {
  return countLeading(ascending.length, (at) => (ascending[at] ?? Infinity) <= bound);
}
