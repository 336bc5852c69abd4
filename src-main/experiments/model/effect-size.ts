/** The size of a difference between two points of an experiment, for the window and the command line. Pure. */
import type { Comparison } from './results.ts';

/**
 * How the median differs from that of the reference point: `+82 ms (+48 %)`. The percentage is left out if the reference median is 0.
 *
 * @param unit empty for a count
 * @returns null if one of the medians is unknown
 */
export function effectSize(
  { median, referenceMedian }: Pick<Comparison, 'median' | 'referenceMedian'>,
  unit: string,
): string | null {
  if (median === null || referenceMedian === null) return null;
  const difference = median - referenceMedian;
  const amount = `${signed(difference, 3)} ${unit}`.trim();
  return referenceMedian === 0 ? amount : `${amount} (${signed((100 * difference) / referenceMedian, 2)} %)`;
}

/** Keeps every digit before the decimal point. */
function signed(value: number, digits: number): string {
  const rounding =
    Math.abs(value) >= 10 ** digits ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: digits };
  return value.toLocaleString('en', { signDisplay: 'exceptZero', ...rounding });
}
