import type { HistorySubsetModelOverrides, ConsistencyModel } from '../model.ts';
import type { Operation, Value } from '../operation.ts';
import { orderByPrecedence, PrecedenceGraph } from '../precedence.ts';
import { formatValueList } from '../value-text.ts';

/** A grow-only set that starts empty. */
export const setModel: ConsistencyModel<readonly Value[]> = {
  name: 'set',
  initial: [],
  calls: ['add', 'read'],
  step(state, { call, value = null, result, elements }) {
    if (call === 'add') return state.includes(value) ? state : [...state, value];
    if (call !== 'read') return undefined;
    if (result === undefined || elements === undefined) return state;
    const read = new Set(elements);
    const isSame = read.size === state.length && state.every((element) => read.has(element));
    return isSame && read.size === elements.length ? state : undefined;
  },
  identify: (state) => JSON.stringify(state.map((element) => JSON.stringify(element)).sort()),
  search: (operations) => orderByPrecedence(operations, precedenceOf),
  describe: formatValueList,
  isKeyed: false,
  reads: ({ call }) => call === 'read',
  needs: ({ elements }, other) => other.call === 'add' && elements?.includes(other.value ?? null) === true,
  replaces: () => false,
  effectOf: (operation) => (operation.call === 'read' ? undefined : operation),
  apart,
};

/**
 * Builds the precedence constraints. In a grow-only set, a read with fewer elements precedes a read with
 * more, and each element was added between the last read without it and the first read with it.
 */
function precedenceOf(operations: readonly Operation[]): PrecedenceGraph {
  const precedence = new PrecedenceGraph(operations.length);
  const reads = operations.flatMap(({ call, completed, elements }, at) =>
    call === 'read' && completed !== null && elements !== undefined
      ? [{ at, elements: new Set(elements) }]
      : [],
  );
  // A set cannot contain an element twice.
  for (const { at, elements } of reads)
    if (elements.size < (operations[at]?.elements?.length ?? 0)) precedence.never(at);
  const added = new Map<Value, number[]>();
  for (const [at, { call, value = null }] of operations.entries()) {
    if (call !== 'add') continue;
    const others = added.get(value);
    if (others === undefined) added.set(value, [at]);
    else others.push(at);
  }
  let before = precedence.mark();
  const known = new Set<Value>();
  for (const alike of bySize(reads)) {
    const opens = precedence.mark();
    const closes = precedence.mark();
    precedence.before(before, opens);
    precedence.before(opens, closes);
    for (const { at, elements } of alike) {
      precedence.before(opens, at);
      precedence.before(at, closes);
      // No order is possible if reads of equal size differ, or if a smaller read has an element that this one
      // lacks.
      if ([...known].some((element) => !elements.has(element))) precedence.never(at);
    }
    for (const element of alike[0]?.elements ?? []) {
      if (known.has(element)) continue;
      const adds = added.get(element) ?? [];
      for (const add of adds) precedence.before(before, add);
      precedence.before(precedence.firstOf(adds), opens);
    }
    for (const { elements } of alike) for (const element of elements) known.add(element);
    if (known.size > (alike[0]?.elements.size ?? 0)) for (const { at } of alike) precedence.never(at);
    before = closes;
  }
  for (const [element, adds] of added)
    if (!known.has(element)) for (const add of adds) precedence.before(before, add);
  return precedence;
}

interface Read {
  readonly at: number;
  readonly elements: ReadonlySet<Value>;
}

function bySize(reads: readonly Read[]): readonly (readonly Read[])[] {
  const groups = new Map<number, Read[]>();
  for (const read of reads) {
    const group = groups.get(read.elements.size);
    if (group === undefined) groups.set(read.elements.size, [read]);
    else group.push(read);
  }
  return [...groups].sort(([a], [b]) => a - b).map(([, group]) => group);
}

/**
 * Returns a model for subsets of a history, in which a read omits the elements of the removed adds. Elements
 * that were never added are kept.
 */
function apart(history: readonly Operation[]): HistorySubsetModelOverrides {
  const addedIn = (operations: readonly Operation[]): Set<Value> =>
    new Set(operations.flatMap(({ call, value = null }) => (call === 'add' ? [value] : [])));
  const added = addedIn(history);
  return {
    needs: () => false,
    isFree: true,
    among(few) {
      const kept = addedIn(few);
      return few.map((operation) => {
        const { elements } = operation;
        const left = elements?.filter((element) => kept.has(element) || !added.has(element));
        if (elements === undefined || left === undefined || left.length === elements.length) return operation;
        return { ...operation, elements: left, partial: true };
      });
    },
  };
}
