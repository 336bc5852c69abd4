/** Draws message arrows, batched by style so that a thousand arrows need only a few strokes. */
import type { Palette } from '../drawing/palette.ts';
import type { MessageArrow } from './arrows.ts';

interface ArrowStyle {
  readonly colour: string;
  readonly widthPx: number;
  readonly alpha: number;
  readonly dash: readonly number[];
}

const HEAD_PX = 5;
/**
 * If there are more message arrows of one style than this, they are faded so that the role bars behind them
 * stay readable.
 */
const CROWD = 160;
/** The cosine and sine of half the arrowhead's angle (0.42 radians). */
const [HEAD_COS, HEAD_SIN] = [Math.cos(0.42), Math.sin(0.42)];

function arrowStyleOf(arrow: MessageArrow, palette: Palette): ArrowStyle {
  // A message that rejects a request has the usual colour for its type, but is dashed.
  const dash = arrow.row.granted === false ? [3, 3] : [];
  switch (arrow.style) {
    case 'vote':
      return { colour: palette.candidate, widthPx: 1.25, alpha: 1, dash };
    case 'vote-reply':
      return { colour: palette.ok, widthPx: 1.25, alpha: 1, dash };
    case 'pre-vote':
      return { colour: palette.candidate, widthPx: 1, alpha: 0.6, dash };
    case 'pre-vote-reply':
      return { colour: palette.ok, widthPx: 1, alpha: 0.6, dash };
    case 'hand-over':
      return { colour: palette.leader, widthPx: 2, alpha: 1, dash };
    case 'snapshot':
      return { colour: palette.learner, widthPx: 2, alpha: 0.9, dash };
    case 'snapshot-reply':
      return { colour: palette.learner, widthPx: 1, alpha: 0.6, dash };
    case 'read':
      return { colour: palette.accent, widthPx: 1, alpha: 0.6, dash };
    case 'entries':
      return { colour: palette.follower, widthPx: 1, alpha: 0.75, dash };
    case 'append-reply':
      return arrow.row.granted === false
        ? { colour: palette.leader, widthPx: 1, alpha: 0.9, dash }
        : { colour: palette.t3, widthPx: 1, alpha: 0.4, dash };
    case 'heartbeat':
      return { colour: palette.t3, widthPx: 1, alpha: 0.4, dash };
    case 'other':
      return { colour: palette.t2, widthPx: 1, alpha: 0.6, dash };
  }
}

/**
 * Draws the arrows, and returns the number of lines, heads and crosses drawn.
 * @param share An opacity factor, for dimming the arrows when something else should stand out.
 */
export function drawArrows(
  context: CanvasRenderingContext2D,
  arrows: readonly MessageArrow[],
  palette: Palette,
  share = 1,
): number {
  const batches = new Map<string, { look: ArrowStyle; arrows: MessageArrow[] }>();
  for (const arrow of arrows) {
    const key = `${arrow.style}${arrow.row.granted === false ? '-refused' : ''}`;
    const batch = batches.get(key);
    if (batch) batch.arrows.push(arrow);
    else batches.set(key, { look: arrowStyleOf(arrow, palette), arrows: [arrow] });
  }
  // Draw faint arrows first, so that important ones are on top.
  const order = [...batches.values()].sort((a, b) => a.look.alpha - b.look.alpha);
  for (const { look, arrows: members } of order) {
    const crowded = Math.min(1, CROWD / members.length);
    strokeBatch(context, members, { ...look, alpha: Math.max(look.alpha * crowded, 0.08) * share });
  }
  context.strokeStyle = palette.fault;
  context.lineWidth = 1.5;
  context.beginPath();
  let drawn = arrows.length;
  for (const { end, x2, y2 } of arrows) {
    if (end !== 'open') drawn++;
    if (end !== 'cross') continue;
    context.moveTo(x2 - 3.5, y2 - 3.5);
    context.lineTo(x2 + 3.5, y2 + 3.5);
    context.moveTo(x2 + 3.5, y2 - 3.5);
    context.lineTo(x2 - 3.5, y2 + 3.5);
  }
  context.stroke();
  return drawn;
}

/** Draws a single arrow at full opacity, for highlighting. */
export function drawOneArrow(
  context: CanvasRenderingContext2D,
  arrow: MessageArrow,
  colour: string,
  widthPx: number,
): void {
  strokeBatch(context, [arrow], { colour, widthPx, alpha: 1, dash: [] });
}

function strokeBatch(
  context: CanvasRenderingContext2D,
  arrows: readonly MessageArrow[],
  look: ArrowStyle,
): void {
  context.strokeStyle = look.colour;
  context.lineWidth = look.widthPx;
  context.globalAlpha = look.alpha;
  context.setLineDash(look.dash);
  context.beginPath();
  for (const { x1, y1, x2, y2 } of arrows) {
    context.moveTo(x1, y1);
    context.lineTo(x2, y2);
  }
  context.stroke();
  context.setLineDash([]);
  context.beginPath();
  for (const arrow of arrows) if (arrow.end === 'arrow') head(context, arrow);
  context.stroke();
  context.globalAlpha = 1;
}

function head(context: CanvasRenderingContext2D, { x1, y1, x2, y2 }: MessageArrow): void {
  const reach = HEAD_PX / (Math.hypot(x2 - x1, y2 - y1) || 1);
  const [along, across] = [(x2 - x1) * reach, (y2 - y1) * reach];
  context.moveTo(x2 - along * HEAD_COS - across * HEAD_SIN, y2 - across * HEAD_COS + along * HEAD_SIN);
  context.lineTo(x2, y2);
  context.lineTo(x2 - along * HEAD_COS + across * HEAD_SIN, y2 - across * HEAD_COS - along * HEAD_SIN);
}
