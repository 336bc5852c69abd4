/** Tests one history in every format that test tools write. */
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { openHistory, readHistory } from '../../../../src-main/checks/histories/read-history.ts';
import { ExchangeFolder, withTrace } from '../../exchange/exchange-helpers.ts';
import { IS_UNDER_WINE } from '../../../support/under-wine.ts';
import { checkFileAndTrace } from './check-file-and-trace.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

interface Op {
  readonly process: number | 'nemesis';
  readonly type: string;
  readonly f: string;
  readonly value: number | null;
  readonly time: number;
}

/**
 * A sample history whose last read returns a value that was never written. Without that read, the history is
 * linearizable.
 */
const OPS: readonly Op[] = [
  { process: 0, type: 'invoke', f: 'write', value: 3, time: 1_000_000 },
  { process: 'nemesis', type: 'info', f: 'start', value: null, time: 1_500_000 },
  { process: 0, type: 'ok', f: 'write', value: 3, time: 2_000_000 },
  { process: 1, type: 'invoke', f: 'read', value: null, time: 3_000_000 },
  { process: 1, type: 'ok', f: 'read', value: 3, time: 4_000_000 },
  { process: 1, type: 'invoke', f: 'read', value: null, time: 5_000_000 },
  { process: 1, type: 'ok', f: 'read', value: 8, time: 6_000_000 },
];

const word = (value: unknown): string => (value === null ? 'nil' : String(value));
const columns = ({ process, type, f, value }: Op): string =>
  [process === 'nemesis' ? ':nemesis' : process, `:${type}`, `:${f}`, word(value)].join('\t');
const lines = (write: (op: Op) => string) => (ops: readonly Op[]) => ops.map(write).join('\n');
const logged = (op: Op, logger: string, before = ''): string =>
  `2026-04-02 08:30:00,${String(op.time / 1e6).padStart(3, '0')}{GMT}\tINFO\t[jepsen worker 1] ${logger}: ${before}${columns(op)}`;
const SETUP = '2026-04-02 08:29:59,000{GMT}\tINFO\t[jepsen test runner] jepsen.core: Running test\n';

const SPELLINGS: Readonly<Record<string, (ops: readonly Op[]) => string>> = {
  'history.txt': lines(columns),
  'a jepsen.util log': lines((op) => logged(op, 'jepsen.util')),
  'a jepsen.print log with a long preamble': (ops) =>
    SETUP +
    ' {:type :db, :process nil, :f 1}\n'.repeat(3_000) +
    lines((op) => logged(op, 'jepsen.print'))(ops),
  'a jepsen.print log on the console': lines(
    (op) => `INFO [2026-04-02 08:30:00,001] jepsen worker 1 - jepsen.print ${columns(op)}`,
  ),
  'a log with times in brackets': lines((op) => logged(op, 'jepsen.util', `[ ${op.time} ] `)),
  'a log in JSON lines': lines((op) =>
    JSON.stringify({
      '@timestamp': '2026-04-02T08:30:00.001Z',
      message: columns(op),
      logger_name: 'jepsen.util',
      level: 'INFO',
    }),
  ),
  EDN: lines(
    ({ process, type, f, value, time }) =>
      `{:process ${process === 'nemesis' ? ':nemesis' : process}, :type :${type}, :f :${f}, :value ${word(value)}, :time ${time}}`,
  ),
  'a JSON array on one line': (ops) => JSON.stringify(ops),
  'one JSON object per line': lines((op) => JSON.stringify(op)),
  'an indented JSON array': (ops) => JSON.stringify(ops, undefined, 2),
  'Python-style JSON with sorted keys': lines(({ f, process, time, type, value }) =>
    JSON.stringify({ f, process, time, type, value }).replaceAll(':', ': ').replaceAll(',"', ', "'),
  ),
};

const ENCODINGS: Readonly<Record<string, (text: string) => Uint8Array>> = {
  'CR line endings': (text) => Buffer.from(text.replaceAll('\n', '\r')),
  'CRLF line endings': (text) => Buffer.from(text.replaceAll('\n', '\r\n')),
  'UTF-8 with a byte order mark': (text) => Buffer.from(`\ufeff${text}`),
  'UTF-16LE with a byte order mark': (text) => Buffer.from(`\ufeff${text}`, 'utf16le'),
  'UTF-16BE with a byte order mark': (text) => Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
};

