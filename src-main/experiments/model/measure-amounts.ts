/** Formats the values of measures, for the window and the terminal. */
import { appendUnit, formatInteger, formatMeasurement } from '../../text/amounts.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatEffectSize } from './effect-size.ts';
import type { StatisticalComparison } from './results.ts';

/** Formats a measured value. Integers are shown exactly, and other numbers are rounded to three digits. */
export function formatMeasureValue(value: number): string {
  return Number.isInteger(value) ? formatInteger(value) : formatMeasurement(value);
}

/** Rounds a measured value to the digits that {@link formatMeasureAmount} shows. */
export function roundMeasure(value: number, unit: string): number {
  if (unit === 'ms' && value >= 60_000) return Math.round(value / 1_000) * 1_000;
  return unit !== 'ms' && Number.isInteger(value) ? value : Number(value.toPrecision(3));
}

/** Formats a measured value with its unit, which is empty for a count: `204 ms`, `1.74 s`, `310 bytes`. */
export function formatMeasureAmount(value: number, unit: string): string {
  const rounded = roundMeasure(value, unit);
  return unit === 'ms' ? formatMilliseconds(rounded) : appendUnit(formatMeasureValue(rounded), unit);
}

/** Formats the difference between two medians as {@link formatMeasureAmount} shows them. */
export function formatMedianDifference(
  comparison: Pick<StatisticalComparison, 'median' | 'referenceMedian'>,
  unit: string,
): string | null {
  return formatEffectSize(comparison, unit, (value) => roundMeasure(value, unit));
}
