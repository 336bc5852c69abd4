import { sortAscending } from '../../runtime/quantile.ts';
import { MEASURES_BY_ID } from '../measures/measures.ts';
import { UNANSWERED_SHARE, type MeasureStatistics } from '../model/results.ts';
import { mean } from '../statistics/quantiles.ts';
import type { TrialResult } from './trial.ts';

/**
 * Returns a measure's values over the trials, sorted. A trial that timed out counts as Infinity, so it sorts
 * last. Trials without a value are omitted.
 */
export function getSortedMeasureValues(trials: readonly TrialResult[], measure: string): Float64Array {
  return readingsOf(trials, measure, () => Infinity);
}

/**
 * Like {@link getSortedMeasureValues}, but a trial that timed out contributes the value that it had reached
 * by then. Any quantile of the result is therefore a lower bound on the true quantile.
 */
export function getSortedValuesIncludingTimeouts(
  trials: readonly TrialResult[],
  measure: string,
): Float64Array {
  return readingsOf(trials, measure, (atLeast) => atLeast);
}

/**
 * Returns the smallest value at which a trial timed out, or Infinity if none did. The distribution is known
 * exactly below this value.
 */
export function findEarliestTrialTimeout(trials: readonly TrialResult[], measure: string): number {
  return trials.reduce((least, { readings }) => {
    const reading = readings[measure] ?? null;
    return typeof reading === 'object' && reading !== null ? Math.min(least, reading.atLeast) : least;
  }, Infinity);
}

/** Returns the share of unanswered writes that belongs next to a measure, or no field if it is not a write latency. */
export function summarizeUnanswered(
  trials: readonly TrialResult[],
  measure: string,
): Pick<MeasureStatistics, 'unansweredShare'> {
  if (MEASURES_BY_ID.get(measure)?.isWriteLatency !== true) return {};
  const shares = getSortedValuesIncludingTimeouts(trials, UNANSWERED_SHARE);
  return { unansweredShare: shares.length === 0 ? null : mean(shares) };
}

function readingsOf(
  trials: readonly TrialResult[],
  measure: string,
  valueOfOpen: (atLeast: number) => number,
): Float64Array {
  return sortAscending(
    trials.flatMap(({ readings }) => {
      const reading = readings[measure] ?? null;
      if (reading === null) return [];
      return [typeof reading === 'number' ? reading : valueOfOpen(reading.atLeast)];
    }),
  );
}