describe.each(Object.entries(SPELLINGS))('a history as %s', (_spelling, write) => {
  it('is detected automatically and gets the same verdict as its trace', async () => {
    const sound = folder.write('history', write(OPS.slice(0, -2)));
    expect(await checkFileAndTrace(folder, sound)).toMatchObject({
      verdict: 'linearizable',
      model: 'cas-register',
    });
    const wrong = folder.write('history', write(OPS));
    expect(await checkFileAndTrace(folder, wrong)).toMatchObject({
      verdict: 'not-linearizable',
      few: ['read 8'],
    });
  });

  it.each(Object.entries(ENCODINGS))('is read identically with %s', (_encoding, encode) => {
    const text = write(OPS);
    const file = folder.file('history');
    writeFileSync(file, encode(text));
    expect(readHistory(file)).toEqual(readHistory(folder.write('history', text)));
  });
});

it('a wrong format name is ignored if the content identifies the format', () => {
  const [edn, json, log] = ['EDN', 'a JSON array on one line', 'a log in JSON lines'].map((spelling) =>
    folder.write('history', SPELLINGS[spelling]?.(OPS) ?? ''),
  );
  for (const file of [edn ?? '', json ?? '', log ?? ''])
    for (const format of ['json', 'etcd-operations'] as const)
      expect(readHistory(file, format)).toEqual(readHistory(file));
  expect(readHistory(json ?? '', 'jepsen')).toEqual(readHistory(json ?? ''));
});

describe('a history in JSON', () => {
  const read = (...ops: readonly object[]) => readHistory(folder.write('json', JSON.stringify(ops)));

  it('is recognised as transactions without keywords or an "f" field', async () => {
    const ops = [
      { process: 0, type: 'invoke', value: [['append', 'x', 1]] },
      { process: 0, type: 'ok', value: [['append', 'x', 1]] },
      { process: 1, type: 'invoke', value: [['r', 'x', null]] },
      { process: 1, type: 'ok', value: [['r', 'x', []]] },
    ];
    const file = folder.write('json', JSON.stringify(ops));
    expect(await checkFileAndTrace(folder, file)).toMatchObject({
      verdict: 'not-linearizable',
      model: 'list-append',
    });
  });

  it('distinguishes large integers that JavaScript would round to the same number', async () => {
    const text = (value: string) =>
      `[{"process":0,"type":"invoke","f":"write","value":9007199254740993},{"process":0,"type":"ok","f":"write","value":9007199254740993},
        {"process":1,"type":"invoke","f":"read","value":null},{"process":1,"type":"ok","f":"read","value":${value}}]`;
    const verdict = async (value: string) =>
      (await checkFileAndTrace(folder, folder.write('json', text(value)))).verdict;
    expect(await verdict('9007199254740993')).toBe('linearizable');
    expect(await verdict('9007199254740992')).toBe('not-linearizable');
  });

  it('is rejected with the line number and the cause', () => {
    const op = { process: 0, type: 'invoke', f: 'write', value: 1 };
    expect(() => read(op, { ...op, type: 'okay' })).toThrow(/line 1: "type" must be "invoke", "ok"/);
    expect(() => read(op, { ...op, f: undefined })).toThrow(/line 1: "f" is missing/);
    const cut = `${JSON.stringify(op)}\n{"process":0,\n"type":`;
    expect(() => readHistory(folder.write('json', cut))).toThrow(
      /line 2: the object that starts here is never closed/,
    );
    const between = `${JSON.stringify(op)} and so on`;
    expect(() => readHistory(folder.write('json', between))).toThrow(
      /line 1: expected a JSON object at column 53/,
    );
  });
});

