/** Decides whether the runs of two settings differ by more than chance, and by enough to matter. */
import { quantile, sortAscending } from '../../runtime/quantile.ts';
import type { WhatIfMeasure } from '../model/what-if.ts';
import { computeBinomialUpperTail } from '../statistics/binomial.ts';
import { runMannWhitneyTest } from '../statistics/distributions.ts';
import { mean } from '../statistics/quantiles.ts';

/** The smallest difference that matters, in the unit of each measure. */
export const SMALLEST_DIFFERENCE: Readonly<Record<WhatIfMeasure['id'], number>> = {
  unavailable: 50,
  'write-latency': 5,
  violations: 0.1,
  expectations: 0.1,
};
/** The smallest relative differences that matter. The mean shows an outage that only a minority of the runs have. */
const SMALLEST_SHARE = { median: 0.1, mean: 0.25 } as const;

/** Returns the significance level. With fewer than ten runs, hardly any outcome could reach 1%. */
export function getSignificanceLevel(runs: number): number {
  return runs < 10 ? 0.05 : 0.01;
}

/** `unclear`: the samples differ a lot, but that may be chance. */
export function compareSamples(
  baseline: readonly number[],
  changed: readonly number[],
  measure: WhatIfMeasure['id'],
): 'helps' | 'same' | 'hurts' | 'unclear' {
  const [before, after] = [sortAscending(baseline), sortAscending(changed)];
  const getDirection = (read: (values: Float64Array) => number, share: number): number => {
    const difference = read(after) - read(before);
    const smallest = Math.max(share * read(before), SMALLEST_DIFFERENCE[measure]);
    return Math.abs(difference) >= smallest ? Math.sign(difference) : 0;
  };
  const median = (values: Float64Array): number => quantile(values, 0.5);
  const byMean = getDirection(mean, SMALLEST_SHARE.mean);
  const direction = getDirection(median, SMALLEST_SHARE.median) || byMean;
  // A tiny constant shift would otherwise make the difference of a few outliers look significant.
  const coarsen = (values: Float64Array): Float64Array =>
    values.map((value) => (value < SMALLEST_DIFFERENCE[measure] ? 0 : value));
  const { larger, chance } = runMannWhitneyTest(coarsen(after), coarsen(before));
  const isSignificant = chance < getSignificanceLevel(Math.min(before.length, after.length));
  if (isSignificant && direction === Math.sign(larger - 0.5) && byMean !== -direction)
    return direction < 0 ? 'helps' : 'hurts';
  return byMean !== 0 || getDirection(median, SMALLEST_SHARE.mean) !== 0 ? 'unclear' : 'same';
}

/** Returns the 90th percentiles if they differ clearly, because nearly all of the slowest runs have one setting. */
export function compareSlowRuns(
  baseline: readonly number[],
  changed: readonly number[],
  measure: WhatIfMeasure['id'],
): { before: number; after: number } | undefined {
  const [before, after] = [quantile(sortAscending(baseline), 0.9), quantile(sortAscending(changed), 0.9)];
  if (!(Math.abs(after - before) >= Math.max(SMALLEST_SHARE.mean * before, SMALLEST_DIFFERENCE[measure])))
    return undefined;
  const all = [...baseline, ...changed];
  const edge = quantile(sortAscending(all), 0.8);
  const countSlow = (values: readonly number[]): number => values.filter((value) => value > edge).length;
  const slower = after > before ? changed : baseline;
  const chance = 2 * computeBinomialUpperTail(countSlow(all), slower.length / all.length, countSlow(slower));
  return chance < getSignificanceLevel(Math.min(baseline.length, changed.length))
    ? { before, after }
    : undefined;
}
