import { describe, expect, it } from 'vitest';
import {
  findUncoveredIntervals,
  getTotalDurationNs,
  addInterval,
} from '../../../src-main/trace/model/time-intervals.ts';
import type { TimeInterval } from '../../../src-main/trace/model/time-intervals.ts';

const interval = (fromNs: number, toNs: number): TimeInterval => ({ fromNs, toNs });

describe('time intervals', () => {
  const two = [interval(10, 20), interval(40, 50)];

  it('stay sorted and disjoint when one is added', () => {
    expect(addInterval(two, interval(25, 30))).toEqual([
      interval(10, 20),
      interval(25, 30),
      interval(40, 50),
    ]);
    expect(addInterval(two, interval(0, 10))).toEqual([interval(0, 20), interval(40, 50)]);
    expect(addInterval(two, interval(15, 45))).toEqual([interval(10, 50)]);
    expect(getTotalDurationNs(addInterval(two, interval(42, 60)))).toBe(30);
  });

  it('leave the gaps between them as the uncovered parts of another interval', () => {
    expect(findUncoveredIntervals(two, interval(0, 60))).toEqual([
      interval(0, 10),
      interval(20, 40),
      interval(50, 60),
    ]);
    expect(findUncoveredIntervals(two, interval(15, 45))).toEqual([interval(20, 40)]);
    expect(findUncoveredIntervals(two, interval(12, 18))).toEqual([]);
    expect(findUncoveredIntervals([], interval(1, 2))).toEqual([interval(1, 2)]);
  });
});
