/** Checks latency, the longest wait and throughput against operations whose times are known. */
import { describe, expect, it } from 'vitest';
import { createClientLog, measureCalls } from '../../support/create-client-log.ts';

const MS = 1e6;
const END = { kind: 'end' };
const call = (dueMs, tookMs, more = {}) => ({ dueMs, tookMs, ...more });
const lost = (dueMs, tookMs, more = {}) => call(dueMs, tookMs, { isAnswered: false, ...more });

describe('a percentile', () => {
  const answered = [10, 20, 30, 40].map((tookMs, at) => call(100 * at, tookMs));

  it('includes the wait for a free client, and gives it as a part', () => {
    expect(measureCalls([call(0, 60, { queuedMs: 50 })]).writes.p50).toEqual({
      ns: 60 * MS,
      isLowerBound: false,
      operation: { dueNs: 0, queuedNs: 50 * MS, answerNs: 10 * MS },
    });
  });

  it('does not fall because operations were refused at once', () => {
    const { p50, p99 } = measureCalls([...answered, lost(500, 1), lost(600, 1)]).writes;
    expect([p50, p99]).toMatchObject([
      { ns: 30 * MS, isLowerBound: false },
      { ns: 101 * MS, isLowerBound: true },
    ]);
  });

  it('is exact for an operation that was answered after the last step', () => {
    expect(measureCalls([...answered, call(9_900, 500)]).writes.p99).toMatchObject({
      ns: 500 * MS,
      isLowerBound: false,
    });
  });

  it('counts an operation without an answer up to the last step', () => {
    expect(measureCalls([...answered, lost(9_000, 5_000)]).writes.p99).toEqual({
      ns: 1_000 * MS,
      isLowerBound: true,
    });
  });

  it('keeps reads and writes apart', () => {
    const { writes, reads } = measureCalls([call(0, 5), call(0, 900, { isRead: true })]);
    expect([writes.p99.ns, reads.p99.ns]).toEqual([5 * MS, 900 * MS]);
  });
});

describe('the longest wait', () => {
  const find = (...calls) => {
    const { fromNs, toNs, isOpen } = measureCalls(calls).longestWait;
    return [fromNs / MS, toNs / MS, isOpen];
  };

  it('is that of one client, even if the others get answers', () => {
    expect(find(call(0, 900), call(100, 5), call(500, 5))).toEqual([0, 900, false]);
  });

  it('continues after a client gives up, until the next answer of the same kind', () => {
    const read = call(150, 1, { isRead: true });
    expect(find(lost(11, 89), lost(101, 99), read, call(201, 29))).toEqual([11, 230, false]);
  });

  it('stays open if the clients are idle for a second', () => {
    expect(find(lost(0, 90), call(1_089, 5))).toEqual([0, 1_094, false]);
    expect(find(lost(0, 90), call(1_091, 5))).toEqual([0, 90, true]);
  });

  it('is a bound if a shorter wait has not ended', () => {
    expect(find(call(0, 900), lost(9_990, Infinity))).toEqual([0, 900, true]);
  });

  it('ignores an operation that a live run has only just sent', () => {
    const measure = (nowMs) => createClientLog([call(0, 10), call(100, Infinity)]).measure([], nowMs * MS);
    expect(measure(105)).toMatchObject({ writes: { count: 1 }, longestWait: { isOpen: false } });
    expect(measure(200).longestWait).toMatchObject({ waitedNs: 100 * MS, isOpen: true });
  });
});

describe('operations that were never sent', () => {
  const measure = (perSecond, readRatio = 0) =>
    createClientLog(
      [lost(0, Infinity)],
      [
        [0, { kind: 'workload', clients: 1, perSecond, readRatio }],
        [1_000, END],
      ],
    ).measure([], 1_000 * MS);

  it('wait until their workload stops', () => {
    expect(measure(100).writes).toMatchObject({
      count: 100,
      unsent: 99,
      p50: { ns: 500 * MS, isLowerBound: true },
    });
  });

  it('are reads in the ratio of the workload', () => {
    expect(measure(100, 0.25)).toMatchObject({ writes: { unsent: 75 }, reads: { unsent: 24 } });
  });

  it('need no memory, whatever rate a trace claims', () => {
    expect(measure(1e14).writes.p50.ns / MS).toBeCloseTo(500);
  });
});

describe('the measured time', () => {
  const calls = Array.from({ length: 10 }, (_, at) => call(100 * at + 50, at + 1));
  const START = [0, { kind: 'workload', clients: 1 }];
  const measure = (commands, outages = []) =>
    createClientLog(calls, [START, ...commands]).measure(outages, 0);
  const findMs = (commands, outages = []) => {
    const { fromNs, toNs } = measure(commands, outages).window;
    return [fromNs / MS, toNs / MS];
  };
  const FAULT = { kind: 'zero-fault' };
  const mark = (edge) => ({ kind: 'measure', edge });

  it('runs from the first fault to the last step', () => {
    const commands = [
      [300, FAULT],
      [800, FAULT],
      [1_000, END],
    ];
    expect(findMs(commands)).toEqual([300, 1_000]);
    expect(measure(commands)).toMatchObject({ writes: { count: 7 }, throughput: 10 });
  });

  it('is chosen by the steps "measure"', () => {
    expect(
      findMs([
        [100, FAULT],
        [200, mark('start')],
        [700, mark('stop')],
        [1_000, END],
      ]),
    ).toEqual([200, 700]);
  });

  it('leaves out the final pause, unless an outage lasts into it', () => {
    const commands = [[3_000, { ...END, pauseMs: 2_000 }]];
    expect(findMs(commands)).toEqual([0, 1_000]);
    expect(findMs(commands, [{ fromNs: 900 * MS, toNs: 1_200 * MS }])).toEqual([0, 1_200]);
    expect(findMs(commands, [{ fromNs: 900 * MS, toNs: null }])).toEqual([0, 3_000]);
  });

  it('is the whole run if the first fault was injected by hand', () => {
    const log = createClientLog(calls, [START]);
    log.feed({
      kind: 'operator',
      source: 'lab',
      origin: 'window',
      atNs: 500 * MS,
      command: { kind: 'kill' },
    });
    log.feed({ kind: 'fault-started', source: 'lab', atNs: 500 * MS });
    expect(log.measure([], 1_000 * MS).window).toMatchObject({ fromNs: 0, opening: 'run' });
  });

  it('gives the throughput only for the time in which a workload ran', () => {
    const commands = [
      [1_000, { kind: 'workload', clients: 0 }],
      [9_000, END],
    ];
    expect(measure(commands).throughput).toBe(10);
  });
});
