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
export interface Line {
  from: Point;
  to: Point;
}
/**
 * The form of a node's box. `compact` is a tighter `full`. `mini` is the smallest readable form, and shows the log
 * without numbers.
 */
type NodeBoxSize = 'full' | 'compact' | 'mini';

/** What the boxes of a run must have room for. */
export interface BoxContent {
  readonly hasLog: boolean;
  /** The additional width that long names and ballots need, in units of 1/16 rem. */
  readonly extraWidth: number;
}

export interface TopologyLayout {
  form: NodeBoxSize;
  /** The size of a box in the units that `NodePicture` draws in. */
  units: Size;
  /** The size of a box in pixels. */
  box: Size;
  /** The centre of each box, in node order. */
  centres: Point[];
}

/** The size of each form before it is enlarged, in units of 1/16 rem. `log` is the height that the log adds. */
const BOX_SIZES: Readonly<Record<NodeBoxSize, Size & { log: number }>> = {
  full: { width: 164, height: 52, log: 24 },
  compact: { width: 148, height: 44, log: 20 },
  mini: { width: 112, height: 42, log: 5 },
};

interface Candidate {
  readonly form: NodeBoxSize;
  readonly scale: number;
  /** The space that must remain between boxes for the links. */
  readonly gapRem: number;
  /** The margin on every side, which leaves room for the client. */
  readonly marginRem: number;
}
/** The boxes to try, largest first. */
const CANDIDATES: readonly Candidate[] = [
  { form: 'full', scale: 1.5, gapRem: 9, marginRem: 6 },
  { form: 'full', scale: 1.25, gapRem: 7, marginRem: 5 },
  { form: 'full', scale: 1, gapRem: 3.5, marginRem: 4.25 },
  { form: 'full', scale: 1, gapRem: 2, marginRem: 2 },
  { form: 'compact', scale: 1, gapRem: 1.5, marginRem: 2 },
  { form: 'compact', scale: 1, gapRem: 1.5, marginRem: 1 },
  { form: 'compact', scale: 1, gapRem: 0.75, marginRem: 0.5 },
  { form: 'mini', scale: 1, gapRem: 0.25, marginRem: 0.5 },
];
/** The additional widths to try for the values in a log. They apply under load too, so that the layout never jumps. */
const VALUE_WIDTHS = [56, 28, 0];
/** The least margin below the boxes in rem, which leaves room for their fault labels. */
const BOTTOM_REM_MIN = 1.625;
/** The maximum extent of five nodes in rem. Further apart, they would not look like one cluster. */
const SPAN_REM_MAX = { x: 36, y: 24 };

/** In two rows, boxes shrink down to this scale rather than overlap. */
const ROW_SCALE_MIN = 0.6;
const ROW_GAP_REM = 0.375;
const ROW_MARGIN_REM = 0.5;

export function layoutTopology(
  count: number,
  room: Size,
  rem: number,
  content: BoxContent = { hasLog: true, extraWidth: 0 },
): TopologyLayout {
  const ellipse = Array.from({ length: count }, (_, at): Point => {
    const angle = (2 * Math.PI * at) / count - (count === 2 ? Math.PI : Math.PI / 2);
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
  for (const candidate of CANDIDATES) {
    if (candidate.scale > 1 && room.height < 36 * candidate.scale * rem) continue;
    for (const forValues of content.hasLog ? VALUE_WIDTHS : [0]) {
      const extraWidth = content.extraWidth + forValues;
      const layout = place(ellipse, room, rem, candidate, { ...content, extraWidth });
      if (!overlaps(layout.centres, layout.box, candidate.gapRem * rem) && fits(layout, room)) return layout;
    }
  }
  // The pane is too low for an ellipse. Two rows, still in clockwise order, need the least height.
  const upper = Math.ceil(count / 2);
  const rows = ellipse.map((_, at) =>
    at < upper ? { x: at, y: 0 } : { x: count - 1 - at + (count % 2) / 2, y: 1 },
  );
  const pitch = (room.width / rem - 2 * ROW_MARGIN_REM) / upper;
  const scale = Math.min(1, Math.max(((pitch - ROW_GAP_REM) * 16) / BOX_SIZES.mini.width, ROW_SCALE_MIN));
  return place(rows, room, rem, { form: 'mini', scale, gapRem: 0, marginRem: ROW_MARGIN_REM }, content);
}

/** Stretches the points of `shape` so that boxes centred on them fill the room. */
function place(
  shape: Point[],
  room: Size,
  rem: number,
  { form, scale, marginRem }: Candidate,
  { hasLog, extraWidth }: BoxContent,
): TopologyLayout {
  const { width, height, log } = BOX_SIZES[form];
  const units = { width: width + (form === 'mini' ? 0 : extraWidth), height: height + (hasLog ? log : 0) };
  const box = { width: (units.width * scale * rem) / 16, height: (units.height * scale * rem) / 16 };
  const spread = scale * (shape.length <= 3 ? 0.75 : Math.max(1, shape.length / 5));
  const stretch = (axis: keyof Point, from: number, to: number): ((point: Point) => number) => {
    const values = shape.map((point) => point[axis]);
    const [least, most] = [Math.min(...values), Math.max(...values)];
    // Wider boxes move apart, so that the links between them keep their length.
    const wider = axis === 'x' ? Math.max(0, box.width - (width * scale * rem) / 16) : 0;
    const span = Math.max(0, Math.min(to - from, SPAN_REM_MAX[axis] * spread * rem + wider));
    return (point) =>
      Math.round(
        (from + to) / 2 + (most - least < 1e-6 ? 0 : span * ((point[axis] - least) / (most - least) - 0.5)),
      );
  };
  const side = marginRem * rem + box.width / 2;
  const x = stretch('x', side, room.width - side);
  const y = stretch(
    'y',
    Math.min(marginRem, 2) * rem + box.height / 2,
    room.height - Math.max(marginRem, BOTTOM_REM_MIN) * rem - box.height / 2,
  );
  return { form, units, box, centres: shape.map((point) => ({ x: x(point), y: y(point) })) };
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
 * Returns the line between the borders of two node boxes. It is parallel to the line through their centres and
 * `offset` to the right of it.
 */
export function computeLinkLine(from: Point, to: Point, box: Size, offset: number): Line {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  const unit = { x: dx / length, y: dy / length };
  const aside = { x: -unit.y * offset, y: unit.x * offset };
  const start = Math.min(borderDistance(unit, box), length / 2);
  return {
    from: { x: from.x + unit.x * start + aside.x, y: from.y + unit.y * start + aside.y },
    to: { x: to.x - unit.x * start + aside.x, y: to.y - unit.y * start + aside.y },
  };
}

export function getLineLength({ from, to }: Line): number {
  return Math.hypot(to.x - from.x, to.y - from.y) || 1;
}

/** Returns the point at the fraction `share` along a line, and the line's unit direction vector. */
export function getPointAlong(line: Line, share: number): Point & { ux: number; uy: number } {
  const [dx, dy, length] = [line.to.x - line.from.x, line.to.y - line.from.y, getLineLength(line)];
  return { x: line.from.x + dx * share, y: line.from.y + dy * share, ux: dx / length, uy: dy / length };
}

/** Returns the distance from the centre of a box to its border in the direction `unit`. */
function borderDistance(unit: Point, box: Size): number {
  const byWidth = unit.x === 0 ? Infinity : box.width / 2 / Math.abs(unit.x);
  const byHeight = unit.y === 0 ? Infinity : box.height / 2 / Math.abs(unit.y);
  return Math.min(byWidth, byHeight);
}
