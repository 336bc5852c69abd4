/** Lays out a figure: its title, legend, axes, series and note. */
import {
  chooseAxisFromZero,
  chooseLinearAxis,
  chooseLogAxis,
  chooseParameterAxis,
  chooseValueAxis,
  createCategoryAxis,
  createShareAxis,
} from './axis.ts';
import type { Axis } from './axis.ts';
import { BAR_PITCH, drawBarRow, drawBarSwatch, drawStacks, groupBars, stackSeries } from './bar-marks.ts';
import { labelCategories } from './category-labels.ts';
import { LINE_HEIGHT, measureFigureText, wrapText } from './drawing.ts';
import type { Drawing, PathMark, PointTarget, Position, TextMark } from './drawing.ts';
import { getDrawnY, type Figure } from './figure.ts';
import { labelLines, labelLowerBounds, labelPoints } from './line-labels.ts';
import type { LabelBox } from './place-labels.ts';
import {
  drawAxisBreak,
  drawBox,
  drawCdf,
  drawCdfBackground,
  drawDots,
  drawHistogram,
  drawLine,
  drawLines,
  drawMarker,
  drawRectangle,
  drawStatistics,
  drawSwatch,
  getSeriesDashes,
  SWATCH_WIDTH,
} from './series-marks.ts';
import type { FigurePalette, Pen, Plot } from './series-marks.ts';

/** The width of one and of two columns in points: 3.33 and 7 inches, as in ACM and USENIX papers. */
export const COLUMN_WIDTHS = { 1: 240, 2: 504 } as const;
export const FIGURE_STYLES = ['dashes', 'colour'] as const;
export type FigureStyle = (typeof FIGURE_STYLES)[number];

export interface FigureLayout {
  readonly width: number;
  /** By default, the figure is as high as its content needs. */
  readonly height?: number;
  readonly style: FigureStyle;
  /** Default: colours for white paper. */
  readonly palette?: FigurePalette;
  /**
   * Writes the title of the y axis above the plot. For a parameter, it also names the lines beside them instead of in a
   * legend, if every name finds a clear place.
   */
  readonly isOnScreen?: boolean;
}

const PAPER: FigurePalette = {
  ink: '#000000',
  ground: '#ffffff',
  grid: '#e2e2e2',
  faint: '#808080',
  series: ['#0b4f9e', '#c8500a', '#0a7a55', '#8e2f8a', '#222222', '#8a6d00'],
};
/** More series than this need dashes even in colour, because their colours and small markers look alike. */
const SOLID_SERIES_MAX = 3;
const SIZE = { title: 9, label: 8, small: 7.5, note: 7 };
const MARGIN = 3;
const BOX_ROW = 15;
const SHADE = '#cfcfcf';
const SHADE_WIDTH_MIN = 1.5;
/** Series are shifted sideways by up to this much, so that equal values do not hide each other. */
const SHIFT = 4;
/** Leaves room on the x axis for the labels of the first and the last point. */
const LABEL_MARGIN_SHARE = 0.15;

interface Sheet {
  readonly paths: PathMark[];
  readonly texts: TextMark[];
}

export function drawFigure(figure: Figure, layout: FigureLayout): Drawing {
  const { kind, series, categories, isShare } = figure;
  if (
    layout.isOnScreen &&
    kind === 'parameter' &&
    series.length > 1 &&
    categories === undefined &&
    !isShare
  ) {
    const { drawing, plot, area } = layOutFigure({ ...figure, isUndivided: true }, layout);
    const labels = labelLines(series, plot, area, SIZE.small);
    if (labels) return { ...drawing, texts: [...drawing.texts, ...labels] };
  }
  return layOutFigure(figure, layout).drawing;
}

