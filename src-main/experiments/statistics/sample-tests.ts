/** Compares samples, with the test that suits their timeouts. */
import { getCdfShare, type CdfCurve } from './cdf.ts';
import {
  computeKolmogorovSmirnovChance,
  runKruskalWallisTest,
  runMannWhitneyTest,
  type PairTestResult,
  type RankTestResult,
} from './distributions.ts';
import { computeExactDistanceChance, computeExactRankChance } from './exact-tests.ts';
import { runGehanTest } from './gehan-test.ts';
import {
  countObservedTo,
  estimateCdf,
  findObservedLimit,
  listHighestValues,
  poolSamples,
  type Sample,
} from './sample.ts';

/** Tests whether any sample tends to have larger values than another. */
export function testRanks(samples: readonly Sample[]): RankTestResult {
  const { meanRanks, chance } = hasTimeouts(samples)
    ? runGehanTest(samples)
    : runKruskalWallisTest(samples.map(({ exact }) => exact));
  const [one, other, third] = samples;
  const exact = one && other && !third ? computeExactRankChance(one, other) : undefined;
  return { meanRanks, chance: exact ?? chance };
}

/** Tests whether one of two samples tends to have larger values. */
export function testPair(one: Sample, other: Sample): PairTestResult {
  if (!hasTimeouts([one, other])) return runMannWhitneyTest(one.exact, other.exact);
  return { larger: estimateLargerShare(one, other), chance: testRanks([one, other]).chance };
}

/** The two-sample Kolmogorov–Smirnov test, on the range that both samples observed. */
export function testDistance(one: Sample, other: Sample): { distance: number; chance: number } {
  const limit = Math.min(findObservedLimit(one), findObservedLimit(other));
  const [first, second] = [estimateCdf(one), estimateCdf(other)];
  const distance = [...first, ...second].reduce(
    (most, { value }) =>
      value > limit ? most : Math.max(most, Math.abs(getCdfShare(first, value) - getCdfShare(second, value))),
    0,
  );
  const sizes = [countObservedTo(one, limit), countObservedTo(other, limit)] as const;
  const values = listHighestValues(poolSamples([one, other]));
  // A trial that timed out early has no place in the order, and the others are then compared at every value.
  const isOrdered = values.length === sizes[0] + sizes[1];
  const isCompared = (count: number): boolean =>
    !isOrdered || (values[count - 1] !== values[count] && (values[count - 1] ?? Infinity) <= limit);
  const exact = computeExactDistanceChance(distance, sizes, isCompared);
  return { distance, chance: exact ?? computeKolmogorovSmirnovChance(distance, ...sizes) };
}

/** Returns the largest distance from the known quantiles of a distribution, on the range that the sample observed. */
export function computeDistanceToQuantiles(sample: Sample, known: CdfCurve): number {
  const [curve, limit] = [estimateCdf(sample), findObservedLimit(sample)];
  return known.reduce(
    (most, { value, share }) =>
      value > limit ? most : Math.max(most, Math.abs(getCdfShare(curve, value) - share)),
    0,
  );
}

function hasTimeouts(samples: readonly Sample[]): boolean {
  return samples.some(({ bounds }) => bounds.length > 0);
}

/** Efron's estimate of the probability that `one` is larger. Values beyond the range of either sample are ties. */
function estimateLargerShare(one: Sample, other: Sample): number {
  const [ones, others] = [
    { ...one, isCensored: true },
    { ...other, isCensored: true },
  ];
  const limit = Math.min(findObservedLimit(ones), findObservedLimit(others));
  const [first, second] = [estimateCdf(ones), estimateCdf(others)];
  const values = [...first, ...second].map(({ value }) => value).filter((value) => value <= limit);
  let [larger, ownBefore, otherBefore] = [0, 0, 0];
  for (const value of Float64Array.from(values).sort()) {
    const [ownShare, otherShare] = [getCdfShare(first, value), getCdfShare(second, value)];
    larger += (otherShare - otherBefore) * (1 - (ownBefore + ownShare) / 2);
    [ownBefore, otherBefore] = [ownShare, otherShare];
  }
  return larger + ((1 - ownBefore) * (1 - otherBefore)) / 2;
}
