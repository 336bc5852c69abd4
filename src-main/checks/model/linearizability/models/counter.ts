import type { ConsistencyModel } from '../model.ts';
import type { Operation, Value } from '../operation.ts';
import type { SearchResult } from '../search-result.ts';
import { formatValue } from '../value-text.ts';

/** A counter that starts at 0. Increments may be negative. */
export const counterModel: ConsistencyModel<number> = startingWith(0);

function startingWith(initial: Value): ConsistencyModel<number> {
  const first = Number(initial);
  return {
    name: 'counter',
    initial: first,
    calls: ['add', 'read'],
    step(state, { call, value, result }) {
      if (call === 'add') return state + Number(value);
      if (call !== 'read') return undefined;
      return result === undefined || result === state ? state : undefined;
    },
    identify: (state) => state,
    search: (operations) => outOfBounds(first, operations),
    startingWith: (value) => startingWith(value) as ConsistencyModel,
    describe: formatValue,
    isKeyed: false,
    reads: ({ call }) => call === 'read',
    needs: ({ call, completed }, other) =>
      call === 'read' && other.call === 'add' && other.invoked <= (completed ?? Infinity),
    replaces: () => false,
    isIndivisible: true,
    effectOf: (operation) => (operation.call === 'read' ? undefined : operation),
  };
}

/**
 * Finds the first read that is outside the bounds set by the additions so far. This avoids a search, which
 * would be far too slow with many clients. A result of undefined proves nothing.
 */
function outOfBounds(initial: number, operations: readonly Operation[]): SearchResult | undefined {
  const moments = operations
    .flatMap(({ invoked, completed }, at) => [
      { at, moment: invoked, isCall: true },
      ...(completed === null ? [] : [{ at, moment: completed, isCall: false }]),
    ])
    .sort((a, b) => a.moment - b.moment || Number(b.isCall) - Number(a.isCall));
  // An addition may be visible to reads once it is invoked, and must be visible once it has returned.
  const called = { up: 0, down: 0 };
  const returned = { up: 0, down: 0 };
  /** For each read, the sums of the additions that had returned when it was invoked. */
  const before = new Map<number, Readonly<typeof returned>>();
  for (const { at, isCall } of moments) {
    const { call, value, result } = operations[at] ?? {};
    if (call === 'add') {
      const change = Number(value);
      (isCall ? called : returned)[change > 0 ? 'up' : 'down'] += change;
    } else if (isCall) before.set(at, { ...returned });
    else if (typeof result === 'number') {
      const { up, down } = before.get(at) ?? returned;
      if (result < initial + up + called.down || result > initial + called.up + down)
        return { verdict: 'not-linearizable', order: [], stuckAt: at, reason: undefined, steps: at };
    }
  }
  return undefined;
}
