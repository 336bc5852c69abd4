/** Turns one statistic of a grid point into a point of a figure. */
import { quantile } from '../../runtime/quantile.ts';
import type { MeasureStatistics } from '../model/results.ts';
import { mean } from '../statistics/quantiles.ts';
import type { FigurePoint } from './figure.ts';

export interface MeasureSample {
  /** Sorted. A trial that timed out is Infinity. */
  readonly values: Float64Array;
  /** Like `values`, but with the value that such a trial had reached. Empty unless all trials are loaded. */
  readonly lowerBounds: Float64Array;
}

/** Only quantiles have a confidence interval, because theirs holds for any distribution. */
export function readStatistic(
  statistic: string,
  found: MeasureStatistics,
  { lowerBounds }: MeasureSample,
): Omit<FigurePoint, 'x'> {
  const orBound = (y: number | null, atLeast: number) =>
    y !== null && y < Infinity ? { y } : { y: Infinity, ...(Number.isFinite(atLeast) && { atLeast }) };
  if (statistic === 'mean') return orBound(found.mean, mean(lowerBounds));
  if (statistic === 'max') return orBound(found.max, quantile(lowerBounds, 1));
  const percent = statistic === 'median' ? 50 : Number(statistic.slice(1));
  const { [`p${percent}`]: y = found.median } = found.quantiles;
  const { from, to } = found.intervals[`p${percent}`] ?? { from: found.medianFrom, to: found.medianTo };
  return {
    ...orBound(y, quantile(lowerBounds, percent / 100)),
    low: from ?? -Infinity,
    high: to ?? Infinity,
  };
}

/** Returns the sentences that explain the marks of these points. */
export function describeStatisticMarks(statistic: string, points: readonly FigurePoint[]): string[] {
  if (points.length === 0) return [];
  const name = { median: 'Medians', mean: 'Means', max: 'Maxima' }[statistic] ?? statistic;
  return [
    points[0]?.low === undefined
      ? `${name}, without confidence intervals.`
      : `${name} with 95% confidence intervals.`,
    points.some(({ y, high }) => y < Infinity && high === Infinity) && 'An end without a cap is open.',
    points.some(({ atLeast }) => atLeast !== undefined) && 'An arrow marks a lower bound.',
  ].filter((sentence) => sentence !== false);
}
