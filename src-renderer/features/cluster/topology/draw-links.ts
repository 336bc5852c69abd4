/** Draws the links with their faults, their held messages and their labels. */
import { getMessageTypeInfo, type LinkName } from '../../../../src-main/api/index.ts';
import { formatColour, GREY, mixColours, parseColour } from '../../../../src-main/explain/drawing/colour.ts';
import { MESSAGE_COLOURS } from '../../../../src-main/explain/drawing/message-colours.ts';
import type { DesignTokens } from '../../../../src-main/explain/drawing/tokens.ts';
import { formatCount } from '../../../../src-main/explain/wording/format.ts';
import { getGateDistance, type HeldMarker } from './held-markers.ts';
import type { LabelPlacer } from './label-placer.ts';
import { getLineLength, getPointAlong, type Line } from './layout.ts';
import type { PositionedLink } from './links.ts';
import { isReply } from './message-animation.ts';
import { isLinkAlive, type LinkFocus, type TopologyScene } from './scene.ts';
import { drawCross, strokeLine, writeBeside, writePill } from './shapes.ts';
import { FAULT_LABELS_MAX } from './shared-labels.ts';

/** Held messages are labelled with their type if at most this many links have any. */
const HELD_LABELS_MAX = 8;
/** If more links than this hold messages, only those with a waiting message show their gate. */
const EMPTY_GATES_MAX = 8;
/** How much of the text colour an idle link has. The many links of a large cluster are fainter. */
const IDLE_LINK_SHARE = { small: 0.32, large: 0.2 };

/** True for the one direction that draws a line, if both directions share it. */
function ownsLine({ isSplit, from, to }: PositionedLink): boolean {
  return isSplit || from < to;
}

export function drawLinks(
  context: CanvasRenderingContext2D,
  scene: TopologyScene,
  focus: LinkFocus,
  tokens: DesignTokens,
): void {
  const { colour, rem } = tokens;
  const idle = formatColour(
    mixColours(
      parseColour(colour.t3) ?? GREY,
      parseColour(colour.s0) ?? GREY,
      IDLE_LINK_SHARE[scene.nodes.length > 6 ? 'large' : 'small'],
    ),
  );
  const drawsEmptyGates =
    [...scene.troubles.values()].filter(({ isHolding }) => isHolding).length <= EMPTY_GATES_MAX;
  const leaders = scene.nodes.filter(({ role }) => role === 'leader').map(({ id }) => id);
  for (const link of scene.links) {
    const { name, back, from, to, line, isSplit } = link;
    const trouble = scene.troubles.get(name);
    const isOutside = scene.outsiders.has(from) || scene.outsiders.has(to);
    const isAlive = isLinkAlive(scene, link);
    const isThreatened = focus.threatened.includes(name);
    if (ownsLine(link)) {
      if (isThreatened) strokeLine(context, line, colour.fault, 2, [2, 4]);
      else if (trouble?.stopped) strokeLine(context, line, colour.fault, 1, [3, 6]);
      else if (trouble?.isFaulty) strokeLine(context, line, colour.fault, 1.5, [8, 3]);
      else if (isOutside && !focus.rates?.has(name) && !focus.rates?.has(back)) continue;
      else if (!isAlive || isOutside) strokeLine(context, line, idle, 1, [2, 5]);
      else if (leaders.includes(from) || leaders.includes(to)) strokeLine(context, line, colour.t3, 1.5);
      else strokeLine(context, line, idle, 1);
      if (isThreatened || trouble?.stopped)
        drawCross(context, getPointAlong(line, isSplit ? 0.7 : 0.5), tokens);
    }
    if (isSplit && trouble?.isFaulty) drawArrowhead(context, line, colour.fault, rem);
    if (trouble?.isHolding && (trouble.held > 0 || drawsEmptyGates)) drawGate(context, line, tokens);
  }
  for (const link of scene.links) {
    const { name, back, line } = link;
    const names = focus.chosen.includes(name) ? focus.chosen : focus.hovered;
    if (!names.includes(name)) continue;
    const ink = names === focus.chosen ? colour.accent : colour.t1;
    if (ownsLine(link) || !names.includes(back))
      strokeLine(context, line, ink, 2, scene.troubles.get(name)?.stopped ? [3, 6] : []);
    drawArrowhead(context, line, ink, rem);
  }
}

