import type { IntegerEncodedOperationValues } from './encoded-values.ts';
import type { RemainingOperations } from './remaining-operations.ts';

/**
 * Determines whether a value can have stayed unchanged during an interval, given what operations in that
 * interval observed or wrote.
 */
export class ValueLifetimes {
  /**
   * For each position in the history, the earliest return among the operations invoked at or after that
   * position. `#value` is the value that the first of them to return saw, and `#other` is the earliest return
   * of one that saw a different value.
   */
  readonly #first: Int32Array;
  readonly #value: Int32Array;
  readonly #other: Int32Array;

  constructor({ finds, leaves }: IntegerEncodedOperationValues, remaining: RemainingOperations) {
    const { places, returnedAt } = remaining;
    this.#first = new Int32Array(places + 1).fill(places);
    this.#value = new Int32Array(places + 1).fill(-1);
    this.#other = new Int32Array(places + 1).fill(places);
    for (let place = places - 1; place > 0; place--) {
      let first = this.#first[place + 1] ?? places;
      let value = this.#value[place + 1] ?? -1;
      let other = this.#other[place + 1] ?? places;
      const operation = remaining.operationAt(place);
      const returned = returnedAt[operation] ?? 0;
      const seen = seenBy(finds[operation], leaves[operation]);
      if (remaining.isCall(place) && returned !== 0 && seen !== undefined) {
        if (seen === value) first = Math.min(first, returned);
        else if (returned < first) [first, value, other] = [returned, seen, first];
        else other = Math.min(other, returned);
      }
      this.#first[place] = first;
      this.#value[place] = value;
      this.#other[place] = other;
    }
  }

  /** True if the object can have held the value for the whole interval between two positions. */
  canLast(value: number, from: number, to: number): boolean {
    const end = value === this.#value[from] ? this.#other[from] : this.#first[from];
    return (end ?? 0) > to;
  }
}

/**
 * Returns the only value that the object can hold throughout an operation: -2 if the operation changes the
 * value, and undefined if any value is possible.
 */
function seenBy(finds = -1, leaves = -1): number | undefined {
  if (finds === -1 && leaves === -1) return undefined;
  if (finds !== -1 && leaves !== -1) return -2;
  return finds === -1 ? leaves : finds;
}
