/** Compares the trials of two grid points (parameter combinations), one measure at a time. */
import type { StatisticalComparison } from '../model/results.ts';
import { countValues, estimateQuantile, type Sample } from '../statistics/sample.ts';
import { testDistance, testPair } from '../statistics/sample-tests.ts';
import type { TrialResult } from './trial.ts';
import { readSample } from './values.ts';

function medianOf(sample: Sample): number | null {
  const { value } = estimateQuantile(sample, 0.5);
  return Number.isFinite(value) ? value : null;
}

/** The trials of the reference grid point: the baseline configuration that the others are compared with. */
export class BaselineGridPointTrials {
  readonly #samples: ReadonlyMap<string, Sample>;

  constructor(trials: readonly TrialResult[], measures: readonly string[]) {
    this.#samples = new Map(measures.map((measure) => [measure, readSample(trials, measure)]));
  }

  /** Compares `trials` with the reference. Returns null if either has no values for the measure. */
  compare(trials: readonly TrialResult[], measure: string): StatisticalComparison | null {
    const [here, there] = [readSample(trials, measure), this.#samples.get(measure)];
    if (there === undefined || countValues(here) === 0 || countValues(there) === 0) return null;
    const { larger, chance: largerP } = testPair(here, there);
    const { distance, chance: distanceP } = testDistance(here, there);
    const medians = { median: medianOf(here), referenceMedian: medianOf(there) };
    return { ...medians, larger, largerP, distance, distanceP };
  }
}
