import { describe, expect, it } from 'vitest';
import { OpenLoopScheduler } from '../../../src-main/node/client/open-loop-scheduler.ts';
import { VirtualTimeline } from '../../../src-main/simulation/engine/timeline.ts';

const MS = 1e6;

/**
 * Creates an open-loop load of 100 operations per second. `tookMs` returns the latency of an operation, given
 * its start time. Timers fire at the next multiple of `tickNs`.
 */
function load(clients: number, tookMs: (atMs: number) => number, tickNs = 1) {
  const timeline = new VirtualTimeline();
  const calls: { readonly atMs: number; readonly waitedMs: number }[] = [];
  const clock = {
    nowNs: () => timeline.nowNs,
    at: (dueNs: number, task: () => void) => timeline.at(Math.ceil(dueNs / tickNs) * tickNs, task),
  };
  const arrivals = new OpenLoopScheduler(
    100,
    () => 0.5,
    clock,
    (client, waitedNs) => {
      const atMs = timeline.nowNs / MS;
      calls.push({ atMs, waitedMs: waitedNs / MS });
      timeline.after(tookMs(atMs) * MS, () => arrivals.join(client));
    },
  );
  for (let client = 1; client <= clients; client++) arrivals.join(client);
  const runTo = (ms: number): void => {
    while (timeline.next(ms * MS));
  };
  return { arrivals, calls, runTo };
}

describe('an open-loop scheduler', () => {
  it('starts operations at regular intervals without waiting for earlier replies', () => {
    const { calls, runTo } = load(3, () => 25);
    runTo(60);
    expect(calls).toEqual([5, 15, 25, 35, 45, 55].map((atMs) => ({ atMs, waitedMs: 0 })));
  });

  it('queues operations while all clients are busy, skips none, and reports how long each one waited', () => {
    const { calls, runTo } = load(2, (atMs) => (atMs < 20 ? 100 : 1));
    runTo(130);
    expect(calls.map(({ atMs, waitedMs }) => atMs - waitedMs)).toEqual(
      Array.from({ length: 13 }, (_, at) => 5 + 10 * at),
    );
    expect(Math.max(...calls.map(({ waitedMs }) => waitedMs))).toBe(80);
    expect(calls.at(-1)).toEqual({ atMs: 125, waitedMs: 0 });
  });

  it.each([1, 4])('does not count a late timer as a wait, with %d clients', (clients) => {
    const { calls, runTo } = load(clients, () => 2, 31.25 * MS);
    runTo(1_000);
    expect(calls.length).toBeGreaterThan(95);
    expect(calls.filter(({ waitedMs }) => waitedMs > 0)).toEqual([]);
  });

  it('counts the same wait for a busy client, whether or not its timer is late', () => {
    const [exact, coarse] = [1, 15.625 * MS].map((tickNs) => load(1, () => 12, tickNs));
    for (const one of [exact, coarse]) one?.runTo(200);
    const waits = (one: typeof exact) => one?.calls.slice(0, 5).map(({ waitedMs }) => waitedMs);
    expect([waits(exact), waits(coarse)]).toEqual([
      [0, 2, 4, 6, 8],
      [0, 2, 4, 6, 8],
    ]);
  });

  it('stops scheduling when it ends, and returns the idle clients', () => {
    const { arrivals, calls, runTo } = load(3, () => 100);
    runTo(20);
    expect(arrivals.end()).toEqual([3]);
    runTo(90);
    expect(calls).toHaveLength(2);
  });
});
