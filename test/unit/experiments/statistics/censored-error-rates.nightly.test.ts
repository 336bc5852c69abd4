/** Measures the coverage and the false findings of the statistics, on samples whose true distribution is known. */
import { describe, expect, it } from 'vitest';
import { createSample, estimateQuantile } from '../../../../src-main/experiments/statistics/sample.ts';
import {
  testDistance,
  testPair,
  testRanks,
} from '../../../../src-main/experiments/statistics/sample-tests.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';

const [SAMPLES, TRIALS] = [4_000, 100];
/** An election takes 150 ms plus an exponential time with a mean of 100 ms. */
const TRUE_MEDIAN = 150 + 100 * Math.LN2;
/** A trial that is cut ends at a uniform time up to 300 ms, which is before its election with this probability. */
const CUT_IN_TIME = 0.5 + (1 - Math.exp(-1.5)) / 3;

function drawSample(random, timeoutShare) {
  const [exact, bounds] = [[], []];
  for (let trial = 0; trial < TRIALS; trial++) {
    const time = 150 - 100 * Math.log(1 - random());
    const end = random() < timeoutShare / CUT_IN_TIME ? 300 * random() : Infinity;
    (time <= end ? exact : bounds).push(Math.min(time, end));
  }
  return createSample(exact, bounds);
}

function measurePercent(seed, holds) {
  const random = createSeededRandom(seed);
  const count = Array.from({ length: SAMPLES }).filter(() => holds((share) => drawSample(random, share)));
  return (100 * count.length) / SAMPLES;
}

describe.each([0, 0.2, 0.4])('with a share of %d of early timeouts', (share) => {
  it('the interval contains the true median in 93 to 99% of the samples', async ({ annotate }) => {
    const percent = measurePercent(1, (draw) => {
      const { low, high } = estimateQuantile(draw(share), 0.5);
      return low <= TRUE_MEDIAN && TRUE_MEDIAN <= high;
    });
    await annotate(`${percent}%`);
    expect(percent).toBeGreaterThanOrEqual(93);
    expect(percent).toBeLessThanOrEqual(99);
  });

  it.for([
    ['two equal rows', (draw) => testPair(draw(share), draw(share))],
    ['a row and one without timeouts', (draw) => testPair(draw(share), draw(0))],
    ['three equal rows', (draw) => testRanks([draw(share), draw(share), draw(share / 2)])],
    ['the distributions of two equal rows', (draw) => testDistance(draw(share), draw(share))],
  ])('%s are called different in at most 6% of the samples', async ([, test], { annotate }) => {
    const percent = measurePercent(2, (draw) => test(draw).chance < 0.05);
    await annotate(`${percent}%`);
    expect(percent).toBeLessThanOrEqual(6);
  });
});
