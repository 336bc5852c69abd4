/** Draws the client beside the node that it talks to, with its operation on the line between them. */
import {
  findRunningLeader,
  formatWrite,
  isOpaqueCluster,
  stripWorkloadValuePadding,
  type NodeState,
  type OperationRow,
} from '../../../../src-main/api/index.ts';
import type { DesignTokens } from '../../../../src-main/explain/drawing/tokens.ts';
import type { LabelPlacer } from './label-placer.ts';
import { getPointAlong, type Line, type Point, type Size } from './layout.ts';
import type { RunTraits } from './node-model.ts';
import type { TopologyScene } from './scene.ts';
import { drawDot, measureLabel, strokeLine, writeWithHalo } from './shapes.ts';
import type { OperationInFlight } from './traffic.ts';

const PILL_REM: Size = { width: 4, height: 1.875 };
const LABEL_LENGTH_MAX = 18;
const MONO = "'JetBrains Mono Variable', monospace";

export interface ClientFrame {
  /** The node that the client is drawn beside. */
  readonly node: NodeState;
  /** False if it is not known that the client is talking to this node. Its operation then waits at the client. */
  readonly isConnected: boolean;
  readonly operation: OperationInFlight | null;
}

/** False if every node may serve clients, as in basic Paxos and in programs whose roles are unknown. */
export function hasOneServingNode({ words, coverage }: Omit<RunTraits, 'options'>): boolean {
  return words.isLed && !isOpaqueCluster(coverage);
}

/**
 * Chooses the node that the client is drawn beside. A trace records only the node that finally answered, so a slow
 * operation is drawn at that node only while the node can serve it.
 *
 * @param before The id of the node in the previous frame. The client stays there while there is no leader.
 * @param isLed See `hasOneServingNode`.
 */
export function locateClient(
  nodes: readonly NodeState[],
  operation: OperationInFlight | null,
  before: string | undefined,
  isLed: boolean,
): ClientFrame | null {
  const target = nodes.find(({ id }) => id === operation?.row.node);
  if (target && operation) {
    const canServe = target.status === 'running' && (target.role === 'leader' || !isLed);
    if (canServe || !operation.isSlow || operation.phase === 'answer')
      return { node: target, isConnected: true, operation };
  }
  const leader = findRunningLeader(nodes);
  const last = nodes.find(({ id }) => id === before);
  const node = (operation ? (last ?? leader) : (leader ?? last)) ?? nodes[0];
  return node ? { node, isConnected: !operation && node === leader, operation } : null;
}

/** True for a generated value such as `c4/28...`, which means nothing to a viewer. */
function isWorkloadValue(value: string): boolean {
  return /^c\d+\/\d+$/.test(stripWorkloadValuePadding(value));
}

/** Returns the label of a request, such as `lamp=on`, or of its answer. */
export function formatOperationLabel(
  { call, key, value, result, outcome }: OperationRow,
  isAnswer: boolean,
): string {
  const write = isWorkloadValue(value ?? '') ? `write ${key}` : formatWrite({ key, value }, 'label');
  const request = call === 'put' ? write : `${call} ${key}`;
  const success =
    call === 'get' && !isWorkloadValue(result ?? '') ? (result ?? `no value for ${key}`) : 'done';
  const answer = outcome === 'ok' ? success : outcome === 'fail' ? 'failed' : 'outcome unknown';
  const characters = [...(isAnswer ? answer : request)];
  return characters.length > LABEL_LENGTH_MAX
    ? `${characters.slice(0, LABEL_LENGTH_MAX - 1).join('')}…`
    : characters.join('');
}

/** Reserves a place for the client on the outer side of its node. Returns null if there is no room. */
export function placeClient(
  { nodes, layout, size }: TopologyScene,
  node: NodeState,
  rem: number,
  placer: LabelPlacer,
): { centre: Point; line: Line } | null {
  const at = layout.centres[nodes.findIndex(({ id }) => id === node.id)];
  if (!at) return null;
  const pill = { width: PILL_REM.width * rem, height: PILL_REM.height * rem };
  const sideways = { x: at.x < size.width / 2 - 1 ? -1 : 1, y: 0 };
  const upright = { x: 0, y: at.y < size.height / 2 ? -1 : 1 };
  const choices = [
    [sideways, 8.5],
    [sideways, 6.5],
    [upright, 4],
    [sideways, 4],
    [upright, 2],
    [sideways, 2],
  ] as const;
  for (const [{ x, y }, lengthRem] of choices) {
    const from = { x: at.x + (x * layout.box.width) / 2, y: at.y + (y * layout.box.height) / 2 };
    const to = { x: from.x + x * lengthRem * rem, y: from.y + y * lengthRem * rem };
    const centre = { x: to.x + (x * pill.width) / 2, y: to.y + (y * pill.height) / 2 };
    if (placer.claim(centre, { width: pill.width + rem / 2, height: pill.height + rem / 4 }))
      return { centre, line: { from: to, to: from } };
  }
  return null;
}

export function drawClient(
  context: CanvasRenderingContext2D,
  scene: TopologyScene,
  { node, isConnected, operation }: ClientFrame,
  tokens: DesignTokens,
  placer: LabelPlacer,
): void {
  const { rem, colour } = tokens;
  const place = placeClient(scene, node, rem, placer);
  if (!place) return;
  const { centre, line } = place;
  const [width, height] = [PILL_REM.width * rem, PILL_REM.height * rem];
  if (isConnected) strokeLine(context, line, colour.t3, 1, [4, 4]);
  context.fillStyle = colour.s1;
  context.strokeStyle = colour.line;
  context.lineWidth = 1;
  context.beginPath();
  context.roundRect(centre.x - width / 2, centre.y - height / 2, width, height, height / 2);
  context.fill();
  context.stroke();
  measureLabel(context, 'client', rem);
  context.fillStyle = colour.t2;
  context.fillText('client', centre.x, centre.y + 0.5);
  if (!operation) return;

  const { row, phase, progress } = operation;
  const isAnswer = phase === 'answer';
  const ink = !isAnswer ? colour.t1 : row.outcome === 'ok' ? colour.ok : colour.fault;
  // Nothing came back from a node if the outcome is unknown.
  const isMoving = isConnected && !(isAnswer && row.outcome === 'unknown');
  const [start, end] = [getPointAlong(line, 0), getPointAlong(line, 1)];
  const inset = 0.75 * rem;
  const path = {
    from: { x: start.x + start.ux * inset, y: start.y + start.uy * inset },
    to: { x: end.x - end.ux * inset, y: end.y - end.uy * inset },
  };
  drawDot(context, getPointAlong(path, isMoving ? progress : 0), 0.34 * rem, ink, tokens);

  // The label stays in one place, because moving text is hard to read.
  const text = formatOperationLabel(row, isAnswer);
  const label = { width: measureLabel(context, text, rem, MONO), height: rem };
  const middle = getPointAlong(line, 0.5);
  const wanted =
    middle.uy === 0
      ? { x: middle.x, y: middle.y - 1.125 * rem }
      : { x: middle.x + label.width / 2 + 0.75 * rem, y: middle.y };
  const at = placer.placeNear(wanted, label);
  if (at) writeWithHalo(context, text, at, ink, tokens);
}
