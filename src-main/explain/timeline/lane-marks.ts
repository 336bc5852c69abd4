/**
 * Lays out and draws the lane markers for membership changes, snapshots, leadership transfers and lost
 * leases, and for the standard error and the mistakes of a user's program.
 */
import type { TimelineMarker, TimelineMarkerKind } from '../../trace/model/queries/timeline-rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { Palette } from '../drawing/palette.ts';
import type { TimelineLayout } from './layout.ts';

export interface PositionedMarker {
  readonly mark: TimelineMarker;
  /** The centre of the marker, in pixels from the left edge of the plot and from the top of the canvas. */
  readonly x: number;
  readonly y: number;
}

/** Half the width of a marker. */
const REACH_PX = 5;
/** Half the height of the tick for standard error, which crosses the lower edge of a follower's bar. */
const TICK_REACH_PX = 3;
/** How far a marker is shifted sideways if it would otherwise cover a marker of a different shape. */
const BESIDE_PX = 11;
/** The furthest that a marker may be shifted from the position of its timestamp. */
const ASIDE_PX_MAX = 2 * BESIDE_PX;

/**
 * Positions the markers just below each node's role bar, where no message arrows end. If two markers of the
 * same shape collide (such as those for appending and committing a configuration), the later one covers the
 * earlier one. A marker of a different shape is shifted sideways instead.
 */
export function layoutLaneMarkers(
  marks: readonly TimelineMarker[],
  layout: TimelineLayout,
  axis: TimelineAxis,
): PositionedMarker[] {
  const rows = new Map(layout.lanes.map((lane) => [lane.node, lane]));
  const placed: PositionedMarker[] = [];
  const ticks: PositionedMarker[] = [];
  const last = new Map<string, PositionedMarker>();
  for (const mark of marks) {
    const lane = rows.get(mark.node);
    if (!lane) continue;
    const x = axis.x(mark.atNs, mark.node);
    if (x < -REACH_PX || x > layout.plotPx + REACH_PX) continue;
    if (mark.kind === 'output') {
      ticks.push({ mark, x, y: lane.centerPx + lane.followerPx / 2 });
      continue;
    }
    const before = last.get(mark.node);
    const hidden =
      before !== undefined &&
      before.x + BESIDE_PX > x &&
      (before.x > x || formOf(before.mark.kind) !== formOf(mark.kind));
    const aside = hidden ? Math.min(before.x + BESIDE_PX, x + ASIDE_PX_MAX) : x;
    const one = { mark, x: aside, y: lane.stripPx };
    last.set(mark.node, one);
    placed.push(one);
  }
  return [...ticks, ...placed];
}

/**
 * Returns the category that determines a marker's shape, such as `configuration` or `snapshot`.
 */
function formOf(kind: TimelineMarkerKind): string {
  return kind.split('-', 1).join();
}

/** Returns the topmost marker at a point. */
export function findMarkerAtPosition(
  placed: readonly PositionedMarker[],
  x: number,
  y: number,
): PositionedMarker | undefined {
  return placed.findLast((one) => {
    const reach = one.mark.kind === 'output' ? TICK_REACH_PX : REACH_PX + 1;
    return Math.abs(one.x - x) <= reach && Math.abs(one.y - y) <= reach;
  });
}

/** The short name of each kind of marker. */
export const LANE_MARKER_LABELS: Record<TimelineMarkerKind, string> = {
  'configuration-adopted': 'configuration appended',
  'configuration-committed': 'configuration committed',
  'configuration-rolled-back': 'configuration rolled back',
  'snapshot-saved': 'snapshot saved',
  'snapshot-installed': 'snapshot installed',
  'snapshot-abandoned': 'snapshot abandoned',
  'transfer-started': 'transfer started',
  'transfer-ended': 'transfer ended',
  'lease-lost': 'lease lost',
  sleep: 'went to sleep',
  wake: 'woke',
  output: 'standard error',
  mistake: 'program error',
  notice: 'notice',
};

/**
 * Draws the markers: a diamond for a membership change, a square for a snapshot, a triangle for a leadership
 * transfer and a circle for a lease. A triangle that points down is a sleep, and one that points up is a
 * wake-up. A filled marker means that the action has completed.
 */
export function drawLaneMarkers(
  context: CanvasRenderingContext2D,
  placed: readonly PositionedMarker[],
  palette: Palette,
): number {
  for (const { mark, x, y } of placed) drawLaneMarker(context, mark.kind, x, y, REACH_PX, palette);
  return placed.length;
}

export function drawLaneMarker(
  context: CanvasRenderingContext2D,
  kind: TimelineMarkerKind,
  x: number,
  y: number,
  reach: number,
  palette: Palette,
): void {
  const { colour, filled } = lookOf(kind, palette);
  if (kind === 'output') {
    // The outline keeps the tick visible on the bar of every term.
    context.fillStyle = palette.s0;
    context.fillRect(Math.round(x) - 1, y - TICK_REACH_PX, 3, 2 * TICK_REACH_PX);
    context.fillStyle = colour;
    context.fillRect(Math.round(x), y - TICK_REACH_PX, 1, 2 * TICK_REACH_PX);
    return;
  }
  context.beginPath();
  outline(context, kind, x, y, reach);
  context.fillStyle = filled ? colour : palette.s0;
  context.strokeStyle = palette.s0;
  context.lineWidth = 4;
  context.stroke();
  context.fill();
  context.strokeStyle = colour;
  context.lineWidth = 1.5;
  context.stroke();
}

function lookOf(kind: TimelineMarkerKind, palette: Palette): { colour: string; filled: boolean } {
  switch (kind) {
    case 'configuration-adopted':
      return { colour: palette.accent, filled: false };
    case 'configuration-committed':
      return { colour: palette.accent, filled: true };
    case 'snapshot-saved':
      return { colour: palette.learner, filled: false };
    case 'snapshot-installed':
      return { colour: palette.learner, filled: true };
    case 'transfer-started':
      return { colour: palette.leader, filled: false };
    case 'transfer-ended':
      return { colour: palette.leader, filled: true };
    case 'sleep':
      return { colour: palette.t1, filled: false };
    case 'wake':
    case 'output':
      return { colour: palette.t1, filled: true };
    case 'mistake':
      return { colour: palette.fault, filled: true };
    case 'notice':
      return { colour: palette.accent, filled: false };
    case 'configuration-rolled-back':
    case 'snapshot-abandoned':
    case 'lease-lost':
      return { colour: palette.fault, filled: false };
  }
}

function outline(
  context: CanvasRenderingContext2D,
  kind: TimelineMarkerKind,
  x: number,
  y: number,
  reach: number,
): void {
  const form = formOf(kind);
  if (form === 'configuration') {
    context.moveTo(x, y - reach);
    context.lineTo(x + reach, y);
    context.lineTo(x, y + reach);
    context.lineTo(x - reach, y);
    context.closePath();
  } else if (form === 'snapshot') {
    context.rect(x - reach * 0.8, y - reach * 0.8, reach * 1.6, reach * 1.6);
  } else if (form === 'transfer') {
    context.moveTo(x - reach * 0.8, y - reach);
    context.lineTo(x + reach, y);
    context.lineTo(x - reach * 0.8, y + reach);
    context.closePath();
  } else if (kind === 'sleep' || kind === 'wake') {
    const down = kind === 'sleep' ? reach : -reach;
    context.moveTo(x - reach, y - down * 0.8);
    context.lineTo(x + reach, y - down * 0.8);
    context.lineTo(x, y + down);
    context.closePath();
  } else {
    context.arc(x, y, reach * 0.85, 0, 2 * Math.PI);
  }
}
