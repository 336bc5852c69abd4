import { describe, expect, it } from 'vitest';
import {
  findMinimalContradiction,
  isSelfContained,
} from '../../../../src-main/checks/model/linearizability/contradiction.ts';
import {
  explainViolation,
  type Explanation,
} from '../../../../src-main/checks/model/linearizability/explain.ts';
import type { Model } from '../../../../src-main/checks/model/linearizability/model.ts';
import { findModel } from '../../../../src-main/checks/model/linearizability/models/index.ts';
import type { Operation, Value } from '../../../../src-main/checks/model/linearizability/operation.ts';
import { findLinearization } from '../../../../src-main/checks/model/linearizability/search.ts';
import { randomOf, soundHistory, spoiled, textHistory, type HistoryShape } from './generated.ts';

const patient = { isOver: () => false, cacheBytesMax: 256 * 1024 * 1024 };

function model(name: string): Model {
  const found = findModel(name);
  if (found === undefined) throw new Error(`no model ${name}`);
  return found;
}

/**
 * Creates an operation. `times` is `2-3` for a call at 2 and a return at 3, or `2-` if the operation never
 * returned.
 */
function op(process: string, call: string, times: string, fields: Partial<Operation> = {}): Operation {
  const [invoked, completed] = times.split('-').map((time) => (time === '' ? null : Number(time)));
  const result: Value | undefined = completed === null ? undefined : null;
  const id = `${process}/${invoked ?? 0}`;
  return { id, process, call, result, ...fields, invoked: invoked ?? 0, completed: completed ?? null };
}

function explained(name: string, history: readonly Operation[]): Explanation {
  const found = findLinearization(model(name), history, patient);
  expect(found.verdict).toBe('not-linearizable');
  return explainViolation(
    model(name),
    history,
    found,
    name.endsWith('kv') ? 'lamp' : undefined,
    (at) => `${at} s`,
  );
}

/**
 * Yields every subset of at most `sizeMax` operations, with each operation either in full or reduced to its
 * effect.
 */
function* subsets(
  of: Model,
  history: readonly Operation[],
  sizeMax: number,
  from = 0,
  taken: readonly Operation[] = [],
): Generator<readonly Operation[]> {
  if (taken.length > 0) yield taken;
  if (taken.length === sizeMax) return;
  for (let at = from; at < history.length; at++) {
    const operation = history[at];
    if (operation === undefined) continue;
    for (const one of new Set([operation, of.effectOf(operation)]))
      if (one !== undefined) yield* subsets(of, history, sizeMax, at + 1, [...taken, one]);
  }
}

const hasNoOrder = (of: Model, set: readonly Operation[]): boolean =>
  findLinearization(of, set, patient).verdict === 'not-linearizable';

