/** Counts values in an ascending array, by binary search. */
import { countLeading } from '../../runtime/quantile.ts';

export function countUpTo(sorted: ArrayLike<number>, value: number): number {
  return countLeading(sorted.length, (at) => (sorted[at] ?? Infinity) <= value);
}

export function countBelow(sorted: ArrayLike<number>, value: number): number {
  return countLeading(sorted.length, (at) => (sorted[at] ?? Infinity) < value);
}
