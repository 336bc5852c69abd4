/**
 * Places labels directly on curves, so that readers do not have to match them against a legend. A curve gets no label
 * if every position could be mistaken for another curve's. Lengths are in pixels.
 */

export interface PixelPoint {
  readonly x: number;
  readonly y: number;
}

interface Size {
  readonly width: number;
  readonly height: number;
}

export interface LabelBox extends Size {
  readonly left: number;
  readonly top: number;
}

export interface DrawnCurve {
  /** The corners of the line, in pixels. A point that is not finite is a gap. */
  readonly points: readonly PixelPoint[];
  /** Curves of one colour belong together, such as a measured curve and its published one. */
  readonly colour: string;
  /** The size of the curve's label, or null if it has none. */
  readonly label: Size | null;
}

/** The distance in pixels between the samples of a curve. */
const STEP_PX = 3;
/** The positions at which to try a label, as fractions of the curve's length. The earlier of two equals wins. */
const PLACES = [1, 0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2, 0.9, 0.1, 0.55, 0.45, 0.35, 0.25, 0.15];
const GAP_PX = 7;
/** A curve of another colour must be at least this far from a label. */
const CLEARANCE_MIN_PX = 2.5 * GAP_PX;
/** More clearance than this does not make a label any clearer. */
const CLEARANCE_ENOUGH_PX = 6 * GAP_PX;

function sampleCurve(points: readonly PixelPoint[]): PixelPoint[] {
  const samples: PixelPoint[] = [];
  for (const [at, point] of points.entries()) {
    if (!Number.isFinite(point.x + point.y)) continue;
    const next = points[at + 1] ?? point;
    const [dx, dy] = [next.x - point.x || 0, next.y - point.y || 0];
    const steps = Math.min(1_000, Math.ceil(Math.hypot(dx, dy) / STEP_PX)) || 1;
    for (let step = 0; step < steps; step++) {
      const sample = { x: point.x + (dx * step) / steps, y: point.y + (dy * step) / steps };
      const last = samples.at(-1);
      if (!last || Math.hypot(sample.x - last.x, sample.y - last.y) >= STEP_PX / 2) samples.push(sample);
    }
  }
  return samples;
}

function measureDistance({ left, top, width, height }: LabelBox, samples: readonly PixelPoint[]): number {
  let least = Infinity;
  for (const { x, y } of samples) {
    const [dx, dy] = [Math.max(left - x, 0, x - left - width), Math.max(top - y, 0, y - top - height)];
    least = Math.min(least, dx * dx + dy * dy);
  }
  return Math.sqrt(least);
}

function overlaps(one: LabelBox, other: LabelBox): boolean {
  return (
    one.left < other.left + other.width &&
    other.left < one.left + one.width &&
    one.top < other.top + other.height &&
    other.top < one.top + one.height
  );
}

function contains(plot: LabelBox, { left, top, width, height }: LabelBox): boolean {
  return (
    left >= plot.left &&
    top >= plot.top &&
    left + width <= plot.left + plot.width &&
    top + height <= plot.top + plot.height
  );
}

function listPositions(samples: readonly PixelPoint[], size: Size): LabelBox[] {
  return PLACES.flatMap((place) => {
    const point = samples[Math.round(place * (samples.length - 1))];
    if (point === undefined) return [];
    const [before, after] = [point.x - size.width - GAP_PX, point.x + GAP_PX];
    return [
      { left: after, top: point.y - size.height / 2 },
      { left: before, top: point.y - size.height - GAP_PX / 2 },
      { left: after, top: point.y + GAP_PX / 2 },
      { left: before, top: point.y + GAP_PX },
    ].map((corner) => ({ ...corner, ...size }));
  });
}

/** Above or below a point and to one side of it, nearest first, and moved sideways into the plot. */
function listCorners({ x, y }: PixelPoint, size: Size, plot: LabelBox): LabelBox[] {
  return [GAP_PX, 2.5 * GAP_PX].flatMap((gap) => {
    const [above, below] = [y - size.height - gap / 2, y + gap / 2];
    const before = Math.max(x - size.width - gap, plot.left + 1);
    const after = Math.min(x + gap, plot.left + plot.width - size.width - 1);
    return [
      { left: before, top: above },
      { left: after, top: below },
      { left: after, top: above },
      { left: before, top: below },
    ].map((corner) => ({ ...corner, ...size }));
  });
}

/**
 * Returns the position of each point's label, or null if it has none. A label is inside the plot, covers no line or
 * other label, and is clearly closer to its own point than to any other.
 */
export function placePointLabels(
  points: readonly (PixelPoint & { readonly label: Size })[],
  lines: readonly (readonly PixelPoint[])[],
  plot: LabelBox,
): (LabelBox | null)[] {
  const samples = lines.flatMap(sampleCurve);
  const placed: (LabelBox | null)[] = [];
  for (const point of points) {
    const others = points.filter((other) => other !== point);
    const isClear = (box: LabelBox): boolean =>
      contains(plot, box) &&
      placed.every((other) => other === null || !overlaps(box, other)) &&
      measureDistance(box, samples) >= STEP_PX &&
      measureDistance(box, others) >= measureDistance(box, [point]) + 1.5 * GAP_PX;
    placed.push(listCorners(point, point.label, plot).find(isClear) ?? null);
  }
  return placed;
}

/**
 * Returns the position of each curve's label, or null if it has none. A label is inside the plot, covers no
 * curve or other label, and is much closer to its own curve than to any curve of another colour.
 */
export function placeCurveLabels(curves: readonly DrawnCurve[], plot: LabelBox): (LabelBox | null)[] {
  const sampled = curves.map((curve) => ({ ...curve, samples: sampleCurve(curve.points) }));
  const placed: (LabelBox | null)[] = [];
  for (const { samples, colour, label } of sampled) {
    const own = sampled.flatMap((other) => (other.colour === colour ? other.samples : []));
    const others = sampled.flatMap((other) => (other.colour === colour ? [] : other.samples));
    let best: LabelBox | null = null;
    let bestClearance = CLEARANCE_MIN_PX;
    for (const box of label === null ? [] : listPositions(samples, label)) {
      if (!contains(plot, box) || placed.some((other) => other !== null && overlaps(box, other))) continue;
      if (measureDistance(box, own) < STEP_PX) continue;
      const clearance = measureDistance(box, others);
      if (clearance > bestClearance) [best, bestClearance] = [box, clearance];
      if (clearance >= CLEARANCE_ENOUGH_PX) break;
    }
    placed.push(best);
  }
  return placed;
}
