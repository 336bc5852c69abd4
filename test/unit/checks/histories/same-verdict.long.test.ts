import { afterAll, describe, expect, it } from 'vitest';
import type { ModelOptions } from '../../../../src-main/checks/histories/interpret.ts';
import { checkHistoryLinearizability } from '../../../../src-main/checks/histories/check-history.ts';
import { DEFAULT_SEARCH_LIMITS } from '../../../../src-main/checks/judge/judge.ts';
import { readHistory } from '../../../../src-main/checks/histories/read-history.ts';
import type { LinearizabilityVerdict } from '../../../../src-main/checks/model/verdict.ts';
import { checkTrace } from '../../../../src-main/checks/trace/check-trace.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { downgradeTables } from '../../../support/downgrade-tables.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { checkFileAndTrace, type HistoryResult } from './check-file-and-trace.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

function judged(text: string, asked: ModelOptions = {}): Promise<HistoryResult> {
  return checkFileAndTrace(folder, folder.write(text.startsWith('{') ? 'edn' : 'txt', text), asked);
}

/**
 * Builds an EDN history of sequential calls. Write `add 3`, or `read nil -> [3]` if the result differs from
 * the argument.
 */
function edn(...calls: readonly string[]): string {
  return calls
    .flatMap((call, process) => {
      const [, f = '', asked = '', gave = asked] = /^(\S+) (.*?)(?: -> (.*))?$/.exec(call) ?? [];
      const op = (type: string, value: string): string =>
        `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`;
      return [op('invoke', asked), op('ok', gave)];
    })
    .join('\n');
}

