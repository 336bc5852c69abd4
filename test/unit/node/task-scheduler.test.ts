import { describe, expect, it } from 'vitest';
import { TaskScheduler } from '../../../src-main/node/faults/task-scheduler.ts';

const nowNs = (): number => Math.round(performance.now() * 1e6);

describe('the task scheduler of a node process', () => {
  it('runs tasks in time order, and tasks with the same time in the order they were scheduled', async () => {
    const times = new TaskScheduler(nowNs);
    const kept: string[] = [];
    const soonNs = nowNs() + 2e6;
    await new Promise<void>((resolve) => {
      times.at(soonNs + 1e6, () => {
        kept.push('last');
        resolve();
      });
      times.at(soonNs, () => kept.push('first'));
      times.at(soonNs, () => kept.push('second'));
    });
    expect(kept).toEqual(['first', 'second', 'last']);
    times.stop();
  });

  it('yields to the event loop, even if tasks follow each other closely', async () => {
    const times = new TaskScheduler(nowNs);
    let left = 200_000;
    const again = (): void => {
      if (--left > 0) times.at(nowNs() + 1_000, again);
    };
    again();
    const aTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
    const before = left;
    while (left === before) await aTurn();
    expect(left).toBeGreaterThan(0);
    times.stop();
  });

  it('runs no tasks after it is stopped', async () => {
    const times = new TaskScheduler(nowNs);
    let kept = false;
    times.at(nowNs() + 1e6, () => (kept = true));
    times.stop();
    const other = new TaskScheduler(nowNs);
    await new Promise<void>((resolve) => other.at(nowNs() + 5e6, resolve));
    expect(kept).toBe(false);
  });
});
