/**
 * Checks the linearizability of objects whose reads reveal every update, such as append-only lists. The order
 * of the updates is then known, so one pass finds a linearization or proves that none exists. This is the
 * approach of Elle (Kingsbury and Alvaro 2020), with real-time order included.
 */
import { truncateHistoryAt, type Operation } from './operation.ts';
import type { SearchResult } from './search-result.ts';

/** A vertex of the precedence graph: an operation, or an auxiliary vertex that only connects others. */
export type PrecedenceVertex = number;

/** A partial order. Vertices 0 to `operations.length - 1` are the operations. */
export class PrecedenceGraph {
  readonly #after: PrecedenceVertex[][];
  /** The number of predecessors of each vertex. */
  readonly #waits: number[];
  /**
   * The auxiliary vertices that become ready as soon as any one of their predecessors is placed in the order.
   */
  readonly #anyOf = new Set<PrecedenceVertex>();

  constructor(operations: number) {
    this.#after = Array.from({ length: operations }, () => []);
    this.#waits = Array.from({ length: operations }, () => 0);
  }

  /** Adds an auxiliary vertex that becomes ready once all its predecessors are placed. */
  mark(): PrecedenceVertex {
    this.#after.push([]);
    return this.#waits.push(0) - 1;
  }

  /**
   * Adds an auxiliary vertex that becomes ready as soon as any of the given vertices is placed. With no
   * vertices it never becomes ready.
   */
  firstOf(places: readonly PrecedenceVertex[]): PrecedenceVertex {
    const mark = this.mark();
    for (const place of places) this.#after[place]?.push(mark);
    this.#waits[mark] = 1;
    this.#anyOf.add(mark);
    return mark;
  }

  before(earlier: PrecedenceVertex, later: PrecedenceVertex): void {
    this.#after[earlier]?.push(later);
    this.#waits[later] = (this.#waits[later] ?? 0) + 1;
  }

  /** Marks a vertex as impossible to place in any order. */
  never(place: PrecedenceVertex): void {
    this.#waits[place] = Infinity;
  }

  /**
   * Sorts the operations topologically. Placing a ready vertex is always safe, so no backtracking is needed.
   *
   * @param operations The operations, in invocation order.
   */
  order(operations: readonly Operation[]): { readonly order: readonly number[]; readonly isWhole: boolean } {
    const waits = [...this.#waits];
    const returns = [...operations.keys()]
      .filter((at) => operations[at]?.completed !== null)
      .sort((a, b) => (operations[a]?.completed ?? 0) - (operations[b]?.completed ?? 0));
    const isPlaced = new Uint8Array(waits.length);
    const order: number[] = [];
    const ready = [...waits.keys()].filter((place) => place >= operations.length && waits[place] === 0);
    let returned = 0;
    let called = 0;
    for (;;) {
      while (isPlaced[returns[returned] ?? -1] === 1) returned++;
      const until = operations[returns[returned] ?? -1]?.completed ?? Infinity;
      for (; called < operations.length && (operations[called]?.invoked ?? 0) <= until; called++)
        if (waits[called] === 0) ready.push(called);
      const place = ready.pop();
      if (place === undefined) return { order, isWhole: returned === returns.length };
      if (isPlaced[place] === 1) continue;
      isPlaced[place] = 1;
      if (place < operations.length) order.push(place);
      for (const next of this.#after[place] ?? []) {
        const left = this.#anyOf.has(next) ? 0 : (waits[next] ?? 0) - 1;
        waits[next] = left;
        if (left === 0 && (next >= operations.length || next < called)) ready.push(next);
      }
    }
  }
}

/**
 * Finds a linearization, or the first return that rules one out.
 *
 * @param operations The operations, in invocation order.
 * @param precedenceOf Builds the constraints between operations. It must treat the result of an operation
 *   that never returned as unknown.
 */
export function orderByPrecedence(
  operations: readonly Operation[],
  precedenceOf: (operations: readonly Operation[]) => PrecedenceGraph,
): SearchResult {
  const whole = precedenceOf(operations).order(operations);
  const found = { reason: undefined, steps: operations.length };
  if (whole.isWhole) return { ...found, verdict: 'linearizable', order: whole.order, stuckAt: undefined };
  const returns = operations
    .flatMap(({ completed }) => (completed === null ? [] : [completed]))
    .sort((a, b) => a - b);
  let from = 0;
  let to = returns.length - 1;
  while (from < to) {
    const middle = (from + to) >>> 1;
    const known = truncateHistoryAt(operations, returns[middle] ?? 0);
    if (precedenceOf(known).order(known).isWhole) from = middle + 1;
    else to = middle;
  }
  const stuckAt = operations.findIndex(({ completed }) => completed === returns[to]);
  return { ...found, verdict: 'not-linearizable', order: [], stuckAt };
}
