/** Selects the trials whose traces are worth keeping. */
import { computeOutlierThreshold } from '../statistics/quantiles.ts';
import { estimateQuantile, listHighestValues } from '../statistics/sample.ts';
import type { TrialResult } from './trial.ts';
import { readSample } from './values.ts';

const FAR_OUT_MAX = 2;

/**
 * Returns the numbers of the trials whose traces should be kept: the median trial, the slowest trials if they
 * are extreme outliers, the first failed trial, and the first trial with a violation.
 */
export function selectTracesToKeep(trials: readonly TrialResult[], measure: string): number[] {
  const sample = readSample(trials, measure);
  const median = estimateQuantile(sample, 0.5).value;
  const from = computeOutlierThreshold(listHighestValues(sample));
  const measured = trials.flatMap(({ number, readings }) => {
    const reading = readings[measure] ?? null;
    return reading === null ? [] : [{ number, value: typeof reading === 'number' ? reading : Infinity }];
  });
  const typical = measured.find(({ value }) => value === median);
  const slowest = measured
    .filter(({ value }) => value > from)
    .sort((one, other) => other.value - one.value || one.number - other.number)
    .slice(0, FAR_OUT_MAX);
  const failed = trials.find(
    ({ readings, unmet }) => (readings[measure] ?? null) === null || unmet.length > 0,
  );
  const violated = trials.find(({ safety }) => safety === 'violated');
  const kept = [typical, ...slowest, failed, violated].flatMap((trial) =>
    trial === undefined ? [] : [trial.number],
  );
  return [...new Set(kept)];
}
