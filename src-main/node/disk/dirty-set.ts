const WAITING_MAX = 1024;

/**
 * A set of the names (such as keys) whose values have changed. New names are buffered in an array and
 * deduplicated in batches, for speed: the set is evicted from the CPU cache between writes, so one lookup per
 * log entry would take a sixth of the time needed to apply that entry.
 */
export class DirtySet {
  readonly #names = new Set<string>();
  #waiting: string[] = [];

  add(name: string): void {
    if (this.#waiting.push(name) >= WAITING_MAX) this.#deduplicate();
  }

  get all(): Iterable<string> {
    this.#deduplicate();
    return this.#names;
  }

  clear(): void {
    this.#names.clear();
    this.#waiting = [];
  }

  #deduplicate(): void {
    for (const name of this.#waiting) this.#names.add(name);
    this.#waiting = [];
  }
}
