import type { Interval } from '../../../../src-main/experiments/statistics/binomial.ts';
import { sortAscending, quantile } from '../../../../src-main/runtime/quantile.ts';

const RESAMPLES = 2_000;

/**
 * Returns the percentile bootstrap interval of a statistic, by resampling with replacement. The same random
 * stream gives the same interval. For quantiles, `computeQuantileInterval` is exact and faster.
 *
 * @param random Returns uniform values in [0, 1).
 */
export function computeBootstrapInterval(
  values: ArrayLike<number>,
  statistic: (resample: Float64Array) => number,
  random: () => number,
  confidence: number = 0.95,
): Interval {
  const { length } = values;
  if (length === 0) return { low: Number.NaN, high: Number.NaN };
  const resample = new Float64Array(length);
  const estimates = new Float64Array(RESAMPLES);
  for (let drawn = 0; drawn < RESAMPLES; drawn++) {
    for (let at = 0; at < length; at++) resample[at] = values[Math.floor(random() * length)] ?? Number.NaN;
    estimates[drawn] = statistic(resample);
  }
  const sorted = sortAscending(estimates);
  return { low: quantile(sorted, (1 - confidence) / 2), high: quantile(sorted, (1 + confidence) / 2) };
}
