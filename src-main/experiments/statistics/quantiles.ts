/**
 * Confidence intervals of quantiles. A trial that timed out has the value Infinity, so it sorts last.
 * A quantile that equals Infinity is treated as unknown.
 */
import { getQuantileRank, quantile } from '../../runtime/quantile.ts';
import { computeBinomialUpperTail, type Interval } from './binomial.ts';

/**
 * Returns the minimum sample size for a meaningful estimate of a quantile, such as 100 for the 99th
 * percentile.
 */
export function getMinSampleSize(share: number): number {
  const tail = Math.min(share, 1 - share);
  return tail <= 0 ? 1 : Math.ceil(1 / tail - 1e-9);
}

/**
 * Returns the exact percentile bootstrap interval of a quantile. No resampling is needed: a resample's
 * quantile is at most the j-th smallest value if at least `rank` of its draws are among the j smallest
 * values, and the number of such draws is binomial (Efron & Tibshirani, An Introduction to the Bootstrap,
 * 1993, §13.3).
 */
export function computeQuantileInterval(
  sorted: ArrayLike<number>,
  share: number,
  confidence: number = 0.95,
): Interval {
  const count = sorted.length;
  if (count === 0) return { low: Number.NaN, high: Number.NaN };
  const rank = getQuantileRank(share, count);
  const reach = (chance: number): number => {
    let low = 1;
    let high = count;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (computeBinomialUpperTail(count, middle / count, rank) >= chance) high = middle;
      else low = middle + 1;
    }
    return sorted[low - 1] ?? Number.NaN;
  };
  return { low: reach((1 - confidence) / 2), high: reach((1 + confidence) / 2) };
}

export function mean(values: ArrayLike<number>): number {
  let sum = 0;
  for (let at = 0; at < values.length; at++) sum += values[at] ?? 0;
  return sum / values.length;
}

/**
 * Returns the threshold for extreme outliers: three interquartile ranges above the upper quartile ("far out"
 * in Tukey, Exploratory Data Analysis, 1977). Outliers are still included in all statistics.
 */
export function computeOutlierThreshold(sorted: ArrayLike<number>): number {
  const [lower, upper] = [quantile(sorted, 0.25), quantile(sorted, 0.75)];
  return upper + 3 * (upper - lower);
}
