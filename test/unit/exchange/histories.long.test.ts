import { copyFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { toRunVerdict } from '../../../src-main/checks/model/run-verdict.ts';
import type { EdnKeyword } from '../../../src-main/formats/history/edn.ts';
import { readEdn } from '../../../src-main/formats/history/edn-reader.ts';
import type { OperationRow } from '../../../src-main/trace/model/queries/rows.ts';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { sampleHeader } from '../trace/sample-run.ts';
import { ExchangeFolder, withTrace } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
let simulated: string;
beforeAll(async () => {
  simulated = folder.file('qlab');
  await writeSimulatedTrace(generateMixedSchedule(7), simulated, sampleHeader());
});
afterAll(() => folder.remove());

function operationsOf(file: string): OperationRow[] {
  return withTrace(
    file,
    (trace) => trace.query('operations', { fromNs: 0, toNs: 1e15, limit: 5_000 }).operations,
  );
}

const brief = (rows: OperationRow[]) =>
  rows.map(({ call, key, value, outcome, result }) => [call, key, value, outcome, result]);

describe('a Jepsen or Maelstrom history', () => {
  it('is imported as operations with outcomes, and nemesis faults', async () => {
    const file = folder.write(
      'edn',
      `[{:process 0, :type :invoke, :f :write, :value [5 1], :time 100, :index 0}
        {:process 1, :type :invoke, :f :read, :value [5 nil], :time 200}
        {:process :nemesis, :type :invoke, :f :start-partition, :value :majority, :time 250}
        {:process :nemesis, :type :info, :f :start-partition, :value :majority, :time 260}
        {:process 1, :type :ok, :f :read, :value [5 1], :time 300}
        {:process 0, :type :info, :f :write, :value [5 1], :time 400, :error :timeout}
        {:process 2, :type :invoke, :f :cas, :value [5 [1 2]], :time 500}
        {:process 2, :type :fail, :f :cas, :value [5 [1 2]], :time 600}
        {:process :nemesis, :type :info, :f :stop-partition, :time 700}
        {:process 3, :type :invoke, :f :txn, :value [[:append 1 2]], :time 800}]`,
    );
    const { out, format } = await folder.imported(file);
    expect(format).toBe('jepsen-edn');
    expect(brief(operationsOf(out))).toEqual([
      ['put', '5', '1', 'unknown', null],
      ['get', '5', null, 'ok', '1'],
      ['cas', '5', '2', 'fail', null],
      ['put', 'txn', '[[:append 1 2]]', 'open', null],
    ]);
    withTrace(out, (trace) => {
      expect(trace.query('info', {})).toMatchObject({ nodes: [], operations: 4, status: 'complete' });
      expect(trace.query('faults', {}).faults).toMatchObject([
        { type: 'partition', parameters: { value: 'majority' } },
      ]);
    });
  });

  it('is read from Jepsen’s own log, with and without dates', async () => {
    const plain = folder.write(
      'log',
      'INFO  jepsen.core - Worker 3 starting\nINFO  jepsen.util - 3\t:invoke\t:cas\t[1 2]\nINFO  jepsen.util - 4 :invoke :read nil\nINFO  jepsen.util - 3\t:fail\t:cas\t[1 2]\nINFO  jepsen.util - 4 :info :read :timed-out',
    );
    const imported = await folder.imported(plain);
    expect(imported.format).toBe('jepsen');
    const rows = operationsOf(imported.out);
    expect(brief(rows)).toEqual([
      ['cas', 'register', '2', 'fail', null],
      ['get', 'register', null, 'unknown', null],
    ]);
    expect(rows[1]?.error).toBe('timed-out');
    const dated = folder.write(
      'log',
      '2026-01-01 10:00:00,500{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:write\t3\n2026-01-01 10:00:00,750{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:write\t3',
    );
    const { out } = await folder.imported(dated);
    const [write] = operationsOf(out);
    expect((write?.completedNs ?? 0) - (write?.invokedNs ?? 0)).toBeCloseTo(250e6, -5);
    expect(withTrace(out, (trace) => trace.query('info', {}).startedAt)).toBe('2026-01-01T10:00:00.500Z');
  });

  it('treats a cas as a failed comparison if its error says so', async () => {
    const thread = 'INFO [2026-01-01 10:00:00,500] jepsen worker 0 - jepsen.util 0';
    const ops = [
      ':invoke :write 1',
      ':ok :write 1',
      ':invoke :cas [1 2]',
      ':fail :cas [1 2] :refused',
      ':invoke :cas [1 2]',
      ':fail :cas [1 2] :precondition-failed',
    ];
    const judged = async (lines: readonly string[]) => {
      const text = lines.map((op) => `${thread} ${op}`).join('\n');
      const { out, format } = await folder.imported(folder.write('log', text));
      expect(format).toBe('jepsen');
      return checkTrace(out);
    };
    expect((await judged(ops.slice(0, 4))).linearizability.verdict).toBe('linearizable');
    const check = await judged(ops);
    expect(check.linearizability.verdict).toBe('not-linearizable');
    // The finding cites the calls and responses that contradict each other.
    const [finding] = toRunVerdict(check).findings;
    expect(check.linearizability.evidence.map(({ text }) => text)).toHaveLength(4);
    expect(finding?.events).toEqual(check.linearizability.evidence.map(({ id }) => id));
    expect(finding?.event).toBe(finding?.events.at(-1));
    // Redaction keeps the information that the verdict depends on.
    const { out } = await folder.imported(folder.write('log', ops.map((op) => `${thread} ${op}`).join('\n')));
    const redacted = await folder.imported(folder.exportedFile(out, 'ndjson', { redact: true }));
    expect((await checkTrace(redacted.out)).linearizability.verdict).toBe('not-linearizable');
  });

  it('may use wall-clock times in nanoseconds since 1970', async () => {
    const op = (type: string, time: string) =>
      `{:process 0, :type :${type}, :f :write, :value 7, :time ${time}}`;
    const text = `${op('invoke', '1767225600000000001')}\n${op('ok', '1767225600250000001')}`;
    const { out } = await folder.imported(folder.write('edn', text));
    expect(operationsOf(out)).toMatchObject([{ invokedNs: 0, completedNs: 250_000_000 }]);
    expect(withTrace(out, (trace) => trace.query('info', {}).startedAt)).toBe('2026-01-01T00:00:00.000Z');
  });

  it('of a single register may have pairs as values, which are not read as keys', async () => {
    const ops = ['0 :invoke :write [0 1]', '0 :ok :write [0 1]', '1 :invoke :read nil', '1 :ok :read [0 1]'];
    const { out } = await folder.imported(folder.write('log', ops.join('\n')));
    expect(brief(operationsOf(out))).toEqual([
      ['put', 'register', '[0 1]', 'ok', null],
      ['get', 'register', null, 'ok', '[0 1]'],
    ]);
  });

  it.each([
    [
      'a map is not closed',
      '{:process 0, :type :invoke, :f :read',
      /line 1: invalid EDN: the closing } is missing/,
    ],
    [
      'a process has two calls in flight',
      '{:process 0 :type :invoke :f :read}\n{:process 0 :type :invoke :f :read}',
      /line 2: process 0 starts a call while its call from line 1 is still in flight/,
    ],
    [
      'a completion has no invocation',
      '{:process 0 :type :ok :f :read :value 1}',
      /line 1: process 0 completes a call that it never started/,
    ],
    ['a time is negative', '{:process 0 :type :invoke :f :read :time -2}', /line 1: :time must be/],
  ])('is rejected if %s', async (_what, text, refusal) => {
    await expect(folder.imported(folder.write('edn', text), 'jepsen-edn')).rejects.toThrow(refusal);
  });

  it('is detected even if each map spans several lines', async () => {
    const op = (type: string) => `{:process 0,\n :type :${type},\n :f :write,\n :value 3}`;
    const { format, out } = await folder.imported(folder.write('txt', `${op('invoke')}\n${op('ok')}`));
    expect(format).toBe('jepsen-edn');
    expect(brief(operationsOf(out))).toEqual([['put', 'register', '3', 'ok', null]]);
  });

  it('is not detected in an unrelated file, and the error lists the supported formats', async () => {
    const file = folder.write('txt', 'Dear diary\n');
    await expect(folder.imported(file)).rejects.toThrow(
      /is not a trace or a file in a supported format\.\n.*\(ndjson, etcd-ndjson/,
    );
  });
});

describe('an exported client history', () => {
  it('is imported again with the same operations', async () => {
    const { out } = await folder.imported(folder.exportedFile(simulated, 'jepsen'));
    const before = operationsOf(simulated);
    expect(before.length).toBeGreaterThan(10);
    expect(brief(operationsOf(out))).toEqual(
      brief(
        before.map((row) => (row.call === 'get' && row.outcome === 'ok' ? row : { ...row, result: null })),
      ),
    );
  });

  it('marks a cas whose comparison failed, with or without redaction', () => {
    const unequal = operationsOf(simulated).filter(
      ({ call, outcome, index }) => call === 'cas' && outcome === 'fail' && index !== null,
    );
    expect(unequal.length).toBeGreaterThan(0);
    for (const redact of [false, true])
      expect(
        folder.exported(simulated, 'jepsen', { redact }).match(/:fail\b.*:cas\b.*"compared unequal"/g),
      ).toHaveLength(unequal.length);
  });

  it('is imported again with the faults of the run, as far as the format can express them', async () => {
    const faultsOf = (file: string) =>
      withTrace(file, (trace) => trace.query('faults', {}).faults.map(({ event: _, ...fault }) => fault));
    const faults = faultsOf(simulated);
    expect(new Set(faults.map(({ type }) => type)).size).toBeGreaterThan(2);
    const { out } = await folder.imported(folder.exportedFile(simulated, 'jepsen'));
    const imported = faultsOf(out);
    // Lines with the same timestamp are imported one nanosecond apart, in order.
    const near = (ns: number | null): unknown => (ns === null ? null : expect.closeTo(ns, -1));
    expect(imported).toEqual(
      faults.map((fault) => ({ ...fault, fromNs: near(fault.fromNs), toNs: near(fault.toNs) })),
    );
  });

  it('is unchanged if the history was imported', async () => {
    const ops = [
      '{:type :invoke, :process 0, :f :txn, :value [[:append 4 1] [:r 4 nil]], :time 5, :index 0}',
      '{:type :ok, :process 0, :f :txn, :value [[:append 4 1] [:r 4 [1]]], :time 9, :index 1}',
    ];
    const { out } = await folder.imported(folder.write('edn', ops.join('\n')));
    expect(folder.exported(out, 'jepsen').trim().split('\n')).toEqual(ops);
  });

  it('omits stale reads', () => {
    const stale = folder.file('qlab');
    copyFileSync(simulated, stale);
    const database = openDatabase(stale);
    database.exec(
      "UPDATE event SET body = json_set(body, '$.stale', json('true')) WHERE kind = 'invoke' AND body ->> '$.call' = 'get'",
    );
    database.close();
    expect(folder.exported(simulated, 'jepsen')).toContain(':f :read');
    expect(folder.exported(stale, 'jepsen')).not.toContain(':f :read');
  });

  it('never has a process run two operations at once, or continue after an unknown outcome', () => {
    const busy = new Map<unknown, boolean>();
    for (const text of folder.exported(simulated, 'jepsen').trim().split('\n')) {
      const op = readEdn(text).value as Map<string, unknown>;
      const process = op.get(':process');
      // Skip the nemesis (Jepsen's fault injector), which has a name instead of a process number and logs
      // each action twice.
      if (typeof process !== 'number') continue;
      const begins = (op.get(':type') as EdnKeyword).name === 'invoke';
      expect(busy.get(process) ?? false).toBe(!begins);
      busy.set(process, begins || (op.get(':type') as EdnKeyword).name === 'info');
    }
    expect(busy.size).toBeGreaterThan(1);
  });
});
