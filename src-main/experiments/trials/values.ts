/** Reads the values of one measure from trials. */
import { LATENCY_MEASURES, UNANSWERED_SHARES } from '../measures/latency-measures.ts';
import { isCensoredMeasure } from '../model/lower-bounds.ts';
import type { MeasureStatistics } from '../model/results.ts';
import { mean } from '../statistics/quantiles.ts';
import { createSample, listLowestValues, type Sample } from '../statistics/sample.ts';
import type { TrialResult } from './trial.ts';

/** Trials without a value are omitted. */
export function readSample(trials: readonly TrialResult[], measure: string): Sample {
  const values = trials.flatMap(({ readings }) => readings[measure] ?? []);
  return createSample(
    values.filter((value) => typeof value === 'number'),
    values.filter((value) => typeof value === 'object').map(({ atLeast }) => atLeast),
    isCensoredMeasure(measure),
  );
}

/** Returns the share of unanswered operations that belongs next to a measure, or no field if it is not a latency. */
export function summarizeUnanswered(
  trials: readonly TrialResult[],
  measure: string,
): Pick<MeasureStatistics, 'unansweredShare'> {
  const kind = LATENCY_MEASURES.get(measure)?.kind;
  if (kind === undefined) return {};
  const shares = listLowestValues(readSample(trials, UNANSWERED_SHARES[kind]));
  return { unansweredShare: shares.length === 0 ? null : mean(shares) };
}
