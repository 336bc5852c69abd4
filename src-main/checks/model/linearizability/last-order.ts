/**
 * Finds where a history stops being linearizable: the first response that no sequential order can explain,
 * and an order that was valid until then.
 */
import { estimateSearchStepCost } from './contradiction.ts';
import type { ConsistencyModel } from './model.ts';
import type { Operation } from './operation.ts';
import { findLinearization, type SearchResult } from './search.ts';

export interface LastValidOrder {
  /** The operation whose return rules out every order. */
  readonly failing: Operation;
  /** An order that is valid for all earlier returns, with the state after each operation. */
  readonly steps: readonly { readonly operation: Operation; readonly state: unknown }[];
  /**
   * Every state that the failing operation could have observed in a valid order of the others. Undefined if
   * the others depend on it, or are too many to enumerate.
   */
  readonly found: readonly unknown[] | undefined;
}

/**
 * The maximum number of operations whose possible orders are enumerated. The cost doubles with each
 * additional operation.
 */
const TRIED_MAX = 14;
const CACHE_BYTES_MAX = 64 * 1024 * 1024;
const LOOKS_MAX = 200;
const LINEAR_SCAN_MAX = 64;

/**
 * Finds the first return that no order can explain, and an order that is valid up to it.
 *
 * @param few A non-linearizable set of operations, already shrunk to those that contradict each other.
 */
export function findLastValidOrder(model: ConsistencyModel, few: readonly Operation[]): LastValidOrder {
  const returns = few.filter(({ completed }) => completed !== null).toSorted(byReturn);
  const at = findFirstFailing(
    returns.length,
    (last) => search(model, knownBy(model, few, returns, last + 1)).verdict === 'not-linearizable',
  );
  const failing = returns[at] ?? returns.at(-1);
  if (failing === undefined)
    throw new RangeError('Cannot locate a contradiction: none of the operations returned');
  const known = knownBy(model, few, returns, returns.indexOf(failing));
  const others = known.filter(({ id }) => id !== failing.id);
  const without = orderOf(model, others);
  return {
    failing,
    steps: stepsOf(model, without ?? orderOf(model, known) ?? []),
    found: without === undefined ? undefined : statesFound(model, others, failing),
  };
}

/**
 * Returns the first index for which `fails` is true, or -1. Large ranges use binary search, because all
 * indexes after a failing one also fail.
 */
function findFirstFailing(count: number, fails: (at: number) => boolean): number {
  let from = 0;
  if (count > LINEAR_SCAN_MAX) {
    for (let to = count - 1; from < to;) {
      const middle = (from + to) >>> 1;
      if (fails(middle)) to = middle;
      else from = middle + 1;
    }
  }
  for (let at = from; at < count; at++) if (fails(at)) return at;
  return -1;
}

function byReturn(a: Operation, b: Operation): number {
  return (a.completed ?? Infinity) - (b.completed ?? Infinity);
}

/**
 * Returns the history as known after the first `count` returns. The results of the other operations are still
 * unknown.
 */
function knownBy(
  model: ConsistencyModel,
  few: readonly Operation[],
  returns: readonly Operation[],
  count: number,
): readonly Operation[] {
  const until = returns[Math.min(count, returns.length - 1)]?.completed ?? Infinity;
  const returned = new Set(returns.slice(0, count));
  return few
    .filter(({ invoked }) => invoked <= until)
    .map((operation) =>
      returned.has(operation) ? operation : { ...operation, completed: null, result: undefined },
    )
    .filter((operation) => operation.completed !== null || !model.reads(operation));
}

function orderOf(
  model: ConsistencyModel,
  operations: readonly Operation[],
): readonly Operation[] | undefined {
  const { verdict, order } = search(model, operations);
  return verdict === 'linearizable' ? order.flatMap((at) => operations[at] ?? []) : undefined;
}

function search(model: ConsistencyModel, operations: readonly Operation[]): SearchResult {
  let looks = 0;
  const looksMax = LOOKS_MAX / estimateSearchStepCost(operations);
  return findLinearization(model, operations, {
    isOver: () => ++looks > looksMax,
    cacheBytesMax: CACHE_BYTES_MAX,
  });
}

function stepsOf(model: ConsistencyModel, order: readonly Operation[]): LastValidOrder['steps'] {
  let state = model.initial;
  return order.map((operation) => {
    state = model.step(state, operation) ?? state;
    return { operation, state };
  });
}

/**
 * Enumerates the orders of the other operations and collects the state at each position that the failing one
 * could take.
 */
function statesFound(
  model: ConsistencyModel,
  others: readonly Operation[],
  failing: Operation,
): readonly unknown[] | undefined {
  if (others.length > TRIED_MAX) return undefined;
  const found = new Map<unknown, unknown>();
  const known = new Map<string, boolean>();
  const ends = (taken: number, state: unknown): boolean => {
    const name = `${taken} ${JSON.stringify(model.identify(state))}`;
    const before = known.get(name);
    if (before !== undefined) return before;
    const left = others.filter((_, at) => (taken & (1 << at)) === 0);
    const firstReturn = Math.min(...left.map(({ completed }) => completed ?? Infinity));
    let isEnding = firstReturn === Infinity;
    for (const [at, next] of others.entries()) {
      if ((taken & (1 << at)) !== 0 || next.invoked > firstReturn) continue;
      const after = model.step(state, next);
      if (after !== undefined && ends(taken | (1 << at), after)) isEnding = true;
    }
    // Every operation that returned before the failing one was invoked must precede it.
    if (isEnding && firstReturn >= failing.invoked) found.set(model.identify(state), state);
    known.set(name, isEnding);
    return isEnding;
  };
  ends(0, model.initial);
  return [...found.values()];
}
