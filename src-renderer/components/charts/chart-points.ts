/** Finds the point of a line chart that a click or an arrow key chooses. */
import type { FigurePoint } from '../../../src-main/api/index.ts';

export interface ChartPoint {
  /** The index of the line. */
  readonly line: number;
  readonly x: number;
  readonly y: number;
}

/** Lists the points of all lines, without their gaps. */
export function listChartPoints(lines: readonly { readonly points: readonly FigurePoint[] }[]): ChartPoint[] {
  return lines.flatMap(({ points }, line) =>
    points.flatMap(({ x, y }) => (Number.isFinite(y) ? { line, x, y } : [])),
  );
}

export function findNearestPoint(
  points: readonly ChartPoint[],
  getDistance: (point: ChartPoint) => number,
): ChartPoint | undefined {
  const distances = points.map(getDistance);
  return points[distances.indexOf(Math.min(...distances))];
}

/** Returns the point `by` places from the one nearest to `from` on its line. It stops at the ends of the line. */
export function stepAlongLine(
  points: readonly ChartPoint[],
  from: Pick<ChartPoint, 'line' | 'x'>,
  by: number,
): ChartPoint | undefined {
  const own = points.filter(({ line }) => line === from.line);
  const nearest = findNearestPoint(own, ({ x }) => Math.abs(x - from.x));
  return nearest && own[Math.min(Math.max(own.indexOf(nearest) + by, 0), own.length - 1)];
}
