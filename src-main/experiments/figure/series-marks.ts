/** Draws the series of a figure: lines, steps, markers, error bars and boxes. */
import type { PathMark, Position } from './drawing.ts';
import { getDrawnY, type FigurePoint, type FigureSeries } from './figure.ts';

export interface FigurePalette {
  readonly ink: string;
  readonly ground: string;
  readonly grid: string;
  /** The colour of published values. */
  readonly faint: string;
  readonly series: readonly string[];
}

/** The appearance of the series with the number `index`. */
export interface Pen {
  readonly index: number;
  readonly stroke: string;
  readonly dashes: readonly number[];
  readonly palette: FigurePalette;
}

/** The part of a pen that lines and markers need. */
type LinePen = Omit<Pen, 'palette'> & { readonly palette: Pick<FigurePalette, 'ground'> };

/** Converts values to positions. */
export interface Plot {
  /** The position of the y axis. */
  readonly left: number;
  x(value: number): number;
  y(value: number): number;
}

/** The number of corners, the radius and the rotation (in turns) of each marker. */
const MARKERS = [
  [16, 2.1, 0],
  [4, 2.7, 1 / 8],
  [3, 2.9, 0],
  [4, 2.8, 0],
  [3, 2.9, 1 / 2],
] as const;
/** The size of a dot, relative to a marker. */
const DOT_SCALE = 0.45;

const DASHES = [[], [4, 2], [1, 1.5], [5, 1.5, 1, 1.5], [8, 2], [2.5, 2.5], [4, 1.5, 1, 1.5, 1, 1.5]];

/** Returns the dash pattern of a series, in line widths. The first series is solid. */
export function getSeriesDashes(index: number): readonly number[] {
  return DASHES[index % DASHES.length] ?? [];
}

/** Markers alternate between filled and hollow, so ten series have ten different markers. */
export function drawMarker(
  [x, y]: Position,
  { index, stroke, palette }: Omit<LinePen, 'dashes'>,
  scale = 1,
): PathMark {
  const [corners, size, turn] = MARKERS[index % MARKERS.length] ?? MARKERS[0];
  const radius = size * scale;
  const points = Array.from({ length: corners }, (_, at): Position => {
    const angle = 2 * Math.PI * (at / corners + turn);
    return [x + radius * Math.sin(angle), y - radius * Math.cos(angle)];
  });
  return { points, stroke, fill: index % 2 === 0 ? stroke : palette.ground, width: 0.7, closed: true };
}

const drawCurve = (points: Position[], { stroke, dashes }: Pen): PathMark => ({
  points,
  stroke,
  dashes,
  width: 1,
});

export function drawLine(
  x1: number,
  y1: number,
  x2: number,
  y2: number,
  stroke: string,
  width = 0.6,
): PathMark {
  const from: Position = [x1, y1];
  return { points: [from, [x2, y2]], stroke, width };
}

export function drawRectangle(x1: number, y1: number, x2: number, y2: number, fill: string): PathMark {
  const points = [x1, x2, x2, x1].map((x, at): Position => [x, at < 2 ? y1 : y2]);
  return { points, fill, closed: true };
}

export const SWATCH_WIDTH = 24;

export function drawSwatch([x, y]: Position, pen: LinePen): PathMark[] {
  const line = drawLine(x, y, x + SWATCH_WIDTH, y, pen.stroke, 1);
  return [{ ...line, dashes: pen.dashes }, drawMarker([x + SWATCH_WIDTH / 2, y], pen)];
}

const toPosition = ({ x, y }: FigurePoint, plot: Plot): Position => [plot.x(x), plot.y(y)];

/** Returns the positions of the known values, in runs that unknown values separate. */
function splitAtUnknown(points: readonly FigurePoint[], plot: Plot): Position[][] {
  const runs: Position[][] = [[]];
  for (const point of points) {
    if (Number.isFinite(point.y)) runs.at(-1)?.push(toPosition(point, plot));
    else runs.push([]);
  }
  return runs.filter((run) => run.length > 0);
}

/**
 * Draws statistics with error bars. An unknown value breaks the line, and its lower bound has an arrow. An unknown end
 * of an error bar has no cap.
 */
