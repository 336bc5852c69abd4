/** Compares the trials of two grid points (parameter combinations), one measure at a time. */
import { quantile } from '../../runtime/quantile.ts';
import type { StatisticalComparison } from '../model/results.ts';
import { runKolmogorovSmirnovTest, runMannWhitneyTest } from '../statistics/distributions.ts';
import type { TrialResult } from './trial.ts';
import { findEarliestTrialTimeout, getSortedMeasureValues } from './values.ts';

/**
 * A measure's sorted values over the trials, and the smallest value at which a trial timed out (`seenTo`).
 */
export interface Sample {
  readonly values: Float64Array;
  readonly seenTo: number;
}

export function readSample(trials: readonly TrialResult[], measure: string): Sample {
  return {
    values: getSortedMeasureValues(trials, measure),
    seenTo: findEarliestTrialTimeout(trials, measure),
  };
}

function medianOf({ values }: Sample): number | null {
  const median = quantile(values, 0.5);
  return Number.isFinite(median) ? median : null;
}

/**
 * Returns the values of the samples for a rank test. A trial that timed out gives only a lower bound, so it cannot be
 * ranked against larger values. All values above the smallest such bound therefore become ties.
 */
export function alignTimeouts(samples: readonly Sample[]): Float64Array[] {
  const allSeenTo = Math.min(...samples.map(({ seenTo }) => seenTo));
  return samples.map(({ values }) => values.map((value) => (value > allSeenTo ? Infinity : value)));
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
    if (there === undefined || here.values.length === 0 || there.values.length === 0) return null;
    const [one = [], other = []] = alignTimeouts([here, there]);
    const { larger, chance: largerP } = runMannWhitneyTest(one, other);
    const { distance, chance: distanceP } = runKolmogorovSmirnovTest(one, other);
    const medians = { median: medianOf(here), referenceMedian: medianOf(there) };
    return { ...medians, larger, largerP, distance, distanceP };
  }
}
