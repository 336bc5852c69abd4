import { describe, expect, it } from 'vitest';
import {
  findMinimalContradiction,
  isClosedUnderWriteDependencies,
} from '../../../../src-main/checks/model/linearizability/contradiction.ts';
import {
  explainViolation,
  type ViolationExplanation,
} from '../../../../src-main/checks/model/linearizability/explain.ts';
import type { ConsistencyModel } from '../../../../src-main/checks/model/linearizability/model.ts';
import { findModel } from '../../../../src-main/checks/model/linearizability/models/index.ts';
import type { Operation, Value } from '../../../../src-main/checks/model/linearizability/operation.ts';
import { findLinearization } from '../../../../src-main/checks/model/linearizability/search.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';
import { sized } from '../../../support/full-size.ts';
import { linearizableHistory, corruptHistory, textHistory, type HistoryShape } from './generated.ts';

const patient = { isOver: () => false, cacheBytesMax: 256 * 1024 * 1024 };

function model(name: string): ConsistencyModel {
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

function explained(name: string, history: readonly Operation[]): ViolationExplanation {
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
 * Yields every subset of at most `sizeMax` operations. Each operation appears either unchanged or with only
 * its effect, so that its result is not checked.
 */
function* subsets(
  of: ConsistencyModel,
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

const hasNoOrder = (of: ConsistencyModel, set: readonly Operation[]): boolean =>
  findLinearization(of, set, patient).verdict === 'not-linearizable';

describe('the explanation of a non-linearizable history', () => {
  it('names no single origin for a sum or for a transaction that read several keys', () => {
    const sum = explained('counter', [
      op('c1', 'add', '1-2', { value: 1 }),
      op('c2', 'add', '3-4', { value: 2 }),
      op('c3', 'read', '5-6', { result: 2 }),
    ]);
    expect(sum.origin).toBeNull();
    expect(sum.text).toContain('and at that point the counter holds 3.\nA single copy');
    const write = (value: number): Partial<Operation> => ({
      steps: ['x', 'y'].map((key) => ({ call: 'write', key, value })),
    });
    const torn = explained('rw-register', [
      op('c1', 'txn', '1-3', write(1)),
      op('c2', 'txn', '2-4', write(2)),
      op('c3', 'txn', '5-6', { steps: ['x', 'y'].map((key, at) => ({ call: 'read', key, value: at + 1 })) }),
    ]);
    expect(torn.origin).toBeNull();
    expect(torn.text).toContain('at key x and');
    expect(torn.text).not.toContain('is not empty');
  });

  it('consists of a stale read and the write that it missed, and names the origin of the value', () => {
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
        'No sequential order of these 2 operations on key lamp explains their results (3 other operations are irrelevant):',
        '  write off (c1): called at 5 s, returned at 6 s [c1/5]',
        '  read on (c2): called at 7 s, returned at 8 s [c2/7]',
        'Until 8 s, this order explains every result: write off (c1); key lamp then holds off.',
        'Then read on (c2) returned, which rules out every order: it was called after write off (c1) had returned, so it must come later, and at that point key lamp does not hold on.',
        'The value it read came from write on (c1) and had already been overwritten. A single copy of the data could not return these results.',
      ].join('\n'),
    );
  });

  it('blames the return that rules out the last order, not the one that looks suspicious', () => {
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

  it('reports that a value was never written, or was written only later', () => {
    const read = op('c1', 'read', '1-2', { result: 7 });
    expect(explained('kv', [read]).text).toContain('no operation had written 7 by then');
    const later = explained('kv', [read, op('c2', 'write', '3-4', { value: 7 })]);
    expect(later.contradiction).toHaveLength(1);
    expect(later.text).toContain('That value was written only later, by write 7 (c2).');
  });

  it('shows that two compare-and-sets exclude each other', () => {
    const { possible, text } = explained('kv', [
      op('c1', 'write', '1-2', { value: 1 }),
      op('c2', 'cas', '3-6', { expected: 1, value: 2, result: true }),
      op('c3', 'cas', '4-7', { expected: 1, value: 3, result: true }),
    ]);
    expect(possible.toSorted()).toEqual(['1', '2']);
    expect(text).toContain('in the orders where its result is possible, another result is not');
  });

  it('for a lock names only the last two holders', () => {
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

  it('for a lock that other processes can release keeps the releases', () => {
    const { contradiction } = explained('mutex', [
      op('p1', 'acquire', '1-2'),
      op('p2', 'release', '3-4'),
      op('p2', 'release', '5-6'),
    ]);
    expect(contradiction.map(({ id }) => id)).toEqual(['p2/3', 'p2/5']);
  });

  it('for a set names only the missing element', () => {
    const added = Array.from({ length: 20 }, (_, value) =>
      op(`c${value}`, 'add', `${value}-${value + 1}`, { value }),
    );
    const elements = Array.from({ length: 20 }, (_, value) => value).filter((value) => value !== 7);
    const { contradiction } = explained('set', [...added, op('c99', 'read', '30-31', { elements })]);
    expect(contradiction.map(({ text }) => text)).toEqual(['add 7', 'read none of these']);
  });

  it('for transactions names the append that a later read missed', () => {
    const append = (value: number) => [{ call: 'append', key: 'x', value } as const];
    const { contradiction } = explained('list-append', [
      op('c1', 'txn', '1-2', { steps: append(1) }),
      op('c2', 'txn', '3-4', { steps: append(2) }),
      op('c3', 'txn', '5-6', { steps: [{ call: 'read', key: 'x', list: [2] }] }),
    ]);
    expect(contradiction.map(({ text }) => text)).toEqual(['append 1 to x', 'read none of these from x']);
  });

  it('also covers locks and queues', () => {
    const twice = explained('mutex', [op('1', 'acquire', '1-2'), op('2', 'acquire', '3-4')]);
    expect(twice.text).toContain('the mutex is held');
    const wrongOrder = explained('queue', [
      op('1', 'enqueue', '1-2', { value: 1 }),
      op('2', 'enqueue', '3-4', { value: 2 }),
      op('3', 'dequeue', '5-6', { result: 2 }),
    ]);
    expect(wrongOrder.contradiction).toHaveLength(3);
  });

  it('omits the irrelevant parts of a long string', () => {
    const history = textHistory(150, 3, createSeededRandom(3));
    const late = history.findLast(({ call, result }) => call === 'read' && String(result).length > 200);
    const cut = String(late?.result).split('x').slice(0, -10).join('x');
    const spoilt = history.map((one) => (one === late ? { ...one, result: cut } : one));
    const { contradiction } = explained('append-kv', spoilt);
    expect(contradiction.length).toBeLessThanOrEqual(3);
    expect(contradiction[0]?.text).toMatch(/^append x\d+y$/);
    expect(contradiction.map((one) => one.text)).toContain('read none of these');
  });

  it('stays small for long histories with repeated values', () => {
    const random = createSeededRandom(5);
    const shape: HistoryShape = { operations: 150, clients: 5, keys: 1, values: 5, open: 0.02 };
    const sizes: number[] = [];
    while (sizes.length < sized(14, 40)) {
      const history = corruptHistory(linearizableHistory(shape, random), random);
      const found = findLinearization(model('cas-register'), history, patient);
      if (found.verdict !== 'not-linearizable') continue;
      const few = findMinimalContradiction(model('cas-register'), history, found);
      expect(hasNoOrder(model('cas-register'), few)).toBe(true);
      sizes.push(few.length);
    }
    expect(Math.max(...sizes)).toBeLessThan(20);
    expect(sizes.toSorted((a, b) => a - b)[sizes.length / 2]).toBeLessThanOrEqual(3);
  });
});

describe('a minimal contradiction', () => {
  const shape: HistoryShape = { operations: 7, clients: 3, keys: 1, values: 2, open: 0.1 };
  const cas = model('cas-register');

  it('is never found in any self-contained subset of a linearizable history', () => {
    const random = createSeededRandom(7);
    for (let round = 0; round < 40; round++) {
      const history = linearizableHistory(shape, random).sort((a, b) => a.invoked - b.invoked);
      for (const set of subsets(cas, history, 7))
        if (isClosedUnderWriteDependencies(cas, history, set)) expect(hasNoOrder(cas, set)).toBe(false);
    }
  });

  it('is as small as exhaustive search finds, at the time when the last order fails', () => {
    const random = createSeededRandom(11);
    for (let round = 0; round < 80;) {
      const history = corruptHistory(linearizableHistory(shape, random), random).sort(
        (a, b) => a.invoked - b.invoked,
      );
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
        if (isClosedUnderWriteDependencies(cas, known, set)) expect(hasNoOrder(cas, set)).toBe(false);
    }
  });
});
