/**
 * Draws faults and rule violations above the nodes' rows of the Timeline. The exported drawing functions
 * return the number of shapes they drew.
 */
import type {
  ElectionRow,
  EventDetail,
  FindingRow,
  LeaderlessPeriodRow,
} from '../../trace/model/queries/rows.ts';
import { singleOut } from '../causes/suspect.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { Palette } from '../drawing/palette.ts';
import { isInstantFault } from '../drawing/spans.ts';
import { measureTextWidth } from '../drawing/text-width.ts';
import type { SlotBallotSummary } from '../wording/ballots.ts';
import { listStruckTogether, mergeAlikeFaults } from '../wording/fault-phrases.ts';
import { formatFaultTitle } from '../wording/faults.ts';
import type { FaultBar, FaultLaneItem } from './faults/fault-rows.ts';
import { formatLogCause } from './faults/log-causes.ts';
import type { TimelineLayout } from './layout.ts';
import { SPAN_BAR_HEIGHT_PX, SPAN_ROW_HEIGHT_PX } from './layout.ts';

/**
 * The position of a label that may extend beyond its item. Clicking the label counts as clicking the item.
 */
export interface PositionedLabel {
  readonly hit:
    | { readonly kind: 'election'; readonly election: ElectionRow }
    | { readonly kind: 'interruption'; readonly period: LeaderlessPeriodRow }
    | { readonly kind: 'contest'; readonly contest: SlotBallotSummary }
    | FaultLaneItem;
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
  bars: readonly FaultBar[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  edgeNs: number,
  palette: Palette,
  names: PositionedLabel[] = [],
): number {
  let drawn = 0;
  context.textBaseline = 'middle';
  for (const [row, inRow] of Map.groupBy(bars, (bar) => bar.row)) {
    const y = layout.faultsPx + row * SPAN_ROW_HEIGHT_PX;
    let lastX = -Infinity;
    /** The end of the bars and labels that have been drawn in this row. */
    let freePx = 0;
    for (const [position, bar] of inRow.entries()) {
      const { item } = bar;
      const left = axis.x(bar.fromNs);
      // A fault that is still active extends to the end of the run.
      const right = Math.min(axis.x(bar.toNs ?? Math.max(edgeNs, bar.fromNs)), layout.plotPx);
      if (right < 0 || left > layout.plotPx) continue;
      const isRepeat = left < lastX + SPAN_SPACING_PX_MIN;
      if (isRepeat && right - left <= 2) continue;
      lastX = left;
      context.fillStyle = palette.fault;
      const instant = item.kind === 'fault' && isInstantFault(item.fault) && right - left < MARK_PX;
      if (instant) drawInstant(context, left, y + SPAN_BAR_HEIGHT_PX / 2);
      else if (item.kind === 'fault') drawBand(context, left, right, y);
      else drawDashedBand(context, left, right, y, palette);
      drawn += 2;
      const beforePx = freePx;
      freePx = Math.max(freePx, right);
      if (isRepeat) continue;
      // Bars that begin together share a label. It must end before the next bar in the row starts.
      let next = position + 1;
      const startOf = (at: number): number => {
        const other = inRow[at];
        return other ? axis.x(other.fromNs) : Infinity;
      };
      while (startOf(next) < left + SPAN_SPACING_PX_MIN) next++;
      const limit = Math.min(startOf(next), layout.plotPx);
      if (limit - left <= 2 * MARK_PX && left - beforePx <= 2 * MARK_PX) continue;
      const text = formatBarTitle(item, inRow.slice(position, next));
      const width = measureTextWidth(context, palette.sans(12), text) + 4;
      const inside = Math.max(left, 0) + LABEL_INSET_PX;
      const after = instant ? left + MARK_PX : right + LABEL_INSET_PX;
      const before = left - MARK_PX - width;
      const x = [
        !instant && inside + width <= Math.min(right, limit) && inside,
        after + width <= limit && after,
        !instant && inside + width <= limit && inside,
        // Only the last bar has its label before it, and not so close to an earlier bar that it could be that one's.
        limit === layout.plotPx && before >= beforePx + 2 * MARK_PX && before,
      ].find((one) => one !== false);
      if (x === undefined) continue;
      const toPx = drawSpanLabel(context, text, x, y, Infinity, palette.fault, palette.sans(12));
      freePx = Math.max(freePx, toPx);
      drawn++;
      names.push({ hit: item, fromPx: Math.min(left, x), toPx, topPx: y });
    }
  }
  return drawn;
}

/** @param together The bars that begin at the same position. Alike faults among them add their nodes to the title. */
function formatBarTitle(item: FaultLaneItem, together: readonly FaultBar[]): string {
  if (item.kind === 'cause') return formatLogCause(item.cause);
  const faults = together.flatMap(({ parts }) => parts);
  return formatFaultTitle(mergeAlikeFaults(listStruckTogether(item.fault, faults))[0] ?? item.fault);
}

const MARK_PX = 10;

/** Draws a cause from server logs. The dashed outline tells it from a recorded fault. */
function drawDashedBand(
  context: CanvasRenderingContext2D,
  left: number,
  right: number,
  y: number,
  palette: Palette,
): void {
  const x = Math.max(left, -4);
  const width = Math.max(right - x, 4);
  context.globalAlpha = 0.08;
  context.fillRect(x, y, width, SPAN_BAR_HEIGHT_PX);
  context.globalAlpha = 1;
  context.strokeStyle = palette.fault;
  context.lineWidth = 1;
  context.setLineDash([3, 2]);
  context.strokeRect(x + 0.5, y + 0.5, width - 1, SPAN_BAR_HEIGHT_PX - 1);
  context.setLineDash([]);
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
 * Tints the rows of the nodes that faults and diagnosed causes act on, so that cause and effect appear together.
 * A node fault tints the node's whole row, and so does a fault on several links of one node. Any other link fault
 * tints the top edge of the receiver's row, because link faults take effect at the receiver.
 */
export function drawFaultShading(
  context: CanvasRenderingContext2D,
  bars: readonly FaultBar[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  edgeNs: number,
  palette: Palette,
): number {
  let drawn = 0;
  context.fillStyle = palette.fault;
  for (const { item, fromNs, toNs } of bars) {
    // In causal order, the lanes are shifted against the ruler.
    if (axis.arrangement === 'time' && (axis.x(fromNs) > layout.plotPx || axis.x(toNs ?? edgeNs) < 0))
      continue;
    const targets = item.kind === 'fault' ? item.fault.targets : [item.cause.node ?? ''];
    const links = targets.filter((target) => target.includes('>')).map((link) => link.split('>'));
    const shared = singleOut(links);
    const own = new Set(shared === null ? targets : [shared]);
    const inbound = new Set(shared === null ? links.map(([, receiver]) => receiver) : []);
    for (const lane of layout.lanes) {
      const whole = own.has(lane.node);
      if (!whole && !inbound.has(lane.node)) continue;
      const left = Math.max(axis.x(fromNs, lane.node), 0);
      const right = Math.min(axis.x(toNs ?? edgeNs, lane.node), layout.plotPx);
      if (right < 0 || left > layout.plotPx) continue;
      context.globalAlpha = whole ? 0.12 : 0.6;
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
