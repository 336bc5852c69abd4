/** Estimates the distribution of a measure from trials of which some gave only a lower bound. */
import { countLeading, quantile, sortAscending } from '../../runtime/quantile.ts';
import { incompleteBeta, type Interval } from './binomial.ts';
import { cdfFromValues, type CdfCurve, type CurvePoint } from './cdf.ts';
import { countBelow } from './count-sorted.ts';
import { computeQuantileInterval, INTERVAL_TAIL } from './quantiles.ts';

/** The values of one measure at one grid point. Both arrays are sorted. */
export interface Sample {
  readonly exact: Float64Array;
  /** For each trial that timed out, the value that it had reached. */
  readonly bounds: Float64Array;
  /**
   * True if the bounds come from trials that ended before their event, at a time that does not depend on it. False for
   * a latency, a wait or an outage, which is a bound because it is high, so that the other trials say nothing about it.
   */
  readonly isCensored: boolean;
}

export interface QuantileEstimate extends Interval {
  /** Infinity if the bounds leave it unknown, and NaN if there are no values. */
  readonly value: number;
  /** The quantile with every timeout at its bound. */
  readonly atLeast: number;
}

/** One exact value in the Kaplan-Meier estimate. */
interface Step extends CurvePoint {
  /** The number of trials that lasted at least this long, without the equal values before it. */
  readonly atRisk: number;
}

export function createSample(
  exact: Iterable<number>,
  bounds: Iterable<number> = [],
  isCensored: boolean = true,
): Sample {
  return { exact: sortAscending(exact), bounds: sortAscending(bounds), isCensored };
}

export function poolSamples(samples: readonly Sample[]): Sample {
  return createSample(
    samples.flatMap(({ exact }) => [...exact]),
    samples.flatMap(({ bounds }) => [...bounds]),
    samples.every(({ isCensored }) => isCensored),
  );
}

export function countValues({ exact, bounds }: Sample): number {
  return exact.length + bounds.length;
}

/** Counts the trials that are known to exceed a value. */
export function countAbove(sample: Sample, value: number): number {
  return listLowestValues(sample).filter((one) => one > value).length;
}

/** Returns the sorted values with every timeout at its bound. */
export function listLowestValues({ exact, bounds }: Sample): Float64Array {
  return bounds.length === 0 ? exact : sortAscending([...exact, ...bounds]);
}

/** Returns the sorted values with every timeout as Infinity. */
export function listHighestValues({ exact, bounds }: Sample): Float64Array {
  const values = new Float64Array(exact.length + bounds.length).fill(Infinity);
  values.set(exact);
  return values;
}

/** Returns a quantile with its 95% confidence interval. An end that the sample cannot bound is infinite. */
export function estimateQuantile(sample: Sample, share: number): QuantileEstimate {
  const lowest = listLowestValues(sample);
  const atLeast = quantile(lowest, share);
  const surely = computeQuantileInterval(lowest, share);
  if (sample.bounds.length === 0) return { value: atLeast, atLeast, ...surely };
  if (!sample.isCensored || share === 0 || share === 1) {
    const highest = listHighestValues(sample);
    const value = quantile(highest, share) === atLeast ? atLeast : Infinity;
    return { value, atLeast, low: surely.low, high: computeQuantileInterval(highest, share).high };
  }
  const steps = listSteps(sample);
  const { low, high } = computeBetaProductInterval(steps, share);
  const value = steps.find((step) => step.share >= share - 1e-9)?.value ?? Infinity;
  return { value, atLeast, low: Math.max(low, surely.low), high };
}

/** Returns the distribution function, which may end below 1. Bounds that are not censored rank above all values. */
export function estimateCdf(sample: Sample): CdfCurve {
  const { exact, bounds, isCensored } = sample;
  if (!isCensored || bounds.length === 0) return cdfFromValues([...exact], bounds.length);
  return listSteps(sample).map(({ value, share }) => ({ value, share }));
}

/** Returns the value up to which {@link estimateCdf} describes the distribution. */
export function findObservedLimit({ exact, bounds, isCensored }: Sample): number {
  if (!isCensored) return bounds[0] ?? Infinity;
  const last = bounds.at(-1) ?? -Infinity;
  return bounds.length === 0 || last < (exact.at(-1) ?? -Infinity) ? Infinity : last;
}

/** Counts the trials that show the distribution up to a value. A trial that timed out earlier does not. */
export function countObservedTo(sample: Sample, limit: number): number {
  const last = Math.min(limit, sample.exact.at(-1) ?? limit);
  return countValues(sample) - countBelow(sample.bounds, last);
}

/** The product-limit estimate (Kaplan and Meier, 1958). A trial that timed out at a value was still at risk at it. */
function listSteps(sample: Sample): Step[] {
  const total = countValues(sample);
  let survival = 1;
  return Array.from(sample.exact, (value, at) => {
    const atRisk = total - at - countBelow(sample.bounds, value);
    survival *= 1 - 1 / atRisk;
    return { value, share: 1 - survival, atRisk };
  });
}

/**
 * The true survival at a step is a product of beta variables, which is approximated by one with the same mean and
 * variance (Fay, Brittain and Proschan, 2013). Without timeouts, this gives the interval of the order statistics.
 */
function computeBetaProductInterval(steps: readonly Step[], share: number): Interval {
  let [mean, logSpread] = [1, 0];
  const shapes = steps.map(({ atRisk }): [number, number] => {
    mean *= atRisk / (atRisk + 1);
    logSpread += Math.log1p(1 / (atRisk * (atRisk + 2)));
    const size = (1 - mean) / (mean * Math.expm1(logSpread)) - 1;
    return [mean * size, (1 - mean) * size];
  });
  /** Counts the steps whose probability of lying above the quantile is at most `chance`. */
  const countSteps = (chance: number): number =>
    countLeading(steps.length, (at) => incompleteBeta(1 - share, ...(shapes[at] ?? [1, 1])) <= chance);
  return {
    low: steps[countSteps(INTERVAL_TAIL) - 1]?.value ?? -Infinity,
    high: steps[countSteps(1 - INTERVAL_TAIL)]?.value ?? Infinity,
  };
}
