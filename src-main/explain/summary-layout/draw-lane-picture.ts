/** Draws the picture of a summary as SVG shapes, for the window and the HTML report. */
import type { LaneSegment, TraceInfo } from '../../api/index.ts';
import type { Palette } from '../drawing/palette.ts';
import { formatRunTime, getDefaultTimeScale } from '../drawing/ruler.ts';
import { estimateTextWidth } from '../drawing/svg-image.ts';
import { BOLD, CENTRED, label, MONO, shape, verticalLine, type SvgShape } from '../drawing/svg-shapes.ts';
import { chooseTicks } from '../drawing/ticks.ts';
import { getLaneSegmentStyle } from '../timeline/segments.ts';
import type { LaneMark, LanePicture, Span } from './lane-picture.ts';
import { fitName } from '../wording/member-names.ts';

interface LaneDrawing {
  readonly widthPx: number;
  readonly heightPx: number;
  readonly shapes: readonly SvgShape[];
  /** The alt text. */
  readonly text: string;
}

/** The horizontal position of a span. */
interface Extent {
  readonly x: number;
  readonly width: number;
}

const NUMBERS_PX = 20;
const LANE_PX = 40;
const BAND_PX = 20;
const RULER_PX = 22;
/** Shorter spans are widened to this, so that an outage of seconds can be seen in a run of days. */
const WIDTH_PX_MIN = 3;
/** More narrow outages than this are thin lines, so that they do not look like one long outage. */
const WIDE_LINES_MAX = 20;
/** The share of the width that the names may take. */
const NAMES_SHARE_MAX = 0.42;
/** Marks that are closer than this share one label. */
const MARK_GAP_PX = 90;
/** The room for the band of a leader that was elected just before the end. */
const LATE_LEADER_PX = 56;

