import { formatLinkName, getMessageTypeInfo, isHeartbeatRow } from '../../../../src-main/api/index.ts';
import { MESSAGE_COLOURS } from '../../../../src-main/explain/drawing/message-colours.ts';
import type { DesignTokens } from '../../../../src-main/explain/drawing/tokens.ts';
import { drawClient, type ClientFrame } from './draw-client.ts';
import { drawHeldMessages, drawLinkLabels, drawLinks } from './draw-links.ts';
import { computePartitionRegions, drawPartitionRegions } from './draw-partition.ts';
import { LabelPlacer } from './label-placer.ts';
import { getPointAlong, type Point } from './layout.ts';
import { formatMessageLabel, isElectionMessage, isReply, type MessageInFlight } from './message-animation.ts';
import { isLinkAlive, type LinkFocus, type TopologyScene } from './scene.ts';
import { drawCross, drawDot, writeBeside } from './shapes.ts';

/** Messages are labelled with their type if at most this many are in flight. */
const LABELS_MAX = 10;
/** Moving messages are labelled only below this playback speed. */
export const LABELLED_RATE_MAX = 0.5;
const NO_FOCUS: LinkFocus = { chosen: [], hovered: [], threatened: [], rates: null };

/** The moving part of the picture. */
export interface TopologyFrame {
  readonly flights: readonly MessageInFlight[];
  /** True to label the messages, which helps only if they move slowly. */
  readonly isLabelled: boolean;
  readonly client: ClientFrame | null;
}

/** Draws the links and messages. The nodes are DOM elements on top of this canvas. */
export function drawTopology(
  context: CanvasRenderingContext2D,
  scene: TopologyScene,
  { flights, isLabelled, client }: TopologyFrame,
  tokens: DesignTokens,
  focus: LinkFocus = NO_FOCUS,
): void {
  const { size, layout, nodes } = scene;
  context.clearRect(0, 0, size.width, size.height);
  const centre = new Map(
    nodes.flatMap(({ id }, at) => {
      const point = layout.centres[at];
      return point ? [[id, point] as const] : [];
    }),
  );
  drawPartitionRegions(context, computePartitionRegions(scene.sides, centre, layout.box), tokens);
  const placer = new LabelPlacer(layout, size);
  drawLinks(context, scene, focus, tokens);
  if (client) drawClient(context, scene, client, tokens, placer);
  const dots = locateFlights(scene, flights);
  for (const { flight, at } of dots) {
    const radius = (isHeartbeatRow(flight.row) || isReply(flight.row) ? 0.29 : 0.375) * tokens.rem;
    if (flight.lost) drawCross(context, at, tokens);
    else drawDot(context, at, radius, getFlightColour(flight, tokens), tokens);
  }
  drawHeldMessages(context, scene.held, tokens, placer);
  drawLinkLabels(context, scene, focus, tokens, placer);
  for (const { flight, at } of dots) {
    if (flight.count > 1) writeBeside(context, `${flight.count} waiting`, at, tokens, placer);
    else if (isLabelled && dots.length <= LABELS_MAX)
      writeBeside(context, formatMessageLabel(flight.row), at, tokens, placer);
  }
}

export function locateFlights(
  scene: TopologyScene,
  flights: readonly MessageInFlight[],
): { flight: MessageInFlight; at: Point }[] {
  return flights.flatMap((flight) => {
    const link = scene.links.find(({ from, to }) => from === flight.from && to === flight.to);
    return link ? { flight, at: getPointAlong(link.line, flight.progress) } : [];
  });
}

/**
 * Returns the flights that are worth drawing. A held message is drawn as an envelope instead. On a dead or blocked
 * link, a live view shows nothing, and playback shows only the lost election messages.
 */
export function selectVisibleFlights(
  scene: TopologyScene,
  flights: readonly MessageInFlight[],
  mode: 'live' | 'playing' | 'paused',
): MessageInFlight[] {
  return flights.filter((flight) => {
    const { id, from, to, row } = flight;
    if (scene.nodes.some((node) => node.id === to && node.held.some((held) => held.id === id))) return false;
    if (mode === 'paused' || (mode === 'playing' && isElectionMessage(row))) return true;
    return isLinkAlive(scene, flight) && scene.troubles.get(formatLinkName(from, to))?.stopped !== true;
  });
}

function getFlightColour({ row }: MessageInFlight, { colour }: DesignTokens): string {
  if (row.granted === false) return colour.fault;
  if (row.granted === true || isReply(row)) return colour.ok;
  const mark = getMessageTypeInfo(row.type)?.mark;
  return colour[mark === undefined ? 'follower' : MESSAGE_COLOURS[mark]];
}
