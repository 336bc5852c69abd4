/** Tests that compare samples without timeouts, and their distributions. All inputs must be sorted. */
import { sortAscending } from '../../runtime/quantile.ts';
import { countBelow, countUpTo } from './count-sorted.ts';
import { computeExactRankChance } from './exact-tests.ts';
import { mean } from './quantiles.ts';

/** Returns the asymptotic p-value of the largest distance between the distribution functions of two samples. */
export function computeKolmogorovSmirnovChance(distance: number, oneSize: number, otherSize: number): number {
  const size = Math.sqrt((oneSize * otherSize) / (oneSize + otherSize));
  // Stephens' correction makes the asymptotic distribution accurate for samples of a few dozen values.
  return size > 0 ? computeKolmogorovTailProbability((size + 0.12 + 0.11 / size) * distance) : 1;
}

/** Returns the probability that the Kolmogorov distribution exceeds x (Kolmogorov, 1933). */
export function computeKolmogorovTailProbability(x: number): number {
  // Below this threshold the result is 1 to twelve digits, and the series converges slowly.
  if (x < 0.2) return 1;
  let sum = 0;
  for (let term = 1; term <= 100; term++) {
    const part = Math.exp(-2 * term * term * x * x);
    sum += term % 2 === 1 ? part : -part;
    if (part < 1e-16) break;
  }
  return Math.min(1, Math.max(0, 2 * sum));
}

export interface PairTestResult {
  /**
   * The effect size: the probability that a value from `one` exceeds a value from `other`, with ties counting
   * half. 0.5 means no difference.
   */
  readonly larger: number;
  /** The two-sided p-value. */
  readonly chance: number;
}

/** The Mann–Whitney U test. It is exact for small samples, and otherwise uses the normal approximation, corrected for ties. */
export function runMannWhitneyTest(one: ArrayLike<number>, other: ArrayLike<number>): PairTestResult {
  const [n, m] = [one.length, other.length];
  let wins = 0;
  for (let at = 0; at < n; at++) {
    const value = one[at] ?? Number.NaN;
    const upTo = countUpTo(other, value);
    wins += (countBelow(other, value) + upTo) / 2;
  }
  const larger = wins / (n * m);
  const exact = computeExactRankChance({ exact: one }, { exact: other });
  if (exact !== undefined) return { larger, chance: exact };
  const total = n + m;
  const variance = ((n * m) / 12) * (total + 1 - tiesOf(one, other) / (total * (total - 1)));
  const distance = Math.max(0, Math.abs(wins - (n * m) / 2) - 0.5);
  const chance = variance <= 0 ? 1 : normalTails(distance / Math.sqrt(variance));
  return { larger, chance };
}

export interface RankTestResult {
  /** The mean rank of each sample among all values, or a score in the same order. */
  readonly meanRanks: readonly number[];
  /** The p-value. */
  readonly chance: number;
}

/** The Kruskal–Wallis test of whether any sample tends to have larger values than another, corrected for ties. */
export function runKruskalWallisTest(samples: readonly Float64Array[]): RankTestResult {
  const all = sortAscending(samples.flatMap((sample) => [...sample]));
  const middle = (all.length + 1) / 2;
  const rank = (value: number): number => (countBelow(all, value) + countUpTo(all, value) + 1) / 2;
  const meanRanks = samples.map((sample) => mean(sample.map(rank)));
  const between = samples.reduce(
    (sum, { length }, at) => sum + length * ((meanRanks[at] ?? middle) - middle) ** 2,
    0,
  );
  const total = all.reduce((sum, value) => sum + (rank(value) - middle) ** 2, 0);
  const chance =
    between === 0 ? 1 : computeChiSquaredTail(((all.length - 1) * between) / total, samples.length - 1);
  return { meanRanks, chance };
}

/** Returns the probability that a chi-squared variable exceeds x > 0 (Abramowitz & Stegun, 26.4.4 and 26.4.5). */
export function computeChiSquaredTail(x: number, degrees: number): number {
  const isOdd = degrees % 2 === 1;
  let tail = isOdd ? normalTails(Math.sqrt(x)) : 0;
  // With hundreds of degrees of freedom, the first terms would underflow without logarithms.
  let logTerm = -x / 2 + (isOdd ? Math.log((2 * x) / Math.PI) / 2 : 0);
  for (let degree = isOdd ? 3 : 2; degree <= degrees; degree += 2) {
    tail += Math.exp(logTerm);
    logTerm += Math.log(x / degree);
  }
  return Math.min(1, tail);
}

/**
 * Returns the tie correction for the Mann–Whitney test: the sum of t³ - t over all groups of t equal values.
 */
function tiesOf(one: ArrayLike<number>, other: ArrayLike<number>): number {
  const counts = new Map<number, number>();
  for (const values of [one, other])
    for (let at = 0; at < values.length; at++) {
      const value = values[at] ?? Number.NaN;
      counts.set(value, (counts.get(value) ?? 0) + 1);
    }
  let ties = 0;
  for (const count of counts.values()) ties += count ** 3 - count;
  return ties;
}

/**
 * Returns the probability that a standard normal variable is at least `z` away from 0, to seven digits
 * (Abramowitz & Stegun, 7.1.26).
 */
function normalTails(z: number): number {
  const t = 1 / (1 + (0.3275911 * z) / Math.SQRT2);
  const polynomial =
    t * (0.254829592 + t * (-0.284496736 + t * (1.421413741 + t * (-1.453152027 + t * 1.061405429))));
  return Math.min(1, polynomial * Math.exp((-z * z) / 2));
}
