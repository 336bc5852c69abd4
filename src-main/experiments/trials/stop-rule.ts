import { estimateQuantile } from '../statistics/sample.ts';
import { readSample } from './values.ts';
import type { TrialResult } from './trial.ts';

/**
 * True if a measure's median is known precisely enough to stop: both ends of its 95% confidence interval
 * differ from it by at most the fraction `within`.
 */
export function isMedianConfidenceIntervalNarrow(
  trials: readonly TrialResult[],
  measure: string,
  within: number,
): boolean {
  const { value: median, low, high } = estimateQuantile(readSample(trials, measure), 0.5);
  return median < Infinity && median - low <= within * median && high - median <= within * median;
}