function drawArrowhead(context: CanvasRenderingContext2D, line: Line, colour: string, rem: number): void {
  const { x, y, ux, uy } = getPointAlong(line, 1 - (0.25 * rem) / getLineLength(line));
  const size = 0.5625 * rem;
  context.fillStyle = colour;
  context.beginPath();
  context.moveTo(x, y);
  context.lineTo(x - ux * size - uy * size * 0.5, y - uy * size + ux * size * 0.5);
  context.lineTo(x - ux * size + uy * size * 0.5, y - uy * size - ux * size * 0.5);
  context.fill();
}

/** Draws the bar across a link at which held messages wait. */
function drawGate(context: CanvasRenderingContext2D, line: Line, { rem, colour }: DesignTokens): void {
  const { x, y, ux, uy } = getPointAlong(line, 1 - getGateDistance(line, rem) / getLineLength(line));
  const [dx, dy] = [-uy * 0.3125 * rem, ux * 0.3125 * rem];
  strokeLine(context, { from: { x: x - dx, y: y - dy }, to: { x: x + dx, y: y + dy } }, colour.t3, 2);
}

/** Draws each held message as an envelope. A reply is grey, because its content is unknown here. */
export function drawHeldMessages(
  context: CanvasRenderingContext2D,
  held: readonly HeldMarker[],
  tokens: DesignTokens,
  placer: LabelPlacer,
): void {
  const { rem, colour } = tokens;
  const [width, height] = [1.25 * rem, 0.875 * rem];
  for (const { x, y, message } of held) {
    const mark = getMessageTypeInfo(message.type)?.mark;
    context.fillStyle = mark === undefined || isReply(message) ? colour.t2 : colour[MESSAGE_COLOURS[mark]];
    context.beginPath();
    context.roundRect(x - width / 2, y - height / 2, width, height, 0.15 * rem);
    context.fill();
    const fold = { x, y: y + 0.08 * height };
    for (const side of [-0.38, 0.38])
      strokeLine(context, { from: { x: x + side * width, y: y - 0.3 * height }, to: fold }, colour.s0, 1.25);
    placer.claim({ x, y }, { width, height });
  }
  const isLabelled = held.filter(({ place }) => place === 0).length <= HELD_LABELS_MAX;
  for (const marker of held) {
    if (marker.count > 1) writeBeside(context, `+${formatCount(marker.count - 1)}`, marker, tokens, placer);
    if (marker.place === 0 && isLabelled) writeBeside(context, marker.message.type, marker, tokens, placer);
  }
}

/** Labels links with their faults. The hovered link and a single selected link also show their message rate. */
export function drawLinkLabels(
  context: CanvasRenderingContext2D,
  scene: TopologyScene,
  { chosen, hovered, rates }: LinkFocus,
  tokens: DesignTokens,
  placer: LabelPlacer,
): void {
  const wordsOf = (name: LinkName): string => scene.troubles.get(name)?.words.join(', ') ?? '';
  const lines = scene.links.filter(ownsLine);
  const labelsAll = lines.filter(({ name }) => wordsOf(name) !== '').length <= FAULT_LABELS_MAX;
  if (!labelsAll)
    for (const { text, at } of scene.sharedLabels)
      writePill(context, text, at, tokens.colour.fault, tokens, placer);
  const named = hovered.length > 0 ? hovered : chosen.length <= 2 ? chosen : [];
  for (const { name, back, from, to, line, isSplit } of lines) {
    const own = isSplit ? [name] : [name, back];
    const directions = own.filter((one) => named.includes(one));
    const parts =
      labelsAll || own.some((one) => chosen.includes(one) || hovered.includes(one)) ? [wordsOf(name)] : [];
    if (directions.length > 0) {
      const rate = directions.reduce((sum, one) => sum + (rates?.get(one) ?? 0), 0);
      parts.unshift(
        directions.length > 1
          ? `${from} ↔ ${to}`
          : directions[0] === name
            ? `${from} → ${to}`
            : `${to} → ${from}`,
      );
      if (scene.troubles.get(name)?.stopped) parts.push('blocked');
      else if (rates) parts.push(`${formatCount(rate)} messages/s`);
    }
    const text = parts.filter(Boolean).join(' · ');
    const ink = scene.troubles.get(name)?.isFaulty ? tokens.colour.fault : tokens.colour.t2;
    if (text !== '') writePill(context, text, getPointAlong(line, 0.5), ink, tokens, placer);
  }
}
