import { describe, expect, it } from 'vitest';
import type { MeasuredValue } from '../../../../src-main/experiments/measures/measured-value.ts';
import { BaselineGridPointTrials } from '../../../../src-main/experiments/trials/comparison.ts';
import { summarizeGridPoint } from '../../../../src-main/experiments/trials/summary.ts';
import type { TrialResult } from '../../../../src-main/experiments/trials/trial.ts';

const upTo = (count: number, from = 1) => Array.from({ length: count }, (_, at) => from + at);
function trialsOf(values: readonly MeasuredValue[]): TrialResult[] {
  const nothing = { failure: null, unmet: [], noise: null, trace: null };
  return values.map((election, at) => ({
    point: 0,
    number: at + 1,
    seed: at,
    readings: { election, splitVotes: 0 },
    ...nothing,
  }));
}
const asked = { measures: ['election' as const, 'splitVotes' as const], quantiles: [50, 90], trials: 100 };
const point = { labels: {}, values: {}, text: '', published: undefined };
const against = (values: readonly MeasuredValue[]) =>
  new BaselineGridPointTrials(trialsOf(values), asked.measures);

describe('the metrics of a configuration', () => {
  it('give a confidence interval for each quantile, with no bound that falls on timed-out trials', () => {
    const { figures } = summarizeGridPoint(asked, point, trialsOf(upTo(100)), null);
    const { p50, p90 } = figures['election']?.intervals ?? {};
    expect([p50?.from, p50?.to]).toEqual([40, 61]);
    expect([p90?.from, p90?.to]).toEqual([84, 96]);
    const given = trialsOf([...upTo(92), ...upTo(8).map(() => ({ atLeast: 200 }))]);
    expect(summarizeGridPoint(asked, point, given, null).figures['election']).toMatchObject({
      quantiles: { p90: 90 },
      intervals: { p90: { from: 84, to: null } },
      comparison: null,
    });
  });

  it('are compared with a reference by the probability that a trial takes longer, with p-values', () => {
    const { figures } = summarizeGridPoint(asked, point, trialsOf(upTo(100, 26)), against(upTo(100)));
    const { larger = 0, largerP = 1, distance, distanceP = 1 } = figures['election']?.comparison ?? {};
    expect(larger).toBeCloseTo(1 - (75 * 75) / (2 * 100 * 100), 2);
    expect(distance).toBeCloseTo(0.25, 12);
    expect(largerP).toBeLessThan(0.001);
    expect(distanceP).toBeLessThan(0.01);
    expect(figures['election']?.comparison).toMatchObject({ median: 75, referenceMedian: 50 });
    expect(figures['splitVotes']?.comparison).toMatchObject({
      larger: 0.5,
      largerP: 1,
      distance: 0,
      distanceP: 1,
    });
  });

  it('are compared only up to the time at which trials timed out', () => {
    const given = upTo(50).map(() => ({ atLeast: 60 }));
    const { figures } = summarizeGridPoint(
      asked,
      point,
      trialsOf([...upTo(50), ...given]),
      against(upTo(100)),
    );
    // The reference sample has ten more values up to 60, so the distance is 0.1. Half of the trials timed out
    // at 60, so values above 60 cannot be compared.
    expect(figures['election']?.comparison?.distance).toBeCloseTo(0.1, 12);
    expect(figures['election']?.comparison?.larger).toBeCloseTo(0.525, 12);
    expect(
      summarizeGridPoint(asked, point, trialsOf([null]), against([1])).figures['election']?.comparison,
    ).toBeNull();
  });

  it('report if the maximum number of trials did not make the median precise enough', () => {
    const ruled = (medianWithin: number, count = 100) =>
      summarizeGridPoint(
        { ...asked, trials: { atLeast: 30, atMost: 100, medianWithin } },
        point,
        trialsOf(upTo(count)),
        null,
      );
    expect(ruled(0.1).medianNotWithin).toBe(0.1);
    expect(ruled(0.3).medianNotWithin).toBeNull();
    expect(ruled(0.1, 50).medianNotWithin).toBeNull();
  });

  it('include the split vote rate that the closed form predicts next to the measured one', () => {
    const closedForm = { servers: 5, alive: 4, latencyMs: 15, timeoutMs: '<range.timeouts>' };
    const at = (min: number, max: number) =>
      summarizeGridPoint(
        { ...asked, closedForm },
        { ...point, values: { range: { timeouts: { min, max } } } },
        trialsOf([1]),
        null,
      );
    expect(at(150, 300).rates).toEqual({
      splitVoteRate: 0,
      splitVoteRateExpected: expect.closeTo(0.0523, 4),
    });
    expect(at(150, 150).rates['splitVoteRateExpected']).toBe(1);
  });
});
