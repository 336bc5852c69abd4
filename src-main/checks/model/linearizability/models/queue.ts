import type { ConsistencyModel } from '../model.ts';
import type { Value } from '../operation.ts';
import { formatValue } from '../value-text.ts';

/** A FIFO queue. A dequeue from an empty queue returns null. */
export const fifoQueueModel: ConsistencyModel<readonly Value[]> = {
  name: 'queue',
  initial: [],
  calls: ['enqueue', 'dequeue'],
  step(items, { call, value, result }) {
    if (call === 'enqueue') return result === false ? items : [...items, value ?? null];
    if (call !== 'dequeue') return undefined;
    const [first = null, ...rest] = items;
    if (result !== undefined && result !== first) return undefined;
    return items.length === 0 ? items : rest;
  },
  identify: (items) => JSON.stringify(items),
  describe: (items) => (items.length === 0 ? 'empty' : items.map(formatValue).join(', ')),
  isKeyed: false,
  reads: () => false,
  // An item that is never dequeued blocks all later ones, so an enqueue depends on every dequeue that may
  // have removed its item.
  needs: (operation, other) =>
    operation.call === 'enqueue'
      ? other.call === 'dequeue' && (other.result === undefined || other.result === operation.value)
      : other.call === 'enqueue' && other.value === operation.result,
  replaces: () => false,
  effectOf: (operation) => operation,
};

interface Bag {
  readonly items: readonly Value[];
  /** The number of items that may have been removed by dequeues with an unknown result. */
  readonly lost: number;
}

/** A queue that may return its items in any order. A dequeue from an empty queue returns null. */
export const unorderedQueueModel: ConsistencyModel<Bag> = {
  name: 'unordered-queue',
  initial: { items: [], lost: 0 },
  calls: fifoQueueModel.calls,
  step({ items, lost }, { call, value, result }) {
    if (call === 'enqueue')
      return { items: result === false ? items : [...items, value ?? null].sort(byText), lost };
    if (call !== 'dequeue') return undefined;
    if (result === undefined) return { items, lost: lost + 1 };
    // The queue can be empty only if the dequeues with unknown results removed the remaining items.
    if (result === null) return items.length <= lost ? { items: [], lost: lost - items.length } : undefined;
    const at = items.indexOf(result);
    return at === -1 ? undefined : { items: items.toSpliced(at, 1), lost };
  },
  identify: (bag) => JSON.stringify(bag),
  describe: ({ items }) => fifoQueueModel.describe(items),
  isKeyed: false,
  reads: () => false,
  needs: fifoQueueModel.needs,
  replaces: () => false,
  effectOf: (operation) => operation,
};

function byText(a: Value, b: Value): number {
  return String(a) < String(b) ? -1 : 1;
}
