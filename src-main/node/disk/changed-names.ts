const WAITING_MAX = 1024;

/**
 * The names of what has changed, each once. Twins are sorted out many at a time: the set leaves the processor's cache between two
 * writes, and a look at it for every entry takes a sixth of the time of applying that.
 */
export class ChangedNames {
  readonly #names = new Set<string>();
  #waiting: string[] = [];

  add(name: string): void {
    if (this.#waiting.push(name) >= WAITING_MAX) this.#sortOut();
  }

  get all(): Iterable<string> {
    this.#sortOut();
    return this.#names;
  }

  clear(): void {
    this.#names.clear();
    this.#waiting = [];
  }

  #sortOut(): void {
    for (const name of this.#waiting) this.#names.add(name);
    this.#waiting = [];
  }
}
