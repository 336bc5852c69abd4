import { quantile } from '../../runtime/quantile.ts';
import { computeQuantileInterval } from '../statistics/quantiles.ts';
import { getSortedMeasureValues } from './values.ts';
import type { TrialResult } from './trial.ts';

/**
 * True if a measure's median is known precisely enough to stop: both ends of its 95% confidence interval
 * differ from it by at most the fraction `within`.
 */
export function isMedianConfidenceIntervalNarrow(
  trials: readonly TrialResult[],
  measure: string,
  within: number,
): boolean {
  const values = getSortedMeasureValues(trials, measure);
  const median = quantile(values, 0.5);
  const { low, high } = computeQuantileInterval(values, 0.5);
  return median - low <= within * median && high - median <= within * median;
}
