import { LinkedOperationLists } from './operation-lists.ts';
import type { IntegerEncodedOperationValues } from './encoded-values.ts';
import { ValueLifetimes } from './value-lifetimes.ts';
import type { RemainingOperations } from './remaining-operations.ts';

/**
 * The maximum number of upcoming reads of a value to examine. Later reads can usually be satisfied by other
 * writes.
 */
const FINDERS_MAX = 16;

/**
 * For each value, tracks the remaining operations that need it and those that can still write it. Both lists
 * are in time order and support constant-time removal and restoration.
 */
export class ValueAvailabilityTracker {
  readonly #remaining: RemainingOperations;
  readonly #values: IntegerEncodedOperationValues;
  readonly #lasting: ValueLifetimes;
  /**
   * The operations that need each value, sorted by return. `#sources` holds those that write it, sorted by
   * invocation.
   */
  readonly #finders: LinkedOperationLists;
  readonly #sources: LinkedOperationLists;

  constructor(values: IntegerEncodedOperationValues, remaining: RemainingOperations) {
    const { calledAt, returnedAt } = remaining;
    this.#values = values;
    this.#remaining = remaining;
    this.#lasting = new ValueLifetimes(values, remaining);
    // An operation that never returned may never have taken effect, so it does not require any value.
    const finds = values.finds.map((value, at) => (returnedAt[at] === 0 ? -1 : value));
    this.#finders = new LinkedOperationLists(finds, returnedAt, values.count);
    this.#sources = new LinkedOperationLists(values.leaves, calledAt, values.count);
  }

  take(operation: number): void {
    this.#finders.take(operation);
    this.#sources.take(operation);
  }

  /** Undoes {@link take}. Operations must be restored in reverse order of removal. */
  restore(operation: number): void {
    this.#sources.restore(operation);
    this.#finders.restore(operation);
  }

  /**
   * Returns the position in the history of the first response for which no write of the required value is
   * available, or undefined if none is found.
   */
  firstLack(): number | undefined {
    const { initial, count } = this.#values;
    let first: number | undefined;
    for (let value = 0; value < count; value++) {
      const lack = value === initial ? undefined : this.lackOf(value, Infinity);
      if (lack !== undefined && lack < (first ?? Infinity)) first = lack;
    }
    return first;
  }

  /**
   * Checks whether enough writers remain for the operations that still need a value. The value must not be
   * the current one. One write can serve several readers if the value can have lasted that long.
   *
   * @param findersMax The maximum number of readers to examine.
   * @returns The position of the first return that cannot be satisfied, or undefined if there is none.
   */
  lackOf(value: number, findersMax = FINDERS_MAX): number | undefined {
    const { calledAt, returnedAt } = this.#remaining;
    let source = this.#sources.first(value);
    let finder = this.#finders.first(value);
    /** The position by which the most recently used writer must have taken effect. */
    let since = 0;
    for (let count = 0; finder !== undefined && count < findersMax; count++) {
      const called = calledAt[finder] ?? 0;
      const returned = returnedAt[finder] ?? 0;
      if (since === 0 || (called > since && !this.#lasting.canLast(value, since, called))) {
        if (source === undefined || (calledAt[source] ?? 0) > returned) return returned;
        source = this.#sources.after(source);
        since = returned;
      }
      finder = this.#finders.after(finder);
    }
    return undefined;
  }
}
