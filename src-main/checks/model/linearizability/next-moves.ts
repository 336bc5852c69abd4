import { hash32 } from './fingerprint.ts';
import type { IntegerEncodedOperationValues } from './encoded-values.ts';
import type { RemainingOperations } from './remaining-operations.ts';

/**
 * A step of the linearization search: the index of the operation to linearize next. The bitwise complement of
 * an index stands for a write that was overwritten before any read observed it.
 */
export type SearchMove = number;

interface CandidateMoves {
  readonly moves: readonly SearchMove[];
  /**
   * The position of the last invocation among the writes that may have gone unobserved, or 0 if there are
   * none.
   */
  readonly lastFree: number;
}

/**
 * Generates the candidate next moves in a linearization of a single-value object. See {@link SingleValueLinearizationSearch}.
 */
export class SearchMoveGenerator {
  readonly #values: IntegerEncodedOperationValues;
  readonly #remaining: RemainingOperations;
  /**
   * Incremented on each call to `from`. Array entries stamped with an older number are stale, so the arrays
   * never need clearing.
   */
  #queryStamp = 0;
  /** For each class of interchangeable operations, the operation that returns first. */
  readonly #first: Int32Array;
  readonly #firstAt: Int32Array;
  /**
   * For each value, the `#queryStamp` of the last call to `from` in which an invoked operation needed that
   * value.
   */
  readonly #wantedAt: Int32Array;

  /** Selects the order in which moves are tried. Each number gives a different order. */
  seed = 0;

  constructor(values: IntegerEncodedOperationValues, remaining: RemainingOperations) {
    this.#values = values;
    this.#remaining = remaining;
    this.#first = new Int32Array(values.kinds);
    this.#firstAt = new Int32Array(values.kinds);
    this.#wantedAt = new Int32Array(values.count);
  }

  /**
   * Returns the candidate moves, most promising first.
   *
   * @param value The current value. All invoked read-only operations that need it are already linearized.
   * @param deadline The position of the first remaining return. Operations invoked later must come later.
   * @param freeUntil Unconditional writes invoked before this position may have taken effect unobserved.
   */
  from(value: number, deadline: number, freeUntil: number): CandidateMoves {
    const { calledAt, returnedAt } = this.#remaining;
    const { finds, leaves } = this.#values;
    this.#queryStamp++;
    const { kinds, mustLeave, lastFree } = this.#survey(value, deadline, freeUntil);
    const blocked = this.#remaining.operationAt(deadline);
    const target = finds[blocked] ?? -1;
    const moves: SearchMove[] = [];
    /**
     * An operation that never returned can be linearized at any later point, so try it last, unless the next
     * operation to return depends on it.
     */
    const spare: SearchMove[] = [];
    for (const kind of kinds) {
      const operation = this.#first[kind] ?? 0;
      if (operation === blocked || (finds[operation] !== -1 && finds[operation] !== value)) continue;
      if (!this.#isConstrained(operation) && !mustLeave && !this.#isWanted(leaves[operation] ?? -1)) continue;
      const isSpare = returnedAt[operation] === 0 && leaves[operation] !== target;
      (isSpare ? spare : moves).push(operation);
    }
    moves.sort((a, b) => this.#compareMoves(a, b, target));
    const isBlind = leaves[blocked] !== -1 && target === -1;
    if (isBlind || (leaves[blocked] !== -1 && target === value)) {
      if (this.seed % 2 === 1) moves.unshift(blocked);
      else moves.push(blocked);
    }
    if (isBlind && (calledAt[blocked] ?? 0) < freeUntil) moves.unshift(~blocked);
    return { moves: [...moves, ...spare], lastFree };
  }

  /** True if the operation returned and requires a specific value, so it may fit in only a few positions. */
  #isConstrained(operation: number): boolean {
    return this.#values.finds[operation] !== -1 && this.#remaining.returnedAt[operation] !== 0;
  }

  /**
   * Orders moves by the heuristic that performed best in measurements: first the operations that require a
   * specific value, then those that the next operation to return depends on. Ties are broken by an order that
   * depends on `seed`.
   */
  #compareMoves(a: number, b: number, target: number): number {
    const { leaves } = this.#values;
    return (
      Number(this.#isConstrained(b)) - Number(this.#isConstrained(a)) ||
      Number(leaves[b] === target) - Number(leaves[a] === target) ||
      this.#rankOf(a) - this.#rankOf(b)
    );
  }

  #rankOf(operation: number): number {
    const { calledAt, returnedAt, places } = this.#remaining;
    const returned = returnedAt[operation] || places;
    if (this.seed === 0 || returned === places) return returned;
    return this.seed === 1 ? (calledAt[operation] ?? 0) : (hash32(operation, this.seed) >>> 0) % places;
  }

  #survey(
    value: number,
    deadline: number,
    freeUntil: number,
  ): { kinds: readonly number[]; mustLeave: boolean; lastFree: number } {
    const { next, returnedAt } = this.#remaining;
    const { finds, findsNot, leaves, kind } = this.#values;
    const kinds: number[] = [];
    let mustLeave = false;
    let lastFree = 0;
    for (let place = next[0] ?? 0; place !== deadline; place = next[place] ?? 0) {
      const operation = this.#remaining.operationAt(place);
      const returned = returnedAt[operation] ?? 0;
      const isChange = leaves[operation] !== -1;
      if (returned !== 0) {
        const found = finds[operation] ?? -1;
        if (found !== -1) this.#wantedAt[found] = this.#queryStamp;
        else if (isChange && place < freeUntil) lastFree = place;
        if (findsNot[operation] === value) mustLeave = true;
      }
      if (!isChange) continue;
      const of = kind[operation] ?? 0;
      if (this.#firstAt[of] !== this.#queryStamp) {
        this.#firstAt[of] = this.#queryStamp;
        this.#first[of] = operation;
        kinds.push(of);
      } else if (returned !== 0) {
        const before = returnedAt[this.#first[of] ?? 0] ?? 0;
        if (before === 0 || returned < before) this.#first[of] = operation;
      }
    }
    this.#propagateDemand(kinds);
    return { kinds, mustLeave, lastFree };
  }

  /**
   * Propagates which values are needed. An operation that never returned is optional, but if the value that
   * it writes is needed, then so is the value that it expects to find.
   */
  #propagateDemand(kinds: readonly number[]): void {
    const { finds, leaves } = this.#values;
    for (let isChanged = true; isChanged;) {
      isChanged = false;
      for (const kind of kinds) {
        const operation = this.#first[kind] ?? 0;
        const found = finds[operation] ?? -1;
        if (found === -1 || this.#isWanted(found) || !this.#isWanted(leaves[operation] ?? -1)) continue;
        this.#wantedAt[found] = this.#queryStamp;
        isChanged = true;
      }
    }
  }

  #isWanted(value: number): boolean {
    return this.#wantedAt[value] === this.#queryStamp;
  }
}
