/**
 * Searches for a linearization: an order of the operations in which a sequential object returns the recorded
 * results. The search reads no clock; the caller decides when it has run too long.
 */
import { IntegerEncodedOperationValues } from './encoded-values.ts';
import type { ValueTransition, ConsistencyModel } from './model.ts';
import type { Operation, Value } from './operation.ts';
import type { SearchBudget, SearchResult } from './search-result.ts';
import { GeneralLinearizationSearch } from './state-search.ts';
import { SingleValueLinearizationSearch } from './value-search.ts';

export type { SearchBudget, SearchResult, SearchVerdict } from './search-result.ts';
export { STEPS_PER_BUDGET_CHECK } from './search-result.ts';

/** Searches for a linearization of the operations on one object. They can be passed in any order. */
export function findLinearization<State>(
  model: ConsistencyModel<State>,
  operations: readonly Operation[],
  budget: SearchBudget,
): SearchResult {
  const places = [...operations.keys()].sort(
    (a, b) => (operations[a]?.invoked ?? 0) - (operations[b]?.invoked ?? 0),
  );
  const sorted = places.flatMap((place) => operations[place] ?? []);
  const { order, stuckAt, ...rest } = searchSorted(model, sorted, budget);
  return {
    ...rest,
    order: order.map((at) => places[at] ?? at),
    stuckAt: stuckAt === undefined ? undefined : places[stuckAt],
  };
}

function searchSorted<State>(
  model: ConsistencyModel<State>,
  operations: readonly Operation[],
  budget: SearchBudget,
): SearchResult {
  const found = model.search?.(operations, budget);
  if (found !== undefined) return found;
  const exchanges = exchangesOf(model, operations);
  if (exchanges !== undefined)
    return searchWithRestarts(
      new IntegerEncodedOperationValues(model.initial as Value, exchanges),
      operations,
      budget,
    );
  const seen = model.seenBy?.(operations);
  return seen === undefined
    ? new GeneralLinearizationSearch(model, operations, budget).run()
    : new GeneralLinearizationSearch(seen, operations, budget).run();
}

/**
 * Runs {@link SingleValueLinearizationSearch} with restarts, because one bad early choice can make the search take very long
 * while another choice finishes at once.
 */
function searchWithRestarts(
  values: IntegerEncodedOperationValues,
  operations: readonly Operation[],
  budget: SearchBudget,
): SearchResult {
  let steps = 0;
  for (let attempt = 0; ; attempt++) {
    const result = new SingleValueLinearizationSearch(values, operations, budget, attempt).run();
    steps += result.steps;
    if (result.verdict !== 'unknown' || result.reason !== undefined) return { ...result, steps };
  }
}

/**
 * Returns the precondition and effect of each operation, or undefined if the model or any operation cannot be
 * described that way.
 */
function exchangesOf<State>(
  { exchange }: ConsistencyModel<State>,
  operations: readonly Operation[],
): readonly ValueTransition[] | undefined {
  if (exchange === undefined) return undefined;
  const exchanges = operations.flatMap((operation) => exchange(operation) ?? []);
  return exchanges.length === operations.length ? exchanges : undefined;
}
