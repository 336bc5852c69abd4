import type { Operation } from './operation.ts';

/**
 * The invocations and returns of the operations not yet linearized, in time order. It is a doubly linked list
 * with constant-time removal and restoration (Lowe 2017). At equal times invocations come first, so the
 * operations overlap.
 */
export class RemainingOperations {
  /**
   * For each position, the next position in the list. Positions start at 1, and 0 is the sentinel at both
   * ends.
   */
  readonly next: Int32Array;
  readonly #previous: Int32Array;
  /** The operation at each position: `operation` for an invocation, `~operation` for a return. */
  readonly #what: Int32Array;
  /** The last position plus one. */
  readonly places: number;
  readonly calledAt: Int32Array;
  /** The position of each operation's return, or 0 if it never returned. */
  readonly returnedAt: Int32Array;

  constructor(operations: readonly Operation[]) {
    const moments = operations.flatMap(({ invoked, completed }, at) =>
      completed === null
        ? [{ time: invoked, what: at }]
        : [
            { time: invoked, what: at },
            { time: completed, what: ~at },
          ],
    );
    moments.sort((a, b) => a.time - b.time || Number(b.what >= 0) - Number(a.what >= 0));
    const places = moments.length + 1;
    this.places = places;
    this.next = Int32Array.from({ length: places }, (_, place) => (place + 1) % places);
    this.#previous = Int32Array.from({ length: places }, (_, place) => (place + places - 1) % places);
    this.#what = Int32Array.from([0, ...moments.map(({ what }) => what)]);
    this.calledAt = new Int32Array(operations.length);
    this.returnedAt = new Int32Array(operations.length);
    for (const [at, { what }] of moments.entries()) {
      if (what < 0) this.returnedAt[~what] = at + 1;
      else this.calledAt[what] = at + 1;
    }
  }

  isCall(place: number): boolean {
    return (this.#what[place] ?? -1) >= 0;
  }

  operationAt(place: number): number {
    const what = this.#what[place] ?? 0;
    return what < 0 ? ~what : what;
  }

  /** Unlinks the operation. Its own links stay valid, so an iteration can continue from its invocation. */
  take(operation: number): void {
    const returned = this.returnedAt[operation] ?? 0;
    if (returned !== 0) this.#unlink(returned);
    this.#unlink(this.calledAt[operation] ?? 0);
  }

  /** Undoes {@link take}. Operations must be restored in reverse order of removal. */
  restore(operation: number): void {
    this.#relink(this.calledAt[operation] ?? 0);
    const returned = this.returnedAt[operation] ?? 0;
    if (returned !== 0) this.#relink(returned);
  }

  #unlink(place: number): void {
    const next = this.next[place] ?? 0;
    const previous = this.#previous[place] ?? 0;
    this.next[previous] = next;
    this.#previous[next] = previous;
  }

  #relink(place: number): void {
    this.next[this.#previous[place] ?? 0] = place;
    this.#previous[this.next[place] ?? 0] = place;
  }
}
