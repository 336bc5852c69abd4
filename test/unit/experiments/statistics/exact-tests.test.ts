import { expect, it } from 'vitest';
import { createSample, type Sample } from '../../../../src-main/experiments/statistics/sample.ts';
import {
  testDistance,
  testPair,
  testRanks,
} from '../../../../src-main/experiments/statistics/sample-tests.ts';

interface Trial {
  readonly value: number;
  readonly isBound: boolean;
}
type Statistic = (one: readonly Trial[], other: readonly Trial[]) => number;

const range = (from: number, length: number): Sample =>
  createSample(Array.from({ length }, (_, at) => from + at));

function toSample(trials: readonly Trial[]): Sample {
  const select = (wanted: boolean): number[] =>
    trials.flatMap(({ value, isBound }) => (isBound === wanted ? value : []));
  return createSample(select(false), select(true));
}

function permute(all: readonly Trial[], size: number, statistic: Statistic): number {
  const observed = statistic(all.slice(0, size), all.slice(size));
  let [extreme, total] = [0, 0];
  for (let mask = 0; mask < 2 ** all.length; mask++) {
    const one = all.filter((_, at) => (mask >> at) & 1);
    if (one.length !== size) continue;
    total++;
    if (
      statistic(
        one,
        all.filter((trial) => !one.includes(trial)),
      ) >=
      observed - 1e-9
    )
      extreme++;
  }
  return extreme / total;
}

const isLonger = (one: Trial, other: Trial): number =>
  Number(!other.isBound && (one.value > other.value || (one.isBound && one.value === other.value)));
const countNetWins: Statistic = (one, other) =>
  Math.abs(
    one.flatMap((a) => other.map((b) => isLonger(a, b) - isLonger(b, a))).reduce((sum, win) => sum + win, 0),
  );
const findLargestGap: Statistic = (one, other) => {
  const getShare = (trials: readonly Trial[], limit: number): number =>
    trials.filter(({ value, isBound }) => !isBound && value <= limit).length / trials.length;
  return Math.max(
    ...[...one, ...other].map(({ value }) => Math.abs(getShare(one, value) - getShare(other, value))),
  );
};

it('gives the p-values of a brute-force permutation, with ties and timeouts', () => {
  let state = 1;
  const draw = (count: number): number => (state = (state * 48_271) % 2_147_483_647) % count;
  for (let round = 0; round < 90; round++) {
    const [size, otherSize] = [1 + draw(5), 1 + draw(5)];
    const timeouts = (['none', 'last', 'any'] as const)[round % 3];
    const all = Array.from({ length: size + otherSize }, (): Trial => {
      const value = draw(8);
      return { value, isBound: timeouts === 'any' ? draw(3) === 0 : timeouts === 'last' && value === 7 };
    });
    const samples = [toSample(all.slice(0, size)), toSample(all.slice(size))] as const;
    const ofRanks = permute(all, size, countNetWins);
    expect(testPair(...samples).chance).toBeCloseTo(ofRanks, 9);
    expect(testRanks(samples).chance).toBeCloseTo(ofRanks, 9);
    if (timeouts !== 'any')
      expect(testDistance(...samples).chance).toBeCloseTo(permute(all, size, findLargestGap), 9);
  }
});

it.each([
  [3, 3, 0.1],
  [5, 4, 0.079],
  [10, 6, 0.052],
])('gives %i trials each, shifted by %i ranks, a Kolmogorov-Smirnov p of %f', (size, shift, chance) => {
  expect(testDistance(range(0, size), range(shift - 0.5, size)).chance).toBeCloseTo(chance, 3);
});

it('gives three timeouts against three values a p of 0.1', () => {
  expect(testPair(createSample([], [9, 9, 9]), range(0, 3)).chance).toBeCloseTo(0.1, 9);
});

it('changes little where the approximations take over', () => {
  const ofRanks = (size: number): number => testPair(range(0, 20), range(3.5, size)).chance;
  expect(ofRanks(21) / ofRanks(20)).toBeGreaterThan(0.5);
  expect(ofRanks(21) / ofRanks(20)).toBeLessThan(1);
  const ofDistance = (size: number): number => testDistance(range(0, size), range(19.5, size)).chance;
  expect(ofDistance(101)).toBeCloseTo(ofDistance(100), 2);
});
