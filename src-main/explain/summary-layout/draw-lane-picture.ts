/** Draws the picture of a summary as SVG shapes, for the window and the HTML report. */
import { getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';
import type { Palette } from '../drawing/palette.ts';
import { formatRunTime, getDefaultTimeScale } from '../drawing/ruler.ts';
import { estimateTextWidth } from '../drawing/svg-image.ts';
import { BOLD, label, MONO, shape, verticalLine, type SvgShape } from '../drawing/svg-shapes.ts';
import { chooseTicks } from '../drawing/ticks.ts';
import { getLaneSegmentStyle } from '../timeline/segments.ts';
import { drawLane, dropHidden, measure, WIDTH_PX_MIN, type Extent } from './draw-lane.ts';
import type { LanePicture, Span } from './lane-picture.ts';
import { drawWritesCurve, WRITES_CURVE_PX } from './writes-curve.ts';
import { fitName } from '../wording/member-names.ts';

interface LaneDrawing {
  readonly widthPx: number;
  readonly heightPx: number;
  readonly shapes: readonly SvgShape[];
  /** The alt text. */
  readonly text: string;
}

const EFFECTS_PX = 6;
const LANE_PX = 27;
const RULER_PX = 22;
/** More narrow outages than this are thin lines, so that they do not look like one long outage. */
const WIDE_LINES_MAX = 20;
/** The share of the width that the names may take. */
const NAMES_SHARE_MAX = 0.42;
/** The room for the band of a leader that was elected just before the end. */
const LATE_LEADER_PX = 56;
/** The name of the lane for faults on links that single out no member. */
const LINKS_LANE = 'links';

/**
 * Returns null if there is nothing to draw, as for a client history without faults.
 * @param highlights Times to point out, such as those of a scenario's step.
 */
export function drawLanePicture(
  picture: LanePicture,
  info: TraceInfo,
  palette: Palette,
  widthPx: number,
  highlights: readonly Span[] = [],
): LaneDrawing | null {
  const { range, nodes, effects, outages, writes } = picture;
  if (isPictureEmpty(picture)) return null;
  const lanes = [...nodes, ...(picture.marks.some(({ node }) => node === null) ? [null] : [])];
  const names = lanes.map((node) =>
    node === null ? LINKS_LANE : fitName(node, nodes, (text) => measure(text) <= widthPx * NAMES_SHARE_MAX),
  );
  const left =
    Math.max(estimateTextWidth(writes?.maxText ?? '', '12px monospace'), ...names.map(measure)) + 16;
  const late = findLateLeader(picture, info, widthPx - left);
  const right = widthPx - (late ? LATE_LEADER_PX : 0);
  const toX = (ns: number): number =>
    left + Math.min(Math.max((ns - range.fromNs) / (range.toNs - range.fromNs), 0), 1) * (right - left);
  const place = (span: Span): Extent => {
    const { fromNs, toNs } = span;
    const width = Math.max((span === late ? widthPx : toX(toNs ?? range.toNs)) - toX(fromNs), WIDTH_PX_MIN);
    return { x: round(Math.min(toX(fromNs), widthPx - width)), width: round(width) };
  };
  const top = (writes ? WRITES_CURVE_PX : 0) + EFFECTS_PX;
  const bottom = top + Math.max(lanes.length, 0.5) * LANE_PX;
  const shaded = outages.map(place);
  const drawnLanes = lanes.flatMap((node, at) => {
    const y = top + (at + 0.5) * LANE_PX;
    const marks = picture.marks.filter((mark) => mark.node === node);
    const segments = picture.segments.filter((one) => one.node === node);
    return [
      node === null ? label(LINKS_LANE, 0, y + 4, 't2') : label(names[at] ?? '', 0, y + 4, 't1', BOLD),
      ...drawLane({ segments, marks }, { place, y, left, right: widthPx, outages: shaded, palette }),
    ];
  });
  const ticks =
    info.coverage.times === 'none' ? [] : chooseTicks(range, (right - left) * 0.7, getDefaultTimeScale(info));
  const time = (atNs: number): string => formatRunTime(info, atNs);
  return {
    widthPx,
    heightPx: bottom + RULER_PX,
    shapes: [
      ...drawOutages(shaded, top, bottom),
      ...(writes ? drawWritesCurve(writes, toX) : []),
      ...drawnLanes,
      ...dropHidden(highlights.map(place)).map(({ x, width }) =>
        shape('rect', {
          x: x + 1,
          y: top,
          width: width - 2,
          height: bottom - top,
          fill: 'var(--accent)',
          'fill-opacity': 0.12,
          stroke: 'var(--accent)',
          'stroke-width': 1.5,
          'data-highlight': '',
        }),
      ),
      ...dropHidden(effects.map(place)).map((extent) =>
        shape('rect', { ...extent, y: top - 3, height: 3, fill: 'var(--fault)', 'data-effect': '' }),
      ),
      ...ticks.flatMap(({ atNs, label: text }) => {
        const x = round(toX(atNs));
        const fits = x + 4 + estimateTextWidth(text, '12px monospace') <= widthPx;
        return fits
          ? [verticalLine(x, bottom + 2, bottom + 16, 'line'), label(text, x + 4, bottom + 15, 't3', MONO)]
          : [];
      }),
    ],
    text: `One lane per node${info.coverage.times === 'none' ? '' : ` from ${time(range.fromNs)} to ${time(range.toNs)}`}, which shows when it led, when it was down, and its faults. The time in which no working leader is seen is shaded.${writes ? ` Above the lanes: ${writes.title}, up to ${writes.maxText}.` : ''}`,
  };
}

export function isPictureEmpty({ segments, marks, effects, outages }: LanePicture): boolean {
  return segments.length + marks.length + effects.length + outages.length === 0;
}

/**
 * Returns the leader that ended the last outage too late for its band to be seen. Logs often end with that election,
 * and the cluster would look as if it had not recovered.
 */
function findLateLeader(
  { range, segments, outages }: LanePicture,
  info: TraceInfo,
  plotPx: number,
): LaneSegment | undefined {
  const sinceNs = range.toNs - ((range.toNs - range.fromNs) * LATE_LEADER_PX) / plotPx;
  const recoveredNs = Math.max(...outages.map(({ toNs }) => toNs ?? Infinity));
  if (range.toNs < getMeasuredEndNs(info) || recoveredNs < sinceNs || recoveredNs > range.toNs)
    return undefined;
  return segments.find(
    (segment) =>
      getLaneSegmentStyle(segment) === 'leader' &&
      segment.fromNs >= sinceNs &&
      !segments.some(({ node, fromNs }) => node === segment.node && fromNs > segment.fromNs),
  );
}

/** A narrow outage is a strong line, because a pale shade could not be seen. */
function drawOutages(extents: readonly Extent[], top: number, bottom: number): SvgShape[] {
  const isNarrow = ({ width }: Extent): boolean => width <= WIDTH_PX_MIN;
  const isCrowded = extents.filter(isNarrow).length > WIDE_LINES_MAX;
  return dropHidden(extents).map((extent) =>
    shape('rect', {
      x: extent.x,
      y: top,
      height: bottom - top,
      fill: 'var(--fault)',
      width: isNarrow(extent) && isCrowded ? 1 : extent.width,
      opacity: isNarrow(extent) ? 0.7 : extent.width < 4 * WIDTH_PX_MIN ? 0.35 : 0.15,
    }),
  );
}

function round(px: number): number {
  return Math.round(px * 10) / 10;
}
