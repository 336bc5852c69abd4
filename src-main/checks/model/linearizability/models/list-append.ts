import type { HistorySubsetModelOverrides, ConsistencyModel } from '../model.ts';
import type { Operation, TransactionStep, Value } from '../operation.ts';
import { orderByPrecedence } from '../precedence.ts';
import { formatValueList } from '../value-text.ts';
import { buildListPrecedenceGraph } from './list-versions.ts';

type Lists = ReadonlyMap<string, readonly Value[]>;

/** Atomic transactions that append to lists and read them. Every list starts empty. */
export const listAppendModel: ConsistencyModel<Lists> = {
  name: 'list-append',
  initial: new Map(),
  calls: ['txn'],
  step,
  identify: (lists) => JSON.stringify([...lists].sort(([a], [b]) => (a < b ? -1 : 1))),
  search(operations) {
    // If each element has a single writer, a read reveals all the appends before it.
    return hasDuplicateAppends(operations)
      ? undefined
      : orderByPrecedence(operations, buildListPrecedenceGraph);
  },
  describe: (lists) =>
    lists.size === 0
      ? 'nothing'
      : [...lists].map(([key, list]) => `${formatValueList(list)} at key ${key}`).join(' and '),
  isKeyed: false,
  reads: ({ steps = [] }) => steps.every(({ call }) => call === 'read'),
  needs: ({ steps = [] }, other) =>
    steps.some(({ key, list = [] }) =>
      other.steps?.some(
        (step) => step.call === 'append' && step.key === key && list.includes(step.value ?? null),
      ),
    ),
  replaces: () => false,
  effectOf: (operation) => (listAppendModel.reads(operation) ? undefined : operation),
  apart: (history) => (hasDuplicateAppends(history) ? undefined : apart(history)),
};

function step(state: Lists, { steps = [], result }: Operation): Lists | undefined {
  const lists = new Map(state);
  for (const { call, key, value = null, list } of steps) {
    const held = lists.get(key) ?? [];
    if (call === 'append') lists.set(key, [...held, value]);
    else if (result !== undefined && list !== undefined && !isSame(held, list)) return undefined;
  }
  return lists;
}

function isSame(a: readonly Value[], b: readonly Value[]): boolean {
  return a.length === b.length && a.every((value, at) => value === b[at]);
}

/** Calls `add` for every appended element. */
function forEachAppend(operations: readonly Operation[], add: (key: string, value: Value) => void): void {
  for (const { steps = [] } of operations)
    for (const { call, key, value = null } of steps) if (call === 'append') add(key, value);
}

class Elements {
  readonly #of = new Map<string, Set<Value>>();

  constructor(operations: readonly Operation[]) {
    forEachAppend(operations, (key, value) => {
      const known = this.#of.get(key);
      if (known === undefined) this.#of.set(key, new Set([value]));
      else known.add(value);
    });
  }

  has(key: string, value: Value): boolean {
    return this.#of.get(key)?.has(value) === true;
  }

  get count(): number {
    return [...this.#of.values()].reduce((count, { size }) => count + size, 0);
  }
}

function hasDuplicateAppends(operations: readonly Operation[]): boolean {
  let count = 0;
  forEachAppend(operations, () => count++);
  return new Elements(operations).count < count;
}

/**
 * Returns a model for subsets of a history, in which a read omits the elements of the removed appends.
 * Elements that were never appended are kept.
 */
function apart(history: readonly Operation[]): HistorySubsetModelOverrides {
  const appended = new Elements(history);
  return {
    needs: () => false,
    isFree: true,
    among(few) {
      const kept = new Elements(few);
      return few.map((operation) => {
        let isPartial = false;
        const steps = operation.steps?.map((step): TransactionStep => {
          const { key, list } = step;
          const left = list?.filter((value) => kept.has(key, value) || !appended.has(key, value));
          if (left === undefined || left.length === list?.length) return step;
          isPartial = true;
          return { ...step, list: left };
        });
        return isPartial && steps !== undefined ? { ...operation, steps, partial: true } : operation;
      });
    },
  };
}
