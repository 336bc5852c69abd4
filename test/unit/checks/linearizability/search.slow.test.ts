import { describe, expect, it } from 'vitest';
import type { ConsistencyModel } from '../../../../src-main/checks/model/linearizability/model.ts';
import { MODEL_NAMES, findModel } from '../../../../src-main/checks/model/linearizability/models/index.ts';
import type { Operation, Value } from '../../../../src-main/checks/model/linearizability/operation.ts';
import { findLinearization } from '../../../../src-main/checks/model/linearizability/search.ts';
import { verifyWitnessOrder } from '../../../../src-main/checks/model/linearizability/witness.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import {
  smallHistory,
  linearizableHistory,
  corruptHistory,
  corruptSmallHistory,
  textHistory,
  useLock,
  useQueue,
  useText,
  type HistoryShape,
} from './generated.ts';

const patient = { isOver: () => false, cacheBytesMax: 256 * 1024 * 1024 };

function model(name: string): ConsistencyModel {
  const found = findModel(name);
  if (found === undefined) throw new Error(`no model ${name}`);
  return found;
}

const cas = model('cas-register');

let operations = 0;
/** Creates an operation with the times `[invoked, completed]`. `completed` is null if it never returned. */
function op(
  call: string,
  [invoked, completed]: readonly [number, number | null],
  fields: { value?: Value; expected?: Value; result?: Value | undefined } = {},
): Operation {
  const result = 'result' in fields ? fields.result : completed === null ? undefined : null;
  return { id: `o${++operations}`, process: 'p', call, invoked, completed, ...fields, result };
}

/**
 * The reference checker: tries every ordering of the operations that is consistent with their real-time
 * order. It is slow but obviously correct.
 */
function hasOrder(of: ConsistencyModel, left: readonly Operation[], state: unknown = of.initial): boolean {
  if (left.every(({ completed }) => completed === null)) return true;
  const firstReturn = Math.min(...left.map(({ completed }) => completed ?? Infinity));
  return left.some((next) => {
    if (next.invoked > firstReturn) return false;
    const after = of.step(state, next);
    return (
      after !== undefined &&
      hasOrder(
        of,
        left.filter((operation) => operation !== next),
        after,
      )
    );
  });
}

function verdict(name: string, history: readonly Operation[]): string {
  return findLinearization(model(name), history, patient).verdict;
}

