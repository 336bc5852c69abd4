/** Exact p-values for two small samples: the share of all ways to divide their values that differ at least as much. */
import { sortAscending } from '../../runtime/quantile.ts';
import { countBelow, countUpTo } from './count-sorted.ts';

/** Limits the smaller size times the sum of both, to 20 trials each. The normal approximation is close from there. */
const RANK_WORK_MAX = 800;
/** Limits the product of the sizes, to 100 trials each. */
const DISTANCE_WORK_MAX = 10_000;

interface SortedValues {
  readonly exact: ArrayLike<number>;
  readonly bounds?: ArrayLike<number>;
}

/**
 * Returns the two-sided p-value of Gehan's statistic, which is that of Mann and Whitney if there are no bounds.
 * Undefined if the samples are too large.
 */
export function computeExactRankChance(one: SortedValues, other: SortedValues): number | undefined {
  const count = ({ exact, bounds = [] }: SortedValues): number => exact.length + bounds.length;
  const [small, large] = count(one) <= count(other) ? [one, other] : [other, one];
  if (count(small) * (count(small) + count(large)) > RANK_WORK_MAX) return undefined;
  const pool = (key: keyof SortedValues): Float64Array =>
    sortAscending([one, other].flatMap((sample) => Array.from(sample[key] ?? [])));
  const [exact, bounds] = [pool('exact'), pool('bounds')];
  // A score counts the trials that a trial is known to exceed, less those that are known to exceed it.
  const countAbove = (value: number): number =>
    exact.length - countUpTo(exact, value) + bounds.length - countBelow(bounds, value);
  const listScores = (sample: SortedValues): number[] => [
    ...Array.from(sample.exact, (value) => countBelow(exact, value) - countAbove(value)),
    ...Array.from(sample.bounds ?? [], (value) => countUpTo(exact, value)),
  ];
  const own = listScores(small);
  const observed = Math.abs(own.reduce((sum, score) => sum + score, 0));
  const { ways, lowest } = countSubsetSums([...own, ...listScores(large)], own.length);
  const extreme = ways.reduce((sum, some, at) => sum + (Math.abs(lowest + at) >= observed ? some : 0), 0);
  return extreme / ways.reduce((sum, some) => sum + some, 0);
}

/** `ways[at]` is the number of subsets of this size whose integer scores add up to `lowest + at`. */
function countSubsetSums(scores: readonly number[], size: number): { ways: Float64Array; lowest: number } {
  const least = Math.min(0, ...scores);
  const rising = scores.map((score) => score - least).sort((a, b) => a - b);
  const bySize = Array.from(
    { length: size + 1 },
    (_, taken) => new Float64Array(taken * (rising.at(-1) ?? 0) + 1),
  );
  bySize[0]?.fill(1);
  for (const [seen, score] of rising.entries())
    for (let taken = Math.min(seen, size - 1); taken >= 0; taken--) {
      const [from, to] = [bySize[taken], bySize[taken + 1]];
      if (from === undefined || to === undefined) continue;
      for (let sum = 0; sum <= taken * score; sum++)
        to[sum + score] = (to[sum + score] ?? 0) + (from[sum] ?? 0);
    }
  return { ways: bySize[size] ?? new Float64Array(), lowest: size * least };
}

/**
 * Returns the p-value of a Kolmogorov–Smirnov distance, or undefined if the samples are too large. It follows all
 * orders in which the values of both samples can appear (Hodges, 1958).
 *
 * @param isCompared Says whether the distributions are compared after this many of the sorted values of both samples.
 */
export function computeExactDistanceChance(
  distance: number,
  [oneSize, otherSize]: readonly [number, number],
  isCompared: (count: number) => boolean,
): number | undefined {
  if (oneSize * otherSize > DISTANCE_WORK_MAX) return undefined;
  if (distance === 0 || oneSize * otherSize === 0) return 1;
  const total = oneSize + otherSize;
  // The probability of each number of values from the first sample, on the orders that have stayed below the distance.
  let below = Float64Array.of(1);
  let reached = 0;
  for (let count = 1; count <= total; count++) {
    const [before, left] = [below, total - count + 1];
    below = Float64Array.from({ length: Math.min(count, oneSize) + 1 }, (_, own) => {
      const chance =
        ((before[own - 1] ?? 0) * (oneSize - own + 1) + (before[own] ?? 0) * (otherSize - count + own + 1)) /
        left;
      if (!isCompared(count) || Math.abs(own / oneSize - (count - own) / otherSize) < distance - 1e-9)
        return chance;
      reached += chance;
      return 0;
    });
  }
  return Math.min(1, reached);
}
