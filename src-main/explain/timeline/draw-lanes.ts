/**
 * Draws the bars that show each node's role over time. Their labels are drawn separately, so that they appear
 * on top of the messages.
 */
import type { Palette } from '../drawing/palette.ts';
import { measureTextWidth } from '../drawing/text-width.ts';
import { drawCross, drawStar } from './draw-marks.ts';
import type { LaneRect } from './segments.ts';
import { formatSegmentLabel } from './segments.ts';

const LABEL_INSET_PX = 8;
/** The width of the star icon that marks a leader, including the gap after it. */
const STAR_PX = 18;
/** The distance from the cross that marks a crash to its label. */
const DEATH_PX = 14;

/** Draws the bars that show the nodes' roles, and returns how many were drawn. */
export function drawLaneBars(
  context: CanvasRenderingContext2D,
  rects: readonly LaneRect[],
  palette: Palette,
): number {
  context.textBaseline = 'middle';
  for (const rect of rects) drawBar(context, rect, palette);
  return rects.length;
}

function drawBar(context: CanvasRenderingContext2D, rect: LaneRect, palette: Palette): void {
  const { form, segment, x, y, width, height } = rect;
  if (form === 'absent') return;
  if (form === 'dead') {
    drawBaseline(context, rect, palette);
    return;
  }
  if (form === 'proposer' || (form === 'follower' && !palette.words.isLed)) {
    // Use a neutral colour, so that the node's ballots stand out.
    context.fillStyle = palette.s2;
    box(context, x, y, Math.max(1, width), height);
    return;
  }
  const fills = palette.term(segment.term);
  const right = Math.max(1, width - (width > 3 ? 1 : 0));
  context.fillStyle = form === 'leader' ? fills.solid.fill : fills.tint.fill;
  box(context, x, y, right, height);
  if (form === 'candidate') {
    hatch(context, x, y, right, height, fills.hue, 7, 3);
    outline(context, x, y, right, height, fills.hue);
  } else if (form === 'pre-candidate') {
    // A pre-candidate has not entered the new term yet, so it gets thinner hatching than a candidate.
    hatch(context, x, y, right, height, fills.hue, 7, 1);
    outline(context, x, y, right, height, fills.hue);
  } else if (form === 'paused') {
    bars(context, x, y, right, height, palette);
    outline(context, x, y, right, height, palette.down);
  } else if (form === 'learner') {
    dots(context, x, y, right, height, palette.learner);
  }
}

/** Draws a dotted line instead of a bar for a node that is down, starting after its label. */
function drawBaseline(context: CanvasRenderingContext2D, rect: LaneRect, palette: Palette): void {
  const middle = rect.y + rect.height / 2;
  const text = fittingLabel(context, rect, palette)?.text;
  const from =
    text === undefined ? rect.x : rect.x + DEATH_PX + 6 + measureTextWidth(context, palette.sans(12), text);
  if (from >= rect.x + rect.width) return;
  context.strokeStyle = palette.down;
  context.lineWidth = 1.5;
  context.setLineDash([2, 4]);
  context.beginPath();
  context.moveTo(from, middle);
  context.lineTo(rect.x + rect.width, middle);
  context.stroke();
  context.setLineDash([]);
}

/**
 * Draws the labels and symbols on the role bars, and returns how many were drawn.
 *
 * @param isDimmed True if the bars have been dimmed, so that their own text colours would be unreadable.
 */
export function drawLaneLabels(
  context: CanvasRenderingContext2D,
  rects: readonly LaneRect[],
  palette: Palette,
  isDimmed = false,
): number {
  context.textBaseline = 'middle';
  let drawn = 0;
  for (const rect of rects) drawn += drawLabel(context, rect, palette, isDimmed);
  return drawn;
}

