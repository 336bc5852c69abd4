/** Writes text inside a chart against a parameter: the names of its lines, the labels of its points, and the remarks on its lower bounds. */
import { measureFigureText, type PathMark, type TextMark } from './drawing.ts';
import type { FigureSeries } from './figure.ts';
import { placeCurveLabels, placePointLabels, type LabelBox } from './place-labels.ts';
import type { Plot } from './series-marks.ts';

const PIXELS_PER_POINT = 1.7;
const GAP = 6;

const toPixels = (points: number): number => points * PIXELS_PER_POINT;

function toPixelBox({ left, top, width, height }: LabelBox): LabelBox {
  return { left: toPixels(left), top: toPixels(top), width: toPixels(width), height: toPixels(height) };
}

function measureLabel(text: string, size: number): Pick<LabelBox, 'width' | 'height'> {
  return { width: toPixels(1.1 * measureFigureText(text, size)), height: toPixels(size + 2) };
}

/** Writes each text into its box, and leaves out those that have none. */
function writeLabels(
  texts: readonly string[],
  boxes: readonly (LabelBox | null)[],
  size: number,
): TextMark[] {
  return boxes.flatMap((box, at): TextMark[] => {
    if (box === null) return [];
    const [x, top] = [(box.left + box.width / 2) / PIXELS_PER_POINT, box.top / PIXELS_PER_POINT];
    return [{ text: texts[at] ?? '', at: [x, top + size], size, anchor: 'middle' }];
  });
}

/** Returns the name of every line, or undefined if one of them has no clear place. */
export function labelLines(
  series: readonly FigureSeries[],
  plot: Plot,
  area: LabelBox,
  size: number,
): TextMark[] | undefined {
  const names = series.map(({ name, caption = name }) => caption);
  const curves = series.map(({ points }, at) => ({
    points: points.map(({ x, y }) => ({
      x: toPixels(plot.x(x)),
      y: Number.isFinite(y) ? toPixels(plot.y(y)) : NaN,
    })),
    colour: String(at),
    label: measureLabel(names[at] ?? '', size),
  }));
  const labels = writeLabels(names, placeCurveLabels(curves, toPixelBox(area)), size);
  return labels.length === series.length ? labels : undefined;
}

/** Writes the label of each point beside it, and leaves out one that has no clear place among the drawn `marks`. */
export function labelPoints(
  series: readonly FigureSeries[],
  plotOf: (index: number) => Plot,
  marks: readonly PathMark[],
  area: LabelBox,
  size: number,
): TextMark[] {
  const labelled = series.flatMap(({ points }, at) => {
    const plot = plotOf(at);
    return points.flatMap(({ x, y, label: text }) =>
      text === undefined
        ? []
        : { text, x: toPixels(plot.x(x)), y: toPixels(plot.y(y)), label: measureLabel(text, size) },
    );
  });
  if (labelled.length === 0) return [];
  const lines = marks.map(({ points }) => points.map(([x, y]) => ({ x: toPixels(x), y: toPixels(y) })));
  const texts = labelled.map(({ text }) => text);
  return writeLabels(texts, placePointLabels(labelled, lines, toPixelBox(area)), size);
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
    .flatMap(({ x, drawnAt, remark }) =>
      remark === undefined || drawnAt === undefined ? [] : { remark, x: plot.x(x), y: plot.y(drawnAt) },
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
