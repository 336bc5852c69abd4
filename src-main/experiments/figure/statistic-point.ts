/** Turns one statistic of a grid point into a point of a figure. */
import { SHARE_STATISTIC } from '../model/figure-choice.ts';
import type { MeasureStatistics } from '../model/results.ts';
import { computeClopperPearsonInterval } from '../statistics/binomial.ts';
import type { FigurePoint } from './figure.ts';

/** Only quantiles and shares have a confidence interval, because theirs holds for any distribution. */
export function readStatistic(statistic: string, found: MeasureStatistics): Omit<FigurePoint, 'x'> {
  const orBound = (y: number | null, name: string): Omit<FigurePoint, 'x'> => {
    const atLeast = found.atLeast?.[name];
    return { y: y ?? Infinity, ...(atLeast !== undefined && { atLeast }) };
  };
  if (statistic === SHARE_STATISTIC) return readShare(found);
  if (statistic === 'mean' || statistic === 'max') return orBound(found[statistic], statistic);
  const percent = statistic === 'median' ? 50 : Number(statistic.slice(1));
  const { [`p${percent}`]: y = found.median } = found.quantiles;
  const { from, to } = found.intervals[`p${percent}`] ?? { from: found.medianFrom, to: found.medianTo };
  return {
    ...orBound(y, `p${percent}`),
    low: from ?? -Infinity,
    high: to ?? Infinity,
  };
}

function readShare({ affected = 0, trials }: MeasureStatistics): Omit<FigurePoint, 'x'> {
  const label = `${affected} of ${trials}`;
  return { y: affected / trials, ...computeClopperPearsonInterval(affected, trials), label };
}

/** Returns the sentences that explain the marks of these points. */
export function describeStatisticMarks(statistic: string, points: readonly FigurePoint[]): string[] {
  if (points.length === 0 || statistic === SHARE_STATISTIC) return [];
  const name = { median: 'Medians', mean: 'Means', max: 'Maxima' }[statistic] ?? statistic;
  return [
    points[0]?.low === undefined
      ? `${name}, without confidence intervals.`
      : `${name} with 95% confidence intervals.`,
    points.some(({ y, high }) => y < Infinity && high === Infinity) && 'An end without a cap is open.',
    points.some(({ atLeast }) => atLeast !== undefined) && 'An arrow marks a lower bound.',
  ].filter((sentence) => sentence !== false);
}
