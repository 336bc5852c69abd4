/** Formats the difference between the results of two experiment configurations, for the UI and the CLI. */
import type { StatisticalComparison } from './results.ts';

/**
 * Formats the difference between the median and the reference median: `+82 ms (+48%)`. The percentage is
 * omitted if the reference median is 0.
 *
 * @param unit Empty for a count.
 * @returns Null if either median is unknown.
 */
export function formatEffectSize(
  { median, referenceMedian }: Pick<StatisticalComparison, 'median' | 'referenceMedian'>,
  unit: string,
): string | null {
  if (median === null || referenceMedian === null) return null;
  const difference = median - referenceMedian;
  const amount = `${signed(difference, 3)} ${unit}`.trim();
  return referenceMedian === 0 ? amount : `${amount} (${signed((100 * difference) / referenceMedian, 2)}%)`;
}

/** Formats a signed number to `digits` significant digits, keeping all digits before the decimal point. */
function signed(value: number, digits: number): string {
  const rounding =
    Math.abs(value) >= 10 ** digits ? { maximumFractionDigits: 0 } : { maximumSignificantDigits: digits };
  return value.toLocaleString('en', { signDisplay: 'exceptZero', ...rounding });
}
