/**
 * Estimates k such that y grows as x^k, by a least-squares fit on a log-log scale. Returns NaN if there are
 * fewer than two points or a value is not positive.
 */
export function estimateGrowthExponent(
  points: readonly { readonly x: number; readonly y: number }[],
): number {
  const logs = points.map(({ x, y }) => ({ x: Math.log(x), y: Math.log(y) }));
  const middle = (of: (point: { x: number; y: number }) => number): number =>
    logs.reduce((sum, point) => sum + of(point), 0) / logs.length;
  const [x, y] = [middle((point) => point.x), middle((point) => point.y)];
  const both = middle((point) => (point.x - x) * (point.y - y));
  const slope = both / middle((point) => (point.x - x) ** 2);
  return Number.isFinite(slope) ? slope : Number.NaN;
}
