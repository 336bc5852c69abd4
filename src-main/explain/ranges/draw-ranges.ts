/** Paints the replicas of all ranges, node by node. */
import type { NodeId } from '../../consensus/replica.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import type { Palette } from '../drawing/palette.ts';
import { fitName } from '../wording/member-names.ts';
import { COLUMN_LABEL_PX, ZONE_LABEL_PX, type RangeLayout, type ReplicaTile } from './range-layout.ts';
import type { RangeStates, ReplicaMark } from './range-states.ts';

/** The outlines that can surround a replica's mark. */
export type RangeOutline = 'violated' | 'selected' | 'pointed';

interface RangesScene {
  readonly overview: GroupOverview;
  readonly states: RangeStates;
  readonly layout: RangeLayout;
  readonly zones: ReadonlyMap<NodeId, string>;
  /** The range under the pointer or the keyboard focus. */
  readonly pointed: ReplicaTile | undefined;
}

const UNAVAILABLE_TINT = 0.18;

type Point = Pick<ReplicaTile, 'x' | 'y'>;

export function drawRanges(context: CanvasRenderingContext2D, scene: RangesScene, palette: Palette): void {
  const { overview, layout, pointed } = scene;
  drawBlocks(context, scene, palette);
  drawZones(context, scene, palette);
  for (const tile of layout.tiles) drawMark(context, tile.mark, tile, layout.pitch, palette);
  const outline = (kind: RangeOutline, isWanted: (group: number) => boolean): void => {
    for (const tile of layout.tiles)
      if (isWanted(tile.group)) drawMark(context, kind, tile, layout.pitch, palette);
  };
  outline('violated', (group) => (overview.groups[group]?.violations ?? 0) > 0);
  outline('selected', (group) => group === overview.selected);
  if (pointed === undefined) return;
  outline('pointed', (group) => group === pointed.group);
  drawLinks(context, layout, pointed, palette);
}

function drawBlocks(
  context: CanvasRenderingContext2D,
  { overview, states, layout, zones }: RangesScene,
  palette: Palette,
): void {
  context.textBaseline = 'middle';
  context.textAlign = 'left';
  const indent = zones.size > 0 ? ZONE_LABEL_PX : 0;
  for (const { node, y, height, ...block } of layout.blocks) {
    const [x, width] = [block.x + indent, block.width - indent];
    const status = states.nodes.get(node) ?? 'up';
    context.fillStyle = palette.s2;
    if (status !== 'up') context.fillRect(x, y, width, height);
    context.fillStyle = palette.line;
    context.fillRect(x, y, width, 1);
    context.font = palette.sans(12, 600);
    context.fillStyle = status === 'up' ? palette.t1 : palette.fault;
    context.fillText(node, x + 4, y + height / 2 + 1, 24);
    context.font = palette.sans(12, 400);
    if (status !== 'up') context.fillText(status, x + 31, y + height / 2 + 1);
  }
  if (layout.columns.length === 0) return;
  context.fillStyle = palette.t3;
  context.fillText('Range', 4, COLUMN_LABEL_PX / 2);
  context.textAlign = 'center';
  for (const [group, x] of layout.columns.entries()) {
    context.fillStyle = group === overview.selected ? palette.accent : palette.t2;
    context.fillText(String(group), x, COLUMN_LABEL_PX / 2);
    context.fillStyle = palette.line;
    const ys = layout.tiles.filter((tile) => tile.group === group).map(({ y }) => y);
    for (const [index, y] of ys.entries())
      context.fillRect(x - 1, y + layout.pitch / 2, 2, Math.max(0, (ys[index + 1] ?? y) - y - layout.pitch));
  }
}

