import { describe, expect, it } from 'vitest';
import type { ConsistencyModel } from '../../../../src-main/checks/model/linearizability/model.ts';
import { findModel } from '../../../../src-main/checks/model/linearizability/models/index.ts';
import {
  groupBySharedRegisters,
  splitByRegister,
} from '../../../../src-main/checks/model/linearizability/models/rw-register.ts';
import type {
  Operation,
  TransactionStep,
} from '../../../../src-main/checks/model/linearizability/operation.ts';
import { findLinearization } from '../../../../src-main/checks/model/linearizability/search.ts';
import fc from '../../../support/fast-check.ts';
import { sized } from '../../../support/full-size.ts';

const BUDGET = { isOver: () => false, cacheBytesMax: 2 ** 26 };

function model(name: string): ConsistencyModel {
  const found = findModel(name);
  if (found === undefined) throw new Error(`no model ${name}`);
  return found;
}

/** Returns the verdict of the generic search, without the model's specialised algorithm. */
function searched({ search: _, ...plain }: ConsistencyModel, operations: readonly Operation[]): string {
  return findLinearization(plain, operations, BUDGET).verdict;
}

interface Drawn {
  readonly invoked: number;
  readonly lasts: number;
  readonly isOpen: boolean;
  readonly kind: number;
  readonly key: number;
  readonly spoiled: number;
}

/** Random overlapping calls, with the random choices that determine what each does. */
const drawn = fc.array(
  fc.record<Drawn>({
    invoked: fc.integer({ min: 0, max: 12 }),
    lasts: fc.integer({ min: 0, max: 6 }),
    isOpen: fc.integer({ min: 0, max: 9 }).map((n) => n === 0),
    kind: fc.integer({ min: 0, max: 5 }),
    key: fc.integer({ min: 0, max: 1 }),
    spoiled: fc.integer({ min: 0, max: 15 }),
  }),
  { minLength: 2, maxLength: 7 },
);

/**
 * Sorts calls by the midpoint of their intervals. Executing them in this order gives a linearizable history,
 * unless a result is corrupted.
 */
function inOrder(calls: readonly Drawn[]): readonly (Drawn & { readonly at: number })[] {
  return calls
    .map((call, at) => ({ ...call, at }))
    .toSorted((a, b) => a.invoked + a.lasts / 2 - (b.invoked + b.lasts / 2));
}

function timed({ at, invoked, lasts, isOpen }: Drawn & { readonly at: number }): Omit<Operation, 'call'> {
  const completed = isOpen ? null : invoked + lasts;
  return { id: `${at}`, process: `${at}`, invoked, completed, result: isOpen ? undefined : null };
}

function byKey(operations: readonly Operation[]): readonly (readonly Operation[])[] {
  const keys = new Set(operations.map(({ key }) => key));
  return [...keys].map((key) => operations.filter((operation) => operation.key === key));
}

describe('a grow-only set', () => {
  it('gets the same verdict from the one-pass check as from the generic search', async () => {
    const verdicts = new Set<string>();
    await fc.assert(
      fc.property(drawn, (calls) => {
        const held = new Set<number>();
        const operations = inOrder(calls).map((call): Operation => {
          const value = call.at % 4;
          if (call.kind < 3) {
            held.add(value);
            return { ...timed(call), call: 'add', value };
          }
          const elements = [...held].filter((element) => call.spoiled !== element);
          return { ...timed(call), call: 'read', elements };
        });
        const { verdict } = findLinearization(model('set'), operations, BUDGET);
        verdicts.add(verdict);
        expect(verdict).toBe(searched(model('set'), operations));
      }),
      { numRuns: sized(1_000, 3_000) },
    );
    expect(verdicts.size).toBe(2);
  });
});

describe('a counter', () => {
  it('gets the same verdict with the bounds check as from the generic search', async () => {
    const verdicts = new Set<string>();
    await fc.assert(
      fc.property(drawn, (calls) => {
        let total = 0;
        const operations = inOrder(calls).map((call): Operation => {
          const value = call.kind === 0 ? -2 : call.kind;
          if (call.kind >= 3)
            return { ...timed(call), call: 'read', result: total + (call.spoiled === 0 ? 1 : 0) };
          total += value;
          return { ...timed(call), call: 'add', value };
        });
        const { verdict } = findLinearization(model('counter'), operations, BUDGET);
        verdicts.add(verdict);
        expect(verdict).toBe(searched(model('counter'), operations));
      }),
      { numRuns: sized(1_000, 3_000) },
    );
    expect(verdicts.size).toBe(2);
  });
});

describe('transactions on lists', () => {
  it('get the same verdict from the one-pass check as from the generic search', async () => {
    const verdicts = new Set<string>();
    await fc.assert(
      fc.property(drawn, (calls) => {
        const lists: number[][] = [[], []];
        const operations = inOrder(calls).map((call): Operation => {
          const steps: TransactionStep[] = [];
          const touch = (key: number, isAppend: boolean, value: number): void => {
            const list = lists[key] ?? [];
            if (isAppend) {
              list.push(value);
              steps.push({ call: 'append', key: `k${key}`, value });
            } else {
              const read =
                call.spoiled === 1 ? list.slice(0, -1) : call.spoiled === 2 ? list.toReversed() : list;
              steps.push({ call: 'read', key: `k${key}`, list: [...read] });
            }
          };
          touch(call.key, call.kind % 2 === 0, 10 * call.at);
          if (call.kind > 1) touch(1 - call.key, call.kind < 4, 10 * call.at + 1);
          if (call.kind === 5) touch(call.key, true, 10 * call.at + 2);
          return { ...timed(call), call: 'txn', steps };
        });
        const { verdict } = findLinearization(model('list-append'), operations, BUDGET);
        verdicts.add(verdict);
        expect(verdict).toBe(searched(model('list-append'), operations));
      }),
      { numRuns: sized(1_500, 5_000) },
    );
    expect(verdicts.size).toBe(2);
  });
});

describe('transactions on registers', () => {
  it('are linearizable per register if they are as a whole, and keep their verdict when grouped by shared registers', async () => {
    const verdicts = new Set<string>();
    await fc.assert(
      fc.property(drawn, (calls) => {
        const registers: (number | null)[] = [null, null];
        const operations = inOrder(calls).map((call): Operation => {
          const steps: TransactionStep[] = [];
          const touch = (key: number, isWrite: boolean): void => {
            const value = isWrite ? call.at : call.spoiled === 0 ? 1 : (registers[key] ?? null);
            if (isWrite) registers[key] = value;
            steps.push({ call: isWrite ? 'write' : 'read', key: `k${key}`, value });
          };
          touch(call.key, call.kind % 2 === 0);
          if (call.kind > 1) touch(1 - call.key, call.kind < 4);
          return { ...timed(call), call: 'txn', steps };
        });
        const whole = searched(model('rw-register'), operations);
        verdicts.add(whole);
        const isJoined = byKey(groupBySharedRegisters(operations)).every(
          (group) => searched(model('rw-register'), group) === 'linearizable',
        );
        expect(isJoined).toBe(whole === 'linearizable');
        if (whole !== 'linearizable') return;
        for (const group of byKey(splitByRegister(operations)))
          expect(findLinearization(model('cas-register'), group, BUDGET).verdict).toBe('linearizable');
      }),
      { numRuns: sized(1_000, 3_000) },
    );
    expect(verdicts.size).toBe(2);
  });
});
