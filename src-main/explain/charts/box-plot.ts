/** Computes box plot statistics (Tukey, Exploratory Data Analysis, 1977). */
import { countValues, estimateQuantile, type Sample } from '../../experiments/statistics/sample.ts';

/** A statistic is Infinity if trials that timed out leave it unknown. */
export interface BoxPlotStats {
  /** The ends of the whiskers: the minimum and the maximum, as in an exported figure. */
  readonly low: number;
  readonly high: number;
  readonly quarter: number;
  readonly median: number;
  readonly threeQuarters: number;
  /** The values more than 1.5 interquartile ranges from the box, largest first. A high lower bound is among them. */
  readonly outliers: readonly number[];
}

const OUTLIER_IQR_FACTOR = 1.5;

/** Computes the box plot statistics, or returns null if there are no values. */
export function computeBoxPlot(sample: Sample): BoxPlotStats | null {
  if (countValues(sample) === 0) return null;
  const find = (share: number): number => estimateQuantile(sample, share).value;
  const [quarter, threeQuarters] = [find(0.25), find(0.75)];
  const reach = OUTLIER_IQR_FACTOR * (threeQuarters - quarter);
  const low = sample.exact.filter((value) => value < quarter - reach);
  const high = [...sample.exact, ...sample.bounds].filter((value) => value > threeQuarters + reach);
  return {
    quarter,
    median: find(0.5),
    threeQuarters,
    low: sample.exact[0] ?? Infinity,
    high: find(1),
    outliers: Number.isFinite(reach) ? [...low, ...high].sort((one, other) => other - one) : [],
  };
}
