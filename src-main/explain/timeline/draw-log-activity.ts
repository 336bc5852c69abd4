/**
 * Draws the thin band below each node's role bar that shows log activity, and the line on top of a leader's
 * bar that shows its lease.
 */
import type { LeasePeriod } from '../../trace/model/queries/timeline-rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import { GREY, parseColour } from '../drawing/colour.ts';
import type { Palette } from '../drawing/palette.ts';
import type { TimelineLayout } from './layout.ts';
import type { LogActivity } from './log-activity.ts';
import { toPixelRanges } from './log-activity.ts';
import { getClearedSharedPixelBuffer } from './pixel-rows.ts';

const STRIP_PX = 2;
/** The opacity with which the log activity band shows entries that are appended but not yet committed. */
const APPENDED_ALPHA = 0.45;

/**
 * Draws a thin band below each node's role bar that shows when its log grew and when its commit index
 * advanced. Returns the number of shapes drawn.
 */
export function drawLogActivity(
  context: CanvasRenderingContext2D,
  { appended, committed }: LogActivity,
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const { lanes, plotPx } = layout;
  const ratio = context.getTransform().a;
  const rows = getClearedSharedPixelBuffer(Math.ceil(plotPx * ratio), Math.max(lanes.length, 1));
  const colour = parseColour(palette.t3) ?? GREY;
  let drawn = lanes.length;
  for (const [row, { node }] of lanes.entries()) {
    for (const [course, alpha] of [
      [appended, APPENDED_ALPHA],
      [committed, 1],
    ] as const) {
      for (const { x, width } of toPixelRanges(course.get(node) ?? [], node, axis)) {
        const left = Math.round(x * ratio);
        rows.blend(row, left, Math.max(Math.round((x + width) * ratio), left + 1), colour, alpha);
        drawn++;
      }
    }
  }
  for (const [row, { stripPx }] of lanes.entries()) {
    context.fillStyle = palette.s3;
    context.fillRect(0, stripPx - 1, plotPx, 2);
    rows.draw(context, row, ratio, stripPx - STRIP_PX / 2, STRIP_PX);
  }
  return drawn;
}

const LEASE_PX = 3;

/** Draws a line along the top of a leader's bar for as long as it held a lease. */
export function drawLeases(
  context: CanvasRenderingContext2D,
  leases: readonly LeasePeriod[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  edgeNs: number,
  palette: Palette,
): number {
  const rows = new Map(layout.lanes.map((lane) => [lane.node, lane]));
  context.fillStyle = palette.accent;
  let drawn = 0;
  for (const { node, fromNs, toNs } of leases) {
    const lane = rows.get(node);
    if (!lane) continue;
    const left = Math.max(axis.x(fromNs, node), 0);
    const right = Math.min(axis.x(toNs ?? edgeNs, node), layout.plotPx);
    if (right < 0 || left > layout.plotPx) continue;
    context.fillRect(left, lane.centerPx - lane.leaderPx / 2 - LEASE_PX, Math.max(right - left, 1), LEASE_PX);
    drawn++;
  }
  return drawn;
}