describe('the explanation of a history without an order', () => {
  it('names no single origin of a sum, nor of what a transaction read in several places', () => {
    const sum = explained('counter', [
      op('c1', 'add', '1-2', { value: 1 }),
      op('c2', 'add', '3-4', { value: 2 }),
      op('c3', 'read', '5-6', { result: 2 }),
    ]);
    expect(sum.origin).toBeNull();
    expect(sum.text).toContain('and there the counter holds 3.\nA single copy');
    const write = (value: number): Partial<Operation> => ({
      steps: ['x', 'y'].map((key) => ({ call: 'write', key, value })),
    });
    const torn = explained('rw-register', [
      op('c1', 'txn', '1-3', write(1)),
      op('c2', 'txn', '2-4', write(2)),
      op('c3', 'txn', '5-6', { steps: ['x', 'y'].map((key, at) => ({ call: 'read', key, value: at + 1 })) }),
    ]);
    expect(torn.origin).toBeNull();
    expect(torn.text).toContain('under x and');
    expect(torn.text).not.toContain('is not empty');
  });

  it('is a stale read and the write that it missed, and says where the value was from', () => {
    const { contradiction, lastOrder, stuckAt, failsAt, origin, text } = explained('kv', [
      op('c1', 'write', '1-2', { value: 'on' }),
      op('c2', 'read', '3-4', { result: 'on' }),
      op('c1', 'write', '5-6', { value: 'off' }),
      op('c2', 'read', '7-8', { result: 'on' }),
      op('c3', 'write', '9-10', { value: 'on' }),
    ]);
    expect(contradiction.map((one) => one.text)).toEqual(['write off', 'read on']);
    expect(lastOrder).toEqual([{ id: 'c1/5', leaves: 'off' }]);
    expect([stuckAt, failsAt, origin?.id]).toEqual(['c2/7', 8, 'c1/1']);
    expect(text).toBe(
      [
        'No order of these 2 operations on key lamp gives what they gave, and 3 others make no difference:',
        '  write off (c1): called at 5 s, returned at 6 s [c1/5]',
        '  read on (c2): called at 7 s, returned at 8 s [c2/7]',
        'Until 8 s one order explains every answer: write off (c1); key lamp then holds off.',
        'Then read on (c2) returned, and no order is left: it was called after write off (c1) had returned, so it comes later in every order, and there key lamp does not hold on.',
        'What it read was from write on (c1) and had been replaced by then. A single copy of the data does not answer like this.',
      ].join('\n'),
    );
  });

  it('fails with the return that leaves no order, not with the one that looks odd', () => {
    // c3's read of 2 makes c4's later read of 1 impossible, which becomes apparent only when c4 returns.
    const { stuckAt, contradiction } = explained('kv', [
      op('c1', 'write', '1-2', { value: 1 }),
      op('c2', 'write', '3-20', { value: 2 }),
      op('c3', 'read', '4-9', { result: 2 }),
      op('c4', 'read', '10-12', { result: 1 }),
    ]);
    expect(stuckAt).toBe('c4/10');
    expect(contradiction.map(({ completed }) => completed)).toEqual([2, 20, 9, 12]);
  });

  it('says of a value that it came from nobody, or from somebody later', () => {
    const read = op('c1', 'read', '1-2', { result: 7 });
    expect(explained('kv', [read]).text).toContain('nobody had put 7 there by then');
    const later = explained('kv', [read, op('c2', 'write', '3-4', { value: 7 })]);
    expect(later.contradiction).toHaveLength(1);
    expect(later.text).toContain('That came only later, by write 7 (c2).');
  });

  it('names what each of two compare-and-sets takes away from the other', () => {
    const { possible, text } = explained('kv', [
      op('c1', 'write', '1-2', { value: 1 }),
      op('c2', 'cas', '3-6', { expected: 1, value: 2, result: true }),
      op('c3', 'cas', '4-7', { expected: 1, value: 3, result: true }),
    ]);
    expect(possible.toSorted()).toEqual(['1', '2']);
    expect(text).toContain('where that fits it, the others no longer fit');
  });

  it('of a lock names the last two who held it, not all who did before', () => {
    const turns = Array.from({ length: 6 }, (_, turn) => {
      const [from, next] = [10 * turn, 10 * turn + 10];
      // Each process waits for the lock while the previous holder releases it.
      return [
        op(`p${turn % 3}`, 'acquire', `${from}-${from + 4}`),
        op(`p${turn % 3}`, 'release', `${next + 1}-${next + 2}`),
      ];
    }).flat();
    const { contradiction } = explained('mutex', [...turns.slice(0, -1), op('p0', 'acquire', '62-63')]);
    expect(contradiction.map(({ id }) => id)).toEqual(['p2/50', 'p0/62']);
  });

  it('of a lock that others may give back keeps whatever was given back', () => {
    const { contradiction } = explained('mutex', [
      op('p1', 'acquire', '1-2'),
      op('p2', 'release', '3-4'),
      op('p2', 'release', '5-6'),
    ]);
    expect(contradiction.map(({ id }) => id)).toEqual(['p2/3', 'p2/5']);
  });

  it('of a set is the element that is missing, without those that are not', () => {
    const added = Array.from({ length: 20 }, (_, value) =>
      op(`c${value}`, 'add', `${value}-${value + 1}`, { value }),
    );
    const elements = Array.from({ length: 20 }, (_, value) => value).filter((value) => value !== 7);
    const { contradiction } = explained('set', [...added, op('c99', 'read', '30-31', { elements })]);
    expect(contradiction.map(({ text }) => text)).toEqual(['add 7', 'read none of these']);
  });

  it('of transactions is the append that a later read lost', () => {
    const append = (value: number) => [{ call: 'append', key: 'x', value } as const];
    const { contradiction } = explained('list-append', [
      op('c1', 'txn', '1-2', { steps: append(1) }),
      op('c2', 'txn', '3-4', { steps: append(2) }),
      op('c3', 'txn', '5-6', { steps: [{ call: 'read', key: 'x', list: [2] }] }),
    ]);
    expect(contradiction.map(({ text }) => text)).toEqual(['append 1 to x', 'read none of these from x']);
  });

  it('speaks of locks and queues as well', () => {
    const twice = explained('mutex', [op('1', 'acquire', '1-2'), op('2', 'acquire', '3-4')]);
    expect(twice.text).toContain('the mutex is held');
    const wrongOrder = explained('queue', [
      op('1', 'enqueue', '1-2', { value: 1 }),
      op('2', 'enqueue', '3-4', { value: 2 }),
      op('3', 'dequeue', '5-6', { result: 2 }),
    ]);
    expect(wrongOrder.contradiction).toHaveLength(3);
  });

  it('takes the parts of all others out of a long text', () => {
    const history = textHistory(150, 3, randomOf(3));
    const late = history.findLast(({ call, result }) => call === 'read' && String(result).length > 200);
    const cut = String(late?.result).split('x').slice(0, -10).join('x');
    const spoilt = history.map((one) => (one === late ? { ...one, result: cut } : one));
    const { contradiction } = explained('append-kv', spoilt);
    expect(contradiction.length).toBeLessThanOrEqual(3);
    expect(contradiction[0]?.text).toMatch(/^append x\d+y$/);
    expect(contradiction.map((one) => one.text)).toContain('read none of these');
  });

  it('leaves little of long histories whose values come again and again', () => {
    const random = randomOf(5);
    const shape: HistoryShape = { operations: 150, clients: 5, keys: 1, values: 5, open: 0.02 };
    const sizes: number[] = [];
    while (sizes.length < 40) {
      const history = spoiled(soundHistory(shape, random), random);
      const found = findLinearization(model('cas-register'), history, patient);
      if (found.verdict !== 'not-linearizable') continue;
      const few = findMinimalContradiction(model('cas-register'), history, found);
      expect(hasNoOrder(model('cas-register'), few)).toBe(true);
      sizes.push(few.length);
    }
    expect(Math.max(...sizes)).toBeLessThan(20);
    expect(sizes.toSorted((a, b) => a - b)[20]).toBeLessThanOrEqual(3);
  });
});

