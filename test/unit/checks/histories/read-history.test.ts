import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { convertCallsToModelOperations } from '../../../../src-main/checks/histories/interpret.ts';
import { readHistory, type HistoryFormat } from '../../../../src-main/checks/histories/read-history.ts';
import { explainViolation } from '../../../../src-main/checks/model/linearizability/explain.ts';
import { findModel } from '../../../../src-main/checks/model/linearizability/models/index.ts';
import type { Operation } from '../../../../src-main/checks/model/linearizability/operation.ts';
import { findLinearization } from '../../../../src-main/checks/model/linearizability/search.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'histories-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function read(text: string, format: HistoryFormat = 'edn', model = 'cas-register'): readonly Operation[] {
  const file = path.join(folder, 'history');
  writeFileSync(file, text);
  return convertCallsToModelOperations(readHistory(file, format), { model }).operations;
}

function verdictOf(operations: readonly Operation[], name = 'cas-register'): string | undefined {
  const model = findModel(name);
  return (
    model && findLinearization(model, operations, { isOver: () => false, cacheBytesMax: 2 ** 24 }).verdict
  );
}

const log = (...lines: string[]): string => lines.map((line) => `INFO  jepsen.util - ${line}`).join('\n');

describe('an external history', () => {
  it('from a Jepsen log leaves unknown outcomes open and keeps a cas that found a mismatch', () => {
    const operations = read(
      log(
        '0 :invoke :write 1',
        '1 :invoke :cas [1 2]',
        '2 :invoke :read nil',
        '1 :fail :cas [1 2] :precondition-failed',
        '2 :fail :read :timed-out',
        '0 :info :write :timed-out',
        '3 :invoke :read nil',
        '3 :ok :read 1',
      ),
      'jepsen',
    );
    expect(operations.map(({ call, result, completed }) => [call, result, completed])).toEqual([
      ['write', undefined, null],
      ['cas', false, 4],
      ['read', 1, 8],
    ]);
  });

  it('from a newer Jepsen is read with the thread prefix of its log, or without a prefix from history.txt', () => {
    const ops = ['2\t:invoke\t:write\t7', '2\t:ok\t:write\t7'];
    const thread = 'INFO [2026-03-01 09:00:00,125] jepsen worker 2 - jepsen.util';
    const nemesis = [
      'INFO [2026-03-01 09:00:00,130] jepsen nemesis - jepsen.util :nemesis\t:info\t:start\tnil',
      'INFO [2026-03-01 09:00:01,002] jepsen test runner - jepsen.core Run complete',
    ];
    const logged = read([...ops.map((op) => `${thread} ${op}`), ...nemesis].join('\n'), 'jepsen');
    expect(logged).toMatchObject([{ process: '2', call: 'write', value: 7, invoked: 1, completed: 2 }]);
    expect(read([...ops, ':nemesis\t:info\t:start\tnil'].join('\n'), 'jepsen')).toEqual(logged);
  });

  it('treats a failed cas as never executed unless its error indicates a mismatch', () => {
    const verdict = (error: string) =>
      verdictOf(
        read(
          log('0 :invoke :write 1', '0 :ok :write 1', '1 :invoke :cas [1 2]', `1 :fail :cas [1 2] ${error}`),
          'jepsen',
        ),
      );
    expect(verdict(':connection-refused')).toBe('linearizable');
    expect(verdict('Connection was "refused" by [n1')).toBe('linearizable');
    for (const reason of [
      'FAILED_PRECONDITION: etcdserver: not leader',
      '"rpc error: cluster ID mismatch"',
      '"n2 holds no lease"',
    ])
      expect(verdict(reason), reason).toBe('linearizable');
    for (const reason of [
      '[:precondition-failed "it is 3"]',
      '"Compare failed ([1 != 3])"',
      String.raw`"k holds \"3\", not \"1\""`,
      '"compared unequal"',
    ])
      expect(verdict(reason), reason).toBe('not-linearizable');
  });

  it('with several registers is checked per register', () => {
    const ops = (...values: string[]) =>
      values.flatMap((value, at) => [
        `${at} :invoke :${value.replace(/(?<=read \[\d) \d/, ' nil')}`,
        `${at} :ok :${value}`,
      ]);
    const keysOf = (operations: readonly Operation[]) => operations.map(({ key, value }) => [key, value]);
    const sound = read(log(...ops('write [0 1]', 'write [1 2]', 'cas [0 [1 3]]', 'read [1 2]')), 'jepsen');
    expect(keysOf(sound)).toEqual([
      ['0', 1],
      ['1', 2],
      ['0', 3],
      ['1', undefined],
    ]);
    // A pair can be a plain value of a single register, not a key and a value. The parser can tell, because
    // the reads then specify no key.
    const pairs = read(log(...ops('write [0 1]'), '7 :invoke :read nil', '7 :ok :read [0 1]'), 'jepsen');
    expect(keysOf(pairs)).toEqual([
      [undefined, '[0 1]'],
      [undefined, undefined],
    ]);
    expect(verdictOf(pairs)).toBe('linearizable');
    expect(keysOf(read('{:process 0, :type :invoke, :f :write, :key "x", :value 1}'))).toEqual([['x', 1]]);
  });

  it('treats :fail as having no effect, even if its error is a timeout', () => {
    const write = '{:process 0, :f :write, :value 1, ';
    expect(read(`${write} :type :invoke}\n${write} :type :fail, :error :timeout}`)).toEqual([]);
  });

  it('may use -1 for an unknown time', () => {
    const op = (type: string) => `{:process 0, :type :${type}, :f :write, :value 7, :time -1}`;
    expect(read(`${op('invoke')}\n${op('ok')}`)).toHaveLength(1);
  });

  it('may contain maps that span several lines', () => {
    const text =
      '[{:process 0, :type :invoke,\n  :f :write ; the first\n  :value 7}\n {:process 0, :type :ok, :f :write}]';
    expect(read(text)).toMatchObject([{ id: 'line 1', call: 'write', value: 7, completed: 4 }]);
  });

  it('may be on a single line, and its operations still get unique ids', () => {
    const op = (process: number, type: string, value: number) =>
      `{:process ${process}, :type :${type}, :f :${value < 0 ? 'read' : 'write'}, :value ${value < 0 ? 'nil' : value}}`;
    const wrong = '{:process 2, :type :ok, :f :read, :value 9}';
    const operations = read(
      `[${[op(0, 'invoke', 1), op(0, 'ok', 1), op(1, 'invoke', 2), op(1, 'ok', 2), op(2, 'invoke', -1), wrong].join(' ')}]`,
    );
    expect(operations.map(({ id }) => id)).toEqual(['line 1', 'line 1 (2)', 'line 1 (3)']);
    const model = findModel('cas-register');
    if (model === undefined) throw new Error('no model');
    const found = findLinearization(model, operations, { isOver: () => false, cacheBytesMax: 2 ** 24 });
    expect(found.verdict).toBe('not-linearizable');
    expect(explainViolation(model, operations, found, undefined).contradiction.map(({ id }) => id)).toContain(
      'line 1 (3)',
    );
  });

  it.each([
    ['edn', '; nothing', /contains no client operations/],
    ['jepsen', 'INFO jepsen.util - :nemesis :info :start nil', /contains only nemesis operations/],
    ['jepsen', 'Everything looks good!', /contains no client operations/],
    ['edn', '{:process :nemesis, :type :info, :f :kill, :value nil}', /contains only nemesis operations/],
  ] as const)('without client operations is rejected: %s %s', (format, text, error) => {
    expect(() => read(text, format)).toThrow(error);
  });

  it.each([
    ['3 :okay :cas [1 2]', /line 3: the line starts like an operation but is not a valid one/],
    ['3 ok :cas [1 2]', /line 3: the line starts like an operation but is not a valid one/],
    ['3 :ok', /line 3: the line starts like an operation but is not a valid one/],
    ['3 :ok :cas [1 2', /line 3: invalid EDN at column \d+: the closing ] is missing/],
    ['4 :ok :read', /line 3: the read completed without a value/],
  ])('from a Jepsen log is rejected if it has the line %s', (line, refusal) => {
    const calls = log('3 :invoke :cas [1 2]', '4 :invoke :read nil', line);
    expect(() => read(calls, 'jepsen')).toThrow(refusal);
  });

  const invoke = '{:process 4, :type :invoke, :f :write, :value 1, :time 50}';
  const ok = '{:process 4, :type :ok, :f :write, :value 1, :time 60}';
  it.each([
    ['a completion without a call', ok, /line 1: process 4 completes a call that it never started/],
    [
      'two completions',
      `${invoke}\n${ok}\n${ok}`,
      /line 3: process 4 completes a call that already completed on line 2/,
    ],
    [
      'two calls at once',
      `${invoke}\n${invoke}`,
      /line 2: process 4 starts a call while its call from line 1/,
    ],
    [
      'a completion before its call',
      `${invoke}\n${ok.replace('60', '40')}`,
      /line 2: the time of process 4 goes backwards, from 50 ns on line 1 to 40 ns/,
    ],
    [
      'a call before the previous completion',
      `${invoke}\n${ok}\n${invoke}`,
      /line 3: the time of process 4 goes backwards, from 60 ns on line 2 to 50 ns/,
    ],
    ['an unclosed map', `${invoke}\n{:process 4`, /line 2: invalid EDN: the closing } is missing/],
    ['an invalid map on two lines', '{:process 0,\n :type :invoked, :f :read}', /line 1: :type must be/],
  ])('is rejected with the line number for %s', (_what, text, refusal) => {
    expect(() => read(text)).toThrow(refusal);
  });
});
