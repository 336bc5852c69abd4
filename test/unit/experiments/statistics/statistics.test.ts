import { describe, expect, it } from 'vitest';
import {
  computeBinomialUpperTail,
  computeClopperPearsonInterval,
  incompleteBeta,
  logGamma,
} from '../../../../src-main/experiments/statistics/binomial.ts';
import { sortAscending, quantile } from '../../../../src-main/runtime/quantile.ts';
import {
  computeChiSquaredTail,
  runKruskalWallisTest,
  computeKolmogorovTailProbability,
  runMannWhitneyTest,
} from '../../../../src-main/experiments/statistics/distributions.ts';
import {
  computeOutlierThreshold,
  computeQuantileInterval,
  getMinSampleSize,
} from '../../../../src-main/experiments/statistics/quantiles.ts';
import { createSample } from '../../../../src-main/experiments/statistics/sample.ts';
import {
  computeDistanceToQuantiles,
  testDistance,
} from '../../../../src-main/experiments/statistics/sample-tests.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at + 1);
const drawn = (seed: number, count: number, shift = 0) => {
  const random = createSeededRandom(seed);
  return sortAscending(Array.from({ length: count }, () => shift - Math.log(1 - random())));
};

const runKolmogorovSmirnovTest = (one, other) => testDistance(createSample(one), createSample(other));

describe('a quantile', () => {
  it('is the smallest value that the given fraction of values does not exceed', () => {
    const values = upTo(10);
    expect([0.1, 0.25, 0.5, 0.9, 0.99, 1].map((share) => quantile(values, share))).toEqual([
      1, 3, 5, 9, 10, 10,
    ]);
    expect(quantile([], 0.5)).toBeNaN();
  });

  it('is unknown only if it falls on a timed-out trial', () => {
    const values = sortAscending([3, Infinity, 1, Infinity, 2]);
    expect(quantile(values, 0.6)).toBe(3);
    expect(quantile(values, 0.7)).toBe(Infinity);
  });

  it('needs enough values for one to lie beyond it', () => {
    expect([0.1, 0.5, 0.9, 0.99, 0.999].map(getMinSampleSize)).toEqual([10, 2, 10, 100, 1_000]);
  });

  it.each([
    [0.5, 5, -Infinity, Infinity],
    [0.5, 6, 1, 6],
    [0.5, 100, 40, 61],
    [0.1, 35, -Infinity, 8],
    [0.9, 36, 29, 36],
    [0.99, 367, 359, Infinity],
    [0.99, 368, 360, 368],
  ])('at %d of %d values has the interval from rank %d to %d', (share, count, low, high) => {
    expect(computeQuantileInterval(upTo(count), share)).toEqual({ low, high });
  });

  it.each([
    [0.5, 3],
    [0.5, 100],
    [0.1, 10],
    [0.9, 30],
    [0.99, 100],
    [0.99, 400],
  ])('at %d of %d exponential values is within its interval in 95 of 100 samples or more', (share, count) => {
    const truth = -Math.log(1 - share);
    const held = upTo(1_000).filter((seed) => {
      const { low, high } = computeQuantileInterval(drawn(seed, count), share);
      return low <= truth && truth <= high;
    });
    expect(held.length).toBeGreaterThanOrEqual(950);
  });

  it('sets the outlier threshold from the interquartile range', () => {
    expect(computeOutlierThreshold(upTo(100))).toBe(75 + 3 * 50);
  });
});

describe('the binomial distribution', () => {
  it('agrees with factorials and with sums', () => {
    expect(Math.exp(logGamma(11))).toBeCloseTo(3_628_800, 4);
    expect(logGamma(0.5)).toBeCloseTo(Math.log(Math.sqrt(Math.PI)), 13);
    expect(incompleteBeta(0.3, 1, 1)).toBeCloseTo(0.3, 14);
    // For 5 trials with p = 0.3, P(X ≥ 2) = 1 - (0.7^5 + 5 * 0.3 * 0.7^4).
    expect(computeBinomialUpperTail(5, 0.3, 2)).toBeCloseTo(0.47178, 12);
    expect([computeBinomialUpperTail(5, 0.3, 0), computeBinomialUpperTail(5, 0.3, 6)]).toEqual([1, 0]);
  });

  it.each([
    [0, 10, 0, 0.3085],
    [5, 10, 0.1871, 0.8129],
    [1, 100, 0.0003, 0.0545],
    [100, 100, 0.9638, 1],
  ])('%i of %i has the Clopper-Pearson interval', (successes, trials, low, high) => {
    const interval = computeClopperPearsonInterval(successes, trials);
    expect(interval.low).toBeCloseTo(low, 4);
    expect(interval.high).toBeCloseTo(high, 4);
  });

  it('matches the normal approximation for 100,000 trials', () => {
    const { low, high } = computeClopperPearsonInterval(5_230, 100_000, 0.999);
    const normal = 3.2905 * Math.sqrt((0.0523 * 0.9477) / 100_000);
    expect(0.0523 - low).toBeCloseTo(normal, 4);
    expect(high - 0.0523).toBeCloseTo(normal, 4);
  });
});