describe('the linearizability search (Wing and Gong 1993, Lowe 2017)', () => {
  it('finds and returns an order for overlapping operations', () => {
    const history = [
      op('write', [1, 6], { value: 1 }),
      op('read', [2, 3], { result: 1 }),
      op('write', [4, 9], { value: 2 }),
      op('read', [7, 8], { result: 1 }),
      op('read', [10, 11], { result: 2 }),
    ];
    const { verdict: found, order } = findLinearization(model('register'), history, patient);
    expect(found).toBe('linearizable');
    expect(order).toEqual([0, 1, 3, 2, 4]);
  });

  it('finds no order if a read returns an already overwritten value, and reports that read', () => {
    const history = [
      op('write', [1, 2], { value: 1 }),
      op('write', [3, 4], { value: 2 }),
      op('read', [5, 6], { result: 1 }),
    ];
    const found = findLinearization(model('register'), history, patient);
    expect(found).toMatchObject({ verdict: 'not-linearizable', stuckAt: 2, order: [] });
  });

  it('lets an operation that never returned take effect late, or never', () => {
    const write = op('write', [1, null], { value: 1 });
    const late = [write, op('read', [2, 3], { result: null }), op('read', [4, 5], { result: 1 })];
    const never = [write, op('read', [2, 3], { result: null })];
    const gone = [...late, op('read', [6, 7], { result: null })];
    expect([verdict('register', late), verdict('register', never), verdict('register', gone)]).toEqual([
      'linearizable',
      'linearizable',
      'not-linearizable',
    ]);
  });

  it('treats operations with equal timestamps as overlapping', () => {
    const history = [op('write', [1, 5], { value: 1 }), op('read', [5, 6], { result: null })];
    expect(verdict('register', history)).toBe('linearizable');
  });

  it('returns unknown when it runs out of time or memory', () => {
    // There are too many possible orderings to search. No ordering is valid, because the dequeued value was
    // never enqueued.
    const enqueued = Array.from({ length: 30 }, (_, value) => op('enqueue', [value, 100 + value], { value }));
    const history = [...enqueued, op('dequeue', [200, 201], { result: 'none of these' })];
    const late = findLinearization(model('queue'), history, { ...patient, isOver: () => true });
    expect(late).toMatchObject({ verdict: 'unknown', reason: 'deadline' });
    const full = findLinearization(model('queue'), history, { ...patient, cacheBytesMax: 4 * 1024 * 1024 });
    expect(full).toMatchObject({ verdict: 'unknown', reason: 'memory' });
  });

  it('agrees with exhaustive search on thousands of small valid and corrupted histories', () => {
    const random = createSeededRandom(11);
    let wrong = 0;
    for (let round = 0; round < 4_000; round++) {
      const shape = {
        operations: 7,
        clients: 3,
        keys: 1,
        values: round % 5 === 0 ? 50 : 2,
        open: round % 3 === 0 ? 0.2 : 0,
      };
      const sound = linearizableHistory(shape, random);
      const history = round % 2 === 0 ? sound : corruptHistory(sound, random);
      const expected = hasOrder(cas, history);
      if (!expected) wrong++;
      if (round % 2 === 0) expect(expected).toBe(true);
      const found = findLinearization(cas, history, patient);
      expect(found.verdict === 'linearizable').toBe(expected);
      if (expected) expectProof(cas, history, found.order);
      else expect(hasOrder(cas, knownAt(history, found.stuckAt))).toBe(false);
    }
    expect(wrong).toBeGreaterThan(300);
  });

  it.each([
    ['mutex', (random: () => number) => smallHistory({ isHeld: false }, useLock, random)],
    ['append-kv', (random: () => number) => smallHistory({ text: '' }, useText, random)],
    ['queue', (random: () => number) => smallHistory([], useQueue, random)],
  ])('agrees with exhaustive search on thousands of small histories: %s', (name, draw) => {
    const random = createSeededRandom(17);
    const of = model(name);
    let wrong = 0;
    for (let round = 0; round < 4_000; round++) {
      const sound = draw(random);
      const history = round % 2 === 0 ? sound : corruptSmallHistory(sound, random);
      const expected = hasOrder(of, history);
      if (!expected) wrong++;
      if (round % 2 === 0) expect(expected).toBe(true);
      const found = findLinearization(of, history, patient);
      expect(found.verdict === 'linearizable').toBe(expected);
      if (expected) expectProof(of, history, found.order);
      else expect(hasOrder(of, knownAt(history, found.stuckAt))).toBe(false);
    }
    expect(wrong).toBeGreaterThan(200);
  });

  it.each([3, 20, 1e9])('checks 10,000 operations from 64 clients with %i distinct values', (values) => {
    const shape: HistoryShape = { operations: 10_000, clients: 64, keys: 1, values, open: 0.01 };
    const sound = linearizableHistory(shape, createSeededRandom(5));
    const { verdict: found, order } = findLinearization(cas, sound, patient);
    expect(found).toBe('linearizable');
    expectProof(cas, sound, order);
    const late = sound.findLastIndex(({ call }) => call === 'read');
    const spoilt = sound.map((one, at) => (at === late ? { ...one, result: 'never written' } : one));
    expect(findLinearization(cas, spoilt, patient)).toMatchObject({
      verdict: 'not-linearizable',
      stuckAt: late,
    });
  });

  it('uses little memory for strings with many appends', () => {
    const texts = textHistory(1_500, 50, createSeededRandom(3));
    const tight = { ...patient, cacheBytesMax: 16 * 1024 * 1024 };
    expect(findLinearization(model('append-kv'), texts, tight).verdict).toBe('linearizable');
    const read = texts.findLast(({ result }) => typeof result === 'string');
    const without = String(read?.result).replace(/x\d+y/, '');
    const spoilt = texts.map((one) => (one === read ? { ...one, result: without } : one));
    expect(findLinearization(model('append-kv'), spoilt, tight).verdict).toBe('not-linearizable');
  });
});

/** Returns the history as it was known when operation `at` returned. */
function knownAt(history: readonly Operation[], at: number | undefined): Operation[] {
  const until = history[at ?? -1]?.completed ?? -Infinity;
  return history
    .filter(({ invoked }) => invoked <= until)
    .map((operation) => ((operation.completed ?? 0) > until ? { ...operation, completed: null } : operation));
}

/**
 * Asserts that the order contains every completed operation, respects real time and produces every result.
 */
