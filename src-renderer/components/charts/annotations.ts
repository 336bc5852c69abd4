import type { Chart } from 'chart.js';
import type { TimeChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import type { ChartStyle } from './chart-style.ts';
import { placeFaultLabels, type FaultLabel } from './fault-labels.ts';

const LABEL_ROWS_MAX = 3;
const LABEL_PADDING_PX = 4;
export const LABEL_ROW_PX = 16;

function toPixel({ chartArea: { left, right }, scales }: Chart, seconds: number): number {
  return Math.min(Math.max(scales['x']?.getPixelForValue(seconds) ?? 0, left), right);
}

function getFont({ sans }: ChartStyle): string {
  return `400 ${sans.size}px ${sans.family}`;
}

/** Places the fault labels of a chart whose axes have been laid out. */
export function layOutLabels(
  chart: Chart,
  { faults }: TimeChartDescription,
  style: ChartStyle,
): FaultLabel[] {
  const {
    ctx,
    chartArea: { left, right },
  } = chart;
  // The labels take at most a third of a low chart.
  const fittingRows = Math.floor(chart.height / 3 / (LABEL_ROW_PX * style.scale));
  ctx.save();
  ctx.font = getFont(style);
  const labels = placeFaultLabels(
    faults.map(({ title, from }) => ({ title, x: toPixel(chart, from) })),
    {
      left,
      right,
      rows: Math.max(1, Math.min(LABEL_ROWS_MAX, fittingRows)),
      measure: (text) => ctx.measureText(text).width + 2 * LABEL_PADDING_PX,
    },
  );
  ctx.restore();
  return labels;
}

/** Draws the background of a chart over time: faults as labelled bands, and elections as thin lines. */
export function drawAnnotations(
  chart: Chart,
  { faults, marked = [] }: TimeChartDescription,
  labels: readonly FaultLabel[],
  style: ChartStyle,
): void {
  const {
    ctx,
    chartArea: { top, height, bottom },
  } = chart;
  const x = (seconds: number): number => toPixel(chart, seconds);
  const rowPx = LABEL_ROW_PX * style.scale;
  ctx.font = getFont(style);
  ctx.textBaseline = 'middle';
  ctx.fillStyle = style.colour.fault;
  // The bands are one path, so that overlapping faults do not darken the chart.
  ctx.beginPath();
  for (const { from, to } of faults) ctx.rect(x(from), top, x(to) - x(from), height);
  ctx.globalAlpha = 0.06;
  ctx.fill();
  // The line at the start of a fault reaches up to its label, and passes behind other labels.
  ctx.globalAlpha = 0.6;
  for (const { faults: starts, row } of labels)
    for (const start of starts) ctx.fillRect(start.x, row * rowPx, 1, bottom - row * rowPx);
  ctx.globalAlpha = 1;
  for (const { text, left, right, row } of labels) {
    ctx.clearRect(left + 2, row * rowPx, right - left - 4, rowPx);
    ctx.fillText(text, left + LABEL_PADDING_PX, (row + 0.5) * rowPx);
  }
  ctx.fillStyle = style.colour.leader;
  for (const seconds of marked) ctx.fillRect(x(seconds) - 0.5, top, 1, height);
}
