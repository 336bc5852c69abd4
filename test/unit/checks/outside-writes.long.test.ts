/** Tests that every route to a verdict treats the keys of outside clients alike. */
import { afterAll, expect, it } from 'vitest';
import { IncrementalRunChecker } from '../../../src-main/checks/live/run-checks.ts';
import { toRunVerdict } from '../../../src-main/checks/model/run-verdict.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { formatDiagnosis } from '../../../src-main/cli/traces/format-diagnosis.ts';
import { HASHICORP_COVERAGE as coverage } from '../../../src-main/systems/hashicorp/traits.ts';
import { createOutsideEntry, toKeyRange } from '../../../src-main/systems/observer/outside-entry.ts';
import { toSystemVersions } from '../../../src-main/trace/model/coverage/run-system.ts';
import { TraceConnection } from '../../../src-main/trace/reader/connection.ts';
import { readAllEvents } from '../../../src-main/trace/reader/rows.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { diagnose } from '../report/report-helpers.ts';
import { SampleRun, sampleHeader, startNode } from '../trace/sample-run.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Records a run in which the lab writes `a` and `b`, and `act` does the rest. */
async function record(act) {
  const run = new SampleRun(folder.file('run'));
  let [ms, index, operations] = [1, 0, 0];
  const add = (source, event) => run.at(++ms).record(source, event);
  const append = (entry) => {
    add('n1', { kind: 'append', first: ++index, last: index, term: 1, hash: 0, entries: [entry] });
    add('n1', { kind: 'commit', from: index - 1, to: index, hash: 0 });
  };
  const invoke = (call) => {
    const operation = `c1/${++operations}`;
    add('load', { kind: 'invoke', operation, client: 'c1', ...call });
    return (result) => add('load', { kind: 'complete', operation, outcome: 'ok', attempts: 1, ...result });
  };
  const logPut = (id, key, value) => append({ id, data: JSON.stringify({ op: 'put', key, value }) });
  const put = (key, value, meanwhile) => {
    const complete = invoke({ call: 'put', key, value });
    logPut(`c1/${operations}`, key, value);
    meanwhile?.();
    complete();
  };
  const outside = (changes) => {
    const { outside: request, ...entry } = createOutsideEntry(index + 1, { name: 'txn', ...changes });
    add('n1', { kind: 'outside-request', ...request, index: index + 1, term: 1 });
    append(entry);
  };
  run.record('lab', { kind: 'run-started', nodes: ['n1'] });
  startNode(run.at(1), 'n1', 1);
  put('a', '1');
  put('b', '1');
  const get = (key, value) => invoke({ call: 'get', key })({ value });
  act({ put, get, invoke, logPut, outside, skip: () => run.writer('n1').skip() });
  run.close();
  const file = folder.file('qlab');
  const versions = toSystemVersions({ id: 'consul', version: '1.7.3' });
  await TraceRecording.start(file, run.spoolFolder, { ...sampleHeader(['n1']), coverage, versions }).close(
    'complete',
    'done',
  );
  return file;
}

const check = async (file, id = 'linearizability') =>
  toRunVerdict(await checkTrace(file)).rules.find((rule) => rule.id === id);
const range = (from, to) => ({ ranges: [toKeyRange(Buffer.from(from), to && Buffer.from(to))] });
const A = { keys: ['a'] };

