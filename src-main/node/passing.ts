/** So many entries leave before those that stay are moved, at least. */
const LEFT_MIN = 512;

/**
 * A map for entries that come and go by the thousand, in the order in which they came. Once a plain map has grown old, V8 keeps each of its former
 * tables until a full collection, with all that they held: collecting took a fifth of the clients' time. This one moves to a new map now and then.
 */
export class Passing<K, V> {
  #entries = new Map<K, V>();
  #left = 0;

  get size(): number {
    return this.#entries.size;
  }

  get(key: K): V | undefined {
    return this.#entries.get(key);
  }

  set(key: K, value: V): void {
    if (this.#left > LEFT_MIN + 4 * this.#entries.size) {
      this.#entries = new Map(this.#entries);
      this.#left = 0;
    }
    this.#entries.set(key, value);
  }

  delete(key: K): void {
    if (this.#entries.delete(key)) this.#left++;
  }

  clear(): void {
    this.#entries.clear();
  }

  /** As they are now. */
  values(): V[] {
    return [...this.#entries.values()];
  }
}
