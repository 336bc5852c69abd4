/** Statistics of sorted values. For trials that may have timed out, use `sample.ts`. */
import { quantile, countLeading } from '../../runtime/quantile.ts';
import { computeBinomialUpperTail, type Interval } from './binomial.ts';

/** The probability that a 95% interval misses on one given side. */
export const INTERVAL_TAIL = 0.025;

/**
 * Returns the minimum sample size for a meaningful estimate of a quantile, such as 100 for the 99th
 * percentile.
 */
export function getMinSampleSize(share: number): number {
  const tail = Math.min(share, 1 - share);
  return tail <= 0 ? 1 : Math.ceil(1 / tail - 1e-9);
}

/**
 * Returns an interval between two order statistics that contains the true quantile with a probability of at least
 * 95%, for any distribution. The j-th smallest value is below the quantile if at least j values are, and
 * their number is binomial. An end is infinite if the sample is too small to bound the quantile on that side.
 */
export function computeQuantileInterval(sorted: ArrayLike<number>, share: number): Interval {
  const count = sorted.length;
  if (count === 0) return { low: Number.NaN, high: Number.NaN };
  /** Returns the highest rank, counted from one end, that is a bound with enough confidence, or 0 if none is. */
  const findRank = (shareBeyond: number): number =>
    countLeading(count, (at) => computeBinomialUpperTail(count, shareBeyond, at + 1) >= 1 - INTERVAL_TAIL);
  return {
    low: sorted[findRank(share) - 1] ?? -Infinity,
    high: sorted[count - findRank(1 - share)] ?? Infinity,
  };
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
