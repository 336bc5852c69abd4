/**
 * Highlights the log entry or client operation that the user is following on the Timeline. The item's
 * messages are emphasized, its events are marked in the nodes' rows, and everything else is dimmed.
 */
import type { TimelineAxis } from '../drawing/axis.ts';
import type { Palette } from '../drawing/palette.ts';
import { measureTextWidth } from '../drawing/text-width.ts';
import type { FollowedItem, FollowedStep } from '../following/followed-item.ts';
import type { StepDisplayStyle } from '../following/entry-outcome.ts';
import { layOutMessageArrows } from './arrows.ts';
import { drawLaneLabels } from './draw-lanes.ts';
import { drawOneArrow } from './draw-messages.ts';
import type { TimelineLayout } from './layout.ts';
import type { LaneRect } from './segments.ts';

/** The opacity of the layer of background colour that dims everything except the item being followed. */
const VEIL_ALPHA = 0.66;
const MARK_PX = 4;
const LABEL_GAP_PX = 7;
const LABEL_AWAY_PX = 8;

/** An event of the followed item, with its position. */
interface PositionedFollowedStep {
  readonly moment: FollowedStep;
  readonly x: number;
  readonly y: number;
  /** The y positions at which to try placing the event's label: first above the node's bar, then below it. */
  readonly labelYs: readonly number[];
}

/** Positions the events that are inside the plot, in time order. Client events go in the clients row. */
function placeMoments(
  moments: readonly FollowedStep[],
  layout: TimelineLayout,
  axis: TimelineAxis,
): PositionedFollowedStep[] {
  const lanes = new Map(layout.lanes.map((lane) => [lane.node, lane]));
  const placed: PositionedFollowedStep[] = [];
  for (const moment of moments) {
    const lane = lanes.get(moment.node);
    const x = axis.x(moment.atNs, lane?.node);
    if (x < -MARK_PX || x > layout.plotPx + MARK_PX) continue;
    if (lane) {
      const away = lane.followerPx / 2 + LABEL_AWAY_PX;
      placed.push({ moment, x, y: lane.centerPx, labelYs: [lane.centerPx - away, lane.centerPx + away] });
    } else if (moment.node === 'load') {
      const y = layout.clients.topPx + layout.clients.heightPx / 2;
      placed.push({ moment, x, y, labelYs: [layout.clients.topPx + 4] });
    }
  }
  return placed;
}

/** Draws the followed item. The context must already be clipped to the plot. */
export function drawFollowedItem(
  context: CanvasRenderingContext2D,
  followed: FollowedItem,
  bars: readonly LaneRect[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): void {
  const bottom = layout.clients.topPx + layout.clients.heightPx;
  context.globalAlpha = VEIL_ALPHA;
  context.fillStyle = palette.s0;
  context.fillRect(0, layout.lanesPx, layout.plotPx, bottom - layout.lanesPx);
  context.globalAlpha = 1;
  drawLaneLabels(context, bars, palette, true);
  for (const arrow of layOutMessageArrows(followed.rows, layout, axis)) {
    drawOneArrow(context, arrow, palette.s0, 4);
    drawOneArrow(context, arrow, arrow.end === 'cross' ? palette.fault : palette.accent, 1.75);
  }
  const placed = placeMoments(followed.moments, layout, axis);
  for (const { moment, x, y } of placed) drawMark(context, x, y, colourOf(moment.tone, palette), palette);
  drawLabels(context, placed, layout.plotPx, palette);
}

function colourOf(tone: StepDisplayStyle, palette: Palette): string {
  switch (tone) {
    case 'begun':
      return palette.accent;
    case 'ok':
      return palette.ok;
    case 'fault':
      return palette.fault;
    case 'plain':
      return palette.t1;
  }
}

function drawMark(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  colour: string,
  palette: Palette,
): void {
  context.beginPath();
  context.arc(x, y, MARK_PX, 0, 2 * Math.PI);
  context.fillStyle = colour;
  context.fill();
  context.strokeStyle = palette.s0;
  context.lineWidth = 1.5;
  context.stroke();
}

/**
 * Draws as many event labels as fit in each node's row without overlapping. An event whose label does not fit
 * still gets its marker.
 */
function drawLabels(
  context: CanvasRenderingContext2D,
  placed: readonly PositionedFollowedStep[],
  plotPx: number,
  palette: Palette,
): void {
  context.font = palette.sans(12, 600);
  context.textBaseline = 'middle';
  const takenTo = new Map<number, number>();
  for (const { moment, x, labelYs } of placed) {
    const width = measureTextWidth(context, palette.sans(12, 600), moment.label);
    const left = Math.max(Math.min(x - MARK_PX, plotPx - width - 2), 2);
    const labelY = labelYs.find((y) => left >= (takenTo.get(y) ?? -Infinity));
    if (labelY === undefined) continue;
    context.fillStyle = palette.s0;
    context.fillRect(left - 2, labelY - 8, width + 4, 16);
    context.fillStyle = colourOf(moment.tone, palette);
    context.fillText(moment.label, left, labelY);
    takenTo.set(labelY, left + width + LABEL_GAP_PX);
  }
}
