/** Tests the rate at which a window receives snapshots of the lab's state. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  getLiveSnapshotIntervalMs,
  SnapshotRate,
} from '../../../src-main/lab/runs/live-snapshot-interval.ts';
import { SnapshotStream, type SnapshotThrottleFunction } from '../../../src-main/lab/stream.ts';
import type { LiveSnapshot } from '../../../src-main/trace/model/state/live-snapshot.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

/**
 * Publishes a new number every 10 ms for one second, and returns the arrival time and value of each snapshot
 * that the subscriber receives.
 */
async function told(pace?: SnapshotThrottleFunction<number>): Promise<[number, number][]> {
  const startMs = performance.now();
  const came: [number, number][] = [];
  const stream = new SnapshotStream<number>((snapshot) => {
    came.push([performance.now() - startMs, snapshot]);
    return Promise.resolve();
  }, pace);
  for (let number = 0; number < 100; number++) {
    stream.offer(number);
    await vi.advanceTimersByTimeAsync(10);
  }
  await vi.advanceTimersByTimeAsync(1_000);
  return came;
}

describe('a stream of snapshots', () => {
  it('sends the first immediately, at most 30 per second, and always the last', async () => {
    const came = await told();
    expect(came[0]).toEqual([0, 0]);
    expect(came.length).toBeGreaterThan(25);
    expect(came.length).toBeLessThanOrEqual(31);
    expect(came.at(-1)?.[1]).toBe(99);
  });

  it('delays routine snapshots, but not one with an important change', async () => {
    const came = await told((before, after) => (before < 50 && after >= 50 ? 0 : 200));
    expect(came).toHaveLength(7);
    expect(came).toContainEqual([500, 50]);
  });
});

interface Shown {
  readonly event?: string;
  readonly invoked?: readonly number[];
  readonly faults?: readonly string[];
}

function snapshot({ event = 'lab/1/1', invoked = [0, 0], faults = [], ...load }: Shown): LiveSnapshot {
  return {
    notable: [{ id: event }],
    traffic: { messages: [], operations: [] },
    checks: null,
    state: {
      nodes: [{ status: 'running', role: 'leader', term: 1 }],
      clients: 0,
      ...load,
      faults: faults.map((type) => ({ type })),
    },
    operations: invoked.map((count) => ({ invoked: count, acknowledged: count })),
  } as unknown as LiveSnapshot;
}

describe('the snapshot interval of a live run', () => {
  const calm = snapshot({});

  it('is long while idle, and shorter while clients are active', () => {
    expect(getLiveSnapshotIntervalMs(calm, calm)).toBe(250);
    expect(getLiveSnapshotIntervalMs(calm, snapshot({ invoked: [5, 0] }))).toBe(100);
  });

  it('is zero after a notable event, and while the user steps through messages', () => {
    expect(getLiveSnapshotIntervalMs(calm, snapshot({ event: 'n1/1/7' }))).toBe(0);
    expect(getLiveSnapshotIntervalMs(calm, snapshot({ faults: ['clock-freeze'] }))).toBe(0);
  });
});

describe('the rate at which the recorder sends snapshots', () => {
  function settle(shown) {
    const rate = new SnapshotRate();
    rate.take(snapshot(shown));
    vi.advanceTimersByTime(5_000);
    rate.take(snapshot(shown));
    return rate;
  }

  it.each([
    [{}, 2],
    [{ nodes: [] }, 10],
    [{ faults: ['partition'] }, 10],
    [{ clients: 1, perSecond: 50 }, 10],
    [{ clients: 8 }, 4],
    [{ faults: ['clock-freeze'] }, 30],
  ])('settles for %j at %i per second', (shown, perSecond) => {
    expect(settle(shown).perSecond).toBe(perSecond);
  });

  it.each([
    [{}, 30],
    [{ clients: 8 }, 4],
    [{ clients: 8, nodes: [] }, 30],
  ])('is, after a notable event with %j, %i per second', (shown, perSecond) => {
    const rate = settle(shown);
    rate.take(snapshot({ ...shown, event: 'n1/1/7' }));
    expect(rate.perSecond).toBe(perSecond);
  });
});
