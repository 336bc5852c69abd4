/** Functions on empirical cumulative distribution functions (CDFs), which the charts call curves. */
import type { CdfCurve, CurvePoint } from '../../experiments/statistics/cdf.ts';
import { countLeading } from '../../runtime/quantile.ts';
import { getLatencyBucketMidpoint } from '../../trace/model/queries/latency.ts';
import type { LatencyHistogram } from '../../trace/model/queries/queries.ts';

/** Builds a CDF that steps at the midpoints of a histogram's buckets. It ends below 1 if operations got no answer. */
export function cdfFromBuckets({ classes, count: all }: LatencyHistogram): CdfCurve {
  let upTo = 0;
  return classes.map(({ toMs, count }) => {
    upTo += count;
    return { value: getLatencyBucketMidpoint(toMs), share: upTo / all };
  });
}

/** Returns the fraction of samples that are at most `value`. */
export function evaluateCdf(curve: CdfCurve, value: number): number {
  const count = countLeading(curve.length, (at) => (curve[at]?.value ?? Infinity) <= value);
  return curve[count - 1]?.share ?? 0;
}

/** Returns the quantile for the fraction `share`, or null if too many samples timed out to determine it. */
export function getQuantileFromCdf(curve: CdfCurve, share: number): number | null {
  return curve.find((point) => point.share >= share - 1e-9)?.value ?? null;
}

/** Returns the smallest and the largest value that a logarithmic axis can show. `high` is 0 if there is none. */
function findPositiveRange(values: readonly number[]): { low: number; high: number } {
  let [low, high] = [Infinity, 0];
  for (const value of values)
    if (value > 0 && value < Infinity) [low, high] = [Math.min(low, value), Math.max(high, value)];
  return { low, high };
}

/** Returns a logarithmic axis range that contains the values and ends at powers of ten. */
export function computePowerOfTenRange(values: readonly number[]): { min: number; max: number } {
  const { low, high } = findPositiveRange(values);
  if (high === 0) return { min: 0.1, max: 100 };
  const min = 10 ** Math.floor(Math.log10(low));
  return { min, max: Math.max(10 ** Math.ceil(Math.log10(high)), min * 10) };
}

/** Returns a logarithmic axis range that contains the values. Each end is 1, 2 or 5 times a power of ten. */
export function computeLogAxisRange(values: readonly number[]): { min: number; max: number } {
  const { low, high } = findPositiveRange(values);
  if (high === 0) return { min: 1, max: 1_000 };
  const min = roundBelow(low);
  const max = roundAbove(high);
  return min === max ? { min: roundBelow(min * 0.99), max } : { min, max };
}

/** True if one of the values is 0, which a logarithmic axis cannot show. */
export function needsLinearAxis(values: readonly number[]): boolean {
  return values.some((value) => value <= 0);
}

/**
 * Returns the edges of about `bins` bins of equal, round width that contain the values. The first bin is
 * centred on 0, and if all values are whole numbers, every bin is centred on one.
 */
export function computeLinearBinEdges(values: readonly number[], bins: number): number[] {
  const { high } = findPositiveRange(values);
  const width = Math.max(values.every(Number.isInteger) ? 1 : 0, high === 0 ? 1 : roundAbove(high / bins));
  return Array.from(
    { length: Math.max(1, Math.ceil(high / width - 0.5)) + 2 },
    (_, at) => (at - 0.5) * width,
  );
}

const ROUND = [1, 2, 5, 10];
export const decadeOf = (value: number): number => 10 ** Math.floor(Math.log10(value) + 1e-9);

function roundBelow(value: number): number {
  const decade = decadeOf(value);
  return (ROUND.findLast((part) => part * decade <= value * (1 + 1e-9)) ?? 1) * decade;
}
function roundAbove(value: number): number {
  const decade = decadeOf(value);
  return (ROUND.find((part) => part * decade >= value * (1 - 1e-9)) ?? 10) * decade;
}

/** Returns the edges of bins that are equally wide on a logarithmic axis, including both ends. */
export function computeLogBinEdges({ min, max }: { min: number; max: number }, bins: number): number[] {
  return Array.from({ length: bins + 1 }, (_, at) => min * (max / min) ** (at / bins));
}

interface HistogramBin {
  /** The lower edge, exclusive. */
  readonly from: number;
  readonly to: number;
  readonly share: number;
}

/** Converts a CDF to histogram bins. Values below the first edge are counted in the first bin. */
export function cdfToHistogramBins(curve: CdfCurve, edges: readonly number[]): HistogramBin[] {
  let before = 0;
  return edges.slice(1).map((to, at) => {
    const upTo = evaluateCdf(curve, to * (1 + 1e-9));
    const bin = { from: edges[at] ?? 0, to, share: upTo - before };
    before = upTo;
    return bin;
  });
}

/** Returns the index of the value that is nearest on the values' axis, or -1 if there are no values. */
export function findNearestIndex(values: readonly (number | null)[], value: number): number {
  let found = -1;
  let least = Infinity;
  const isLinear = needsLinearAxis([value, ...values.filter((one) => one !== null)]);
  for (const [at, one] of values.entries()) {
    if (one === null) continue;
    const distance = Math.abs(isLinear ? one - value : Math.log(one / value));
    if (distance >= least) continue;
    least = distance;
    found = at;
  }
  return found;
}

/**
 * Returns the Kolmogorov–Smirnov distance between two empirical CDFs. Both are step functions, so it is
 * enough to compare them at each step.
 */
export function computeKsDistance(one: CdfCurve, other: CdfCurve): number | null {
  if (one.length === 0 || other.length === 0) return null;
  const distanceAt = ({ value }: CurvePoint): number =>
    Math.abs(evaluateCdf(one, value) - evaluateCdf(other, value));
  return [one, other].flat().reduce((most, point) => Math.max(most, distanceAt(point)), 0);
}

/**
 * Returns the Kolmogorov–Smirnov distance between `curve` and a CDF for which only a few points are known,
 * such as one from a published paper. The two are compared only at those points.
 */
export function computeKsDistanceToSparseCdf(curve: CdfCurve, other: CdfCurve): number | null {
  if (curve.length === 0 || other.length === 0) return null;
  return other.reduce(
    (most, { value, share }) => Math.max(most, Math.abs(evaluateCdf(curve, value) - share)),
    0,
  );
}
