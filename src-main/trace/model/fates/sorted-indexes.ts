import type { LogIndex } from '../../../consensus/replica.ts';

/** One item for each of a sparse set of log indexes, which can be looked up by range. */
export class SortedIndexes<Item> {
  readonly #indexes: LogIndex[];
  readonly #items: Item[];

  constructor(indexes: Iterable<LogIndex>, create: (index: LogIndex) => Item) {
    this.#indexes = [...new Set(indexes)].sort((a, b) => a - b);
    this.#items = this.#indexes.map(create);
  }

  /** Returns the items from index `first` up to and including `last`, in order. */
  between(first: LogIndex, last: LogIndex): Item[] {
    return this.#items.slice(this.#countUpTo(first - 1), this.#countUpTo(last));
  }

  #countUpTo(index: LogIndex): number {
    let [low, high] = [0, this.#indexes.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#indexes[middle] ?? Infinity) <= index) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
