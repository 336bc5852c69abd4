/** The minimum number of deletions before the remaining entries are copied to a new map. */
const DELETIONS_MIN = 512;

/**
 * An insertion-ordered map for thousands of short-lived entries. Once a plain Map is in V8's old generation,
 * its discarded hash tables and their contents survive until a full garbage collection. That overhead took
 * 20% of the load generator's time. This class avoids it by periodically copying its entries to a new Map.
 */
export class HighChurnMap<K, V> {
  #entries = new Map<K, V>();
  #deletions = 0;

  get size(): number {
    return this.#entries.size;
  }

  get(key: K): V | undefined {
    return this.#entries.get(key);
  }

  set(key: K, value: V): void {
    if (this.#deletions > DELETIONS_MIN + 4 * this.#entries.size) {
      this.#entries = new Map(this.#entries);
      this.#deletions = 0;
    }
    this.#entries.set(key, value);
  }

  delete(key: K): void {
    if (this.#entries.delete(key)) this.#deletions++;
  }

  clear(): void {
    this.#entries.clear();
  }

  /** Returns a copy of the current values. */
  values(): V[] {
    return [...this.#entries.values()];
  }
}
