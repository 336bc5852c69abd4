/** Tests the fates of writes in traces that do not show every change of a log. */
import { afterEach, describe, expect, it } from 'vitest';
import { etcd } from '../../../src-main/systems/etcd/etcd.ts';
import { FULL_COVERAGE, type Coverage } from '../../../src-main/trace/model/coverage/coverage.ts';
import type { EventPayload } from '../../../src-main/trace/model/events.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { MS, SampleRun, sampleHeader, startNode } from '../trace/sample-run.ts';

let folder: ExchangeFolder;
afterEach(() => folder.remove());

const append = (id: string | undefined, term: number): EventPayload => ({
  kind: 'append',
  first: 1,
  last: 1,
  term,
  hash: 0,
  entries: [id === undefined ? { data: '' } : { id, data: '{"op":"put","key":"lamp","value":"on"}' }],
});
const COMMIT: EventPayload = { kind: 'commit', from: 0, to: 1, hash: 0 };
const TRUNCATE: EventPayload = { kind: 'truncate', first: 1, last: 1, reason: 'conflict' };
const SYNC: EventPayload = {
  kind: 'persist-completed',
  ids: [1],
  tookNs: MS,
  lastIndex: 1,
  term: 1,
  votedFor: null,
};
const REPLY: EventPayload = { kind: 'complete', operation: 'c1/1', outcome: 'ok', attempts: 1 };

/** Records one write and the given events, 1 ms apart, and returns the fate of the write. */
async function readFate(coverage: Coverage, events: readonly [string, EventPayload][], atMs?: number) {
  folder = new ExchangeFolder();
  const run = new SampleRun(folder.path);
  run.record('lab', { kind: 'run-started', nodes: ['n1', 'n2'] });
  for (const node of ['n1', 'n2']) startNode(run.at(1), node, 1);
  run.at(2).record('load', {
    kind: 'invoke',
    operation: 'c1/1',
    client: 'c1',
    call: 'put',
    key: 'lamp',
    value: 'on',
  });
  for (const [at, [source, payload]] of events.entries()) run.at(3 + at).record(source, payload);
  run.close();
  const file = folder.file('qlab');
  await TraceRecording.start(file, run.spoolFolder, { ...sampleHeader(['n1', 'n2']), coverage }).close(
    'complete',
    'done',
  );
  return withTrace(file, (trace) => {
    const atNs = atMs === undefined ? undefined : atMs * MS;
    const { fate } = trace.query('fates', { operations: ['c1/1'], atNs }).writes[0]!;
    expect(trace.query('fateCounts', { atNs }).counts[fate]).toBe(1);
    return fate;
  });
}

const APPENDED: [string, EventPayload] = ['n1', append('c1/1', 1)];
const REPLACED: [string, EventPayload][] = [
  ['n2', append(undefined, 2)],
  ['n2', COMMIT],
];

describe.each([
  ['not-stored', 'unknown', 'unknown', []],
  ['pending', 'unknown', 'unknown', [APPENDED]],
  ['not-stored', 'unknown', 'unknown', [APPENDED, ['n1', TRUNCATE]]],
  ['removed', 'unknown', 'unknown', [APPENDED, ['n1', SYNC], ['n1', TRUNCATE]]],
  ['committed', 'committed', 'committed', [APPENDED, ['n1', COMMIT]]],
  ['lost', 'lost', 'lost', [APPENDED, ['n1', COMMIT], ...REPLACED]],
  ['lost', 'lost', 'unknown', [APPENDED, ['load', REPLY], ...REPLACED]],
] as [string, string, string, [string, EventPayload][]][])(
  'a write that is %s',
  (whole, partial, gapped, events) => {
    it('has that fate in a complete trace', async () => {
      expect(await readFate(FULL_COVERAGE, events)).toBe(whole);
    });

    it(`is ${partial} if the logs are recorded in part`, async () => {
      expect(await readFate(etcd.coverage, events)).toBe(partial);
    });

    it(`is ${gapped} after a gap, and keeps its fate before the gap`, async () => {
      const gap: EventPayload = { kind: 'gap', of: 'n2', ofIncarnation: 1, fromSeq: 90, toSeq: 99 };
      expect(await readFate(FULL_COVERAGE, [...events, ['recorder', gap]])).toBe(gapped);
      folder.remove();
      expect(await readFate(FULL_COVERAGE, [...events, ['recorder', gap]], 2 + events.length)).toBe(whole);
    });
  },
);
