/** The lab's definition of a quantile. This module is pure, so the models and the window can use it. */

export function sortAscending(values: Iterable<number>): Float64Array {
  return Float64Array.from(values).sort();
}

/** Finds by binary search how many indexes below `length` pass a test. Those that pass must come first. */
export function countLeading(length: number, passes: (index: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Returns the nearest-rank quantile: the smallest value that at least `share` of the values do not exceed.
 * NaN if there are no values.
 */
export function quantile(sorted: ArrayLike<number>, share: number): number {
  return sorted[getQuantileRank(share, sorted.length) - 1] ?? Number.NaN;
}

/**
 * Returns the 1-based rank of a quantile. The epsilon guards against rounding errors, so that the 0.1
 * quantile of 10 values has rank 1.
 */
export function getQuantileRank(share: number, count: number): number {
  return Math.min(count, Math.max(1, Math.ceil(share * count - 1e-9)));
}

/** Returns the nearest-rank median of values in any order, or null if there are none. */
export function median(values: readonly number[]): number | null {
  return values.length === 0 ? null : quantile(sortAscending(values), 0.5);
}

/**
 * Like {@link median}, but returns the mean of the two middle values if their number is even. Readers expect this
 * for a few values that they can see, such as the failovers of one run.
 */
export function interpolateMedian(values: readonly number[]): number | null {
  const sorted = sortAscending(values);
  const upper = sorted[Math.floor(sorted.length / 2)];
  return upper === undefined ? null : (quantile(sorted, 0.5) + upper) / 2;
}