export function drawStatistics(
  { points }: FigureSeries,
  plot: Plot,
  pen: Pen,
  isConnected: boolean,
): PathMark[] {
  const runs = splitAtUnknown(points, plot);
  const bars: PathMark[] = [];
  for (const [at, point] of points.entries()) {
    const { y, low = y, high = y, atLeast, remark, label } = point;
    const x = plot.x(point.x);
    const before = points[at - 1];
    if (atLeast !== undefined) {
      const bound: Position = [x, plot.y(getDrawnY(point))];
      if (remark !== undefined && isConnected && before && Number.isFinite(before.y))
        bars.push({ ...drawCurve([toPosition(before, plot), bound], pen), dashes: [2, 2] });
      bars.push(...drawLowerBound(bound, pen));
    }
    if (!Number.isFinite(y) || low === high || label !== undefined) continue;
    bars.push(drawLine(x, plot.y(low), x, plot.y(high), pen.stroke));
    for (const end of [low, high].filter(Number.isFinite))
      bars.push(drawLine(x - 2, plot.y(end), x + 2, plot.y(end), pen.stroke));
  }
  const lines = runs.filter((run) => isConnected && run.length > 1).map((run) => drawCurve(run, pen));
  return [...lines, ...bars, ...runs.flat().map((at) => drawMarker(at, pen))];
}

function drawLowerBound([x, y]: Position, pen: Pen): PathMark[] {
  const head = [-2, 0, 2].map((by): Position => [x + by, y - 8 + Math.abs(by)]);
  return [
    drawLine(x, y, x, y - 8, pen.stroke),
    { points: head, stroke: pen.stroke, width: 0.8 },
    drawMarker([x, y], pen),
  ];
}

/** Draws the two slanted strokes that interrupt an axis. */
export function drawAxisBreak([x, y]: Position, { ink, ground }: FigurePalette): PathMark[] {
  const drawStroke = (by: number, colour: string, width?: number) =>
    drawLine(x + by - 2, y + by + 2, x + by + 2, y + by - 2, colour, width);
  return [drawStroke(0, ground, 2), drawStroke(-0.8, ink), drawStroke(0.8, ink)];
}

function toSteps(points: readonly FigurePoint[], plot: Plot, key: 'y' | 'low' | 'high'): Position[] {
  return points.flatMap((point, at): Position[] => [
    [plot.x(point.x), plot.y(points[at - 1]?.[key] ?? 0)],
    [plot.x(point.x), plot.y(point[key] ?? 0)],
  ]);
}

/** Draws what lies behind all CDFs: the confidence band and the published curve. */
export function drawCdfBackground(
  { points, published = [] }: FigureSeries,
  plot: Plot,
  { palette }: Pen,
): PathMark[] {
  const marks: PathMark[] = [];
  if (points[0]?.low !== undefined) {
    const outline = [...toSteps(points, plot, 'low'), ...toSteps(points, plot, 'high').reverse()];
    marks.push({ points: outline, fill: palette.grid, closed: true });
  }
  if (published.length > 1)
    marks.push({
      points: published.map((point) => toPosition(point, plot)),
      stroke: palette.faint,
      width: 0.6,
    });
  return marks;
}

/** Returns three fractions at which to mark a curve. They differ among `count` series, so markers do not overlap. */
export function listMarkerShares({ index }: Pick<Pen, 'index'>, count: number): number[] {
  return [0, 1, 2].map((third) => (third + (index + 0.5) / count) / 3);
}