function layOutFigure(
  figure: Figure,
  layout: FigureLayout,
): { drawing: Drawing; plot: Plot; area: LabelBox } {
  const { kind, series, categories = [] } = figure;
  const { width, style, palette = PAPER } = layout;
  const sheet: Sheet = { paths: [], texts: [] };
  const write = (lines: string[], x: number, y: number, size: number, anchor: TextMark['anchor']): void =>
    lines.forEach((text, at) => sheet.texts.push({ text, at: [x, y + at * LINE_HEIGHT], size, anchor }));
  const penOf = (index: number): Pen => ({
    index,
    palette,
    stroke: (style === 'colour' && palette.series[index % palette.series.length]) || palette.ink,
    dashes: style === 'dashes' || series.length > SOLID_SERIES_MAX ? getSeriesDashes(index) : [],
  });

  const inner = width - 2 * MARGIN;
  const title = wrapText(figure.title, SIZE.title, inner);
  write(title, width / 2, MARGIN + 7, SIZE.title, 'middle');
  let top = MARGIN + title.length * LINE_HEIGHT + 4;
  const hasLegend = kind !== 'boxes' && figure.isUndivided !== true && series.some(({ name }) => name !== '');
  const { xAxis, yAxis } = chooseAxes(figure);
  const yTitle = labelAxis(figure.yLabel, yAxis);
  if (layout.isOnScreen) {
    const lines = wrapText(yTitle, SIZE.label, inner);
    write(lines, 0, top + 2, SIZE.label, 'start');
    top += lines.length * LINE_HEIGHT + 1;
  }
  if (hasLegend) top = drawLegend(sheet, figure, penOf, top, inner) + 4;

  const bars = kind === 'bars' ? groupBars(series, categories.length) : [];
  const hasRows = kind === 'boxes' || kind === 'bars';
  const rowNames = (kind === 'boxes' ? series.map(({ name }) => name) : hasRows ? categories : []).map(
    (name) => wrapText(name, SIZE.small, width * 0.4),
  );
  const yTicks = hasRows ? rowNames.flat() : yAxis.ticks.map(({ label }) => label);
  const rowHeight = Math.max(
    BOX_ROW,
    ...rowNames.map((lines) => lines.length * LINE_HEIGHT + 2),
    ...bars.map((row) => row.length * BAR_PITCH + 5),
  );
  const naturalHeight = hasRows ? Math.max(1, rowNames.length) * rowHeight : 90 + width / 7;
  const yLabel = wrapText(layout.isOnScreen ? '' : yTitle, SIZE.label, Math.max(60, naturalHeight));
  const widest = (labels: string[]) =>
    Math.max(0, ...labels.map((one) => measureFigureText(one, SIZE.small)));
  const left = MARGIN + yLabel.length * LINE_HEIGHT + widest(yTicks) + 6;
  const hasCategories = kind === 'parameter' && categories.length > 0;
  const xTicks = hasCategories ? [] : xAxis.ticks;
  const right = width - MARGIN - Math.max(5, widest(xTicks.slice(-2).map(({ label }) => label)) / 2);
  const names = labelCategories(hasCategories ? categories : [], right - left, SIZE.small);
  const namesExtra = names.height - LINE_HEIGHT;
  const xLabel = wrapText(labelAxis(figure.xScale?.label ?? figure.xLabel, xAxis), SIZE.label, right - left);
  const note = wrapText(figure.note, SIZE.note, inner);
  const below = 16 + namesExtra + (xLabel.length + note.length) * LINE_HEIGHT + MARGIN;
  const bottom =
    layout.height === undefined ? top + naturalHeight : Math.max(top + 30, layout.height - below);
  const plot: Plot = {
    left,
    x: (value) => left + xAxis.fractionOf(value) * (right - left),
    y: (value) => bottom - yAxis.fractionOf(value) * (bottom - top),
  };

  for (const { from, to } of figure.shaded ?? []) {
    const end = Math.max(plot.x(to), plot.x(from) + SHADE_WIDTH_MIN);
    sheet.paths.push(drawRectangle(plot.x(from), top, end, bottom, SHADE));
  }
  for (const { at, ...text } of names.texts)
    sheet.texts.push({ ...text, at: [left + at[0], bottom + at[1]] });
  let freeFrom = -Infinity;
  for (const { value, label } of xTicks) {
    const [x, half] = [plot.x(value), widest([label]) / 2];
    const isLabelled = label !== '' && x - half >= freeFrom;
    if (kind !== 'stacks' && !layout.isOnScreen)
      sheet.paths.push(drawLine(x, top, x, bottom, palette.grid, 0.4));
    if (kind !== 'stacks' || isLabelled) sheet.paths.push(drawLine(x, bottom, x, bottom + 2.5, palette.ink));
    if (!isLabelled) continue;
    write([label], x, bottom + 10, SIZE.small, 'middle');
    freeFrom = x + half + 3;
  }
  for (const { value, label } of hasRows ? [] : yAxis.ticks) {
    const y = plot.y(value);
    sheet.paths.push(
      drawLine(left, y, right, y, palette.grid, 0.4),
      drawLine(left - 2.5, y, left, y, palette.ink),
    );
    if (label !== '') write([label], left - 4, y + 2.6, SIZE.small, 'end');
  }
  sheet.paths.push(
    drawLine(left, top, left, bottom, palette.ink),
    drawLine(left, bottom, right, bottom, palette.ink),
    ...drawBreak(xAxis, (at) => [left + at * (right - left), bottom], palette),
    ...drawBreak(yAxis, (at) => [left, bottom - at * (bottom - top)], palette),
  );
  for (const x of (figure.marked ?? []).map((value) => plot.x(value)))
    sheet.paths.push({ ...drawLine(x, top, x, bottom, palette.ink), dashes: [0.6, 1.6] });
  write(xLabel, (left + right) / 2, bottom + 21 + namesExtra, SIZE.label, 'middle');
  write(note, MARGIN, bottom + 23 + namesExtra + xLabel.length * LINE_HEIGHT, SIZE.note, 'start');
  yLabel.forEach((text, at) => {
    const place = [MARGIN + 6 + at * LINE_HEIGHT, (top + bottom) / 2] as const;
    sheet.texts.push({ text, at: place, size: SIZE.label, anchor: 'middle', upright: true });
  });

  rowNames.forEach((lines, at) => {
    const y = top + ((at + (kind === 'boxes' ? 0.42 : 0.5)) * (bottom - top)) / rowNames.length;
    write(lines, left - 4, y + 2.6 - ((lines.length - 1) * LINE_HEIGHT) / 2, SIZE.small, 'end');
    const edge = top + (at * (bottom - top)) / rowNames.length;
    if (kind === 'bars' && series.length > 1 && at > 0)
      sheet.paths.push(drawLine(left, edge, right, edge, palette.faint, 0.3));
    const box = kind === 'boxes' ? series[at] : undefined;
    const row = (bars[at] ?? []).map(({ index, value }) => ({ value, pen: penOf(index) }));
    sheet.paths.push(
      ...(box ? drawBox(box, plot, penOf(at), y) : drawBarRow(row, plot, y, series.length > 1)),
    );
  });
  const marks = drawSeries(figure, plot, penOf);
  // A figure can have more marks than a call can have arguments.
  for (const path of marks) sheet.paths.push(path);
  const area = { left, top, width: right - left, height: bottom - top };
  sheet.texts.push(
    ...labelLowerBounds(series, plot, area, SIZE.small),
    ...labelPoints(series, (at) => shiftPlot(figure, plot, at), marks, area, SIZE.small),
  );
  const targets = series.flatMap(({ points }, at) =>
    points.flatMap((point): PointTarget[] => {
      const { x, gridPoint } = point;
      if (gridPoint === undefined) return [];
      return [{ gridPoint, at: [shiftPlot(figure, plot, at).x(x), plot.y(getDrawnY(point))] }];
    }),
  );
  const height = Math.ceil(bottom + below);
  return { drawing: { title: figure.title, width, height, ...sheet, targets }, plot, area };
}

