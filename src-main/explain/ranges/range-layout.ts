/**
 * Places one square tile for each replica, in a block for each node. If there is room, every range has its own
 * column. Otherwise each node's replicas are packed and sorted by their marks, so that they read like a stacked
 * bar. All lengths are in logical pixels.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import { getReplicaMark, REPLICA_MARKS, type RangeStates, type ReplicaMark } from './range-states.ts';

export interface ReplicaTile {
  readonly group: number;
  readonly node: NodeId;
  readonly mark: ReplicaMark;
  /** The centre of the tile. */
  readonly x: number;
  readonly y: number;
}

interface NodeBlock {
  readonly node: NodeId;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export interface RangeLayout {
  /** The distance between the centres of adjacent tiles. */
  readonly pitch: number;
  /** May exceed the available height, because tiles have a minimum size. */
  readonly height: number;
  readonly blocks: readonly NodeBlock[];
  /** Ordered by node, then from left to right. */
  readonly tiles: readonly ReplicaTile[];
  /** The centre of each range's column. Empty if the replicas are packed. */
  readonly columns: readonly number[];
}

/** The width of a node's name and status, at the start of its block. */
const NODE_LABEL_PX = 76;
export const COLUMN_LABEL_PX = 20;
/** The width of a zone's name, before that of the node. */
export const ZONE_LABEL_PX = 84;
const ALIGNED_ROW = { min: 20, max: 40 };
const ALIGNED_COLUMN = { min: 24, max: 120 };
const PITCH = { min: 6, max: 24 };
const BLOCK_HEIGHT_MIN = 17;
/** The space above and below a block's tiles, in total. */
const BLOCK_PADDING = { min: 3, max: 12 };
const BLOCK_GAP = 10;
const BLOCKS_ACROSS_MAX = 5;

type Replica = Omit<ReplicaTile, 'x' | 'y'>;
type Placement = Pick<GroupOverview, 'nodes' | 'groups'>;
/** The nodes are in the order of their blocks, whose tiles start after `labelPx`. */
type LabelledPlacement = Placement & { readonly labelPx: number };

/** @param zones The zone of every node, or empty. The nodes of a zone are placed together. */
export function layOutRanges(
  { nodes, groups }: Placement,
  states: RangeStates,
  width: number,
  height: number,
  zones: ReadonlyMap<NodeId, string> = new Map(),
): RangeLayout {
  const placement = {
    nodes: [...Map.groupBy(nodes, (node) => zones.get(node)).values()].flat(),
    groups,
    labelPx: NODE_LABEL_PX + (zones.size > 0 ? ZONE_LABEL_PX : 0),
  };
  const held = placement.nodes.map((node) =>
    placement.groups
      .filter(({ members }) => members.includes(node))
      .map(({ id }) => ({ group: id, node, mark: getReplicaMark(states, id, node) })),
  );
  return layOutAligned(placement, held, width, height) ?? layOutPacked(placement, held, width, height);
}

function layOutAligned(
  { nodes, groups, labelPx }: LabelledPlacement,
  held: readonly (readonly Replica[])[],
  width: number,
  height: number,
): RangeLayout | undefined {
  const step = Math.min(ALIGNED_COLUMN.max, (width - labelPx) / groups.length);
  const row = Math.floor(Math.min(ALIGNED_ROW.max, (height - COLUMN_LABEL_PX) / nodes.length));
  if (step < ALIGNED_COLUMN.min || row < ALIGNED_ROW.min) return undefined;
  const getX = (group: number): number => Math.floor(labelPx + (group + 0.5) * step);
  const getY = (index: number): number => Math.round(COLUMN_LABEL_PX + index * row);
  return {
    pitch: Math.min(PITCH.max, 2 * Math.floor(row / 2) - 4),
    height: getY(nodes.length),
    blocks: nodes.map((node, index) => ({ node, x: 0, y: getY(index), width, height: row })),
    tiles: held.flatMap((replicas, index) =>
      replicas.map((replica) => ({ ...replica, x: getX(replica.group), y: getY(index + 0.5) })),
    ),
    columns: groups.map(({ id }) => getX(id)),
  };
}

/** Chooses the largest tiles that fit, and for those the fewest blocks side by side. */
function layOutPacked(
  { nodes, labelPx }: LabelledPlacement,
  held: readonly (readonly Replica[])[],
  width: number,
  height: number,
): RangeLayout {
  const most = Math.max(1, ...held.map(({ length }) => length));
  const plans = [];
  for (let pitch = PITCH.max; pitch >= PITCH.min; pitch--) {
    for (let across = 1; across <= BLOCKS_ACROSS_MAX; across++) {
      const blockWidth = Math.floor((width - (across - 1) * BLOCK_GAP) / across);
      const perLine = Math.floor((blockWidth - labelPx - 2) / pitch);
      if (perLine < 1 && across > 1) break;
      const lines = Math.ceil(most / Math.max(1, perLine));
      const down = Math.ceil(nodes.length / across);
      const roomy = Math.min(Math.floor(height / down), lines * pitch + BLOCK_PADDING.max);
      const padding = Math.max(BLOCK_PADDING.min, Math.floor(pitch / 2));
      const blockHeight = Math.max(BLOCK_HEIGHT_MIN, lines * pitch + padding, roomy);
      plans.push({ pitch, blockWidth, blockHeight, lines, down, total: down * blockHeight });
    }
  }
  const { pitch, blockWidth, blockHeight, lines, down, total } =
    plans.find((plan) => plan.total <= height) ?? plans.reduce((a, b) => (b.total < a.total ? b : a));
  const blocks = nodes.map((node, index) => ({
    node,
    x: Math.floor(index / down) * (blockWidth + BLOCK_GAP),
    y: (index % down) * blockHeight,
    width: blockWidth,
    height: blockHeight,
  }));
  const top = Math.ceil((blockHeight - lines * pitch) / 2);
  const tiles = blocks.flatMap(({ x, y }, index) =>
    (held[index] ?? [])
      .toSorted((a, b) => REPLICA_MARKS.indexOf(a.mark) - REPLICA_MARKS.indexOf(b.mark))
      .map((replica, place) => ({
        ...replica,
        x: x + labelPx + (Math.floor(place / lines) + 0.5) * pitch,
        y: y + top + ((place % lines) + 0.5) * pitch,
      })),
  );
  return { pitch, height: total, blocks, tiles, columns: [] };
}

export function findTileAt({ tiles, pitch }: RangeLayout, x: number, y: number): ReplicaTile | undefined {
  return tiles.find((tile) => Math.abs(tile.x - x) <= pitch / 2 && Math.abs(tile.y - y) <= pitch / 2);
}

/**
 * Returns the next tile to the left or right, or on the next line above or below. Returns `from` if there is
 * none. Every tile can be reached in this way.
 */
export function findNeighbourTile(
  { tiles, blocks }: RangeLayout,
  from: ReplicaTile,
  axis: 'x' | 'y',
  direction: 1 | -1,
): ReplicaTile {
  const left = blocks.find(({ node }) => node === from.node)?.x;
  const stacked = new Set(blocks.filter(({ x }) => x === left).map(({ node }) => node));
  const [nearest = from] = tiles
    .filter((tile) => (tile[axis] - from[axis]) * direction > 0 && (axis === 'x' || stacked.has(tile.node)))
    .sort(
      (a, b) =>
        Math.abs(a.y - from.y) - Math.abs(b.y - from.y) || Math.abs(a.x - from.x) - Math.abs(b.x - from.x),
    );
  return nearest;
}
