/** Lays out messages as arrows from their send time to their end, and hit-tests them. */
import type { MessageSymbol } from '../../trace/model/protocols/message-type-info.ts';
import { getMessageTypeInfo } from '../../trace/model/protocols/protocols.ts';
import type { MessageRow } from '../../trace/model/queries/rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { TimelineLayout } from './layout.ts';

type MessageStyle = MessageSymbol | 'heartbeat' | 'other';

export interface MessageArrow {
  readonly row: MessageRow;
  readonly style: MessageStyle;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /**
   * `arrow` if the message was delivered, `cross` if it ended without delivery, and `open` if it was still in
   * flight when the recording ended.
   */
  readonly end: 'arrow' | 'cross' | 'open';
}

/**
 * The length of the arrow for an undelivered message. `DROPPED_PX` is the length in pixels if the sender
 * dropped it. `LOST_SHARE` is the fraction of the way to the receiver if it was lost in transit.
 */
const DROPPED_PX = 26;
const LOST_SHARE = 0.85;
const FLIGHT_NS_DEFAULT = 100_000;
/**
 * The minimum horizontal extent of a lost message's arrow, so that it is not mistaken for a vertical grid
 * line.
 */
const LEAN_PX_MIN = 4;

export function getMessageStyle({ type, entries }: MessageRow): MessageStyle {
  const mark = getMessageTypeInfo(type)?.mark ?? 'other';
  return mark === 'entries' && entries === 0 ? 'heartbeat' : mark;
}

/** Returns when a message was delivered, or else when it arrived. Returns null if neither was recorded. */
export function getMessageEndNs(row: MessageRow): number | null {
  return row.deliveredNs ?? row.arrivedNs;
}

/** Returns the display text for a message's delivery status. */
export function describeDeliveryStatus(fate: MessageRow['fate']): string {
  return fate === 'under-way' ? 'in flight' : fate;
}

/**
 * Returns the median transit time of the messages that arrived. It determines the slope of the arrows for
 * messages that never arrived.
 */
export function computeMedianTransitNs(rows: readonly MessageRow[]): number {
  const flights: number[] = [];
  for (const row of rows) {
    const endNs = getMessageEndNs(row);
    if (endNs !== null) flights.push(endNs - row.sentNs);
  }
  flights.sort((a, b) => a - b);
  return flights[flights.length >> 1] ?? FLIGHT_NS_DEFAULT;
}

/**
 * Lays out the arrows of the visible messages. `flightNs` is the transit time assumed for a message that did
 * not arrive.
 */
export function layOutMessageArrows(
  rows: readonly MessageRow[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  flightNs = computeMedianTransitNs(rows),
): MessageArrow[] {
  const lanes = new Map(layout.lanes.map((lane) => [lane.node, lane]));
  const arrows: MessageArrow[] = [];
  for (const row of rows) {
    const from = lanes.get(row.from);
    const to = lanes.get(row.to);
    if (!from || !to || from === to) continue;
    const down = to.centerPx > from.centerPx ? 1 : -1;
    const endNs = getMessageEndNs(row);
    const x1 = axis.sentX(row);
    const y1 = from.centerPx + (down * from.followerPx) / 2;
    const goalY = to.centerPx - (down * to.followerPx) / 2;
    const goalX =
      endNs === null
        ? Math.max(axis.x(row.sentNs + flightNs, row.from), x1 + LEAN_PX_MIN)
        : axis.endX(row, endNs);
    const share = endNs !== null ? 1 : shareOfWay(row, Math.abs(goalY - y1));
    const x2 = x1 + (goalX - x1) * share;
    if (Math.max(x1, x2) < 0 || Math.min(x1, x2) > layout.plotPx) continue;
    const end = row.fate === 'delivered' ? 'arrow' : row.fate === 'under-way' ? 'open' : 'cross';
    arrows.push({ row, style: getMessageStyle(row), x1, y1, x2, y2: y1 + (goalY - y1) * share, end });
  }
  return arrows;
}

function shareOfWay(row: MessageRow, wayPx: number): number {
  return row.fate === 'dropped' ? Math.min(1, DROPPED_PX / Math.max(wayPx, 1)) : LOST_SHARE;
}

/**
 * Returns the nearest arrow within `reachPx` of a point. Heartbeats and append replies have lower priority
 * than other messages.
 */
export function findArrowAtPosition(
  arrows: readonly MessageArrow[],
  x: number,
  y: number,
  reachPx = 6,
): MessageArrow | undefined {
  let best: MessageArrow | undefined;
  let bestDistance = reachPx;
  for (const arrow of arrows) {
    const weight = arrow.style === 'heartbeat' || arrow.style === 'append-reply' ? 1.5 : 0;
    const distance = distanceToLine(arrow, x, y) + weight;
    if (distance < bestDistance) [best, bestDistance] = [arrow, distance];
  }
  return best;
}

function distanceToLine({ x1, y1, x2, y2 }: MessageArrow, x: number, y: number): number {
  const [dx, dy] = [x2 - x1, y2 - y1];
  const length = dx * dx + dy * dy;
  const share = length === 0 ? 0 : Math.min(Math.max(((x - x1) * dx + (y - y1) * dy) / length, 0), 1);
  return Math.hypot(x - x1 - share * dx, y - y1 - share * dy);
}
