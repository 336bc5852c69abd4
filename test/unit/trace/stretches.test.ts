import { describe, expect, it } from 'vitest';
import {
  findUncoveredIntervals,
  totalDurationNs,
  addInterval,
} from '../../../src-main/trace/model/time-intervals.ts';
import type { TimeInterval } from '../../../src-main/trace/model/time-intervals.ts';

const stretch = (fromNs: number, toNs: number): TimeInterval => ({ fromNs, toNs });

describe('stretches of time', () => {
  const two = [stretch(10, 20), stretch(40, 50)];

  it('stay in order and apart when one is added', () => {
    expect(addInterval(two, stretch(25, 30))).toEqual([stretch(10, 20), stretch(25, 30), stretch(40, 50)]);
    expect(addInterval(two, stretch(0, 10))).toEqual([stretch(0, 20), stretch(40, 50)]);
    expect(addInterval(two, stretch(15, 45))).toEqual([stretch(10, 50)]);
    expect(totalDurationNs(addInterval(two, stretch(42, 60)))).toBe(30);
  });

  it('leave of another what lies between them', () => {
    expect(findUncoveredIntervals(two, stretch(0, 60))).toEqual([
      stretch(0, 10),
      stretch(20, 40),
      stretch(50, 60),
    ]);
    expect(findUncoveredIntervals(two, stretch(15, 45))).toEqual([stretch(20, 40)]);
    expect(findUncoveredIntervals(two, stretch(12, 18))).toEqual([]);
    expect(findUncoveredIntervals([], stretch(1, 2))).toEqual([stretch(1, 2)]);
  });
});