function drawBreak(
  { breakAt }: Axis,
  place: (fraction: number) => Position,
  palette: FigurePalette,
): PathMark[] {
  return breakAt === undefined ? [] : drawAxisBreak(place(breakAt), palette);
}

function chooseParameterAxes(
  { categories, scales, xExtent, xScale, isXMeasured, isShare }: Figure,
  xs: number[],
  ys: number[],
) {
  const chooseAxis = isXMeasured ? chooseValueAxis : chooseParameterAxis;
  const xAxis = categories
    ? createCategoryAxis(categories)
    : chooseAxis(xExtent ?? xs, scales?.x, isShare ? LABEL_MARGIN_SHARE : undefined);
  return {
    xAxis: xScale ? { ...xAxis, ticks: xScale.ticks } : xAxis,
    yAxis: isShare ? createShareAxis() : chooseValueAxis(ys, scales?.y),
  };
}

/** Returns the plot of one series of a chart against a parameter. */
function shiftPlot({ series: { length }, isXMeasured }: Figure, plot: Plot, index: number): Plot {
  const shift = isXMeasured ? 0 : (index - (length - 1) / 2) * Math.min(SHIFT, (4 * SHIFT) / length);
  return { ...plot, x: (value) => plot.x(value) + shift };
}

function chooseAxes(figure: Figure): { xAxis: Axis; yAxis: Axis } {
  const { kind, series, categories = [] } = figure;
  const all = series.flatMap(({ points, published = [] }) => [...points, ...published]);
  const xs = [...all.map(({ x }) => x), ...series.flatMap(({ cutOff, reached = cutOff }) => reached ?? [])];
  // The interval of an unknown value is not drawn, so it must not stretch the axis.
  const ys = all.flatMap((point) => {
    const { y, low = y, high = y } = point;
    return Number.isFinite(y) ? [y, low, high] : getDrawnY(point);
  });
  switch (kind) {
    case 'parameter':
      return chooseParameterAxes(figure, xs, ys);
    case 'cdf':
    case 'boxes':
      return { xAxis: chooseValueAxis(xs, figure.scales?.x), yAxis: chooseAxisFromZero([1]) };
    case 'histogram':
      return {
        xAxis: xs.every((x) => x > 0) ? chooseLogAxis(xs) : chooseLinearAxis(xs),
        yAxis: chooseAxisFromZero(ys),
      };
    case 'bars':
      return { xAxis: chooseAxisFromZero(xs), yAxis: chooseAxisFromZero([1]) };
    case 'stacks':
      return {
        xAxis: createCategoryAxis(categories),
        yAxis: chooseAxisFromZero(stackSeries(series).map(({ to }) => to)),
      };
    case 'lines':
    case 'dots': {
      const annotated = [...(figure.marked ?? []), ...(figure.shaded ?? []).map(({ from }) => from)];
      const yAxis = figure.allowsLogScale ? chooseValueAxis(ys) : chooseAxisFromZero(ys);
      const xAxis = chooseLinearAxis([...xs, ...annotated, ...(figure.xExtent ?? [])]);
      const [first, last] = [xAxis.ticks[0]?.value ?? 0, xAxis.ticks.at(-1)?.value ?? 0];
      const ticks = figure.xScale?.ticks.filter(({ value }) => value >= first && value <= last);
      return { xAxis: ticks ? { ...xAxis, ticks } : xAxis, yAxis };
    }
  }
}