it.each([
  ['a changed key', 'unknown', (run) => [run.outside(A), run.get('a', 'x')]],
  [
    'a key whose lease ends later',
    'unknown',
    (run) => [run.outside(A), run.put('a', '2'), run.get('a', null)],
  ],
  ['an unrelated key', 'holds', (run) => [run.outside({ keys: ['c'] }), run.get('a', '1')]],
  [
    'a lost write to another key',
    'violated',
    (run) => [run.outside(A), run.get('a', 'x'), run.get('b', null)],
  ],
  [
    'a write that was lost earlier',
    'violated',
    (run) => [run.get('a', null), run.outside(A), run.get('a', 'x')],
  ],
  ['a key in a range', 'unknown', (run) => [run.outside(range('a', 'b')), run.get('a', null)]],
  ['the end of a range', 'violated', (run) => [run.outside(range('a', 'b')), run.get('b', null)]],
  [
    'a second range',
    'unknown',
    (run) => [run.outside(range('c')), run.get('b', '1'), run.outside(range('b')), run.get('b', null)],
  ],
  ['a restore', 'unknown', (run) => [run.outside({ anyKey: true }), run.get('b', null)]],
  ['a gap', 'unknown', (run) => [run.skip(), run.put('b', '2'), run.get('a', 'x')]],
  [
    'a copy of an old write',
    'unknown',
    (run) => [run.put('a', '2'), run.logPut('c1/1', 'a', '1'), run.get('a', '1')],
  ],
  ['an invented operation', 'unknown', (run) => [run.logPut('c9/9', 'a', 'x'), run.get('a', 'x')]],
  ['a write in flight', 'unknown', (run) => run.put('a', '2', () => [run.get('a', '2'), run.outside(A)])],
  [
    'a read in flight',
    'unknown',
    (run) => {
      const complete = run.invoke({ call: 'get', key: 'a' });
      run.outside(A);
      complete({ value: 'x' });
    },
  ],
])('with %s, linearizability is %s: live, saved, redacted and as a history', async (_name, verdict, act) => {
  const file = await record(act);
  const saved = await check(file);
  expect(saved.verdict).toBe(verdict);

  const live = new IncrementalRunChecker({ clientSessions: false, coverage });
  const trace = new TraceConnection(file);
  for (const event of readAllEvents(trace.database)) if (live.wants(event)) live.feed(event);
  trace.close();
  live.finish();
  const { reason = null, isBeyondCoverage, ...status } = live.standings.at(-1);
  expect([status.verdict, reason, isBeyondCoverage]).toEqual([verdict, saved.reason, saved.isBeyondCoverage]);

  expect(await check(await folder.copied(file, { redact: true }))).toMatchObject({
    verdict,
    checked: saved.checked,
  });
  const history = await folder.imported(folder.exportedFile(file, 'jepsen'));
  expect((await check(history.out)).verdict).toBe(verdict);
});

it('gives the reason for an exported history file', async () => {
  const file = await record((run) => [run.outside(A), run.get('a', 'x')]);
  expect((await callCli('check-history', folder.exportedFile(file, 'jepsen'))).stderr).toContain(
    'an outside client',
  );
});

it.each([
  ['a', 'unknown'],
  ['b', 'violated'],
])('a stale read of an unexpected value of %s is %s', async (key, verdict) => {
  const file = await record((run) => [
    run.outside(A),
    run.invoke({ call: 'get', key, stale: true })({ value: 'x', index: 3 }),
  ]);
  expect((await check(file, 'stale-reads')).verdict).toBe(verdict);
});

it('names an outside entry, and redacts its text', async () => {
  const key = 'secret\u001b[2J';
  const file = await record((run) => [
    run.outside({ detail: 'put secret', keys: [key], ...range('secret') }),
    run.get(key, null),
  ]);
  expect(withTrace(file, (trace) => trace.query('entryStory', { index: 3 }))).toMatchObject({
    command: 'outside txn put secret',
    operation: null,
  });
  expect((await check(file)).reason).toContain('the key "secret\\u001b[2J" (txn in entry 3)');
  for (const format of ['ndjson', 'csv', 'perfetto', 'shiviz', 'jepsen'])
    expect(folder.exported(file, format, { redact: true })).not.toMatch(/secret|736563726574/);
});

it.each([
  ['a', /found no violation, but an outside client may have changed the key "a"/],
  ['c', /found no violation\./],
])('a diagnosis says what was checked after an outside write to %s', async (key, sentence) => {
  const file = await record((run) => [run.outside({ keys: [key] }), run.get('a', '1')]);
  const { summary } = await diagnose(folder, file);
  const info = withTrace(file, (trace) => trace.query('info', {}));
  expect(formatDiagnosis(summary, info, []).replaceAll('\n', ' ')).toMatch(sentence);
});
