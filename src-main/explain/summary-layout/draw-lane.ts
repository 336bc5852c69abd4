/** Draws one lane of a summary's picture: when its member led, and the faults that lie on it. */
import type { Palette } from '../drawing/palette.ts';
import { estimateTextWidth } from '../drawing/svg-image.ts';
import { BOLD, label, shape, type SvgShape } from '../drawing/svg-shapes.ts';
import { getLaneSegmentStyle } from '../timeline/segments.ts';
import type { LanePicture, Span } from './lane-picture.ts';

/** The horizontal position of a span. */
export interface Extent {
  readonly x: number;
  readonly width: number;
}

interface LanePlace {
  readonly place: (span: Span) => Extent;
  /** The middle of the lane. */
  readonly y: number;
  readonly left: number;
  readonly right: number;
  readonly outages: readonly Extent[];
  readonly palette: Palette;
}

/** A fault, or a time in which the member was down. `isUnexplained` is set if no recorded fault took it down. */
type FaultBox = Extent & { readonly text: string; readonly isUnexplained?: boolean };

/** Shorter spans are widened to this, so that an outage of seconds can be seen in a run of days. */
export const WIDTH_PX_MIN = 3;
const BAND_PX = 20;
/** This much of a leader's band stays visible above a fault. */
const STRIP_PX = 4;
const PADDING_PX = 5;
/** Among more faults than this, a label beside a box could belong to any of them. */
const BESIDE_LABELS_MAX = 12;

export const measure = (text: string): number => estimateTextWidth(text, '12px');

export function drawLane(
  { segments, marks }: Pick<LanePicture, 'segments' | 'marks'>,
  lane: LanePlace,
): SvgShape[] {
  const { place, y, palette } = lane;
  const ofStyle = (...styles: string[]): (Extent & { segment: LanePicture['segments'][number] })[] =>
    dropHidden(
      segments
        .filter((one) => styles.includes(getLaneSegmentStyle(one)))
        .map((segment) => ({ ...place(segment), segment })),
    );
  const leaders = ofStyle('leader');
  const faults: FaultBox[] = [
    ...joinTouching(marks.map((mark) => ({ ...place(mark), text: mark.text }))),
    ...ofStyle('dead', 'paused').map(({ x, width, segment: { status, text } }) => ({
      x,
      width,
      text: text ?? (status === 'paused' ? palette.words.paused : 'down'),
      isUnexplained: text === undefined,
    })),
  ].sort((a, b) => a.x - b.x);
  const name = palette.words.roles.leader;
  return [
    ...ofStyle('follower', 'learner', 'proposer', 'candidate', 'pre-candidate').map((extent) =>
      shape('rect', { ...toBox(extent, y, 2), fill: 'var(--line)' }),
    ),
    ...leaders.flatMap((band) => {
      const { fill, ink } = palette.term(band.segment.term).solid;
      const x = findRoom(band, measure(name) + 2 * PADDING_PX, faults);
      return [
        shape('rect', { ...toBox(band, y, BAND_PX), rx: band.width > 8 ? 3 : 0, fill }),
        ...(x === undefined
          ? []
          : [label(name, x + PADDING_PX + 1, y + 4, 'on-term', { ...BOLD, fill: ink })]),
      ];
    }),
    ...fadeIdleLeader(leaders, lane),
    ...dropHidden(faults).flatMap((fault) => drawFault(fault, leaders, y)),
    ...labelFaults(faults, leaders, lane),
  ];
}

/** Joins wide boxes that follow each other and have the same text, because only the first would get a label. */
function joinTouching(boxes: readonly FaultBox[]): FaultBox[] {
  const joined: FaultBox[] = [];
  for (const box of boxes) {
    const last = joined.at(-1);
    const isNext = last?.text === box.text && Math.abs(box.x - last.x - last.width) <= 1;
    if (isNext && Math.min(last.width, box.width) > WIDTH_PX_MIN)
      joined[joined.length - 1] = { ...last, width: box.x + box.width - last.x };
    else joined.push(box);
  }
  return joined;
}

function toBox({ x, width }: Extent, y: number, height: number): Record<string, number> {
  return { x, width, y: y - height / 2, height };
}

