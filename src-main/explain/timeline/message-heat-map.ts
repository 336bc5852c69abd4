/**
 * Shows messages as a heat map when there are too many to draw as arrows. The heat map fills the gaps between
 * the nodes' rows. Its opacity reflects how many messages crossed each gap at that time.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { QueryResult } from '../../trace/model/queries/queries.ts';
import type { MessageClass } from '../../trace/model/queries/timeline-rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import { GREY, parseColour } from '../drawing/colour.ts';
import type { Palette } from '../drawing/palette.ts';
import type { TimelineLayout } from './layout.ts';
import { getClearedSharedPixelBuffer } from './pixel-rows.ts';

/** The cells that share a message class and an intensity, and are drawn in the same colour. */
interface HeatMapGroup {
  readonly class: MessageClass | 'lost';
  /** The intensity, from 1 to `LEVELS`. */
  readonly level: number;
  /**
   * Parallel arrays that give the position of each heat map cell: its time bucket (`columns`), and the index
   * of the node row above it (`gaps`).
   */
  readonly columns: Uint16Array;
  readonly gaps: Uint8Array;
}

export interface MessageHeatMap {
  readonly fromNs: number;
  readonly columnNs: number;
  readonly groups: readonly HeatMapGroup[];
}

const LEVELS = 5;
/** The opacity of each level. Routine traffic stays pale, so that roles, faults and elections stand out. */
const ALPHA: Readonly<Record<'routine' | 'elections', readonly number[]>> = {
  routine: [0, 0.07, 0.085, 0.1, 0.12, 0.15],
  elections: [0, 0.14, 0.22, 0.32, 0.44, 0.6],
};
const CLASSES: readonly MessageClass[] = ['heartbeats', 'entries', 'elections'];

/**
 * Counts the messages that crossed each gap between two nodes' rows, per time bucket. A message crosses every
 * gap between its sender's row and its receiver's row.
 */
export function buildMessageHeatMap(
  answer: Pick<QueryResult<'traffic'>, 'haze'>,
  nodes: readonly NodeId[],
  window: { fromNs: number; toNs: number; buckets: number },
): MessageHeatMap {
  const { buckets } = window;
  const gaps = Math.max(nodes.length - 1, 0);
  const groups: HeatMapGroup[] = [];
  const place = new Map(nodes.map((node, at) => [node, at]));
  const lost = new Float64Array(buckets * gaps);
  for (const of of CLASSES) {
    const weight = new Float64Array(buckets * gaps);
    for (const link of answer.haze) {
      const [a, b] = [place.get(link.from), place.get(link.to)];
      if (link.class !== of || a === undefined || b === undefined) continue;
      let bucket = 0;
      for (const count of link.counts) {
        for (let gap = Math.min(a, b); count > 0 && gap < Math.max(a, b); gap++)
          add(weight, bucket * gaps + gap, count);
        bucket += count < 0 ? -count : 1;
      }
      // A lost message is marked in the gap next to its receiver's row.
      const beside = Math.min(a < b ? b - 1 : b, gaps - 1);
      for (const at of link.lost) add(lost, at * gaps + beside, 1);
    }
    groups.push(...grouped(of, weight, gaps));
  }
  groups.push(...grouped('lost', lost, gaps));
  return { fromNs: window.fromNs, columnNs: (window.toNs - window.fromNs) / buckets, groups };
}

function add(weights: Float64Array, at: number, count: number): void {
  weights[at] = (weights[at] ?? 0) + count;
}

/**
 * Groups cells by intensity. The scale is logarithmic, because a burst of traffic has about a thousand times
 * as many messages as heartbeats alone.
 */
function grouped(of: HeatMapGroup['class'], weight: Float64Array, gaps: number): HeatMapGroup[] {
  let most = 0;
  for (const value of weight) most = Math.max(most, value);
  if (most === 0) return [];
  const columns: number[][] = Array.from({ length: LEVELS + 1 }, () => []);
  const rows: number[][] = Array.from({ length: LEVELS + 1 }, () => []);
  for (const [at, value] of weight.entries()) {
    if (value === 0) continue;
    const level = Math.max(1, Math.ceil((LEVELS * Math.log1p(value)) / Math.log1p(most)));
    columns[level]?.push(Math.floor(at / gaps));
    rows[level]?.push(at % gaps);
  }
  return columns.flatMap((cells, level) =>
    cells.length === 0
      ? []
      : [{ class: of, level, columns: Uint16Array.from(cells), gaps: Uint8Array.from(rows[level] ?? []) }],
  );
}

/** Draws the heat map and returns the number of cells drawn. */
export function drawMessageHeatMap(
  context: CanvasRenderingContext2D,
  haze: MessageHeatMap,
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const ratio = context.getTransform().a;
  const gaps = layout.lanes.length - 1;
  if (gaps < 1) return 0;
  // Use two rows of pixels for each gap between lanes: the first `gaps` rows show traffic, and the rest show
  // lost messages.
  const rows = getClearedSharedPixelBuffer(Math.ceil(layout.plotPx * ratio), 2 * gaps);
  const originPx = axis.x(haze.fromNs) * ratio;
  const columnPx = axis.x(haze.fromNs + haze.columnNs) * ratio - originPx;
  const endPx = layout.plotPx * ratio;
  let drawn = 0;
  for (const { class: of, level, columns, gaps: below } of haze.groups) {
    const colour = parseColour(colourOf(of, palette)) ?? GREY;
    const isLost = of === 'lost';
    const alpha = isLost ? 0.9 : (ALPHA[of === 'elections' ? of : 'routine'][level] ?? 1);
    const leastPx = isLost ? Math.round(2 * ratio) : 1;
    for (let cell = 0; cell < columns.length; cell++) {
      const left = originPx + (columns[cell] ?? 0) * columnPx;
      if (left + columnPx < 0) continue;
      if (left > endPx) break;
      const x = Math.round(left);
      const width = Math.max(Math.round(left + columnPx) - x, leastPx);
      rows.blend((below[cell] ?? 0) + (isLost ? gaps : 0), x, x + width, colour, alpha);
      drawn++;
    }
  }
  if (drawn === 0) return 0;
  for (const [gap, lane] of layout.lanes.slice(0, -1).entries()) {
    const next = layout.lanes[gap + 1] ?? lane;
    const top = Math.round(lane.centerPx + lane.followerPx / 2);
    const bottom = Math.round(next.centerPx - next.followerPx / 2);
    rows.draw(context, gap, ratio, top, bottom - top);
    rows.draw(context, gaps + gap, ratio, bottom - 5, 4);
  }
  return drawn;
}

function colourOf(of: HeatMapGroup['class'], palette: Palette): string {
  switch (of) {
    case 'elections':
      return palette.candidate;
    case 'entries':
      return palette.follower;
    case 'heartbeats':
      return palette.t3;
    case 'lost':
      return palette.fault;
  }
}
