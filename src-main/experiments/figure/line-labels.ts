/** Writes text inside a chart against a parameter: the names of its lines, and the remarks on its lower bounds. */
import { measureFigureText, type TextMark } from './drawing.ts';
import type { FigureSeries } from './figure.ts';
import { placeCurveLabels, type LabelBox } from './place-labels.ts';
import type { Plot } from './series-marks.ts';

const PIXELS_PER_POINT = 1.7;
const GAP = 6;

/** Returns the name of every line, or undefined if one of them has no clear place. */
export function labelLines(
  series: readonly FigureSeries[],
  plot: Plot,
  area: LabelBox,
  size: number,
): TextMark[] | undefined {
  const toPixels = (points: number): number => points * PIXELS_PER_POINT;
  const names = series.map(({ name, caption = name }) => caption);
  const curves = series.map(({ points }, at) => ({
    points: points.map(({ x, y }) => ({
      x: toPixels(plot.x(x)),
      y: Number.isFinite(y) ? toPixels(plot.y(y)) : NaN,
    })),
    colour: String(at),
    label: { width: toPixels(1.1 * measureFigureText(names[at] ?? '', size)), height: toPixels(size + 2) },
  }));
  const { left, top, width, height } = area;
  const boxes = placeCurveLabels(curves, {
    left: toPixels(left),
    top: toPixels(top),
    width: toPixels(width),
    height: toPixels(height),
  });
  const labels = boxes.flatMap((box, at): TextMark[] =>
    box === null
      ? []
      : [
          {
            text: names[at] ?? '',
            at: [box.left / PIXELS_PER_POINT, box.top / PIXELS_PER_POINT + size],
            size,
            anchor: 'start',
          },
        ],
  );
  return labels.length === series.length ? labels : undefined;
}

/** Writes each remark beside its arrow, and leaves out one that would cover another remark or arrow. */
export function labelLowerBounds(
  series: readonly FigureSeries[],
  plot: Plot,
  area: LabelBox,
  size: number,
): TextMark[] {
  const bounds = series
    .flatMap(({ points }) => points)
    .flatMap(({ x, atLeast, remark }) =>
      remark === undefined || atLeast === undefined ? [] : { remark, x: plot.x(x), y: plot.y(atLeast) },
    );
  const taken = bounds.map(({ x, y }) => ({ from: x - 1, to: x + 1, y }));
  return bounds.toReversed().flatMap(({ remark, x, y }): TextMark[] => {
    const width = 1.1 * measureFigureText(remark, size);
    const isFree = (from: number): boolean =>
      from >= area.left &&
      from + width <= area.left + area.width &&
      taken.every((other) => other.to < from || other.from > from + width || Math.abs(other.y - y) > size);
    const from = [x + GAP, x - GAP - width].find(isFree);
    if (from === undefined) return [];
    taken.push({ from, to: from + width, y });
    const isAfter = from > x;
    return [
      {
        text: remark,
        at: [x + (isAfter ? GAP : -GAP), y + size / 3],
        size,
        anchor: isAfter ? 'start' : 'end',
      },
    ];
  });
}
