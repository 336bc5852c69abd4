import { expect, it } from 'vitest';
import { compareSamples, compareSlowRuns } from '../../../../src-main/experiments/what-if/compare-samples.ts';
import { createSeededRandom } from '../../../../src-main/node/random.ts';

const random = createSeededRandom(1);
const draw = (create: () => number, length = 40) => Array.from({ length }, create);
const failover = () => 1_000 + 1_000 * Math.min(random(), random());
const SHAPES = {
  'one election': failover,
  'a random number of elections': () => failover() * Math.ceil(-Math.log(random())),
  'an outage in half of the runs': () => (random() < 0.5 ? 0 : failover()),
};

it.each(Object.entries(SHAPES))('rarely mistakes chance for a difference: %s', (_, shape) => {
  const outcomes = Array.from({ length: 500 }, () => compareSamples(draw(shape), draw(shape), 'unavailable'));
  expect(outcomes.filter((one) => one === 'helps' || one === 'hurts').length).toBeLessThanOrEqual(10);
});

it.each([
  ['twice the time', failover, () => 2 * failover(), 'hurts'],
  ['half the time', failover, () => failover() / 2, 'helps'],
  ['a certain but small gain', () => 10_000 + random(), () => 9_500 + random(), 'same'],
  ['a few milliseconds', () => 2, () => 8, 'same'],
  ['an outage that a minority of the runs had', () => (random() < 0.4 ? failover() : 0), () => 0, 'helps'],
])('judges %s', (_, before, after, outcome) => {
  expect(compareSamples(draw(before), draw(after), 'unavailable')).toBe(outcome);
});

it('does not let a tiny constant shift make one outlier significant', () => {
  expect(
    compareSamples(
      draw(() => 2),
      [...draw(() => 3, 39), 9_000],
      'unavailable',
    ),
  ).toBe('unclear');
});

it.each(Object.entries(SHAPES))('finds slower slow runs, and rarely by chance: %s', (_, shape) => {
  const found = Array.from({ length: 500 }, () => compareSlowRuns(draw(shape), draw(shape), 'unavailable'));
  expect(found.filter(Boolean).length).toBeLessThanOrEqual(5);
  expect(
    compareSlowRuns(draw(shape), [...draw(shape, 26), ...draw(() => 30_000, 14)], 'unavailable')?.after,
  ).toBe(30_000);
});
