import { describe, expect, it } from 'vitest';
import { OpenLoopScheduler } from '../../../../src-main/node/client/open-loop-scheduler.ts';
import { VirtualTimeline } from '../../../../src-main/simulation/engine/timeline.ts';
import { findWorstBacklog } from '../../../../src-main/trace/model/load/find-backlog.ts';
import { adviseOnOverload, describeBacklog } from '../../../../src-main/trace/wording/describe-load.ts';
import { createClientLog } from '../../../support/create-client-log.ts';
import { Random } from '../../../twins/random.ts';

const MS = 1e6;

/** Runs the lab's scheduler against a server whose answer to an operation sent at `atMs` takes `answerMs(atMs)`. */
function runLoad(clients, perSecond, forMs, answerMs) {
  const timeline = new VirtualTimeline();
  const log = createClientLog(
    [],
    [
      [0, { kind: 'workload', clients, perSecond }],
      [forMs, { kind: 'end' }],
    ],
  );
  const clock = { nowNs: () => timeline.nowNs, at: (atNs, task) => timeline.at(atNs, task) };
  const scheduler = new OpenLoopScheduler(
    perSecond,
    () => 0.5,
    clock,
    (client, queuedNs) => {
      const invokedNs = timeline.nowNs;
      const endedNs = invokedNs + Math.round(answerMs(invokedNs / MS) * MS);
      log.operations.end(
        log.operations.add(invokedNs - queuedNs, invokedNs, false, true),
        endedNs,
        true,
        true,
      );
      timeline.at(endedNs, () => scheduler.join(client));
    },
  );
  for (let client = 1; client <= clients; client++) scheduler.join(client);
  while (timeline.next(forMs * MS));
  const { window, writes } = log.measure([], forMs * MS);
  return { backlog: findWorstBacklog(log, window), median: writes.p50 };
}

/** Answers in 2 ms, but not between the two times. */
const stalling = (fromMs, toMs) => (atMs) => (fromMs <= atMs && atMs < toMs ? toMs - atMs : 2);

