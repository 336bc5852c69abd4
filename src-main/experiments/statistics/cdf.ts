/** Empirical cumulative distribution functions (CDFs) and their confidence bands. */
import { countLeading } from '../../runtime/quantile.ts';

export interface CurvePoint {
  readonly value: number;
  /**
   * The fraction (0 to 1) of all samples that are at most `value`. Timed-out samples count towards the total.
   */
  readonly share: number;
}
/** The points of a CDF, in ascending order. */
export type CdfCurve = readonly CurvePoint[];

/**
 * Builds the empirical CDF of `values`.
 *
 * @param open The number of additional samples that timed out. They rank above all of `values`.
 */
export function cdfFromValues(values: readonly number[], open = 0): CdfCurve {
  const sorted = Float64Array.from(values).sort();
  const all = sorted.length + open;
  return Array.from(sorted, (value, at) => ({ value, share: (at + 1) / all }));
}

/** Returns the fraction of the samples that are at most `value`. */
export function getCdfShare(curve: CdfCurve, value: number): number {
  return curve[countLeading(curve.length, (at) => (curve[at]?.value ?? Infinity) <= value) - 1]?.share ?? 0;
}

/** The maximum number of points to draw. More make no visible difference at screen size. */
const DRAWN_MAX = 400;

/**
 * Downsamples a curve evenly for drawing, keeping both ends. Compute bins and quantiles from the full curve
 * instead.
 */
export function downsampleCurve(curve: CdfCurve): CdfCurve {
  if (curve.length <= DRAWN_MAX) return curve;
  const step = (curve.length - 1) / (DRAWN_MAX - 1);
  return Array.from({ length: DRAWN_MAX }, (_, at) => curve[Math.round(at * step)]).filter(
    (point) => point !== undefined,
  );
}

/**
 * The coefficient of the Dvoretzky–Kiefer–Wolfowitz inequality, about 1.36. With 95% confidence, the
 * empirical CDF of n samples differs from the true CDF by at most this coefficient divided by √n.
 */
const DKW_COEFFICIENT = Math.sqrt(Math.log(2 / 0.05) / 2);

/**
 * Returns the lower or upper edge of the 95% confidence band of a CDF, using the Dvoretzky–Kiefer–Wolfowitz
 * inequality with Massart's constant.
 */
export function computeConfidenceBandEdge(curve: CdfCurve, values: number, side: -1 | 1): CdfCurve {
  const by = (side * DKW_COEFFICIENT) / Math.sqrt(Math.max(1, values));
  return curve.map(({ value, share }) => ({ value, share: Math.min(1, Math.max(0, share + by)) }));
}
