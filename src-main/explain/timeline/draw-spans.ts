/**
 * Draws faults and rule violations above the nodes' rows of the Timeline. The exported drawing functions
 * return the number of shapes they drew.
 */
import type { ElectionRow, EventDetail, FaultRow, FindingRow, LeaderlessPeriodRow } from '../../api/index.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { Palette } from '../drawing/palette.ts';
import type { FaultWithDisplayRow } from '../drawing/spans.ts';
import { isInstantFault } from '../drawing/spans.ts';
import { measureTextWidth } from '../drawing/text-width.ts';
import type { SlotBallotSummary } from '../wording/ballots.ts';
import { listStruckTogether, mergeAlikeFaults } from '../wording/fault-phrases.ts';
import { formatFaultTitle } from '../wording/faults.ts';
import type { TimelineLayout } from './layout.ts';
import { FAULT_ROWS_MAX, SPAN_BAR_HEIGHT_PX, SPAN_ROW_HEIGHT_PX } from './layout.ts';

/**
 * The position of a label that may extend beyond its item. Clicking the label counts as clicking the item.
 */
export interface PositionedLabel {
  readonly hit:
    | { readonly kind: 'election'; readonly election: ElectionRow }
    | { readonly kind: 'interruption'; readonly period: LeaderlessPeriodRow }
    | { readonly kind: 'contest'; readonly contest: SlotBallotSummary }
    | { readonly kind: 'fault'; readonly fault: FaultRow };
  readonly fromPx: number;
  readonly toPx: number;
  readonly topPx: number;
}

export const LABEL_INSET_PX = 8;
/**
 * Bars (such as faults and elections) that start within this many pixels of the previous one cannot be told
 * apart, so only one is drawn.
 */
export const SPAN_SPACING_PX_MIN = 1.5;

