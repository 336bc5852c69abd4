/** Tests the operation format of etcd's robustness tests, using synthetic samples. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { openHistory, readHistory } from '../../../../src-main/checks/histories/read-history.ts';
import { ExchangeFolder, withTrace } from '../../exchange/exchange-helpers.ts';
import { checkFileAndTrace } from './check-file-and-trace.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

interface Done {
  readonly client?: number;
  /** The call and return times. */
  readonly at: readonly [number, number];
  readonly input: object;
  readonly output: object;
}

const put = (Key: string, Value: string, LeaseID = 0) => ({
  Type: 'put-operation',
  Range: { Start: '', End: '', Limit: 0 },
  Put: { Key, Value: { Value }, LeaseID },
  Delete: { Key: '' },
});
const txn = (...steps: readonly object[]) => ({
  Type: 'txn',
  Txn: { Conditions: null, OperationsOnSuccess: steps, OperationsOnFailure: null },
});
const range = (Start: string, End = '', Revision = 0) => ({
  Type: 'range',
  Range: { Start, End, Limit: 0, Revision },
});
const done = (Revision: number, results = 1) => ({
  Txn: {
    Failure: false,
    Results: Array.from({ length: results }, () => ({ KVs: null, Count: 0, Deleted: 0 })),
  },
  Revision,
});
const found = (Revision: number, pairs: Readonly<Record<string, string>>) => ({
  Range: {
    KVs: Object.entries(pairs).map(([Key, Value]) => ({ Key, Value: { Value }, ModRevision: 2, Version: 1 })),
    Count: Object.keys(pairs).length,
  },
  Revision,
});

/** Formats operations as etcd's tests do: a sequence of multi-line JSON objects. */
function text(operations: readonly Done[]): string {
  return operations
    .map(({ client = 1, at: [Call, Return], input, output }) =>
      JSON.stringify({ ClientId: client, Input: input, Call, Output: output, Return }, undefined, 2),
    )
    .join('\n');
}

const judged = (...operations: readonly Done[]) =>
  checkFileAndTrace(folder, folder.write('json', text(operations)));