function expectProof(of: ConsistencyModel, history: readonly Operation[], order: readonly number[]): void {
  const returned = [...history.keys()].filter((at) => history[at]?.completed !== null);
  const placedAt = new Set(order);
  expect(returned.filter((at) => !placedAt.has(at))).toEqual([]);
  const placed = order.flatMap((at, place) => {
    const operation = history[at];
    return operation === undefined ? [] : [{ operation, at: place }];
  });
  expect(verifyWitnessOrder(of, placed)).toMatchObject({ verdict: 'linearizable' });
}

describe('the models', () => {
  it('have the expected names', () => {
    expect(MODEL_NAMES.join(' ')).toBe(
      'register cas-register mutex queue unordered-queue kv append-kv set counter list-append rw-register',
    );
  });

  it('start a register empty, or with the given initial value', () => {
    const read = [op('read', [1, 2], { result: 0 })];
    expect(verdict('cas-register', read)).toBe('not-linearizable');
    const begun = findModel('cas-register', 0);
    expect(begun && findLinearization(begun, read, patient).verdict).toBe('linearizable');
    expect(findModel('mutex', 0)).toBeUndefined();
  });

  it('distinguish a FIFO queue from an unordered one', () => {
    const calls = [
      op('enqueue', [1, 2], { value: 1 }),
      op('enqueue', [3, 4], { value: 2 }),
      op('dequeue', [5, 6], { result: 2 }),
    ];
    expect(verdict('queue', calls)).toBe('not-linearizable');
    expect(verdict('unordered-queue', calls)).toBe('linearizable');
    expect(verdict('unordered-queue', [...calls, op('dequeue', [7, 8], { result: 2 })])).toBe(
      'not-linearizable',
    );
    expect(verdict('unordered-queue', [...calls, op('dequeue', [7, 8], { result: null })])).toBe(
      'not-linearizable',
    );
  });

  it('do not let an unordered queue return an item after it was seen empty', () => {
    const emptied = [
      op('enqueue', [1, 2], { value: 1 }),
      op('dequeue', [3, null]),
      op('dequeue', [5, 6], { result: null }),
    ];
    expect(verdict('unordered-queue', emptied)).toBe('linearizable');
    expect(verdict('unordered-queue', [...emptied, op('dequeue', [7, 8], { result: 1 })])).toBe(
      'not-linearizable',
    );
  });

  it('allow only one holder of a lock at a time', () => {
    const good = [op('acquire', [1, 2]), op('release', [3, 4]), op('acquire', [5, 6])];
    const bad = [op('acquire', [1, 2]), op('acquire', [3, 4])];
    const perhaps = [op('acquire', [1, null]), op('acquire', [3, 4])];
    expect([verdict('mutex', good), verdict('mutex', bad), verdict('mutex', perhaps)]).toEqual([
      'linearizable',
      'not-linearizable',
      'linearizable',
    ]);
  });

  it('require a queue to be first in, first out', () => {
    const enqueued = [op('enqueue', [1, 2], { value: 1 }), op('enqueue', [3, 4], { value: 2 })];
    const dequeue = (result: Value): Operation => op('dequeue', [5, 6], { result });
    expect(verdict('queue', [...enqueued, dequeue(1)])).toBe('linearizable');
    expect(verdict('queue', [...enqueued, dequeue(2)])).toBe('not-linearizable');
    expect(verdict('queue', [...enqueued, dequeue(null)])).toBe('not-linearizable');
  });

  it('require a string to keep every append, in order', () => {
    const appended = [op('append', [1, 3], { value: 'a' }), op('append', [2, 4], { value: 'b' })];
    const read = (result: string): Operation => op('read', [5, 6], { result });
    expect(verdict('append-kv', [...appended, read('ba')])).toBe('linearizable');
    expect(verdict('append-kv', [...appended, read('b')])).toBe('not-linearizable');
  });

  it('require a compare-and-set to succeed if and only if the value matches', () => {
    const written = op('write', [1, 2], { value: 1 });
    const cas = (expected: Value, result: Value): Operation =>
      op('cas', [3, 4], { expected, value: 3, result });
    expect(verdict('cas-register', [written, cas(1, true), op('read', [5, 6], { result: 3 })])).toBe(
      'linearizable',
    );
    expect(verdict('cas-register', [written, cas(2, true)])).toBe('not-linearizable');
    expect(verdict('cas-register', [written, cas(1, false)])).toBe('not-linearizable');
  });
});
