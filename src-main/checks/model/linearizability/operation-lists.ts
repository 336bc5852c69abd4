/**
 * Groups of operations, each stored as a sorted doubly linked list. Removing and restoring an operation take
 * constant time.
 */
export class LinkedOperationLists {
  /** For each operation, the next one in its list. The list heads are stored after the operations. */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #of: Int32Array;

  /**
   * Builds the lists.
   *
   * @param of The group of each operation, or -1 for none.
   * @param order The sort key of each operation, ascending.
   */
  constructor(of: Int32Array, order: Int32Array, groups: number) {
    this.#of = of;
    const heads = of.length;
    this.#next = Int32Array.from({ length: heads + groups }, (_, at) => at);
    this.#previous = this.#next.slice();
    const members = [...of.keys()]
      .filter((at) => (of[at] ?? -1) >= 0)
      .sort((a, b) => (order[a] ?? 0) - (order[b] ?? 0));
    for (const at of members) {
      const head = heads + (of[at] ?? 0);
      const last = this.#previous[head] ?? head;
      this.#next[last] = at;
      this.#previous[at] = last;
      this.#next[at] = head;
      this.#previous[head] = at;
    }
  }

  first(group: number): number | undefined {
    const first = this.#next[this.#of.length + group] ?? 0;
    return first < this.#of.length ? first : undefined;
  }

  /** Returns the next operation in the same group. */
  after(at: number): number | undefined {
    const next = this.#next[at] ?? 0;
    return next < this.#of.length ? next : undefined;
  }

  take(at: number): void {
    if ((this.#of[at] ?? -1) < 0) return;
    const next = this.#next[at] ?? 0;
    const previous = this.#previous[at] ?? 0;
    this.#next[previous] = next;
    this.#previous[next] = previous;
  }

  /** Undoes {@link take}. Operations must be restored in reverse order of removal. */
  restore(at: number): void {
    if ((this.#of[at] ?? -1) < 0) return;
    this.#next[this.#previous[at] ?? 0] = at;
    this.#previous[this.#next[at] ?? 0] = at;
  }
}