function drawLabel(
  context: CanvasRenderingContext2D,
  rect: LaneRect,
  palette: Palette,
  isDimmed: boolean,
): number {
  const { form, segment, x, y, width, height } = rect;
  const middle = y + height / 2;
  const fills = palette.term(segment.term);
  const ink = isDimmed ? palette.t1 : form === 'leader' ? fills.solid.ink : fills.tint.ink;
  if (form === 'dead' && rect.startsHere)
    drawCross(context, x, middle, 4.5, segment.status === 'stopped' ? palette.down : palette.fault);
  if (form === 'leader' && width > 26) drawStar(context, x + LABEL_INSET_PX + 6, middle, 6.5, ink);
  const label = fittingLabel(context, rect, palette);
  const signs = Number(form === 'dead' && rect.startsHere) + Number(form === 'leader' && width > 26);
  if (!label) return signs;
  if (form !== 'leader' && form !== 'dead' && (form !== 'follower' || !isDimmed)) {
    // Cover the bar's pattern and the messages that cross it.
    context.fillStyle = fills.tint.fill;
    // In a low bar, the text needs the full height.
    const inset = height < 16 ? 0 : 2;
    box(
      context,
      label.x - 4,
      y + inset,
      measureTextWidth(context, palette.sans(12), label.text) + 8,
      height - 2 * inset,
    );
  }
  context.fillStyle = form === 'dead' ? palette.t3 : ink;
  context.font = palette.sans(12, form === 'leader' ? 600 : 400);
  context.fillText(label.text, label.x, middle + 0.5);
  return signs + 1;
}

/** Returns the longest version of a bar's label that fits, or undefined if none does. */
function fittingLabel(
  context: CanvasRenderingContext2D,
  rect: LaneRect,
  palette: Palette,
): { text: string; x: number } | undefined {
  const { form, segment } = rect;
  const inset = form === 'dead' ? DEATH_PX : form === 'leader' ? LABEL_INSET_PX + STAR_PX : LABEL_INSET_PX;
  const room = rect.width - inset - 4;
  if (room < 8) return undefined;
  const font = palette.sans(12, form === 'leader' ? 600 : 400);
  const { words } = palette;
  const shorter =
    form === 'dead' || !words.isLed ? [] : [`${words.named(segment.term)}`, words.number(segment.term)];
  const text = [formatSegmentLabel(segment, words), ...shorter].find(
    (label) => measureTextWidth(context, font, label) <= room,
  );
  return text === undefined || text === '' ? undefined : { text, x: rect.x + inset };
}

function box(context: CanvasRenderingContext2D, x: number, y: number, width: number, height: number): void {
  if (width < 4) {
    context.fillRect(x, y, width, height);
    return;
  }
  context.beginPath();
  context.roundRect(x, y, width, height, 2);
  context.fill();
}

function outline(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  width: number,
  height: number,
  colour: string,
): void {
  if (width < 3) return;
  context.strokeStyle = colour;
  context.lineWidth = 1;
  context.strokeRect(x + 0.5, y + 0.5, width - 1, height - 1);
}

function hatch(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  width: number,
  height: number,
  colour: string,
  everyPx: number,
  linePx: number,
): void {
  context.save();
  context.beginPath();
  context.rect(x, y, width, height);
  context.clip();
  context.strokeStyle = colour;
  context.lineWidth = linePx;
  context.beginPath();
  // Anchor the pattern to the plot rather than to the bar, so that it does not shimmer while the view moves.
  for (let at = x - height - (x % everyPx); at < x + width; at += everyPx) {
    context.moveTo(at, y + height);
    context.lineTo(at + height, y);
  }
  context.stroke();
  context.restore();
}

function bars(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  width: number,
  height: number,
  palette: Palette,
): void {
  context.fillStyle = palette.down;
  for (let at = x; at < x + width - 2; at += 10) context.fillRect(at, y, 4, height);
}

function dots(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  width: number,
  height: number,
  colour: string,
): void {
  context.fillStyle = colour;
  for (let at = x + 4; at < x + width - 2; at += 7) context.fillRect(at, y + height / 2 - 1, 2, 2);
}
