/** Reads the trials of a grid point as a sample, for every chart of a distribution. */
import { isCensoredMeasure } from '../model/lower-bounds.ts';
import type { GridPointTrials, MeasureTitleAndUnit } from '../model/results.ts';
import type { CdfCurve } from '../statistics/cdf.ts';
import { createSample, estimateCdf, findObservedLimit, type Sample } from '../statistics/sample.ts';

export function readTrialSample(
  trials: GridPointTrials | undefined,
  measure: MeasureTitleAndUnit | undefined,
): Sample {
  const { id = '' } = measure ?? {};
  const open = new Set(trials?.open[id]);
  const values = trials?.values[id] ?? [];
  const select = (isOpen: boolean): number[] =>
    values.flatMap((value, at) => (value !== null && open.has(at) === isOpen ? value : []));
  return createSample(select(false), select(true), isCensoredMeasure(id));
}

/** Returns the distribution function as far as the trials show it. */
export function estimateObservedCdf(sample: Sample): CdfCurve {
  const limit = findObservedLimit(sample);
  return estimateCdf(sample).filter(({ value }) => value <= limit);
}
