/** Draws the names and the markers of a chart's curves. */
import type { Chart, ChartDataset } from 'chart.js';
import {
  drawMarker,
  listMarkerShares,
  placeCurveLabels,
  type PixelPoint,
  type DrawnCurve,
} from '../../../src-main/api/index.ts';
import type { ChartStyle } from './chart-style.ts';

function readCorners(chart: Chart, at: number): PixelPoint[] {
  const { stepped } = chart.data.datasets[at] as ChartDataset<'line'>;
  const points = chart.getDatasetMeta(at).data.map((element) => {
    const { x, y, skip } = element as typeof element & { skip?: boolean };
    return { x, y: skip ? NaN : y };
  });
  return stepped
    ? points.flatMap((point, index) => [{ x: point.x, y: (points[index - 1] ?? point).y }, point])
    : points;
}

/** The size of a figure's point on screen, in pixels. */
const MARKER_SCALE = 1.7;

/** Puts three markers on each of the first `count` datasets, at heights that differ among them. */
export function drawCurveMarkers(chart: Chart, count: number, { colour, scale }: ChartStyle): void {
  const { ctx, chartArea: plot } = chart;
  ctx.lineWidth = 1.25 * scale;
  for (const [index, { borderColor }] of chart.data.datasets.slice(0, count).entries()) {
    const corners = chart.getDatasetMeta(index).data;
    const top = corners.reduce((least, { y }) => Math.min(least, y), plot.bottom);
    const pen = { index, stroke: borderColor as string, palette: { ground: colour.s0 } };
    for (const share of listMarkerShares(pen, count)) {
      const corner = corners.find(({ y }) => y <= plot.bottom - share * (plot.bottom - top));
      if (corner === undefined) continue;
      const { points, fill = '' } = drawMarker([corner.x, corner.y], pen, MARKER_SCALE * scale);
      ctx.beginPath();
      for (const [x, y] of points) ctx.lineTo(x, y);
      ctx.closePath();
      [ctx.fillStyle, ctx.strokeStyle] = [fill, pen.stroke];
      ctx.fill();
      ctx.stroke();
    }
  }
}

/** Labels the first datasets of a chart. `names` has null for a dataset without a label. */
export function drawCurveLabels(
  chart: Chart,
  names: readonly (string | null)[],
  { colour, sans, scale }: ChartStyle,
): void {
  const { ctx, chartArea: plot } = chart;
  ctx.font = `500 ${sans.size}px ${sans.family}`;
  ctx.textBaseline = 'middle';
  const curves = chart.data.datasets.slice(0, names.length).map(({ borderColor }, at): DrawnCurve => {
    const name = names[at] ?? null;
    const label =
      name === null ? null : { width: ctx.measureText(name).width, height: sans.size + 4 * scale };
    return { points: readCorners(chart, at), colour: borderColor as string, label };
  });
  for (const [at, box] of placeCurveLabels(curves, plot).entries()) {
    if (box === null) continue;
    // Draw the label in the normal text colour, because some curve colours are hard to read as text, and
    // underline it in the curve's colour.
    ctx.fillStyle = colour.t1;
    ctx.fillText(names[at] ?? '', box.left, box.top + box.height / 2);
    ctx.fillStyle = curves[at]?.colour ?? colour.t1;
    ctx.fillRect(box.left, box.top + box.height - 1, box.width, 2 * scale);
  }
}