describe('operations from etcd’s robustness tests', () => {
  const write = { at: [10, 20], input: txn(put('a', '5')), output: done(2) } as const;

  it('are ordered by their timestamps, not by their lines', async () => {
    const read = { client: 2, input: range('a'), output: found(1, {}) };
    expect(await judged({ ...read, at: [15, 40] }, write)).toMatchObject({ verdict: 'linearizable' });
    expect(await judged({ ...read, at: [30, 40] }, write)).toMatchObject({
      verdict: 'not-linearizable',
      few: ['write "5"', 'read nothing'],
    });
  });

  it('can read a range of keys atomically, including absent keys', async () => {
    const both = {
      client: 1,
      at: [10, 20],
      input: txn(put('k1', '1'), put('k2', '2')),
      output: done(2, 2),
    } as const;
    const all = (pairs: Readonly<Record<string, string>>): Done => ({
      client: 2,
      at: [15, 30],
      input: range('k', 'l'),
      output: found(2, pairs),
    });
    expect(await judged(both, all({ k1: '1', k2: '2' }))).toMatchObject({ verdict: 'linearizable' });
    expect(await judged(both, all({}))).toMatchObject({ verdict: 'linearizable' });
    expect(await judged(both, all({ k2: '2' }))).toMatchObject({ verdict: 'not-linearizable' });
  });

  it('treat a successful condition as a read of the key', async () => {
    const swap = (revision: number): Done => ({
      client: 2,
      at: [50, 60],
      output: done(4),
      input: {
        Type: 'txn',
        Txn: { Conditions: [{ Key: 'a', ExpectedRevision: revision }], OperationsOnSuccess: [put('a', '7')] },
      },
    });
    const second = { at: [30, 40], input: txn(put('a', '6')), output: done(3) } as const;
    expect(await judged(write, second, swap(3))).toMatchObject({ verdict: 'linearizable' });
    expect(await judged(write, second, swap(2))).toMatchObject({ verdict: 'not-linearizable' });
    expect(await judged(write, swap(0))).toMatchObject({ verdict: 'not-linearizable' });
  });

  it.each([
    ['7587862072907104257', 'linearizable'],
    ['7587862072907104258', 'not-linearizable'],
  ])('tell 64-bit lease ids apart if lease %s is revoked', async (id, verdict) => {
    const history = text([
      { at: [10, 20], input: txn(put('a', '6', JSON.rawJSON('7587862072907104257'))), output: done(2) },
      {
        at: [30, 40],
        input: { Type: 'leaseRevoke', LeaseRevoke: { LeaseID: JSON.rawJSON(id) } },
        output: {},
      },
      { at: [50, 60], input: range('a'), output: found(3, {}) },
    ]);
    expect(await checkFileAndTrace(folder, folder.write('json', history))).toMatchObject({ verdict });
  });

  it('report no false violation for a lost reply, a revoked lease or a read at an old revision', async () => {
    const lost = {
      client: 3,
      at: [30, 40],
      input: txn(put('a', '6')),
      output: { Error: 'timed out' },
    } as const;
    const read = (value: string, from: number): Done => ({
      client: 2,
      at: [from, from + 5],
      input: range('a'),
      output: found(2, { a: value }),
    });
    expect(await judged(write, lost, read('5', 50), read('6', 60))).toMatchObject({
      verdict: 'linearizable',
    });
    expect(await judged(write, lost, read('6', 50), read('5', 60))).toMatchObject({
      verdict: 'not-linearizable',
    });

    const leased = { at: [30, 40], input: txn(put('a', '6', 77)), output: done(3) } as const;
    const revoked = {
      at: [50, 60],
      input: { Type: 'leaseRevoke', LeaseRevoke: { LeaseID: 77 } },
      output: {},
    } as const;
    const gone = { client: 2, at: [70, 80], input: range('a'), output: found(4, {}) } as const;
    expect(await judged(write, leased, revoked, gone)).toMatchObject({ verdict: 'linearizable' });
    expect(await judged(write, leased, gone)).toMatchObject({ verdict: 'not-linearizable' });

    const old = { client: 2, at: [50, 60], input: range('a', '', 1), output: found(3, {}) } as const;
    expect(await judged(write, old)).toMatchObject({ verdict: 'linearizable' });
  });

  it('match long values by the hash that etcd stores for them', async () => {
    const long = 'a value of more than twenty bytes';
    const read = { client: 2, at: [30, 40], input: range('a') } as const;
    const hashed = (Hash: number) => ({
      Range: { KVs: [{ Key: 'a', Value: { Hash } }], Count: 1 },
      Revision: 2,
    });
    const before = { ...write, input: txn(put('a', long)) };
    expect(await judged(before, { ...read, output: hashed(0x28c89e98) })).toMatchObject({
      verdict: 'linearizable',
    });
  });

  it('are merged from per-client files, and a single incomplete file is rejected', () => {
    const report = path.join(folder.path, 'report');
    const read = { client: 2, at: [30, 40], input: range('a'), output: found(2, { a: '5' }) } as const;
    for (const [name, operation] of [
      ['client-1', write],
      ['client-2', read],
    ] as const) {
      mkdirSync(path.join(report, name), { recursive: true });
      writeFileSync(path.join(report, name, 'operations.json'), text([operation]));
    }
    const { calls, taken } = openHistory(report);
    expect(calls.map(({ id }) => id)).toEqual(['client-1, line 1', 'client-2, line 1']);
    expect(taken).toMatch(/^Using .*client-1.operations\.json and the files of the other clients\.$/);
    expect(openHistory(path.join(report, 'client-2', 'operations.json')).calls).toEqual(calls);
    expect(() => readHistory(folder.write('json', text([read])))).toThrow(
      /line 1: the operation reads 5 from a, but no operation in this file wrote that value.* specify the folder/,
    );
  });

  it('are rejected with the name of the invalid field', () => {
    const wrong = folder.write('json', text([{ ...write, input: { Type: 'range', Range: { Start: 7 } } }]));
    expect(() => readHistory(wrong)).toThrow(
      /line 1: Input\.Range\.Start does not match the format of etcd’s robustness tests/,
    );
    const backwards = folder.write('json', text([{ ...write, at: [20, 10] }]));
    expect(() => readHistory(backwards)).toThrow(
      /line 1: the operation returns at 10 ns, before it was called at 20 ns/,
    );
  });

  it('are imported with the keys that they read and write', async () => {
    const { out } = await folder.imported(folder.write('json', text([write])));
    const { operations } = withTrace(out, (trace) =>
      trace.query('operations', { fromNs: 0, toNs: 1e12, limit: 9 }),
    );
    expect(operations).toMatchObject([{ call: 'put', key: 'a', value: '5', outcome: 'ok' }]);
  });
});