/** Draws a CDF with three markers. `count` is the number of series. */
export function drawCdf(
  { points, isInterpolated, cutOff }: FigureSeries,
  plot: Plot,
  pen: Pen,
  count: number,
): PathMark[] {
  if (points.length === 0 && cutOff === undefined) return [];
  const markers = listMarkerShares(pen, count).flatMap((share) => {
    const point = points.find(({ y }) => y >= share);
    return point ? [drawMarker([plot.x(point.x), plot.y(isInterpolated ? point.y : share)], pen)] : [];
  });
  const line = isInterpolated ? points.map((point) => toPosition(point, plot)) : toSteps(points, plot, 'y');
  if (cutOff === undefined) return [drawCurve(line, pen), ...markers];
  // A lower bound is no step: the curve stays level up to it, and ends in an arrow.
  const [x, y] = [plot.x(cutOff), plot.y(points.at(-1)?.y ?? 0)];
  const start: Position[] = line.length > 0 ? line : [[plot.left, y]];
  const head = [-2.5, 0, 2.5].map((by): Position => [x - 1.5 * Math.abs(by), y + by]);
  return [drawCurve([...start, [x, y]], pen), ...markers, { points: head, stroke: pen.stroke, width: 0.8 }];
}

/** Draws the outline of a histogram. If there are several, each has a marker on its highest bin. */
export function drawHistogram({ points }: FigureSeries, plot: Plot, pen: Pen, count: number): PathMark[] {
  const highest = Math.max(...points.map(({ y }) => y));
  const at = points.findIndex(({ y }) => y === highest);
  const [peak, next] = [points[at], points[at + 1]];
  if (!peak || !next) return [];
  const marker = drawMarker([(plot.x(peak.x) + plot.x(next.x)) / 2, plot.y(highest)], pen);
  return [drawCurve(toSteps(points, plot, 'y'), pen), ...(count > 1 ? [marker] : [])];
}

/**
 * Draws a line that breaks at unknown values, with a dot for each isolated value. If there are several series,
 * each has three markers, at other places than those of the others.
 */
export function drawLines({ points }: FigureSeries, plot: Plot, pen: Pen, count: number): PathMark[] {
  const runs = splitAtUnknown(points, plot);
  const known = runs.flat();
  const markers = (count > 1 ? listMarkerShares(pen, count) : []).flatMap((share) => {
    const at = known[Math.floor(known.length * share)];
    return at ? [drawMarker(at, pen)] : [];
  });
  const draw = (run: Position[]): PathMark =>
    run.length === 1 && run[0] ? drawMarker(run[0], pen, DOT_SCALE) : drawCurve(run, pen);
  return [...runs.map(draw), ...markers];
}

export function drawDots({ points }: FigureSeries, plot: Plot, pen: Pen): PathMark[] {
  return splitAtUnknown(points, plot)
    .flat()
    .map((at) => drawMarker(at, pen, DOT_SCALE));
}

/** Draws a box at the height `y`. If trials timed out, the upper whisker ends in an arrow. */
export function drawBox(
  { points, published = [], cutOff = 0, reached = 0 }: FigureSeries,
  plot: Plot,
  pen: Pen,
  y: number,
): PathMark[] {
  const { stroke, palette } = pen;
  const tick = (x: number, half: number, width?: number) => drawLine(x, y - half, x, y + half, stroke, width);
  const marks: PathMark[] = [];
  const places = published.map(({ x }) => plot.x(x));
  if (places.length > 0)
    marks.push(
      drawLine(Math.min(...places), y + 5.5, Math.max(...places), y + 5.5, palette.faint, 1),
      ...places.map((x) => drawLine(x, y + 4.2, x, y + 6.8, palette.faint)),
    );
  if (points.length === 0) return marks;
  const end = Math.max(cutOff, ...points.map(({ x }) => x).filter(Number.isFinite));
  const [min = 0, lower = 0, median = 0, upper = 0, max = 0] = points.map(({ x, y: share }) =>
    plot.x(Number.isFinite(x) ? x : share === 1 ? reached : end),
  );
  const isKnown = (at: number): boolean => Number.isFinite(points[at]?.x);
  marks.push(drawLine(min, y, max, y, stroke));
  if (isKnown(0)) marks.push(tick(min, 1.8));
  if (isKnown(1))
    marks.push({ ...drawRectangle(lower, y - 3, upper, y + 3, palette.ground), stroke, width: 0.6 });
  if (isKnown(2)) marks.push(tick(median, 3, 1.3));
  const arrow = [-2.5, 0, 2.5].map((by): Position => [by === 0 ? max + 5 : max, y + by]);
  return [...marks, isKnown(4) ? tick(max, 1.8) : { points: arrow, fill: stroke, closed: true }];
}
