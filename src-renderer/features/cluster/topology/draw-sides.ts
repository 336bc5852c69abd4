/** The sides of a partition: a ground behind the boxes of each. */
import type { NodeId } from '../../../../src-main/api/index.ts';
import { GREY, formatColour, mix, parseColour } from '../../../drawing/colour.ts';
import type { Tokens } from '../../../drawing/tokens.ts';
import type { Point, Size } from './layout.ts';

/** How far the ground reaches beyond the boxes; rem. */
const ROOM_REM = 0.75;
/** A gap around each ground keeps it apart from one that it touches; rem. */
const GAP_REM = 0.375;

/** Corners of the box around a centre. */
function cornersOf({ x, y }: Point, { width, height }: Size): Point[] {
  const [dx, dy] = [width / 2, height / 2];
  return [
    { x: x - dx, y: y - dy },
    { x: x + dx, y: y - dy },
    { x: x + dx, y: y + dy },
    { x: x - dx, y: y + dy },
  ];
}

/** Positive where `c` lies to the right of the way from `a` to `b`, with y downwards. */
function turn(a: Point, b: Point, c: Point): number {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

/** The convex hull, clockwise on the screen. */
export function hullOf(points: readonly Point[]): Point[] {
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  const half = (all: readonly Point[]): Point[] => {
    const hull: Point[] = [];
    for (const point of all) {
      for (;;) {
        const [a, b] = [hull.at(-2), hull.at(-1)];
        if (!a || !b || turn(a, b, point) > 0) break;
        hull.pop();
      }
      hull.push(point);
    }
    return hull.slice(0, -1);
  };
  return [...half(sorted), ...half(sorted.toReversed())];
}

/** Two convex shapes lie apart where the line of some edge has all of the other shape on its outer side. */
function overlap(a: readonly Point[], b: readonly Point[]): boolean {
  const isParted = (shape: readonly Point[], other: readonly Point[]): boolean =>
    shape.some((from, at) => {
      const to = shape[(at + 1) % shape.length] ?? from;
      return other.every((point) => turn(from, to, point) <= 0);
    });
  return !isParted(a, b) && !isParted(b, a);
}

/**
 * One ground under each side. Where two would lie over each other nobody could tell who is on which side: then the largest side has none, and
 * each box of the others has its own.
 */
export function groundsOf(
  sides: readonly (readonly NodeId[])[],
  centreOf: ReadonlyMap<NodeId, Point>,
  box: Size,
): Point[][] {
  const boxes = sides.map((side) =>
    side.flatMap((node) => {
      const centre = centreOf.get(node);
      return centre ? [cornersOf(centre, box)] : [];
    }),
  );
  const whole = boxes.map((own) => hullOf(own.flat()));
  const isClear = whole.every((one, at) => !whole.slice(at + 1).some((other) => overlap(one, other)));
  if (isClear) return whole;
  const most = Math.max(...boxes.map((own) => own.length));
  const largest = boxes.findIndex((own) => own.length === most);
  return boxes.filter((_, at) => at !== largest).flat();
}

export function drawSides(
  context: CanvasRenderingContext2D,
  grounds: readonly (readonly Point[])[],
  { colour, rem }: Tokens,
): void {
  context.lineJoin = 'round';
  // Between the ground of the view and its lines: seen in both themes, and quieter than any link.
  const ground = formatColour(mix(parseColour(colour.line) ?? GREY, parseColour(colour.s0) ?? GREY, 0.5));
  context.fillStyle = ground;
  // The larger first, which can spare the gap.
  for (const shape of grounds.toSorted((a, b) => b.length - a.length)) {
    context.beginPath();
    for (const { x, y } of shape) context.lineTo(x, y);
    context.closePath();
    context.strokeStyle = colour.s0;
    context.lineWidth = 2 * (ROOM_REM + GAP_REM) * rem;
    context.stroke();
    context.strokeStyle = ground;
    context.lineWidth = 2 * ROOM_REM * rem;
    context.fill();
    context.stroke();
  }
}
