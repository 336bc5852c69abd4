import { describe, expect, it } from 'vitest';
import { FULL_COVERAGE, formatTimestamp } from '../../../src-main/api/index.ts';
import type { Coverage, LeaderlessPeriodRow } from '../../../src-main/api/index.ts';
import { listLeaderlessFigures } from '../../../src-renderer/features/latency/leaderless-figures.ts';

/** Describes periods that begin every ten seconds, in a run of one minute. Null is a period that is still open. */
function describePeriods(
  lengthsMs: readonly (number | null)[],
  coverage: Coverage = FULL_COVERAGE,
): string[] {
  const periods = lengthsMs.map((ms, at): LeaderlessPeriodRow => {
    const fromNs = (at + 1) * 10e9;
    return {
      leader: 'n1',
      fromNs,
      toNs: ms && fromNs + ms * 1e6,
      endedBy: ms === null ? null : 'commit',
      election: null,
    };
  });
  return listLeaderlessFigures(periods, { coverage, endNs: 60e9, when: formatTimestamp }).map(
    ({ name, value }) => `${name}: ${value}`,
  );
}

describe('the leaderless times of a run', () => {
  it('are listed if there are few', () => {
    expect(describePeriods([])).toEqual([]);
    expect(describePeriods([1_739, 4_147])).toEqual([
      'no working leader at 10.0 s: 1.74 s',
      'no working leader at 20.0 s: 4.15 s',
    ]);
  });

  it('are summarized if there are many, without the period that has not ended', () => {
    expect(describePeriods([300, 900, 100, 200, null])).toEqual([
      'no working leader, median of 4 that ended: 250 ms',
      'no working leader, longest that ended: 900 ms',
      'no working leader at 50.0 s: at least 10.0 s',
    ]);
  });

  it('are lower bounds if faults are not recorded, and are left out if the bound says nothing', () => {
    expect(describePeriods([1_739, 3], { ...FULL_COVERAGE, faults: 'none' })).toEqual([
      'no working leader at 10.0 s: at least 1.73 s',
    ]);
  });
});
