import type { IntegerEncodedOperationValues } from './encoded-values.ts';
import type { RemainingOperations } from './remaining-operations.ts';

/**
 * Evidence that the object held `value` at some time after the invocation at position `calledAt` in the
 * history.
 */
interface Observation {
  readonly value: number;
  readonly calledAt: number;
}

const NEVER: Observation = { value: -1, calledAt: 0 };

/**
 * A quick linearizability test that needs no search. Returns the position in the history of the first
 * response that is impossible: either the operation observed a value that could not have been written in
 * time, or a value was consumed more often than it was written. Most non-linearizable histories fail this
 * way. A result of undefined proves nothing. Takes O(n log n) time for n operations.
 */
export function findFirstImpossibleReturn(
  values: IntegerEncodedOperationValues,
  remaining: RemainingOperations,
): number | undefined {
  const { finds, leaves, initial } = values;
  const { calledAt, places } = remaining;
  const sources = new ValueWriters(values, remaining);
  const sightings = new Observations();
  /**
   * For each operation, the latest invocation among the operations that returned before it and observed a
   * different value.
   */
  const sinceAt = new Int32Array(calledAt.length);
  /** For each value, the number of times it was written minus the number of times it was consumed. */
  const rest = new Int32Array(values.count);
  rest[initial] = 1;
  for (let place = 1; place < places; place++) {
    const operation = remaining.operationAt(place);
    const found = finds[operation] ?? -1;
    const left = leaves[operation] ?? -1;
    if (remaining.isCall(place)) {
      sinceAt[operation] = sightings.lastOfOther(found);
      if (left !== -1) rest[left] = (rest[left] ?? 0) + 1;
      continue;
    }
    if (found !== -1 && !sources.canBring(found, place, sinceAt[operation] ?? 0)) return place;
    if (found !== -1 && left !== -1) {
      rest[found] = (rest[found] ?? 0) - 1;
      if ((rest[found] ?? 0) < 0) return place;
    }
    sightings.add(found, calledAt[operation] ?? 0);
    sightings.add(left, calledAt[operation] ?? 0);
  }
  return undefined;
}

/**
 * Tracks two observations by completed operations: the one with the latest invocation, and the latest one of
 * a different value. That is enough to find the last time at which any value other than a given one was
 * observed.
 */
class Observations {
  #last = NEVER;
  #other = NEVER;

  add(value: number, calledAt: number): void {
    const isSame = value === this.#last.value;
    if (value === -1 || calledAt <= (isSame ? this.#last : this.#other).calledAt) return;
    const sighting = { value, calledAt };
    if (!isSame && calledAt > this.#last.calledAt) this.#other = this.#last;
    if (isSame || calledAt > this.#last.calledAt) this.#last = sighting;
    else this.#other = sighting;
  }

  lastOfOther(value: number): number {
    return (value === this.#last.value ? this.#other : this.#last).calledAt;
  }
}

/** Indexes the operations that write each value, with the latest time at which each can have taken effect. */
class ValueWriters {
  readonly #initial: number;
  /**
   * The writers of each value, in invocation order. `doneAt` is the latest position at which any writer so
   * far can have taken effect.
   */
  readonly #of = new Map<number, { readonly calledAt: number; readonly doneAt: number }[]>();

  constructor(
    { initial, finds, leaves, count }: IntegerEncodedOperationValues,
    { calledAt, returnedAt, places }: RemainingOperations,
  ) {
    this.#initial = initial;
    const foundAt = new Int32Array(count).fill(places);
    const brought = new Int32Array(count);
    brought[initial] = 1;
    for (const [operation, returned] of returnedAt.entries()) {
      const found = finds[operation] ?? -1;
      const left = leaves[operation] ?? -1;
      if (found !== -1 && returned !== 0) foundAt[found] = Math.min(foundAt[found] ?? places, returned);
      if (left !== -1) brought[left] = (brought[left] ?? 0) + 1;
    }
    const changes = [...leaves.keys()].filter((operation) => leaves[operation] !== -1);
    for (const operation of changes.sort((a, b) => (calledAt[a] ?? 0) - (calledAt[b] ?? 0))) {
      const value = leaves[operation] ?? -1;
      const returned = returnedAt[operation] || places;
      // A value's only writer must have taken effect before the value was first observed.
      const doneAt = brought[value] === 1 ? Math.min(returned, foundAt[value] ?? places) : returned;
      const before = this.#of.get(value) ?? [];
      this.#of.set(value, before);
      before.push({
        calledAt: calledAt[operation] ?? 0,
        doneAt: Math.max(doneAt, before.at(-1)?.doneAt ?? 0),
      });
    }
  }

  /**
   * True if an operation invoked before position `untilAt` could have written the value after position
   * `sinceAt`, at which the object held a different value. A `sinceAt` of 0 means any time.
   */
  canBring(value: number, untilAt: number, sinceAt: number): boolean {
    if (sinceAt === 0 && value === this.#initial) return true;
    const sources = this.#of.get(value) ?? [];
    let from = 0;
    let to = sources.length;
    while (from < to) {
      const middle = (from + to) >>> 1;
      if ((sources[middle]?.calledAt ?? Infinity) < untilAt) from = middle + 1;
      else to = middle;
    }
    return (sources[from - 1]?.doneAt ?? -1) > sinceAt;
  }
}
