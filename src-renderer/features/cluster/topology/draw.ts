import {
  getMessageTypeInfo,
  type LinkName,
  type NodeId,
  type NodeState,
} from '../../../../src-main/api/index.ts';
import { MESSAGE_COLOURS } from '../../../drawing/message-colours.ts';
import type { DesignTokens } from '../../../drawing/tokens.ts';
import { drawLinkFaults } from './draw-faults.ts';
import { drawPartitionRegions, computePartitionRegions } from './draw-partition.ts';
import type { MessageInFlight } from './message-animation.ts';
import { formatMessageLabel, isHeartbeat } from './message-animation.ts';
import type { Point, Size, TopologyLayout } from './layout.ts';
import { computeLinkLine } from './layout.ts';
import type { LinkFaultState, PositionedLink } from './links.ts';
import { LINK_GAP_REM, LINK_OFFSET_REM, strokeLine } from './links.ts';

export interface TopologyDrawingData {
  size: Size;
  layout: TopologyLayout;
  nodes: readonly NodeState[];
  /** The nodes that are not members, because they have not been added yet or have been removed. */
  outsiders: ReadonlySet<NodeId>;
  /** Messages per second on each directed link, such as `n1>n2`. Empty if the rates are not available. */
  rates: ReadonlyMap<string, number>;
  flights: readonly MessageInFlight[];
  selected: NodeId | null;
  links: readonly PositionedLink[];
  /** The faults and held messages on each link. */
  troubles: ReadonlyMap<LinkName, LinkFaultState>;
  /**
   * The selected links. `hovered` is the link under the pointer, and `threatened` holds the links that would
   * be blocked if the dragged node were dropped now.
   */
  chosen: ReadonlySet<LinkName>;
  hovered: LinkName | null;
  threatened: ReadonlySet<LinkName>;
  /** The sides of the current partition. Empty if every node can reach every other node. */
  sides: readonly (readonly NodeId[])[];
}

const LABELS_MAX = 8;

/** Draws the links and messages. The nodes are DOM elements on top of this canvas. */
export function drawTopology(
  context: CanvasRenderingContext2D,
  scene: TopologyDrawingData,
  tokens: DesignTokens,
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
  drawLinks(context, scene, tokens);
  drawLinkFaults(context, scene, tokens);
  for (const flight of scene.flights) {
    const from = centre.get(flight.from);
    const to = centre.get(flight.to);
    if (from && to)
      drawFlight(context, flight, from, to, layout.box, tokens, scene.flights.length <= LABELS_MAX);
  }
}

function carries(node: NodeState): boolean {
  return node.status === 'running' || node.status === 'starting';
}

function drawLinks(
  context: CanvasRenderingContext2D,
  scene: TopologyDrawingData,
  tokens: DesignTokens,
): void {
  const { nodes, rates } = scene;
  const { colour } = tokens;
  const byId = new Map(nodes.map((node) => [node.id, node]));
  for (const { name, from, to, line } of scene.links) {
    const [a, b] = [byId.get(from), byId.get(to)];
    if (!a || !b) continue;
    const part = !scene.outsiders.has(from) && !scene.outsiders.has(to);
    const open = part && carries(a) && carries(b);
    const rate = rates.get(name) ?? 0;
    if (!part && rate === 0) continue;
    const led = a.role === 'leader' || b.role === 'leader';
    context.strokeStyle = rate > 0 || (open && led && rates.size === 0) ? colour.t3 : colour.s3;
    context.lineWidth = 1;
    context.setLineDash(open ? [] : [2, 5]);
    // Skip links that have faults, because `drawLinkFaults` draws them.
    if (!scene.troubles.has(name)) strokeLine(context, line);
    if (from < to) drawRate(context, scene, from, to, line, tokens);
  }
  context.setLineDash([]);
}

/**
 * Draws the combined message rate of both directions next to the middle of a link. While a node is selected,
 * only its links show a rate.
 */
function drawRate(
  context: CanvasRenderingContext2D,
  scene: TopologyDrawingData,
  a: NodeId,
  b: NodeId,
  line: { from: Point; to: Point },
  tokens: DesignTokens,
): void {
  if (scene.selected && scene.selected !== a && scene.selected !== b) return;
  const there = scene.rates.get(`${a}>${b}`) ?? 0;
  const back = scene.rates.get(`${b}>${a}`) ?? 0;
  if (there + back <= 0) return;
  const rem = tokens.rem;
  const text = `${(there + back).toLocaleString('en')}/s`;
  const dx = line.to.x - line.from.x;
  const dy = line.to.y - line.from.y;
  const length = Math.hypot(dx, dy) || 1;
  context.font = `${0.75 * rem}px 'JetBrains Mono Variable', monospace`;
  context.textBaseline = 'middle';
  // Move the label away from the link by a distance that depends on its size, so that it does not overlap the
  // line of either direction.
  const width = context.measureText(text).width;
  const aside =
    LINK_OFFSET_REM * rem +
    LINK_GAP_REM * rem +
    (Math.abs(dy / length) * width + Math.abs(dx / length) * 0.75 * rem) / 2;
  const x = line.from.x + dx * 0.5 + (-dy / length) * aside;
  const y = line.from.y + dy * 0.5 + (dx / length) * aside;
  context.textAlign = 'center';
  context.fillStyle = tokens.colour.t3;
  context.fillText(text, x, y);
}

function flightColour(flight: MessageInFlight, tokens: DesignTokens): string {
  const { row } = flight;
  const { mark, answers } = getMessageTypeInfo(row.type) ?? {};
  if (answers === undefined && mark !== undefined) return tokens.colour[MESSAGE_COLOURS[mark]];
  if (row.granted === false) return tokens.colour.fault;
  return row.granted === true || answers !== undefined ? tokens.colour.ok : tokens.colour.follower;
}

function drawFlight(
  context: CanvasRenderingContext2D,
  flight: MessageInFlight,
  from: Point,
  to: Point,
  box: Size,
  tokens: DesignTokens,
  labelled: boolean,
): void {
  const rem = tokens.rem;
  const line = computeLinkLine(from, to, box, LINK_OFFSET_REM * rem, LINK_GAP_REM * rem);
  const x = line.from.x + (line.to.x - line.from.x) * flight.progress;
  const y = line.from.y + (line.to.y - line.from.y) * flight.progress;
  const radius = (isHeartbeat(flight.row) ? 0.1875 : 0.3125) * rem;
  const colour = flightColour(flight, tokens);
  context.beginPath();
  if (flight.lost) {
    context.strokeStyle = tokens.colour.fault;
    context.lineWidth = 2;
    context.moveTo(x - radius, y - radius);
    context.lineTo(x + radius, y + radius);
    context.moveTo(x + radius, y - radius);
    context.lineTo(x - radius, y + radius);
    context.stroke();
  } else {
    context.fillStyle = colour;
    context.arc(x, y, radius, 0, 2 * Math.PI);
    context.fill();
  }
  const label = flight.count > 1 ? `${flight.count} waiting` : labelled ? formatMessageLabel(flight.row) : '';
  if (!label) return;
  context.font = `${0.75 * rem}px 'Inter Variable', sans-serif`;
  context.textAlign = 'left';
  context.textBaseline = 'middle';
  context.lineWidth = 3;
  context.strokeStyle = tokens.colour.s0;
  context.strokeText(label, x + 0.625 * rem, y);
  context.fillStyle = tokens.colour.t1;
  context.fillText(label, x + 0.625 * rem, y);
}
