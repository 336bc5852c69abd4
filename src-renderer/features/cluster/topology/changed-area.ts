import type { DesignTokens } from '../../../../src-main/explain/drawing/tokens.ts';
import { formatOperationLabel, placeClient } from './draw-client.ts';
import { locateFlights, type TopologyFrame } from './draw.ts';
import { LabelPlacer } from './label-placer.ts';
import type { Point } from './layout.ts';
import type { LinkFocus, TopologyScene } from './scene.ts';

/** Everything that determines what `drawTopology` draws. */
export interface TopologyPicture {
  readonly scene: TopologyScene;
  readonly frame: TopologyFrame;
  readonly tokens: DesignTokens;
  readonly focus: LinkFocus;
}

interface Area {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** More than the radius of any dot, with its rim. */
const DOT_REACH_REM = 0.75;

/**
 * Returns an area that contains every difference between two pictures. It is small if only dots have moved. Without
 * a GPU, compositing the repainted area takes several times as long as drawing it.
 */
export function findChangedArea(before: TopologyPicture | undefined, after: TopologyPicture): Area {
  const { width, height } = after.scene.size;
  if (!before || !differsOnlyInDots(before, after)) return { left: 0, top: 0, right: width, bottom: height };
  const points = [before, after].flatMap(listMovingPoints);
  const reach = DOT_REACH_REM * after.tokens.rem;
  const [first = { x: 0, y: 0 }] = points;
  return points.reduce<Area>(
    ({ left, top, right, bottom }, { x, y }) => ({
      left: Math.min(left, x - reach),
      top: Math.min(top, y - reach),
      right: Math.max(right, x + reach),
      bottom: Math.max(bottom, y + reach),
    }),
    { left: first.x, top: first.y, right: first.x, bottom: first.y },
  );
}

function differsOnlyInDots(before: TopologyPicture, after: TopologyPicture): boolean {
  return (
    before.tokens === after.tokens &&
    ((before.scene === after.scene && before.focus === after.focus) ||
      getSceneKey(before) === getSceneKey(after)) &&
    getClientKey(before.frame) === getClientKey(after.frame) &&
    [before, after].every(({ frame }) => !frame.isLabelled && frame.flights.every(({ count }) => count === 1))
  );
}

/** Identifies the appearance of the links. Most snapshots change only counters and timers, which the canvas omits. */
function getSceneKey({ scene, focus }: TopologyPicture): string {
  const nodes = scene.nodes.map(({ id, status, role }) => [id, status, role]);
  const showsRates = focus.chosen.length + focus.hovered.length + scene.outsiders.size > 0;
  return JSON.stringify(
    { ...scene, nodes, ...focus, rates: showsRates && focus.rates },
    (_key, value: unknown) => (value instanceof Map || value instanceof Set ? [...value] : value),
  );
}

/** Identifies the appearance of the client, apart from the position of its dot. */
function getClientKey({ client }: TopologyFrame): string {
  const { row, phase } = client?.operation ?? {};
  const label = row && formatOperationLabel(row, phase === 'answer');
  return [client?.node.id, client?.isConnected, phase, row?.outcome, label].join();
}

/** Returns the positions of the messages, and the ends of the line on which the client's operation travels. */
function listMovingPoints({ scene, frame: { flights, client }, tokens }: TopologyPicture): Point[] {
  const points = locateFlights(scene, flights).map(({ at }) => at);
  const place =
    client?.operation &&
    placeClient(scene, client.node, tokens.rem, new LabelPlacer(scene.layout, scene.size));
  return place ? [...points, place.line.from, place.line.to] : points;
}
