/**
 * Lays out the nodes clockwise on an ellipse that fills the available space, with the first node at the top.
 */

export interface Size {
  width: number;
  height: number;
}
export interface Point {
  x: number;
  y: number;
}
/**
 * The form of a node's box. `full` has separate lines for the role and a detail; `compact` has one line for
 * both; `mini` is the smallest readable form, and shows the log without numbers.
 */
export type NodeBoxSize = 'full' | 'compact' | 'mini';

export interface TopologyLayout {
  form: NodeBoxSize;
  box: Size;
  /** The centre of each box, in node order. */
  centres: Point[];
}

/** The size of each form before it is enlarged, in units of 1/16 rem. */
export const BOX_SIZES: Readonly<Record<NodeBoxSize, Size>> = {
  full: { width: 184, height: 96 },
  compact: { width: 140, height: 62 },
  mini: { width: 96, height: 46 },
};
/** The boxes to try, largest first. `gapRem` is the space that must remain between boxes for the links. */
const CANDIDATES: readonly { form: NodeBoxSize; scale: number; gapRem: number }[] = [
  { form: 'full', scale: 1.5, gapRem: 8 },
  { form: 'full', scale: 1.25, gapRem: 5 },
  { form: 'full', scale: 1.125, gapRem: 4 },
  { form: 'full', scale: 1, gapRem: 1.5 },
  { form: 'compact', scale: 1.125, gapRem: 1.5 },
  { form: 'compact', scale: 1, gapRem: 0.75 },
  { form: 'mini', scale: 1, gapRem: 0.25 },
];
/** The margin around the boxes in rem, which leaves room for their shortcut badges and fault labels. */
const MARGIN_REM = { x: 1.25, top: 0.5, bottom: 1.625 };
/** The maximum distance between two nodes in rem. Further apart, they would not look like one cluster. */
const SPAN_REM_MAX = 46;

/** In two rows, boxes shrink down to this scale rather than overlap. */
const ROW_SCALE_MIN = 0.6;
const ROW_GAP_REM = 0.375;

export function layoutTopology(count: number, room: Size, rem: number): TopologyLayout {
  const ellipse = Array.from({ length: count }, (_, at): Point => {
    const angle = (2 * Math.PI * at) / count - Math.PI / 2;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
  for (const { form, scale, gapRem } of CANDIDATES) {
    const layout = place(ellipse, room, rem, form, scale);
    if (!overlaps(layout.centres, layout.box, gapRem * rem) && fits(layout, room)) return layout;
  }
  // The pane is too low for an ellipse. Two rows, still in clockwise order, need the least height.
  const upper = Math.ceil(count / 2);
  const rows = ellipse.map((_, at) =>
    at < upper ? { x: at, y: 0 } : { x: count - 1 - at + (count % 2) / 2, y: 1 },
  );
  const pitch = (room.width / rem - 2 * MARGIN_REM.x) / upper;
  const scale = ((pitch - ROW_GAP_REM) * 16) / BOX_SIZES.mini.width;
  return place(rows, room, rem, 'mini', Math.min(1, Math.max(scale, ROW_SCALE_MIN)));
}

/** Stretches the points of `shape` so that boxes centred on them fill the room. */
function place(shape: Point[], room: Size, rem: number, form: NodeBoxSize, scale: number): TopologyLayout {
  const unit = (scale * rem) / 16;
  const box = { width: BOX_SIZES[form].width * unit, height: BOX_SIZES[form].height * unit };
  const stretch = (axis: keyof Point, from: number, to: number): ((point: Point) => number) => {
    const values = shape.map((point) => point[axis]);
    const [least, most] = [Math.min(...values), Math.max(...values)];
    const span = Math.max(0, Math.min(to - from, SPAN_REM_MAX * rem));
    return (point) =>
      Math.round(
        (from + to) / 2 + (most - least < 1e-6 ? 0 : span * ((point[axis] - least) / (most - least) - 0.5)),
      );
  };
  const side = MARGIN_REM.x * rem + box.width / 2;
  const x = stretch('x', side, room.width - side);
  const y = stretch(
    'y',
    MARGIN_REM.top * rem + box.height / 2,
    room.height - MARGIN_REM.bottom * rem - box.height / 2,
  );
  return { form, box, centres: shape.map((point) => ({ x: x(point), y: y(point) })) };
}

function overlaps(centres: readonly Point[], box: Size, gap: number): boolean {
  return centres.some((a, at) =>
    centres
      .slice(at + 1)
      .some((b) => Math.abs(a.x - b.x) < box.width + gap && Math.abs(a.y - b.y) < box.height + gap),
  );
}

function fits(layout: TopologyLayout, room: Size): boolean {
  return layout.box.width <= room.width && layout.box.height <= room.height;
}

/**
 * Returns the line for one direction of a link. It runs between the borders of two node boxes, parallel to
 * the line through their centres and `offset` to the right of it.
 */
export function computeLinkLine(
  from: Point,
  to: Point,
  box: Size,
  offset: number,
  gap: number,
): { from: Point; to: Point } {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  const unit = { x: dx / length, y: dy / length };
  const aside = { x: -unit.y * offset, y: unit.x * offset };
  const border = borderDistance(unit, box) + gap;
  const start = Math.min(border, length / 2);
  return {
    from: { x: from.x + unit.x * start + aside.x, y: from.y + unit.y * start + aside.y },
    to: { x: to.x - unit.x * start + aside.x, y: to.y - unit.y * start + aside.y },
  };
}

/** Returns the distance from the centre of a box to its border in the direction `unit`. */
function borderDistance(unit: Point, box: Size): number {
  const byWidth = unit.x === 0 ? Infinity : box.width / 2 / Math.abs(unit.x);
  const byHeight = unit.y === 0 ? Infinity : box.height / 2 / Math.abs(unit.y);
  return Math.min(byWidth, byHeight);
}
