/**
 * The general linearization search for any model: Wing and Gong's algorithm with Lowe's cache of visited
 * configurations (Testing for linearizability, 2017), as implemented in Porcupine.
 */
import { LinkedOperationLists } from './operation-lists.ts';
import { VisitedConfigurations } from './visited-configurations.ts';
import { ZobristSetHash } from './fingerprint.ts';
import type { ConsistencyModel } from './model.ts';
import type { Operation } from './operation.ts';
import { RemainingOperations } from './remaining-operations.ts';
import { STEPS_PER_BUDGET_CHECK, type SearchBudget, type SearchResult } from './search-result.ts';
import { TransitionCache } from './transition-cache.ts';

export class GeneralLinearizationSearch<State> {
  readonly #budget: SearchBudget;
  readonly #transitions: TransitionCache<State>;
  readonly #remaining: RemainingOperations;
  readonly #isUnseen: (state: number) => boolean;
  /**
   * For each operation, whether it is read-only. Such operations can be linearized as soon as their results
   * match the state, because they never affect other operations.
   */
  readonly #isReadOnly: readonly boolean[];
  /**
   * The completed reads, sorted by return time. `#replacers` holds the operations that overwrite the state,
   * sorted by invocation time.
   */
  readonly #readers: LinkedOperationLists;
  readonly #replacers: LinkedOperationLists;
  readonly #taken = new ZobristSetHash();
  readonly #tried: VisitedConfigurations;
  /** The operations linearized so far, each with the state before it. */
  readonly #order: { readonly operation: number; readonly state: number }[] = [];
  /** The number of completed operations not yet linearized. Operations that never returned are optional. */
  #left: number;
  /**
   * The furthest position in the history at which the search got stuck. It is always the return of an
   * operation.
   */
  #stuckAt = 0;
  #steps = 0;

  constructor(model: ConsistencyModel<State>, operations: readonly Operation[], budget: SearchBudget) {
    this.#budget = budget;
    this.#tried = new VisitedConfigurations(budget.cacheBytesMax);
    this.#transitions = new TransitionCache(model, operations);
    this.#remaining = new RemainingOperations(operations);
    this.#isReadOnly = operations.map((operation) => model.reads(operation));
    this.#isUnseen = (state) => {
      const of = this.#transitions.stateOf(state);
      return of !== undefined && model.isUnseen?.(of) === true;
    };
    const { calledAt, returnedAt } = this.#remaining;
    const mustFind = (operation: Operation): boolean =>
      model.reads(operation) && operation.completed !== null && operation.result !== undefined;
    this.#readers = new LinkedOperationLists(groupOf(operations, mustFind), returnedAt, 1);
    this.#replacers = new LinkedOperationLists(groupOf(operations, model.replaces), calledAt, 1);
    this.#left = operations.reduce((count, { completed }) => count + (completed === null ? 0 : 1), 0);
  }

  run(): SearchResult {
    const { next } = this.#remaining;
    let state = this.#transitions.initial;
    this.#placeReads(state);
    let place = next[0] ?? 0;
    while (this.#left > 0) {
      if (++this.#steps % STEPS_PER_BUDGET_CHECK === 0) {
        const reason = this.#stopReason();
        if (reason !== undefined) return this.#result('unknown', reason);
      }
      const operation = this.#remaining.operationAt(place);
      if (place !== 0 && this.#remaining.isCall(place)) {
        const after = this.#transitions.step(state, operation);
        if (after !== undefined && !this.#isDeadEnd(after) && this.#isNew(operation, after)) {
          this.#take(operation, state);
          state = after;
          this.#placeReads(state);
          place = next[0] ?? 0;
        } else place = next[place] ?? 0;
        continue;
      }
      // The search has reached the return of an operation that is not linearized yet, so it must backtrack.
      this.#stuckAt = Math.max(this.#stuckAt, place);
      const last = this.#backtrack();
      if (last === undefined) return this.#result('not-linearizable', undefined);
      state = last.state;
      place = next[this.#remaining.calledAt[last.operation] ?? 0] ?? 0;
    }
    return this.#result('linearizable', undefined);
  }

  /** Linearizes all read-only operations that have been invoked and whose results match the current state. */
  #placeReads(state: number): void {
    const { next } = this.#remaining;
    for (let place = next[0] ?? 0; place !== 0 && this.#remaining.isCall(place); place = next[place] ?? 0) {
      const operation = this.#remaining.operationAt(place);
      if (this.#isReadOnly[operation] !== true) continue;
      if (this.#transitions.step(state, operation) === undefined) continue;
      this.#taken.toggle(operation);
      this.#take(operation, state);
    }
  }

  /**
   * True if the state is a dead end: a remaining read cannot see it, and no overwrite can happen before that
   * read returns.
   */
  #isDeadEnd(state: number): boolean {
    if (!this.#isUnseen(state)) return false;
    const reader = this.#readers.first(0);
    if (reader === undefined) return false;
    const replacer = this.#replacers.first(0);
    const { calledAt, returnedAt } = this.#remaining;
    const returned = returnedAt[reader] ?? 0;
    if (replacer !== undefined && (calledAt[replacer] ?? 0) < returned) return false;
    this.#stuckAt = Math.max(this.#stuckAt, returned);
    return true;
  }

  /** True if this combination of linearized operations and state has not been visited. */
  #isNew(operation: number, state: number): boolean {
    this.#taken.toggle(operation);
    const isNew = this.#tried.add(this.#taken, state);
    if (!isNew) this.#taken.toggle(operation);
    return isNew;
  }

  #take(operation: number, state: number): void {
    this.#order.push({ operation, state });
    this.#remaining.take(operation);
    this.#readers.take(operation);
    this.#replacers.take(operation);
    if (this.#remaining.returnedAt[operation] !== 0) this.#left--;
  }

  /** Backtracks to the most recent operation that had an alternative, and returns it. */
  #backtrack(): { readonly operation: number; readonly state: number } | undefined {
    for (let last = this.#order.pop(); last !== undefined; last = this.#order.pop()) {
      const { operation } = last;
      this.#taken.toggle(operation);
      this.#replacers.restore(operation);
      this.#readers.restore(operation);
      this.#remaining.restore(operation);
      if (this.#remaining.returnedAt[operation] !== 0) this.#left++;
      if (this.#isReadOnly[operation] !== true) return last;
    }
    return undefined;
  }

  #stopReason(): SearchResult['reason'] {
    if (this.#budget.isOver()) return 'deadline';
    const isOver = this.#tried.bytes + this.#transitions.bytes > this.#budget.cacheBytesMax;
    return isOver || this.#tried.isFull ? 'memory' : undefined;
  }

  #result(verdict: SearchResult['verdict'], reason: SearchResult['reason']): SearchResult {
    const isFound = verdict === 'linearizable';
    return {
      verdict,
      order: isFound ? this.#order.map(({ operation }) => operation) : [],
      stuckAt: isFound || this.#stuckAt === 0 ? undefined : this.#remaining.operationAt(this.#stuckAt),
      reason,
      steps: this.#steps,
    };
  }
}

function groupOf(operations: readonly Operation[], isOne: (operation: Operation) => boolean): Int32Array {
  return Int32Array.from(operations, (operation) => (isOne(operation) ? 0 : -1));
}
