import { describe, expect, it } from 'vitest';
import { parseTimeRange, planFrames } from '../../../src-renderer/features/images/plan-frames.ts';

const RANGE = { fromNs: 1e9, toNs: 5e9 };

describe('the frames of an animation', () => {
  it('cover the time range evenly, ten per second', () => {
    const frames = planFrames(RANGE, 10, []);
    expect(frames).toHaveLength(100);
    expect([frames[0]?.atNs, frames.at(-1)?.atNs]).toEqual([1e9, 5e9]);
    for (const { rate } of frames) expect(rate).toBeCloseTo(0.4, 1);
  });

  it('spend half of the time on the elections inside the range', () => {
    const election = { fromNs: 3e9, toNs: 3.02e9 };
    const times = planFrames(RANGE, 10, [{ fromNs: 0, toNs: 1e8 }, election, election]).map(
      ({ atNs }) => atNs,
    );
    const inside = times.filter((atNs) => atNs >= election.fromNs && atNs <= election.toNs);
    expect([49, 50]).toContain(inside.length);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    expect(times.at(-1)).toBe(5e9);
  });
});

it('a typed time range is cut to the run, or rejected with the reason', () => {
  expect(parseTimeRange(' 1,5', '99', 4e9)).toEqual({ fromNs: 1.5e9, toNs: 4e9 });
  expect(parseTimeRange('', '2', 4e9)).toContain('in seconds');
  expect(parseTimeRange('-1', '2', 4e9)).toContain('in seconds');
  expect(parseTimeRange('2', '2', 4e9)).toContain('later than the start');
  expect(parseTimeRange('5', '6', 4e9)).toContain('4.000 s');
});