describe('the fewest operations that contradict each other', () => {
  const shape: HistoryShape = { operations: 7, clients: 3, keys: 1, values: 2, open: 0.1 };
  const cas = model('cas-register');

  it('are never found in a history that has an order, whatever is left out of it', () => {
    const random = randomOf(7);
    for (let round = 0; round < 40; round++) {
      const history = soundHistory(shape, random).sort((a, b) => a.invoked - b.invoked);
      for (const set of subsets(cas, history, 7))
        if (isSelfContained(cas, history, set)) expect(hasNoOrder(cas, set)).toBe(false);
    }
  });

  it('are as few as trying everything finds, at the moment at which the last order fails', () => {
    const random = randomOf(11);
    for (let round = 0; round < 80;) {
      const history = spoiled(soundHistory(shape, random), random).sort((a, b) => a.invoked - b.invoked);
      const found = findLinearization(cas, history, patient);
      if (found.verdict !== 'not-linearizable') continue;
      round++;
      const until = history[found.stuckAt ?? -1]?.completed ?? Infinity;
      const known = history
        .filter(({ invoked }) => invoked <= until)
        .map((one) => ((one.completed ?? 0) > until ? { ...one, completed: null } : one))
        .filter(({ call, completed }) => call !== 'read' || completed !== null);
      const { length } = findMinimalContradiction(cas, history, found);
      for (const set of subsets(cas, known, length - 1))
        if (isSelfContained(cas, known, set)) expect(hasNoOrder(cas, set)).toBe(false);
    }
  });
});