describe('the backlog of a workload', () => {
  it('is absent if the clients keep up, even with most operations in flight at the end', () => {
    expect(runLoad(256, 100, 3_000, () => 2_000)).toMatchObject({
      backlog: undefined,
      median: { ns: 2_000 * MS },
    });
    expect(runLoad(8, 50, 20_000, () => 160).backlog).toBeUndefined();
  });

  it('counts the operations that were due and sent', () => {
    const { backlog, median } = runLoad(8, 50, 20_000, () => 301);
    expect(backlog).toMatchObject({ trend: 'saturated', due: 1_000, sent: 535 });
    expect(backlog.reachedPerSecond).toBeCloseTo(8 / 0.301, 0);
    expect(median.isLowerBound).toBe(true);
    expect(describeBacklog(backlog, true)).toBe(
      '465 of 1,000 operations were due but never sent. Only 535 were sent. All 8 clients were busy, and reached 26 per second. Set workload.clients to 32. If the rate does not rise, the cluster is the limit.',
    );
  });

  it('is an overload if the queue grows, although every operation was sent', () => {
    const { backlog } = runLoad(1, 1, 20_000, () => 1_010);
    expect(backlog).toMatchObject({ trend: 'saturated', due: 20, sent: 20 });
    expect(describeBacklog(backlog, true)).toMatch(
      /^20 operations were due and sent, but the clients never caught up/,
    );
  });

  it('is an overload if the clients have no capacity to spare for an old queue', () => {
    const { backlog } = runLoad(3, 20, 7_000, (atMs) => (atMs < 200 ? 700 : 149.5));
    expect(backlog.trend).toBe('saturated');
  });

  it('is absent after an outage whose queue has drained', () => {
    const { backlog, median } = runLoad(8, 50, 25_000, stalling(0, 15_000));
    expect(backlog).toBeUndefined();
    expect(median.isLowerBound).toBe(false);
    expect(median.ns / MS).toBeCloseTo(2_650, -2);
  });

  it('is no overload while it drains, but its unsent operations leave the median open', () => {
    const { backlog, median } = runLoad(8, 50, 8_000, (atMs) => (atMs < 5_000 ? 5_000 - atMs : 100));
    expect(backlog.trend).toBe('draining');
    expect(median.isLowerBound).toBe(true);
  });

  it.each([
    ['slowly', 90, 2_000, (atMs) => (atMs < 100 ? 900 : 102)],
    ['only since a moment ago', 200, 5_100, (atMs) => (atMs < 5_000 ? 101 : 2)],
  ])('is no overload if it drains %s', (_, perSecond, forMs, answerMs) => {
    expect(runLoad(10, perSecond, forMs, answerMs).backlog.trend).toBe('draining');
  });

  it('is blocked if the run ends during an outage', () => {
    const { backlog } = runLoad(8, 50, 10_000, stalling(6_000, 60_000));
    expect(backlog).toMatchObject({ trend: 'blocked', due: 500, sent: 308 });
    expect(adviseOnOverload(backlog, true)).toMatch(/^Let the workload run until the cluster answers again/);
  });

  it('ignores a short stall at the end, and a stall like one that drained before', () => {
    expect(runLoad(1, 20, 5_000, stalling(4_700, 5_200)).backlog).toBeUndefined();
    const periodic = (atMs) => (atMs % 5_000 >= 3_000 ? 5_000 - (atMs % 5_000) : 2);
    expect(runLoad(1, 20, 14_500, periodic).backlog.trend).toBe('draining');
  });

  it('says if the lab cannot generate the load, and names the machine on real processes', () => {
    expect(adviseOnOverload(runLoad(256, 1_500, 3_000, () => 301).backlog, true)).toMatch(
      /^The lab cannot generate this load: at this latency it needs at least 4\d\d clients/,
    );
    expect(adviseOnOverload(runLoad(8, 50, 5_000, () => 301).backlog, false)).toContain('or this machine');
  });
});

describe('a queue inside the cluster', () => {
  /** Answers one operation at a time. */
  function serving(serviceMs) {
    let freeMs = 0;
    return (atMs) => (freeMs = Math.max(freeMs, atMs) + serviceMs()) - atMs;
  }

  it('is found while clients are still free', () => {
    const { backlog } = runLoad(
      64,
      50,
      5_000,
      serving(() => 1_000 / 48),
    );
    expect(backlog).toMatchObject({ trend: 'rising', due: 250, sent: 250 });
    expect(backlog.reachedPerSecond).toBeCloseTo(48, 0);
    expect(describeBacklog(backlog, true)).toBe(
      'The latency was still rising when the workload ended. Only a longer run can show whether the cluster sustains 50 writes per second.',
    );
  });

  it('is not found in jitter, in a step, or in a rise that has ended', () => {
    const random = new Random(1);
    const jitter = Array.from({ length: 200 }, () => () => random.integer(2, 400));
    const others = [(atMs) => (atMs < 1_500 ? 2 : 300), (atMs) => Math.min(atMs, 1_000) / 10 + 2];
    for (const answerMs of [...jitter, ...others])
      expect(runLoad(64, 20, 3_000, answerMs).backlog).toBeUndefined();
  });

  it('is not found in delays that faults raise step by step', () => {
    const calls = Array.from({ length: 400 }, (_, at) => ({
      dueMs: 10 * at,
      tookMs: 20 * Math.ceil((at + 1) / 100),
    }));
    const find = (faults) => {
      const log = createClientLog(calls, [
        [0, { kind: 'workload', clients: 64, perSecond: 100 }],
        ...faults.map((atMs) => [atMs, { kind: 'zero-fault' }]),
        [4_000, { kind: 'end' }],
      ]);
      return findWorstBacklog(log, log.measure([], 4_000 * MS).window)?.trend;
    };
    expect([find([]), find([1_000, 2_000, 3_000])]).toEqual(['rising', undefined]);
  });
});