describe('two distributions', () => {
  it('have a KS distance equal to the largest gap between their CDFs', () => {
    const difference = runKolmogorovSmirnovTest(upTo(10), [6, 7, 8, 9, 10, 11, 12, 13, 14, 15]);
    expect(difference.distance).toBeCloseTo(0.5, 12);
    expect(runKolmogorovSmirnovTest(upTo(10), upTo(10))).toEqual({ distance: 0, chance: 1 });
  });

  it('use the tail probabilities that Kolmogorov tabulated', () => {
    expect(computeKolmogorovTailProbability(1.3581)).toBeCloseTo(0.05, 4);
    expect(computeKolmogorovTailProbability(1.6276)).toBeCloseTo(0.01, 4);
    expect(computeKolmogorovTailProbability(0.2)).toBeCloseTo(1, 6);
  });

  it('that are identical are reported as different at about the significance level', () => {
    const pairs = upTo(400).map((seed) => [drawn(seed, 60), drawn(seed + 10_000, 80)] as const);
    const told = (test: typeof runKolmogorovSmirnovTest | typeof runMannWhitneyTest) =>
      pairs.filter(([one, other]) => test(one, other).chance < 0.05).length;
    for (const count of [told(runKolmogorovSmirnovTest), told(runMannWhitneyTest)]) {
      expect(computeClopperPearsonInterval(count, pairs.length, 0.999).low).toBeLessThan(0.05);
      expect(computeClopperPearsonInterval(count, pairs.length, 0.999).high).toBeGreaterThan(0.035);
    }
  });

  it('that are shifted are detected, with the size and direction of the shift', () => {
    const { larger, chance } = runMannWhitneyTest(drawn(1, 200, 0.5), drawn(2, 200));
    // For two independent exponential variables X and Y with mean 1, P(X > Y + 0.5) = e^-0.5 / 2.
    expect(larger).toBeCloseTo(1 - Math.exp(-0.5) / 2, 1);
    expect(chance).toBeLessThan(1e-6);
    expect(runMannWhitneyTest([1, 1, 2], [1, 2, 2]).larger).toBeCloseTo(1 / 3, 12);
  });

  it('have a Mann-Whitney p-value close to that of the exact permutation test', () => {
    const values = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12];
    const one = [1, 2, 3, 5, 6, 9];
    const rest = (some: readonly number[]) => values.filter((value) => !some.includes(value));
    const seen = Math.abs(runMannWhitneyTest(one, rest(one)).larger - 0.5);
    let as = 0;
    let all = 0;
    for (let mask = 0; mask < 2 ** 12; mask++) {
      const some = values.filter((_, at) => (mask >> at) & 1);
      if (some.length !== 6) continue;
      all++;
      if (Math.abs(runMannWhitneyTest(some, rest(some)).larger - 0.5) >= seen - 1e-9) as++;
    }
    expect(all).toBe(924);
    expect(runMannWhitneyTest(one, rest(one)).chance).toBeCloseTo(as / all, 1);
  });
});

describe('an empirical CDF', () => {
  it('is compared with a distribution known only at some quantiles, at those quantiles', () => {
    const known = [
      { share: 0.1, value: 10 },
      { share: 0.5, value: 70 },
    ];
    expect(computeDistanceToQuantiles(createSample(upTo(100)), known)).toBeCloseTo(0.2, 12);
  });
});

describe('the Kruskal–Wallis test', () => {
  it.each([
    [3.841, 1],
    [5.991, 2],
    [16.919, 9],
    [124.342, 100],
    [1_074.679, 1_000],
  ])('finds a tail of 0.05 above %d with %i degrees of freedom', (x, degrees) => {
    expect(computeChiSquaredTail(x, degrees)).toBeCloseTo(0.05, 4);
  });

  it('gives H = 7.2 for three separate samples of three, and no evidence for equal values', () => {
    const test = (...samples) => runKruskalWallisTest(samples.map(sortAscending));
    expect(test([1, 2, 3], [4, 5, 6], [7, 8, Infinity])).toEqual({
      meanRanks: [2, 5, 8],
      chance: expect.closeTo(Math.exp(-3.6), 9),
    });
    expect(test([1, 1], [1, 1]).chance).toBe(1);
  });
});