export function drawFaults(
  context: CanvasRenderingContext2D,
  faults: readonly FaultWithDisplayRow[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
  names: PositionedLabel[] = [],
): number {
  let drawn = 0;
  const lastX = new Map<number, number>();
  context.textBaseline = 'middle';
  for (const [position, { item, row }] of faults.entries()) {
    const left = axis.x(item.fromNs);
    // A fault that is still active extends to the edge of the plot.
    const right = Math.min(item.toNs === null ? Infinity : axis.x(item.toNs), layout.plotPx);
    if (right < 0 || left > layout.plotPx) continue;
    const shownRow = rowOf(row, layout);
    if (right - left <= 2 && left < (lastX.get(shownRow) ?? -Infinity) + SPAN_SPACING_PX_MIN) continue;
    lastX.set(shownRow, left);
    const y = layout.faultsPx + shownRow * SPAN_ROW_HEIGHT_PX;
    context.fillStyle = palette.fault;
    const instant = isInstantFault(item) && right - left < MARK_PX;
    if (instant) drawInstant(context, left, y + SPAN_BAR_HEIGHT_PX / 2);
    else drawBand(context, left, right, y);
    drawn += 2;
    const start = instant ? left + MARK_PX : Math.max(left, 0) + LABEL_INSET_PX;
    const next = faults.slice(position + 1).find((other) => rowOf(other.row, layout) === shownRow);
    // A fault's title goes inside its bar or, for an instantaneous fault, next to its marker. The title must
    // end before the next fault in the same row starts. That can be before this fault ends, if there are too
    // few rows to separate them.
    const nextPx = next ? axis.x(next.item.fromNs) : Infinity;
    const limit = Math.min(nextPx, instant ? layout.plotPx : right);
    if (limit - start <= 12) continue;
    // Faults that began together can share the last row, and then also their title.
    const sameRow = faults
      .filter((other) => rowOf(other.row, layout) === shownRow)
      .map((other) => other.item);
    const [merged = item] = mergeAlikeFaults(listStruckTogether(item, sameRow));
    const toPx = drawSpanLabel(
      context,
      formatFaultTitle(merged),
      start,
      y,
      limit,
      palette.fault,
      palette.sans(12),
    );
    if (toPx === 0) continue;
    drawn++;
    names.push({ hit: { kind: 'fault', fault: item }, fromPx: left, toPx, topPx: y });
  }
  return drawn;
}

const MARK_PX = 10;

function rowOf(row: number, layout: TimelineLayout): number {
  return Math.min(row, FAULT_ROWS_MAX - 1, layout.faultRows - 1);
}

function drawBand(context: CanvasRenderingContext2D, left: number, right: number, y: number): void {
  context.globalAlpha = 0.16;
  context.fillRect(Math.max(left, -4), y, Math.max(right - Math.max(left, -4), 2), SPAN_BAR_HEIGHT_PX);
  context.globalAlpha = 1;
  context.fillRect(left, y, 2, SPAN_BAR_HEIGHT_PX);
}

/** Draws an instantaneous fault as a diamond. */
function drawInstant(context: CanvasRenderingContext2D, x: number, middle: number): void {
  const reach = MARK_PX / 2;
  context.beginPath();
  context.moveTo(x, middle - reach);
  context.lineTo(x + reach, middle);
  context.lineTo(x, middle + reach);
  context.lineTo(x - reach, middle);
  context.fill();
}

/** Draws each user command that was rejected as a struck-through circle in the faults row. */
export function drawRejectedUserCommands(
  context: CanvasRenderingContext2D,
  refused: readonly EventDetail[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const middle = layout.faultsPx + SPAN_BAR_HEIGHT_PX / 2;
  const reach = REJECTED_MARKER_RADIUS_PX;
  let drawn = 0;
  let lastX = -Infinity;
  context.strokeStyle = palette.fault;
  context.fillStyle = palette.s0;
  context.lineWidth = 1.5;
  for (const { event } of refused) {
    const x = axis.x(event.atNs);
    if (x < -reach || x > layout.plotPx + reach || x < lastX + SPAN_SPACING_PX_MIN) continue;
    lastX = x;
    context.beginPath();
    context.arc(x, middle, reach, 0, 2 * Math.PI);
    context.fill();
    context.moveTo(x - reach * 0.7, middle + reach * 0.7);
    context.lineTo(x + reach * 0.7, middle - reach * 0.7);
    context.stroke();
    drawn++;
  }
  return drawn;
}

/** The radius of the circle that marks a rejected user command. */
export const REJECTED_MARKER_RADIUS_PX = 5;

/**
 * Tints the rows of the nodes that faults act on, so that cause and effect appear together. A node fault
 * tints the node's whole row. A link fault tints the top edge of the receiver's row, because link faults take
 * effect at the receiver.
 */
export function drawFaultShading(
  context: CanvasRenderingContext2D,
  faults: readonly FaultRow[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  edgeNs: number,
  palette: Palette,
): number {
  let drawn = 0;
  context.fillStyle = palette.fault;
  for (const fault of faults) {
    const own = new Set(fault.targets);
    const inbound = new Set(fault.targets.flatMap((target) => target.split('>')[1] ?? []));
    for (const lane of layout.lanes) {
      const whole = own.has(lane.node);
      if (!whole && !inbound.has(lane.node)) continue;
      const left = Math.max(axis.x(fault.fromNs, lane.node), 0);
      const right = Math.min(axis.x(fault.toNs ?? edgeNs, lane.node), layout.plotPx);
      if (right < 0 || left > layout.plotPx) continue;
      context.globalAlpha = whole ? 0.06 : 0.3;
      const heightPx = whole ? lane.pitchPx - 2 : LINK_SHADE_PX;
      context.fillRect(left, lane.topPx + 1, Math.max(right - left, 1), heightPx);
      drawn++;
    }
  }
  context.globalAlpha = 1;
  return drawn;
}

const LINK_SHADE_PX = 2;

/** Draws each violation as a marker below the ruler and a line through all lanes. */
export function drawFindings(
  context: CanvasRenderingContext2D,
  findings: readonly FindingRow[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  let drawn = 0;
  let lastX = -Infinity;
  context.fillStyle = palette.violation;
  for (const { atNs } of findings) {
    const x = Math.round(axis.x(atNs));
    if (x < -8 || x > layout.plotPx + 8 || x < lastX + SPAN_SPACING_PX_MIN) continue;
    lastX = x;
    context.globalAlpha = 0.55;
    context.fillRect(x - 0.5, layout.lanesPx, 1, layout.clients.topPx - layout.lanesPx);
    context.globalAlpha = 1;
    context.beginPath();
    context.moveTo(x - 6, layout.lanesPx - 4);
    context.lineTo(x + 6, layout.lanesPx - 4);
    context.lineTo(x, layout.lanesPx + 7);
    context.fill();
    drawn += 2;
  }
  return drawn;
}

/**
 * Writes a label in the elections or faults row if it fits before the x position `limit`. Returns the x
 * position where it ends, or 0 if it did not fit.
 */
export function drawSpanLabel(
  context: CanvasRenderingContext2D,
  text: string,
  x: number,
  rowPx: number,
  limit: number,
  ink: string,
  font: string,
): number {
  const end = x + measureTextWidth(context, font, text);
  if (end > limit - 4) return 0;
  context.fillStyle = ink;
  context.fillText(text, x, rowPx + SPAN_BAR_HEIGHT_PX / 2 + 0.5);
  return end;
}
