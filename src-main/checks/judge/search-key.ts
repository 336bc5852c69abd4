/** Searches the operations of one key within the limits that all threads of a check share. */
import type { ConsistencyModel } from '../model/linearizability/model.ts';
import type { Operation } from '../model/linearizability/operation.ts';
import {
  findLinearization,
  STEPS_PER_BUDGET_CHECK,
  type SearchResult,
} from '../model/linearizability/search.ts';

export interface KeySearchLimits {
  /** One number in shared memory, which becomes 1 when the time limit expires. */
  readonly expired: Int32Array;
  readonly cacheBytesMax: number;
  /** One number in shared memory: the maximum effort for a key. It may be lowered during the search. */
  readonly effortMax: Int32Array;
}

export interface KeySearchResult {
  readonly result: SearchResult;
  /**
   * The work beyond what an ordinary history of this length needs, in units of `STEPS_PER_BUDGET_CHECK`
   * search steps. It does not depend on the speed of the machine.
   */
  readonly effort: number;
}

/** The number of search steps per operation that do not count as effort. */
const FREE_STEPS_PER_OPERATION = 500;

export function searchKey(
  model: ConsistencyModel,
  operations: readonly Operation[],
  { expired, cacheBytesMax, effortMax }: KeySearchLimits,
  isLate = (): boolean => Atomics.load(expired, 0) === 1,
): KeySearchResult {
  let effort = -Math.ceil((operations.length * FREE_STEPS_PER_OPERATION) / STEPS_PER_BUDGET_CHECK);
  const isOver = (): boolean => ++effort > Atomics.load(effortMax, 0) || isLate();
  const result = findLinearization(model, operations, { isOver, cacheBytesMax });
  return { result, effort };
}
