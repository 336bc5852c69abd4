/**
 * Draws the Timeline's row for clients. It shows the number of acknowledged operations or, when zoomed in,
 * each operation from call to reply.
 */
import type { OperationRow } from '../../trace/model/queries/rows.ts';
import type { OperationBucket } from '../../trace/model/queries/timeline-rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { Palette } from '../drawing/palette.ts';
import { measureTextWidth } from '../drawing/text-width.ts';
import type { ClientWait } from './load-client-waits.ts';
import { getMaxAcknowledgedPerBucket, layoutOperations } from './clients.ts';
import type { TimelineLayout } from './layout.ts';

/** Draws the Timeline's clients row and returns the number of shapes drawn. */
export function drawClientOperationsRow(
  context: CanvasRenderingContext2D,
  given: {
    readonly buckets: readonly OperationBucket[];
    readonly silences: readonly ClientWait[];
    /** The individual operations, or null if there are too many to tell apart. */
    readonly operations: readonly OperationRow[] | null;
    readonly fullBarRate?: number | undefined;
  },
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const { buckets, silences, operations, fullBarRate } = given;
  const shaded = drawSilences(context, silences, layout, axis, palette);
  // When operations are drawn individually, their long bars already show the downtime, so its label is
  // omitted.
  if (operations) return shaded + drawOperations(context, operations, layout, axis, palette);
  const drawn = drawBuckets(context, buckets, fullBarRate, layout, axis, palette);
  return shaded + drawn + writeSilences(context, silences, layout, axis, palette);
}

function drawSilences(
  context: CanvasRenderingContext2D,
  periods: readonly ClientWait[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const { topPx, heightPx } = layout.clients;
  context.fillStyle = palette.fault;
  context.globalAlpha = 0.1;
  for (const { fromNs, toNs } of periods) {
    const left = Math.max(axis.x(fromNs), 0);
    context.fillRect(left, topPx + 4, Math.min(axis.x(toNs), layout.plotPx) - left, heightPx - 10);
  }
  context.globalAlpha = 1;
  return periods.length;
}

function drawBuckets(
  context: CanvasRenderingContext2D,
  buckets: readonly OperationBucket[],
  fullBarRate: number | undefined,
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const { topPx, heightPx } = layout.clients;
  const base = topPx + heightPx - 8;
  const reach = heightPx - 14;
  const most = getMaxAcknowledgedPerBucket(buckets);
  let drawn = 0;
  context.fillStyle = palette.follower;
  for (const bucket of buckets) {
    if (bucket.acknowledged === 0) continue;
    const left = axis.x(bucket.fromNs);
    const right = axis.x(bucket.toNs);
    if (right < 0 || left > layout.plotPx) continue;
    const full = fullBarRate ? (fullBarRate * (bucket.toNs - bucket.fromNs)) / 1e9 : most;
    const height = Math.max(Math.min(bucket.acknowledged / full, 1) * reach, 1.5);
    const width = Math.max((right - left) * 0.62, 1);
    context.fillRect(left, base - height, width, height);
    // A detached tip marks a bar that exceeds the scale.
    if (bucket.acknowledged > full) context.fillRect(left, base - reach - 4, width, 2);
    drawn++;
  }
  return drawn;
}

/**
 * Draws one thin bar per operation, stacking those that overlap. Failed operations and those with an unknown
 * outcome use the fault colour.
 */
function drawOperations(
  context: CanvasRenderingContext2D,
  operations: readonly OperationRow[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const placed = layoutOperations(operations, layout, axis);
  for (const { row, x, y, width, height } of placed) {
    context.fillStyle =
      row.outcome === 'ok' ? palette.follower : row.outcome === 'open' ? palette.down : palette.fault;
    context.fillRect(x, y, width, height);
  }
  return placed.length;
}

function writeSilences(
  context: CanvasRenderingContext2D,
  periods: readonly ClientWait[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const { topPx, heightPx } = layout.clients;
  const font = palette.sans(12);
  let drawn = 0;
  context.textBaseline = 'middle';
  for (const { fromNs, toNs, text } of periods) {
    const left = Math.max(axis.x(fromNs), 0);
    const right = Math.min(axis.x(toNs), layout.plotPx);
    const width = measureTextWidth(context, font, text);
    if (width + 12 > right - left) continue;
    context.fillStyle = palette.t2;
    context.fillText(text, (left + right - width) / 2, topPx + heightPx / 2);
    drawn++;
  }
  return drawn;
}