/** Names each zone beside its first node, and again where it continues in the next column. */
function drawZones(
  context: CanvasRenderingContext2D,
  { layout, zones }: RangesScene,
  palette: Palette,
): void {
  const fits = (text: string): boolean => context.measureText(text).width <= ZONE_LABEL_PX - 8;
  context.font = palette.sans(12, 400);
  context.textAlign = 'left';
  context.fillStyle = palette.t2;
  for (const [index, { node, x, y, width, height }] of layout.blocks.entries()) {
    const [zone, above] = [zones.get(node), layout.blocks[index - 1]];
    if (zone === undefined || (above?.x === x && zones.get(above.node) === zone)) continue;
    const names = [...zones.values()];
    const text = names.every((name) => fits(`Zone ${name}`)) ? `Zone ${zone}` : fitName(zone, names, fits);
    context.fillRect(x, y, width, 1);
    context.fillText(text, x + 4, y + height / 2 + 1);
  }
}

/** Connects a replica to the others of its range, which would be hard to find among thousands. */
function drawLinks(
  context: CanvasRenderingContext2D,
  layout: RangeLayout,
  from: ReplicaTile,
  palette: Palette,
): void {
  const radius = layout.pitch / 2 + 2;
  context.strokeStyle = palette.t1;
  context.lineWidth = 1;
  context.beginPath();
  context.rect(from.x - radius - 1, from.y - radius - 1, 2 * radius + 2, 2 * radius + 2);
  for (const to of layout.columns.length > 0 ? [] : layout.tiles) {
    if (to.group !== from.group || to === from) continue;
    const share = Math.min(0.5, radius / Math.hypot(to.x - from.x, to.y - from.y));
    const [dx, dy] = [(to.x - from.x) * share, (to.y - from.y) * share];
    context.moveTo(from.x + dx, from.y + dy);
    context.lineTo(to.x - dx, to.y - dy);
  }
  context.stroke();
}

/** Draws the mark or the outline of one replica. The legend uses it too. */
export function drawMark(
  context: CanvasRenderingContext2D,
  mark: ReplicaMark | RangeOutline,
  { x, y }: Point,
  pitch: number,
  palette: Palette,
): void {
  // Whole pixels keep the edges of small marks sharp.
  const size = pitch - 2 * Math.max(1, Math.round(pitch / 7));
  const line = size < 10 ? 1 : 2;
  const dot = Math.max(1.25, size / 5);
  const square = (side: number): void => context.roundRect(x - side / 2, y - side / 2, side, side, side / 6);
  const fill = (style: string): void => {
    context.fillStyle = style;
    context.fill();
  };
  const stroke = (style: string, width: number): void => {
    context.strokeStyle = style;
    context.lineWidth = width;
    context.stroke();
  };
  context.beginPath();
  switch (mark) {
    case 'leader':
      square(size);
      return fill(palette.leader);
    case 'sleeping-leader':
      square(size - line);
      return stroke(palette.leader, line);
    case 'follower':
      context.arc(x, y, dot, 0, 2 * Math.PI);
      return fill(palette.follower);
    case 'sleeping-follower':
      context.arc(x, y, dot, 0, 2 * Math.PI);
      return stroke(palette.down, Math.min(line, dot / 2));
    case 'offline':
      context.rect(x - size / 3, y - line / 2, (2 * size) / 3, line);
      return fill(palette.down);
    case 'unavailable':
      square(pitch - 1);
      context.globalAlpha = UNAVAILABLE_TINT;
      fill(palette.fault);
      context.globalAlpha = 1;
      context.beginPath();
      for (const half of [size / 2.8, -size / 2.8]) {
        context.moveTo(x - half, y - Math.abs(half));
        context.lineTo(x + half, y + Math.abs(half));
      }
      return stroke(palette.fault, Math.max(1.25, size / 7));
    case 'violated':
      context.arc(x, y, size * 0.7 + 1.5, 0, 2 * Math.PI);
      return stroke(palette.violation, 1.5);
    case 'selected':
    case 'pointed':
      square(pitch + 1);
      return stroke(mark === 'selected' ? palette.accent : palette.t1, 2);
  }
}
