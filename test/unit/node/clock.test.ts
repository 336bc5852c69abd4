import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ProcessClock } from '../../../src-main/node/clock.ts';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

describe('the clock of a node process', () => {
  it('runs one turn for inputs that arrive together, and one at the most recently set deadline', () => {
    let turns = 0;
    const clock = new ProcessClock(
      () => turns++,
      () => Date.now(),
    );
    clock.soon();
    clock.soon();
    vi.advanceTimersByTime(1);
    expect(turns).toBe(1);
    clock.alarm(clock.now() + 50);
    clock.alarm(clock.now() + 100);
    vi.advanceTimersByTime(99);
    expect(turns).toBe(1);
    vi.advanceTimersByTime(10);
    expect(turns).toBe(2);
  });

  it('runs no turns after it is stopped, so that a failed node takes no further steps', () => {
    let turns = 0;
    const clock = new ProcessClock(
      () => turns++,
      () => Date.now(),
    );
    clock.stop();
    clock.soon();
    clock.alarm(clock.now() + 50);
    vi.advanceTimersByTime(1_000);
    expect(turns).toBe(0);
  });

  it('never misses a deadline when the clock drifts, freezes, jumps or recovers', () => {
    let turns = 0;
    const clock = new ProcessClock(
      () => turns++,
      () => Date.now(),
    );
    const begun = clock.now();
    const shows = () => clock.now() - begun;
    clock.set([{ id: 'f1', fault: { type: 'clock-drift', node: 'n1', rate: 2 } }]);
    clock.alarm(begun + 100);
    vi.advanceTimersByTime(52);
    expect(turns).toBe(1);
    expect(shows()).toBe(104);
    clock.set([{ id: 'f2', fault: { type: 'clock-freeze', node: 'n1' } }]);
    clock.alarm(begun + 110);
    vi.advanceTimersByTime(10_000);
    expect(turns).toBe(1);
    expect(shows()).toBe(104);
    clock.set([]);
    vi.advanceTimersByTime(8);
    expect(turns).toBe(2);
    expect(shows()).toBe(112);
    clock.alarm(begun + 500);
    clock.set([{ id: 'f3', fault: { type: 'clock-step', node: 'n1', byMs: 1_000 } }]);
    vi.advanceTimersByTime(2);
    expect(turns).toBe(3);
    // Ending a `clock-step` fault does not move the clock back, and does not make it jump again.
    clock.set([]);
    expect(shows()).toBe(1_114);
    clock.set([{ id: 'f4', fault: { type: 'clock-strobe', node: 'n1', byMs: 50, everyMs: 10 } }]);
    clock.alarm(begun + 1_114 + 40);
    vi.advanceTimersByTime(9);
    expect(turns).toBe(3);
    vi.advanceTimersByTime(4);
    expect(turns).toBe(4);
    expect(shows()).toBe(1_114 + 13 + 50);
    clock.set([]);
    vi.advanceTimersByTime(10);
    expect(shows()).toBe(1_114 + 23 + 50);
    clock.stop();
  });
});