const measure = (text: string): number => estimateTextWidth(text, '12px');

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
  const { range, nodes, incidents, outages } = picture;
  if (picture.segments.length + incidents.length === 0) return null;
  const names = nodes.map((node) =>
    fitName(node, nodes, (text) => measure(text) <= widthPx * NAMES_SHARE_MAX),
  );
  const left = Math.max(0, ...names.map(measure)) + 16;
  const late = findLateLeader(picture, info, widthPx - left);
  const right = widthPx - (late ? LATE_LEADER_PX : 0);
  const toX = (ns: number): number =>
    left + Math.min(Math.max((ns - range.fromNs) / (range.toNs - range.fromNs), 0), 1) * (right - left);
  const place = (span: Span): Extent => {
    const { fromNs, toNs } = span;
    const width = Math.max((span === late ? widthPx : toX(toNs ?? range.toNs)) - toX(fromNs), WIDTH_PX_MIN);
    return { x: round(Math.min(toX(fromNs), widthPx - width)), width: round(width) };
  };
  const top = incidents.length > 0 ? NUMBERS_PX : 0;
  const bottom = top + Math.max(nodes.length, 0.5) * LANE_PX;
  const shaded = outages.map(place);
  const lanes = nodes.flatMap((node, at) => {
    const y = top + at * LANE_PX + 4 + BAND_PX / 2;
    const marks = picture.marks.filter((mark) => mark.node === node);
    const segments = picture.segments.filter((one) => one.node === node);
    return [
      label(names[at] ?? '', 0, y + 4, 't1', BOLD),
      ...drawSegments(segments, place, y, palette),
      ...fadeIdleLeader(segments, shaded, place, y),
      ...drawMarks(marks, place, y + BAND_PX / 2 + 3, left, widthPx),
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
      ...lanes,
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
      ...drawNumbers(incidents, place, widthPx),
      ...ticks.flatMap(({ atNs, label: text }) => {
        const x = round(toX(atNs));
        const fits = x + 4 + estimateTextWidth(text, '12px monospace') <= widthPx;
        return fits
          ? [verticalLine(x, bottom + 2, bottom + 16, 'line'), label(text, x + 4, bottom + 15, 't3', MONO)]
          : [];
      }),
    ],
    text: `One lane per member${info.coverage.times === 'none' ? '' : ` from ${time(range.fromNs)} to ${time(range.toNs)}`}, which shows when it led and when it was down. The time in which no working leader is seen is shaded, and the incidents are numbered as in their list.`,
  };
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
  if (range.toNs < info.durationNs || recoveredNs < sinceNs || recoveredNs > range.toNs) return undefined;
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

function drawSegments(
  segments: readonly LaneSegment[],
  place: (span: Span) => Extent,
  y: number,
  palette: Palette,
): SvgShape[] {
  const ofStyle = (...styles: string[]): (Extent & { segment: LaneSegment })[] =>
    dropHidden(
      segments
        .filter((one) => styles.includes(getLaneSegmentStyle(one)))
        .map((segment) => ({ ...place(segment), segment })),
    );
  const write = (text: string, { x, width }: Extent, colour: string, more = {}): SvgShape[] =>
    measure(text) + 10 <= width ? [label(text, x + 7, y + 4, colour, more)] : [];
  const box = ({ x, width }: Extent, height: number): Record<string, number> => ({
    x,
    width,
    y: y - height / 2,
    height,
  });
  return [
    ...ofStyle('follower', 'learner', 'proposer', 'candidate', 'pre-candidate').map((extent) =>
      shape('rect', { ...box(extent, 3), fill: 'var(--line)' }),
    ),
    ...ofStyle('leader').flatMap((extent) => {
      const { fill, ink } = palette.term(extent.segment.term).solid;
      return [
        shape('rect', { ...box(extent, BAND_PX), rx: extent.width > 8 ? 3 : 0, fill }),
        ...write(palette.words.roles.leader, extent, 'on-term', { ...BOLD, fill: ink }),
      ];
    }),
    ...ofStyle('dead', 'paused').flatMap((extent) => [
      shape('rect', {
        ...box(extent, BAND_PX - 4),
        fill: 'none',
        stroke: 'var(--down)',
        'stroke-dasharray': '3 2',
      }),
      ...write(extent.segment.status === 'paused' ? palette.words.paused : 'down', extent, 't2'),
    ]),
  ];
}

/** Fades a leader's band during an outage, in which the node kept its role but did not work as a leader. */
function fadeIdleLeader(
  segments: readonly LaneSegment[],
  outages: readonly Extent[],
  place: (span: Span) => Extent,
  y: number,
): SvgShape[] {
  const wide = outages.filter(({ width }) => width > WIDTH_PX_MIN);
  const bands = dropHidden(segments.filter((one) => getLaneSegmentStyle(one) === 'leader').map(place));
  return bands.flatMap((band) =>
    wide.flatMap((outage) => {
      const x = Math.max(band.x, outage.x);
      const width = round(Math.min(band.x + band.width, outage.x + outage.width) - x);
      const box = { x, width, y: y - BAND_PX / 2, height: BAND_PX };
      return width > WIDTH_PX_MIN ? [shape('rect', { ...box, fill: 'var(--s1)', opacity: 0.6 })] : [];
    }),
  );
}

/** Draws the marks of one lane, and labels each group of them on a side that has room. */
function drawMarks(
  marks: readonly LaneMark[],
  place: (span: Span) => Extent,
  y: number,
  left: number,
  right: number,
): SvgShape[] {
  const placed = marks.map((mark) => ({ ...place(mark), text: mark.text }));
  const groups: { from: number; to: number; texts: Set<string> }[] = [];
  for (const { x, width, text } of placed) {
    const last = groups.at(-1);
    if (last === undefined || x - last.to > MARK_GAP_PX)
      groups.push({ from: x, to: x + width, texts: new Set([text]) });
    else [last.to, last.texts] = [Math.max(last.to, x + width), last.texts.add(text)];
  }
  let free = left;
  const labels = groups.flatMap(({ from, to, texts }, at) => {
    const text = [...[...texts].slice(0, 2), ...(texts.size > 2 ? ['…'] : [])].join(', ');
    const room = measure(text) + 10;
    const fitsLeft = from - room >= free;
    const fitsRight = !fitsLeft && to + room <= (groups[at + 1]?.from ?? right);
    free = fitsRight ? to + room : to;
    if (fitsLeft) return label(text, from - 6, y + 9, 'fault', { 'text-anchor': 'end' });
    return fitsRight ? label(text, to + 6, y + 9, 'fault') : [];
  });
  return [
    ...dropHidden(placed).map(({ x, width }) =>
      shape('rect', { x, width, y: y + 2, height: 6, fill: 'var(--fault)' }),
    ),
    ...labels,
  ];
}

/** Draws a bar over each incident, and its number at the start, unless that would cover an earlier number. */
function drawNumbers(
  incidents: LanePicture['incidents'],
  place: (span: Span) => Extent,
  right: number,
): SvgShape[] {
  const taken: { centre: number; half: number }[] = [];
  return incidents.flatMap((incident) => {
    const { x, width } = place(incident);
    const bar = shape('rect', { x, width, y: NUMBERS_PX - 3, height: 3, fill: 'var(--fault)' });
    const text = String(incident.number);
    const half = measure(text) / 2 + 3;
    const centre = round(Math.min(x + Math.min(width / 2, half), right - half));
    if (taken.some((other) => Math.abs(other.centre - centre) < other.half + half)) return [bar];
    taken.push({ centre, half });
    return [bar, label(text, centre, NUMBERS_PX - 7, 'fault', { ...BOLD, ...CENTRED })];
  });
}

/** Keeps one of the extents that cover the same pixels. */
function dropHidden<T extends Extent>(extents: readonly T[]): T[] {
  return [...new Map(extents.map((one) => [`${Math.round(one.x)} ${Math.round(one.width)}`, one])).values()];
}

function round(px: number): number {
  return Math.round(px * 10) / 10;
}
