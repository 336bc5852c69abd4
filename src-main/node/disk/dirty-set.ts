const WAITING_MAX = 1024;

/**
 * A set of changed names. Duplicates are removed in batches, because the set drops out of the CPU cache
 * between writes, and a lookup per entry would take a sixth of the time needed to apply it.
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
