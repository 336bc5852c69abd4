/** Computes box plot statistics (Tukey, Exploratory Data Analysis, 1977). */
import { quantile } from '../../runtime/quantile.ts';

export interface BoxPlotStats {
  /** The ends of the whiskers: the minimum and the maximum, as in an exported figure. */
  readonly low: number;
  readonly high: number;
  readonly quarter: number;
  readonly median: number;
  readonly threeQuarters: number;
  /** The indexes of the values more than 1.5 interquartile ranges from the box, largest value first. */
  readonly outliers: readonly number[];
}

const OUTLIER_IQR_FACTOR = 1.5;

/**
 * Computes the box plot statistics, or returns null if there are no values. Nulls are ignored, and Infinity
 * represents a trial that timed out. Outlier indexes refer to `values`.
 */
export function computeBoxPlot(values: readonly (number | null)[]): BoxPlotStats | null {
  const sorted = values
    .flatMap((value, at) => (value === null ? [] : [{ value, at }]))
    .sort((one, other) => one.value - other.value);
  if (sorted.length === 0) return null;
  const ascending = sorted.map(({ value }) => value);
  const quarter = quantile(ascending, 0.25);
  const median = quantile(ascending, 0.5);
  const threeQuarters = quantile(ascending, 0.75);
  const reach = OUTLIER_IQR_FACTOR * (threeQuarters - quarter);
  const isNear = ({ value }: { value: number }): boolean =>
    threeQuarters === Infinity || (value >= quarter - reach && value <= threeQuarters + reach);
  return {
    quarter,
    median,
    threeQuarters,
    low: quantile(ascending, 0),
    high: quantile(ascending, 1),
    outliers: sorted
      .filter((one) => !isNear(one))
      .map(({ at }) => at)
      .reverse(),
  };
}