describe('the timestamps of a log', () => {
  it('come from the brackets, which are more precise than the line prefix', async () => {
    const text = [
      '2026-04-02 08:30:00,250{GMT}\tINFO\t[jepsen worker 0] jepsen.util: [ 250000100 ] 0\t:invoke\t:write\t3',
      '2026-04-02 08:30:00,250{GMT}\tINFO\t[jepsen worker 0] jepsen.util: [ 250007300 ] 0\t:ok\t:write\t3',
    ];
    const { out } = await folder.imported(folder.write('log', text.join('\n')));
    withTrace(out, (trace) => {
      const [write] = trace.query('operations', { fromNs: 0, toNs: 1e12, limit: 9 }).operations;
      expect(write).toMatchObject({ invokedNs: 250_000_100, completedNs: 250_007_300 });
      expect(trace.query('info', {}).startedAt).toMatch(/^2026-04-02T08:(?:29:59\.999|30:00\.000)Z$/);
    });
  });
});

describe('a test tool’s results folder', () => {
  const store = path.join(folder.path, 'store');
  const edn = SPELLINGS['EDN']?.(OPS) ?? '';
  const runFolder = (time: string, files: Readonly<Record<string, string>>): string => {
    const run = path.join(store, 'register', time);
    mkdirSync(run, { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(path.join(run, name), text);
    return run;
  };
  const old = runFolder('20260401T101500.000Z', {
    'history.txt': SPELLINGS['history.txt']?.(OPS.slice(0, 4)) ?? '',
  });
  const newest = runFolder('20260402T083000.000Z', {
    'results.edn':
      '{:perf {:valid? true},\n :linear {:valid? false, :last-op {:process 1, :type :ok, :f :read, :value 8}}}',
    'history.txt': 'not looked at',
    'history.edn': edn,
    'jepsen.log': 'not looked at',
  });

  it.skipIf(IS_UNDER_WINE)(
    'yields the history of its newest run and reports which file was used',
    async () => {
      symlinkSync(newest, path.join(store, 'latest'), 'junction');
      for (const [named, said] of [
        [store, /^Using .*history\.edn, from the newest of 2 runs\.$/],
        [path.join(store, 'latest'), /^Using .*20260402T083000\.000Z.history\.edn\.$/],
        [newest, /^Using .*history\.edn\.$/],
        [old, /^Using .*history\.txt\.$/],
      ] as const)
        expect(openHistory(named).taken).toMatch(said);
      expect(readHistory(store)).toEqual(readHistory(path.join(newest, 'history.edn')));
      const { out, notes } = await folder.imported(store);
      expect(notes).toEqual([expect.stringMatching(/^Using .*history\.edn/)]);
      expect(withTrace(out, (trace) => trace.query('info', {}).title)).toBe(
        'register/20260402T083000.000Z/history.edn (imported)',
      );
    },
  );

  it('falls back to the log if the test was interrupted', () => {
    const cut = runFolder('20260331T000000.000Z', {
      'history.edn': '',
      'jepsen.log': SPELLINGS['a jepsen.util log']?.(OPS) ?? '',
    });
    expect(openHistory(cut)).toMatchObject({ file: expect.stringMatching(/jepsen\.log$/) as string });
  });

  it('is rejected if it is empty, and so is a results file', () => {
    const empty = path.join(folder.path, 'empty');
    mkdirSync(empty);
    expect(() => readHistory(empty)).toThrow(
      /contains no history\. .*history\.edn, .*client-1.operations\.json/,
    );
    expect(() => readHistory(path.join(newest, 'results.edn'))).toThrow(
      /Specify the history\.edn next to it/,
    );
  });
});

describe('a file that is not a history', () => {
  it.each(['Dear all,\nit is late.', 'a,b\n1,2', '{"a": 1}'])(
    'is rejected with a list of the supported formats: %s',
    async (text) => {
      const file = folder.write('txt', text);
      const told = /a Jepsen log .* EDN or JSON, the operations from etcd’s robustness tests.* --format/;
      expect(() => readHistory(file)).toThrow(told);
      await expect(folder.imported(file)).rejects.toThrow(told);
    },
  );

  it('is reported as empty if it has only white space', async () => {
    const file = folder.write('edn', '\n \n');
    expect(() => readHistory(file)).toThrow(/edn is empty\./);
    await expect(folder.imported(file)).rejects.toThrow(/edn is empty\./);
  });

  it('is rejected with a hint to import it if it is a trace', () => {
    const trace = folder.write('ndjson', '{"format":"quorum-lab/trace","version":1}');
    expect(() => readHistory(trace)).toThrow(/is a trace, not a client history\. .*trace import/);
  });
});