/** Draws the series of a figure that has no rows. */
function drawSeries(figure: Figure, plot: Plot, penOf: (index: number) => Pen): PathMark[] {
  const { kind, series, categories } = figure;
  const drawEach = (draw: typeof drawCdf): PathMark[] =>
    series.flatMap((one, at) => draw(one, plot, penOf(at), series.length));
  switch (kind) {
    case 'parameter':
      return drawEach((one, _, pen) =>
        drawStatistics(one, shiftPlot(figure, plot, pen.index), pen, categories === undefined),
      );
    case 'cdf':
      return [...drawEach(drawCdfBackground), ...drawEach(drawCdf)];
    case 'histogram':
      return drawEach(drawHistogram);
    case 'lines':
      return drawEach(drawLines);
    case 'dots':
      return drawEach(drawDots);
    case 'stacks':
      return drawStacks(series, plot, penOf);
    case 'boxes':
    case 'bars':
      return [];
  }
}

function labelAxis(label: string, { isLogarithmic }: Axis): string {
  return label !== '' && isLogarithmic ? `${label}, log scale` : label;
}

/** Draws the legend in as many columns as fit, and returns the position of its lower edge. */
function drawLegend(
  sheet: Sheet,
  { kind, series, legendTitle = '' }: Figure,
  penOf: (at: number) => Pen,
  top: number,
  width: number,
): number {
  const indent = SWATCH_WIDTH + 3;
  const entries = series.flatMap(({ name }, index) =>
    name === '' ? [] : [{ lines: wrapText(name, SIZE.small, width - indent), pen: penOf(index) }],
  );
  const widths = entries.flatMap(({ lines }) => lines.map((line) => measureFigureText(line, SIZE.small)));
  const cell = indent + Math.max(0, ...widths) + 8;
  const columns = Math.max(1, Math.min(entries.length, Math.floor((width + 8) / cell)));
  // The title is on the left of the entries if there is room, and otherwise above them.
  const spare = width + 8 - columns * cell;
  const titleWidth = legendTitle === '' ? 0 : measureFigureText(legendTitle, SIZE.small) + 8;
  const isBeside = titleWidth <= spare;
  const left = MARGIN + (spare + (isBeside ? titleWidth : 0)) / 2;
  const title = wrapText(legendTitle, SIZE.small, width);
  const titleX = isBeside ? left - titleWidth / 2 - 4 : MARGIN + width / 2;
  title.forEach((text, line) =>
    sheet.texts.push({
      text,
      at: [titleX, top + 6 + line * LINE_HEIGHT],
      size: SIZE.small,
      anchor: 'middle',
    }),
  );
  let end = top + (isBeside ? 0 : title.length * LINE_HEIGHT);
  let y = end;
  entries.forEach(({ lines, pen }, at) => {
    if (at % columns === 0) y = end;
    const x = left + (at % columns) * cell;
    const middle = y + 3.4;
    if (kind === 'bars' || kind === 'stacks')
      sheet.paths.push(...drawBarSwatch(x, middle, pen, kind === 'bars' && series.length > 1));
    else if (kind === 'dots') sheet.paths.push(drawMarker([x + SWATCH_WIDTH - 4, middle], pen));
    else sheet.paths.push(...drawSwatch([x, middle], pen));
    lines.forEach((text, line) =>
      sheet.texts.push({
        text,
        at: [x + indent, y + 6 + line * LINE_HEIGHT],
        size: SIZE.small,
        anchor: 'start',
      }),
    );
    end = Math.max(end, y + Math.max(1, lines.length) * LINE_HEIGHT);
  });
  return end;
}
