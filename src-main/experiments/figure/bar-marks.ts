/** Draws the bars of a figure, side by side or stacked. */
import type { PathMark } from './drawing.ts';
import type { FigureSeries } from './figure.ts';
import { drawMarker, drawRectangle, SWATCH_WIDTH } from './series-marks.ts';
import type { Pen, Plot } from './series-marks.ts';

/** The distance between the bars of one row. */
export const BAR_PITCH = 6;
/** The fraction of white in the fill of a bar. The five shades differ in greyscale. */
const TINTS = [0.42, 0.72, 0.96, 0, 0.21];
const STACK_WIDTH_MAX = 18;

function drawBar(x1: number, y1: number, x2: number, y2: number, { index, stroke }: Pen): PathMark {
  const tint = TINTS[index % TINTS.length] ?? 0;
  const fill = stroke.replace(/[\da-f]{2}/gi, (hex) =>
    Math.round(Number.parseInt(hex, 16) * (1 - tint) + 255 * tint)
      .toString(16)
      .padStart(2, '0'),
  );
  return { ...drawRectangle(x1, y1, x2, y2, fill), stroke, width: 0.4 };
}

export function drawBarSwatch(x: number, y: number, pen: Pen, hasMarker: boolean): PathMark[] {
  const end = x + SWATCH_WIDTH - 4;
  return [drawBar(x + 6, y - 2, end, y + 2, pen), ...(hasMarker ? [drawMarker([end, y], pen)] : [])];
}

/** Returns the bars of each category: the index of the series and the value. Unknown values have no bar. */
export function groupBars(
  series: readonly FigureSeries[],
  categories: number,
): { index: number; value: number }[][] {
  const rows = Array.from({ length: categories }, (): { index: number; value: number }[] => []);
  series.forEach(({ points }, index) => {
    for (const { x, y } of points) if (Number.isFinite(x)) rows[y]?.push({ index, value: x });
  });
  return rows;
}

/** Draws one row of horizontal bars, centred at `y`. A marker at the end of each bar identifies its series. */
export function drawBarRow(
  bars: readonly { readonly value: number; readonly pen: Pen }[],
  plot: Plot,
  y: number,
  hasMarkers: boolean,
): PathMark[] {
  return bars.flatMap(({ value, pen }, at) => {
    const [end, middle] = [plot.x(value), y + (at - (bars.length - 1) / 2) * BAR_PITCH];
    const bar = drawBar(plot.x(0), middle - 2, end, middle + 2, pen);
    return hasMarkers ? [bar, drawMarker([end, middle], pen)] : [bar];
  });
}

/** Stacks the known values of each category. The result has one segment per value. */
export function stackSeries(
  series: readonly FigureSeries[],
): { index: number; x: number; from: number; to: number }[] {
  const totals = new Map<number, number>();
  return series.flatMap(({ points }, index) =>
    points
      .filter(({ y }) => Number.isFinite(y))
      .map(({ x, y }) => {
        const from = totals.get(x) ?? 0;
        totals.set(x, from + y);
        return { index, x, from, to: from + y };
      }),
  );
}

export function drawStacks(
  series: readonly FigureSeries[],
  plot: Plot,
  penOf: (index: number) => Pen,
): PathMark[] {
  const half = Math.min(STACK_WIDTH_MAX, 0.7 * (plot.x(0) - plot.x(-0.5)) * 2) / 2;
  return stackSeries(series).map(({ index, x, from, to }) =>
    drawBar(plot.x(x) - half, plot.y(from), plot.x(x) + half, plot.y(to), penOf(index)),
  );
}
