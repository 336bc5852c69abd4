/**
 * Uses the state machine's applied order as a witness. If that order respects real time and the model
 * reproduces every result, the history is linearizable without a search. Otherwise the result is
 * inconclusive, because another order may be valid.
 */
import type { ConsistencyModel } from './model.ts';
import type { Operation } from './operation.ts';

export interface OperationInApplyOrder {
  readonly operation: Operation;
  /**
   * The position in the applied order: the index of the operation's entry. A read without an entry gets the
   * index at which it was served, plus 0.5.
   */
  readonly at: number;
}

export interface WitnessReport {
  readonly verdict: 'linearizable' | 'not-shown';
  /** The number of operations that have a position in the applied order. */
  readonly operations: number;
  /** The reason why the applied order is not a valid linearization, and the operations that show it. */
  readonly flaw: { readonly text: string; readonly operations: readonly string[] } | undefined;
}

/** Verifies the applied order. Takes O(n log n) time for n operations on any number of keys. */
export function verifyWitnessOrder(
  model: ConsistencyModel,
  placed: readonly OperationInApplyOrder[],
): WitnessReport {
  const order = placed.toSorted((a, b) => a.at - b.at);
  const flaw = findRealTimeViolation(order) ?? findModelViolation(model, order);
  return { verdict: flaw === undefined ? 'linearizable' : 'not-shown', operations: placed.length, flaw };
}

/**
 * Finds an operation that returned before an earlier-ordered operation was invoked. Operations at the same
 * position may be in any order.
 */
function findRealTimeViolation(order: readonly OperationInApplyOrder[]): WitnessReport['flaw'] {
  let latest: Operation | undefined;
  for (let from = 0; from < order.length;) {
    const at = order[from]?.at;
    let end = from;
    for (; end < order.length && order[end]?.at === at; end++) {
      const operation = order[end]?.operation;
      if (operation === undefined || latest === undefined) continue;
      if (operation.completed !== null && operation.completed < latest.invoked)
        return {
          text: `${latest.id} is ordered before ${operation.id}, but was called after ${operation.id} had returned`,
          operations: [latest.id, operation.id],
        };
    }
    for (; from < end; from++) {
      const operation = order[from]?.operation;
      if (operation !== undefined && (latest === undefined || operation.invoked > latest.invoked))
        latest = operation;
    }
  }
  return undefined;
}

function findModelViolation<State>(
  model: ConsistencyModel<State>,
  order: readonly OperationInApplyOrder[],
): WitnessReport['flaw'] {
  const states = new Map<string | undefined, { state: State; by: string | undefined }>();
  for (const { operation, at } of order) {
    const key = model.isKeyed ? operation.key : undefined;
    const before = states.get(key) ?? { state: model.initial, by: undefined };
    const state = model.step(before.state, operation);
    if (state === undefined) {
      const where = `at index ${Math.floor(at)}, where ${key ?? 'the object'} holds ${model.describe(before.state)}`;
      const operations = before.by === undefined ? [operation.id] : [before.by, operation.id];
      return { text: `${operation.id} cannot have returned its result ${where}`, operations };
    }
    states.set(key, { state, by: model.reads(operation) ? before.by : operation.id });
  }
  return undefined;
}
