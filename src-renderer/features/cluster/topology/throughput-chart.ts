import type { Nanoseconds } from '../../../../src-main/api/index.ts';
import { isIsolatedDataPoint } from '../../../../src-main/explain/charts/operation-series.ts';
import type {
  OperationSeries,
  TimeSeriesPoint,
} from '../../../../src-main/explain/charts/operation-series.ts';
import type { Tick } from '../../../../src-main/explain/drawing/ticks.ts';
import type { DesignTokens } from '../../../../src-main/explain/drawing/tokens.ts';
import type { Size } from './layout.ts';
import { placeFaultLabels } from '../../../components/charts/fault-labels.ts';

/** A time range during which a fault was active. */
export interface FaultTimeRange {
  label: string;
  fromNs: Nanoseconds;
  /** The end of the fault, or null if it is still active. */
  toNs: Nanoseconds | null;
}

interface ThroughputChartData {
  size: Size;
  fromNs: Nanoseconds;
  toNs: Nanoseconds;
  /** The cursor position. The bands of faults that are still active end here. */
  atNs: Nanoseconds;
  series: OperationSeries;
  bands: readonly FaultTimeRange[];
  ticks: readonly Tick[];
}

const AXIS_REM = 1.125;

/** Draws throughput above p99 latency on a shared time axis, with faults as background bands. */
export function drawThroughputChart(
  context: CanvasRenderingContext2D,
  scene: ThroughputChartData,
  tokens: DesignTokens,
): void {
  const { series } = scene;
  const { colour, rem } = tokens;
  context.clearRect(0, 0, scene.size.width, scene.size.height);
  const size = { ...scene.size, height: scene.size.height - AXIS_REM * rem };
  const x = (ns: Nanoseconds): number => ((ns - scene.fromNs) / (scene.toNs - scene.fromNs)) * size.width;
  drawBands(context, { ...scene, size }, x, tokens);
  drawAxis(context, { ...scene, size }, x, tokens);
  const track = size.height / 2;
  const pad = 0.25 * rem;
  const labels = scene.bands.length > 0 ? 0.875 * rem : 0;
  // Use a square-root scale, so that the burst after an outage does not flatten the normal rate.
  const rates = series.perSecond.map((point) => ({ ...point, y: Math.sqrt(point.y ?? 0) }));
  drawLine(context, rates, x, { top: pad + labels, bottom: track - pad }, tokens.curve(1));
  drawLine(context, series.p99, x, { top: track + pad, bottom: size.height - pad }, tokens.curve(2));
  context.lineWidth = 1;
  context.strokeStyle = colour.accent;
  const cursor = Math.min(size.width - 0.5, Math.round(x(scene.atNs)) + 0.5);
  context.beginPath();
  context.moveTo(cursor, 0);
  context.lineTo(cursor, size.height);
  context.stroke();
  context.strokeStyle = colour.line;
  for (const y of [track, size.height]) {
    context.beginPath();
    context.moveTo(0, Math.round(y) - 0.5);
    context.lineTo(size.width, Math.round(y) - 0.5);
    context.stroke();
  }
}

/** Without an axis of its own, the chart would be read against the time bar below it, which has another scale. */
function drawAxis(
  context: CanvasRenderingContext2D,
  { ticks, size }: ThroughputChartData,
  x: (ns: Nanoseconds) => number,
  { colour, rem }: DesignTokens,
): void {
  context.font = `${0.75 * rem}px 'JetBrains Mono Variable', monospace`;
  context.textBaseline = 'top';
  context.fillStyle = colour.t3;
  for (const { atNs, label } of ticks) {
    const left = Math.round(x(atNs));
    if (left + 0.25 * rem + context.measureText(label).width > size.width) continue;
    context.fillRect(left, size.height, 1, 0.25 * rem);
    context.fillText(label, left + 0.25 * rem, size.height + 0.25 * rem);
  }
}

function drawBands(
  context: CanvasRenderingContext2D,
  scene: ThroughputChartData,
  x: (ns: Nanoseconds) => number,
  tokens: DesignTokens,
): void {
  const { colour, rem } = tokens;
  const { width, height } = scene.size;
  const seen = scene.bands
    .map((band) => ({
      label: band.label,
      left: Math.max(0, x(band.fromNs)),
      right: Math.min(width, x(band.toNs ?? scene.atNs)),
    }))
    .filter((band) => band.right > 0 && band.left < width && band.right >= band.left)
    .sort((a, b) => a.left - b.left);
  context.globalAlpha = 0.14;
  context.fillStyle = colour.fault;
  // Overlapping bands are filled once, so that two faults are no darker than one.
  let filledTo = 0;
  for (const band of seen) {
    const left = Math.max(band.left, filledTo);
    const right = Math.max(band.right, band.left + 1);
    if (right > left) context.fillRect(left, 0, right - left, height);
    filledTo = Math.max(filledTo, right);
  }
  context.globalAlpha = 1;
  context.font = `${0.75 * rem}px 'Inter Variable', sans-serif`;
  context.textBaseline = 'top';
  context.textAlign = 'left';
  const labels = placeFaultLabels(
    seen.map(({ label, left }) => ({ title: label, x: left })),
    { left: 0, right: width, rows: 1, measure: (text) => context.measureText(text).width + 0.75 * rem },
  );
  for (const { text, left } of labels) context.fillText(text, left + 0.25 * rem, 0.125 * rem);
}

/** Draws a series. A null value means that there was no data, and leaves a gap in the line. */
function drawLine(
  context: CanvasRenderingContext2D,
  points: readonly TimeSeriesPoint[],
  x: (ns: Nanoseconds) => number,
  room: { top: number; bottom: number },
  colour: string,
): void {
  const highest = Math.max(1e-9, ...points.map(({ y }) => y ?? 0));
  context.strokeStyle = colour;
  context.lineWidth = 1.25;
  context.lineJoin = 'round';
  context.beginPath();
  for (const [at, point] of points.entries()) {
    if (point.y === null) continue;
    const left = x(point.x * 1e9);
    const top = room.bottom - (point.y / highest) * (room.bottom - room.top);
    if (typeof points[at - 1]?.y === 'number') context.lineTo(left, top);
    else context.moveTo(left, top);
    if (isIsolatedDataPoint(points, at)) context.arc(left, top, 1, 0, 2 * Math.PI);
  }
  context.stroke();
}
