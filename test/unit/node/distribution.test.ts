/** Compares samples of each distribution, drawn as both engines draw a disk delay, with its known quantiles. */
import { expect, it } from 'vitest';
import {
  getQuantileForZScore,
  sampleStandardNormal,
} from '../../../src-main/trace/model/faults/distribution.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import { distributionSchema } from '../../../src-main/scenarios/language/amounts.ts';

const SAMPLES = 100_000;
const SHARES = [0.01, 0.1, 0.5, 0.9, 0.99, 0.999];
const NORMAL_QUANTILES = [-2.3263, -1.2816, 0, 1.2816, 2.3263, 3.0902];

function sample(written: unknown): Float64Array {
  const distribution = distributionSchema.parse(written);
  const random = createSeededRandom(1);
  return Float64Array.from({ length: SAMPLES }, () =>
    getQuantileForZScore(distribution, sampleStandardNormal(random)),
  );
}

it.each<[object, number[]]>([
  [{ uniform: { min: '10ms', max: '30ms' } }, SHARES.map((share) => 10 + 20 * share)],
  [{ normal: { mean: '50ms', deviation: '5ms' } }, NORMAL_QUANTILES.map((z) => 50 + 5 * z)],
  [{ exponential: { mean: '20ms' } }, SHARES.map((share) => -20 * Math.log(1 - share))],
  [{ pareto: { min: '2ms', shape: 2 } }, SHARES.map((share) => 2 / Math.sqrt(1 - share))],
  // The measured round trips are 87.845 ms at least, and 87.959 ms on average.
  [
    { wan: { from: 'virginia', to: 'frankfurt' } },
    SHARES.map((share) => (87.845 - 0.114 * Math.log(1 - share)) / 2),
  ],
  [
    { histogram: { '1ms': 0, '2s': 2, '2ms': 500, '4ms': 480, '64ms': 18, '1s': 0 } },
    [1.02, 1.2, 2, 4 - (2 * 80) / 480, 4 + (60 * 10) / 18, 1_500],
  ],
])('The samples of %j match its quantiles', (written, quantiles) => {
  const samples = sample(written);
  for (const [at, share] of SHARES.entries()) {
    const below = samples.filter((ms) => ms <= (quantiles[at] ?? NaN)).length;
    const standardError = Math.sqrt(SAMPLES * share * (1 - share));
    expect(Math.abs(below - SAMPLES * share), `p${100 * share}`).toBeLessThan(4 * standardError);
  }
});

it('A histogram reaches a bucket that has 6 of a million values, and no empty bucket', () => {
  const distribution = distributionSchema.parse({ histogram: { '4ms': 999_994, '1s': 0, '2s': 6, '8s': 0 } });
  // The upper tail beyond z = 4.3776 holds 6 of a million values, and beyond 4.5264 it holds 3.
  expect(getQuantileForZScore(distribution, 4.37)).toBeLessThan(4);
  expect(getQuantileForZScore(distribution, 4.5264)).toBeCloseTo(1_500, -1);
  expect(getQuantileForZScore(distribution, 40)).toBe(2_000);
});

it.each<[object, string]>([
  [{}, 'a histogram needs a bucket whose count is more than 0'],
  [{ '+Inf': 3 }, '"+Inf" is not a valid bucket edge'],
  [{ '1ms': -1, '2ms': 4 }, 'must not be negative'],
  [{ '1s': 1, '1000ms': 1 }, 'a higher edge than the one before'],
])('The histogram %j is refused', (histogram, message) => {
  expect(distributionSchema.safeParse({ histogram }).error?.issues[0]?.message).toContain(message);
});
