/** Tests the expectations on write latency and on installed snapshots against known times. */
import { expect, it } from 'vitest';
import {
  evaluateExpectation,
  type FinishedRunObservations,
} from '../../../../src-main/scenarios/expectations.ts';
import { expectationSchema } from '../../../../src-main/scenarios/language/expectation.ts';
import { MS } from '../../trace/sample-run.ts';
import { ClientMeter } from '../../../../src-main/trace/model/load/client-meter.ts';
import { createClientLog, measureCalls } from '../../../support/create-client-log.ts';

/** Evaluates an expectation for a run whose fault `slow` lasts from 1 to 2 s. Without writes, they were discarded. */
function evaluate(expectation: object, { writes, ...audit }: { writes?: object[] }) {
  const meter = new ClientMeter(createClientLog(writes ?? [], [[9_000, { kind: 'end' }]]), 9_000 * MS);
  const slow = { fromNs: 1_000 * MS, toNs: 2_000 * MS };
  return evaluateExpectation(expectationSchema.parse(expectation), {
    faults: [{ id: 'f1', ...slow }],
    named: { slow: ['f1'] },
    audit,
    clients: measureCalls(writes),
    clientsDuring: new Map([['slow', meter.measure([slow])]]),
    isDiscarded: writes === undefined,
  } as unknown as FinishedRunObservations);
}

function createWrite(dueMs: number, tookMs: number, isAnswered = true) {
  return { dueMs, tookMs, isAnswered };
}

const WRITES = [createWrite(0, 5), createWrite(10, 7), createWrite(20, 6), createWrite(1_900, 3_000)];

it.each([
  [{ p50: { atLeast: '6ms', atMost: '6ms' } }, true],
  [{ p50: { atLeast: '7ms' } }, false],
  [{ p50: { atMost: '5ms' } }, false],
  [{ p50: { atMost: '6ms' }, max: { atMost: '2s' } }, false],
  [{ p99: { atLeast: '3s' } }, true],
  [{ p50: { atLeast: '2s' }, during: 'slow' }, true],
  [{ p50: { atMost: '2s' }, during: 'slow' }, false],
])('writeLatency: %j is %s', (writeLatency, met) => {
  expect(evaluate({ writeLatency }, { writes: WRITES }).met).toBe(met);
});

it('knows only a lower bound on the latency of an unanswered write', () => {
  const writes = [createWrite(0, 5), createWrite(0, 100, false), createWrite(0, 100, false)];
  const check = (p50: object) => evaluate({ writeLatency: { p50 } }, { writes });
  expect(check({ atMost: '60s' })).toMatchObject({
    met: false,
    measured: 'p50 at least 100 ms; 3 writes, 2 unanswered',
  });
  expect([check({ atLeast: '100ms' }).met, check({ atLeast: '101ms' }).met]).toEqual([true, false]);
});

it('does not pass without writes, or if part of the trace is missing', () => {
  for (const audit of [{ writes: [] }, {}])
    expect(evaluate({ writeLatency: { p50: { atLeast: '0ms' } } }, audit).met).toBe(false);
  expect(evaluate({ snapshotsInstalled: { atMost: 0 } }, {}).met).toBe(false);
});

it.each([
  [{ atLeast: 2 }, true],
  [{ atLeast: 3 }, false],
  [{ atMost: 1 }, false],
  [{ atMost: 1, during: 'slow' }, true],
])('snapshotsInstalled: %j is %s', (snapshotsInstalled, met) => {
  expect(evaluate({ snapshotsInstalled }, { snapshotsInstalledNs: [500 * MS, 1_500 * MS] }).met).toBe(met);
});

it.each([{ during: 'slow' }, { p50: {} }, { p50: '2s' }])('rejects writeLatency: %j', (writeLatency) => {
  expect(expectationSchema.safeParse({ writeLatency }).success).toBe(false);
});