describe('a history and its imported trace', () => {
  it.each([
    ['a set read in full', ['add 3', 'add 5', 'read nil -> #{5 3}'], 'linearizable', 'set'],
    ['a set that lost an element', ['add 3', 'add 5', 'read nil -> [5]'], 'not-linearizable', 'set'],
    ['a set that returned an element twice', ['add 3', 'read nil -> [3 3]'], 'not-linearizable', 'set'],
    ['sets with keys', ['add [1 3]', 'add [2 5]', 'read [2 nil] -> [2 [5]]'], 'linearizable', 'set'],
    ['a counter', ['add 3', 'add -1', 'read nil -> 2'], 'linearizable', 'counter'],
    ['a counter that is initially absent', ['read nil', 'add 3', 'read nil -> 3'], 'linearizable', 'counter'],
    ['a counter that disappeared', ['add 3', 'read nil -> 3', 'read nil'], 'not-linearizable', 'counter'],
    ['a counter that lost an increment', ['add 3', 'add 4', 'read nil -> 3'], 'not-linearizable', 'counter'],
    ['a lock', ['acquire nil', 'release nil', 'lock nil'], 'linearizable', 'mutex'],
    ['a lock with two holders', ['acquire nil', 'acquire nil'], 'not-linearizable', 'mutex'],
    ['a queue', ['enqueue 1', 'enqueue 2', 'dequeue nil -> 1'], 'linearizable', 'queue'],
    [
      'a queue that returned one item twice',
      ['enqueue 1', 'dequeue nil -> 1', 'dequeue nil -> 1'],
      'not-linearizable',
      'queue',
    ],
    [
      'texts',
      ['append ["k" "ab"]', 'append ["k" "c"]', 'read ["k" nil] -> ["k" "abc"]'],
      'linearizable',
      'append-kv',
    ],
    [
      'registers with keys',
      ['write [7 1]', 'write [8 2]', 'read [7 nil] -> [7 1]', 'delete [7 nil]', 'read [7 nil]'],
      'linearizable',
      'kv',
    ],
    ['a register of pairs', ['write [7 1]', 'read nil -> [7 1]'], 'linearizable', 'cas-register'],
    ['empty transactions', ['txn []', 'txn []'], 'linearizable', 'rw-register'],
    [
      'a lost append',
      ['txn [[:append 4 1]]', 'txn [[:append 4 2]]', 'txn [[:r 4 nil]] -> [[:r 4 [2]]]'],
      'not-linearizable',
      'list-append',
    ],
    [
      'transactions on lists',
      ['txn [[:append 4 1] [:append 5 1]]', 'txn [[:r 4 nil] [:r 5 nil]] -> [[:r 4 [1]] [:r 5 [1]]]'],
      'linearizable',
      'list-append',
    ],
    [
      'a non-atomic transaction',
      [
        'txn [[:w :a 1] [:w :b 1]]',
        'txn [[:w :a 2] [:w :b 2]]',
        'txn [[:r :a nil] [:r :b nil]] -> [[:r :a 2] [:r :b 1]]',
      ],
      'not-linearizable',
      'rw-register',
    ],
    [
      'two steps instead of a key and a value',
      ['write [[:w 6 1] [:w 5 1]]', 'read [[:r 6 nil] [:r 5 nil]] -> [[:r 6 1] [:r 5 1]]'],
      'linearizable',
      'rw-register',
    ],
    [
      'a map in a different order',
      ['write {:a 1, "b" #{2 3}}', 'read nil -> {"b" #{3 2}, :a 1}'],
      'linearizable',
      'cas-register',
    ],
    ['a set read back as a list', ['write #{1 2}', 'read nil -> [1 2]'], 'not-linearizable', 'cas-register'],
    ['a number read back as a string', ['write 1', 'read nil -> "1"'], 'not-linearizable', 'cas-register'],
    [
      'a number above 2^53',
      ['write 9007199254740993', 'read nil -> 9007199254740992'],
      'not-linearizable',
      'cas-register',
    ],
  ] as const)('get the same verdict: %s', async (_what, calls, verdict, model) => {
    expect(await judged(edn(...calls))).toMatchObject({ verdict, model });
  });

  it.each([
    [['write 1', 'merge 2'], 'calls merge, which no model supports'],
    [['write 1', 'acquire nil'], 'calls acquire, which no model supports together with the earlier calls'],
    [['txn [[:w 1 2]]', 'txn [[:inc 1 1]]'], 'has the step inc, which no model supports'],
    [
      ['txn [[:w 1 2]]', 'txn [[:append 1 1]]'],
      'mixes registers and lists in one history, which no model supports',
    ],
    [
      ['add 1', 'read nil -> 1', 'read nil -> [1]'],
      'reads a number while other operations read a set, and no model supports both',
    ],
  ])('are unknown and name the operation if no model fits: %s', async (calls, reason) => {
    expect(await judged(edn(...calls))).toMatchObject({ verdict: 'unknown', model: null, reason });
  });

  it('are unknown for a counter whose sum would be rounded, but not for a large read alone', async () => {
    const reads = ['read nil -> 0', 'add 9007199254740991', 'add 2', 'read nil -> 9007199254740993'];
    expect(await judged(edn(...reads))).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('less than 2^53'),
    });
    expect((await judged(edn('add 2', 'read nil -> 9007199254740993'))).verdict).toBe('not-linearizable');
  });

  it('include the calls of a process with a 64-bit number', async () => {
    const history = edn('write 1', 'read nil -> 2').replaceAll(':process 1', ':process 9007199254740993');
    expect((await judged(history)).verdict).toBe('not-linearizable');
  });

  it('are unknown for a queue that is valid only if it is unordered', async () => {
    const { verdict, reason } = await judged(edn('enqueue 1', 'enqueue 2', 'dequeue nil -> 2'));
    expect(verdict).toBe('unknown');
    expect(reason).toContain('specify the model, queue or unordered-queue');
  });

  it.each([
    ['write 7', 'read nil -> 7'],
    ['write [1 7]', 'read [1 nil] -> [1 7]'],
    ['add 7', 'read nil -> [7]'],
    ['txn [[:w :a 7]]', 'txn [[:r :a nil]] -> [[:r :a 7]]'],
  ])('name the failed %s whose value was read, and suggest no initial value', async (write, read) => {
    const file = folder.write('edn', edn(write, read).replace(':ok', ':fail'));
    expect(await checkFileAndTrace(folder, file)).toMatchObject({
      verdict: 'not-linearizable',
      missingInitial: undefined,
    });
    const { explanation } = await checkHistoryLinearizability(
      readHistory(file),
      {},
      { limits: DEFAULT_SEARCH_LIMITS, moment: String },
    );
    expect(explanation?.story.at(-1)).toMatch(/7 \(process 0\) \[line 1\], which returned :fail at 2/);
  });

  it('still suggest an initial value if the failed write was on another key', async () => {
    const history = edn('write [1 7]', 'read [2 nil] -> [2 7]').replace(':ok', ':fail');
    expect(await judged(history)).toMatchObject({ missingInitial: '7' });
  });

  it('accept an initial value, and suggest one if that is all that is missing', async () => {
    const zero = edn('read nil -> 0', 'cas [0 2]', 'read nil -> 2');
    expect(await judged(zero)).toMatchObject({ verdict: 'not-linearizable', missingInitial: '0' });
    expect((await judged(zero, { initial: 0 })).verdict).toBe('linearizable');
    const twice = edn('read nil -> 0', 'write 1', 'read nil -> 0');
    expect(await judged(twice)).toMatchObject({ verdict: 'not-linearizable', missingInitial: undefined });
    const torn = edn(
      'txn [[:r :a nil] [:r :b nil]] -> [[:r :a 0] [:r :b 0]]',
      'txn [[:w :a 1] [:w :b 1]]',
      'txn [[:r :a nil] [:r :b nil]] -> [[:r :a 1] [:r :b 0]]',
    );
    expect((await judged(torn, { initial: 0 })).few).toEqual(['write 1', 'read 0']);
  });

  it('are checked against the requested model', async () => {
    const calls = edn('enqueue 1', 'enqueue 2', 'dequeue nil -> 2');
    expect(await judged(calls, { model: 'queue' })).toMatchObject({ verdict: 'not-linearizable' });
    expect(await judged(calls, { model: 'unordered-queue' })).toMatchObject({ verdict: 'linearizable' });
  });

  it('distinguish large integers in a log that JavaScript would round to the same number', async () => {
    const log = (value: string): string =>
      `0\t:invoke\t:write\t[9007199254740993 1]\n0\t:ok\t:write\t[9007199254740993 1]\n1\t:invoke\t:read\t[${value} nil]\n1\t:ok\t:read\t[${value} 1]`;
    expect((await judged(log('9007199254740993'))).verdict).toBe('linearizable');
    expect((await judged(log('9007199254740992'))).verdict).toBe('not-linearizable');
  });

  it('are rejected if they contain only nemesis operations', async () => {
    const file = folder.write('edn', '{:process :nemesis, :type :info, :f :kill, :value nil}');
    expect(() => readHistory(file, 'edn')).toThrow(/there is nothing to check/);
    const { out } = await folder.imported(file);
    await expect(checkTrace(out)).rejects.toThrow(/there is nothing to check/);
  });

  it('can be checked only for registers if an earlier version imported the trace', async () => {
    const ofEarlierVersion = async (...calls: readonly string[]): Promise<LinearizabilityVerdict> => {
      const { out } = await folder.imported(folder.write('edn', edn(...calls)));
      const database = openDatabase(out);
      database.exec("UPDATE event SET body = json_remove(body, '$.written')");
      downgradeTables(database);
      database.close();
      return (await checkTrace(out)).linearizability;
    };
    expect(await ofEarlierVersion('write 1', 'read nil -> 1')).toMatchObject({ verdict: 'linearizable' });
    expect(await ofEarlierVersion('write 1', 'read nil -> 2')).toMatchObject({ verdict: 'not-linearizable' });
    expect(await ofEarlierVersion('txn [[:append 4 1]]')).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining('Import the history again') as string,
    });
  });

  it('get the same verdict after the trace is redacted', async () => {
    const told = async (...calls: readonly string[]): Promise<string> => {
      const { out } = await folder.imported(folder.write('edn', edn(...calls)));
      const redacted = await folder.imported(folder.exportedFile(out, 'ndjson', { redact: true }));
      return (await checkTrace(redacted.out)).linearizability.verdict;
    };
    expect(await told('txn [[:append 4 1]]', 'txn [[:r 4 nil]] -> [[:r 4 [1]]]')).toBe('linearizable');
    expect(await told('txn [[:append 4 1]]', 'txn [[:r 4 nil]] -> [[:r 4 []]]')).toBe('not-linearizable');
    expect(await told('add "ann"', 'read nil -> #{"ann"}')).toBe('linearizable');
    expect(await told('acquire nil', 'acquire nil')).toBe('not-linearizable');
  });
});