function measureOverlap(a: Extent, b: Extent): number {
  return Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x);
}

/** Returns the first position in the band at which nothing covers the given width. `covers` are sorted by position. */
function findRoom(band: Extent, width: number, covers: readonly Extent[]): number | undefined {
  let { x } = band;
  for (const cover of covers) if (measureOverlap({ x, width }, cover) > 0) x = cover.x + cover.width;
  return x + width <= band.x + band.width ? x : undefined;
}

/** Fades a leader's band during an outage, in which the node kept its role but did not work as a leader. */
function fadeIdleLeader(bands: readonly Extent[], { outages, y }: LanePlace): SvgShape[] {
  const wide = outages.filter(({ width }) => width > WIDTH_PX_MIN);
  return bands.flatMap((band) =>
    wide.flatMap((outage) => {
      const extent = { x: Math.max(band.x, outage.x), width: Math.round(measureOverlap(band, outage)) };
      const box = { ...toBox(extent, y, BAND_PX), fill: 'var(--s1)', opacity: 0.6 };
      return extent.width > WIDTH_PX_MIN ? [shape('rect', box)] : [];
    }),
  );
}

function isOnLeader(extent: Extent, leaders: readonly Extent[]): boolean {
  return leaders.some((band) => measureOverlap(band, extent) > Math.min(WIDTH_PX_MIN, extent.width - 1));
}

/** A narrow fault is a strong line, because a pale shade could not be seen. */
function drawFault(fault: FaultBox, leaders: readonly Extent[], y: number): SvgShape[] {
  const strip = isOnLeader(fault, leaders) ? STRIP_PX : 0;
  const isNarrow = fault.width <= WIDTH_PX_MIN;
  const box = { ...toBox(fault, y + strip / 2, BAND_PX - strip), rx: isNarrow || strip > 0 ? 0 : 3 };
  if (fault.isUnexplained)
    return [shape('rect', { ...box, fill: 'none', stroke: 'var(--down)', 'stroke-dasharray': '3 2' })];
  return [
    shape('rect', { ...box, fill: 'var(--s1)' }),
    {
      ...shape('rect', {
        ...box,
        fill: 'var(--fault)',
        'fill-opacity': isNarrow ? 0.7 : 0.1,
        stroke: 'var(--fault)',
        'stroke-opacity': isNarrow ? 0 : 0.7,
        'stroke-width': 0.75,
        'data-fault': fault.text,
      }),
      title: fault.text,
    },
  ];
}

/** Writes each label inside its fault, or else beside it where the lane is free. A label without room is left out. */
function labelFaults(
  faults: readonly FaultBox[],
  leaders: readonly Extent[],
  { y, left, right }: LanePlace,
): SvgShape[] {
  let freeX = left;
  let last: FaultBox | undefined;
  return faults.flatMap((fault) => {
    const { text, isUnexplained } = fault;
    const width = measure(text) + 2 * PADDING_PX;
    const end = fault.x + fault.width;
    if (last?.text === text && fault.x < Math.max(freeX, last.x + last.width) + width) return [];
    const isFree = (x: number): boolean =>
      faults.length <= BESIDE_LABELS_MAX &&
      x >= freeX &&
      x + width <= right &&
      [...leaders, ...faults].every((other) => other === fault || measureOverlap({ x, width }, other) <= 1);
    const insideX = Math.max(fault.x, freeX);
    const isInside = insideX + width - PADDING_PX <= end;
    const x = isInside ? insideX : [end, fault.x - width].find(isFree);
    if (x === undefined) return [];
    [freeX, last] = [x + width - PADDING_PX, fault];
    const lowered = isInside && isOnLeader(fault, leaders) ? STRIP_PX / 2 : 0;
    return label(text, x + PADDING_PX, y + 4 + lowered, isUnexplained ? 't2' : 'fault');
  });
}

/** Keeps one of the extents that cover the same pixels. */
export function dropHidden<T extends Extent>(extents: readonly T[]): T[] {
  return [...new Map(extents.map((one) => [`${Math.round(one.x)} ${Math.round(one.width)}`, one])).values()];
}
