/** Reduces the trials of a grid point to what a conclusion needs. */
import { quantile } from '../../runtime/quantile.ts';
import { ENDS_IN_OUTAGE, type GridPointResults } from '../model/results.ts';
import { readSample, type Sample } from '../trials/comparison.ts';
import type { TrialResult } from '../trials/trial.ts';
import { getSortedValuesIncludingTimeouts } from '../trials/values.ts';

/** One measure at one grid point. */
export interface Row extends Sample, Pick<GridPointResults, 'labels'> {
  /** Null if the trials that timed out or gave no value leave it unknown. */
  readonly median: number | null;
  /** A lower bound of the median. Null if a trial has no value. */
  readonly medianAtLeast: number | null;
  readonly trials: number;
  /** The number of trials that ended before this measure, or the primary measure, was complete. */
  readonly timedOut: number;
  /** The number of other trials that gave no value. */
  readonly missing: number;
  /** The number of trials that have no value because a step failed. They may have been the slowest. */
  readonly dropped: number;
  /** For the time in outages: the number of trials that ended during one. */
  readonly unrecovered: number;
}

export type KnownRow = Row & { readonly median: number };

export function hasMedian(row: Row): row is KnownRow {
  return row.median !== null;
}

export function readRow(
  labels: Row['labels'],
  trials: readonly TrialResult[],
  measure: string,
  primary = measure,
): Row {
  const sample = readSample(trials, measure);
  const finished = trials.filter(({ readings }) =>
    [measure, primary].every((id) => typeof (readings[id] ?? 0) === 'number'),
  );
  const measured = finished.filter(({ readings }) => typeof readings[measure] === 'number').length;
  const median = quantile(sample.values, 0.5);
  const isKnown = Number.isFinite(median) && median <= sample.seenTo && 2 * measured >= trials.length;
  return {
    ...sample,
    labels,
    median: isKnown ? median : null,
    medianAtLeast:
      sample.values.length === trials.length && trials.length > 0
        ? quantile(getSortedValuesIncludingTimeouts(trials, measure), 0.5)
        : null,
    trials: trials.length,
    timedOut: trials.length - finished.length,
    missing: finished.length - measured,
    dropped: trials.filter(({ readings, failure }) => failure && (readings[measure] ?? null) === null).length,
    unrecovered:
      measure === 'unavailable' ? trials.filter(({ readings }) => readings[ENDS_IN_OUTAGE]).length : 0,
  };
}

/** Returns the first of these grid points that has a median, which is the default reference of the comparisons. */
export function findReferencePoint(
  points: readonly number[],
  read: (point: number) => readonly TrialResult[],
  measure: string,
): number | undefined {
  return points.find((point) => hasMedian(readRow({}, read(point), measure)));
}
