import { sortAscending } from '../../runtime/quantile.ts';
import { LATENCY_MEASURES, OPERATION_VALUES } from '../measures/latency-measures.ts';
import type { MeasureStatistics } from '../model/results.ts';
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

/** Returns the share of unanswered operations that belongs next to a measure, or no field if it is not a latency. */
export function summarizeUnanswered(
  trials: readonly TrialResult[],
  measure: string,
): Pick<MeasureStatistics, 'unansweredShare'> {
  const kind = LATENCY_MEASURES.get(measure)?.kind;
  if (kind === undefined) return {};
  const shares = getSortedValuesIncludingTimeouts(trials, OPERATION_VALUES[kind].unansweredShare);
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
