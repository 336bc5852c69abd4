/** Samples durations from a `DelayDistribution`. */
import type { DelayDistribution } from './fault.ts';
import { getLatencyBetweenRegions } from './regions.ts';

/** The exponential and Pareto distributions are capped at this multiple of their parameter. */
const TIMES_MAX = 100;
/** The 95th percentile of the standard normal distribution. */
const Z_95 = 1.645;

/**
 * Maps a standard normal value `z` to the value at the same percentile of the given distribution. The result
 * is in milliseconds and never negative.
 */
export function getQuantileForZScore(distribution: DelayDistribution, z: number): number {
  switch (distribution.kind) {
    case 'fixed':
      return distribution.ms;
    case 'uniform':
      return distribution.minMs + (distribution.maxMs - distribution.minMs) * normalCdf(z);
    case 'normal':
      return Math.max(0, distribution.meanMs + distribution.deviationMs * z);
    case 'exponential':
      return distribution.meanMs * Math.min(TIMES_MAX, -Math.log(normalCdf(-z)));
    case 'pareto': {
      const { minMs, shape } = distribution;
      return Math.min(minMs * TIMES_MAX, minMs * normalCdf(-z) ** (-1 / shape));
    }
    case 'histogram':
      return getHistogramQuantile(distribution.buckets, normalCdf(z));
    case 'wan': {
      const { minMs, meanMs, maxMs } = getLatencyBetweenRegions(distribution.from, distribution.to);
      return Math.min(maxMs, minMs - (meanMs - minMs) * Math.log(normalCdf(-z)));
    }
  }
}

/** Returns the value below which the fraction `share` of a histogram's values lies. */
function getHistogramQuantile(
  buckets: Extract<DelayDistribution, { kind: 'histogram' }>['buckets'],
  share: number,
): number {
  let rank = share * buckets.reduce((total, { count }) => total + count, 0);
  let fromMs = 0;
  for (const { upToMs, count } of buckets) {
    if (rank < count) return fromMs + ((upToMs - fromMs) * rank) / count;
    rank -= count;
    fromMs = upToMs;
  }
  return buckets.findLast(({ count }) => count > 0)?.upToMs ?? 0;
}

/**
 * Returns the width of a distribution as a standard deviation, in milliseconds. For a distribution that is
 * not normal, it returns the standard deviation of a normal distribution with the same 5th to 95th percentile
 * range.
 */
export function estimateStandardDeviationMs(distribution: DelayDistribution): number {
  if (distribution.kind === 'fixed') return 0;
  if (distribution.kind === 'normal') return distribution.deviationMs;
  return (getQuantileForZScore(distribution, Z_95) - getQuantileForZScore(distribution, -Z_95)) / (2 * Z_95);
}

/** The standard normal CDF, accurate to 1.5e-7. Source: Abramowitz and Stegun, 26.2.17. */
function normalCdf(z: number): number {
  if (z < 0) return 1 - normalCdf(-z);
  const t = 1 / (1 + 0.2316419 * z);
  const series =
    t * (0.31938153 + t * (-0.356563782 + t * (1.781477937 + t * (-1.821255978 + t * 1.330274429))));
  return 1 - (Math.exp((-z * z) / 2) / Math.sqrt(2 * Math.PI)) * series;
}

/** Samples a standard normal variable. Source: Box and Muller, 1958. */
export function sampleStandardNormal(random: () => number): number {
  return Math.sqrt(-2 * Math.log(1 - random())) * Math.cos(2 * Math.PI * random());
}
