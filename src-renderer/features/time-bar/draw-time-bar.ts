/** Draws the time bar without its handle and marks. All sizes are in logical pixels. */
import type { Effect } from '../../../src-main/api/index.ts';
import type { Palette } from '../../../src-main/explain/drawing/palette.ts';
import type { Tick } from '../../../src-main/explain/drawing/ticks.ts';
import { findBandPeriod, type BandPeriod } from './band.ts';
import type { ThroughputPoint } from './throughput.ts';
import { getMarkKind } from './marks.ts';

interface TimeBarDrawing {
  readonly endNs: number;
  readonly band: readonly BandPeriod[];
  /** The period whose name the handle would hide. See {@link findCoveredPeriod}. */
  readonly covered?: BandPeriod | undefined;
  readonly effects: readonly Effect[];
  readonly throughput: readonly ThroughputPoint[];
  readonly ticks: readonly Tick[];
  readonly palette: Palette;
}

const LINE_TOP_PX = 9;
const LINE_BOTTOM_PX = 22;
export const BAND_TOP_PX = 26;
const BAND_BOTTOM_PX = 42;
const BAND_PX = BAND_BOTTOM_PX - BAND_TOP_PX;
const LABELS_PX = 54;
/** Shorter outages are widened to this, so that one of milliseconds can be seen in a run of hours. */
const OUTAGE_PX_MIN = 2;
/** The last leader is at least this wide, so that a run that ends with an election does not end in red. */
const LAST_LEADER_PX_MIN = 6;
const NAME_INSET_PX = 10;
/** While the handle is this close to the start of a period, the leader's name moves right by as much. */
const COVERED_PX = 36;

/** The result changes rarely, so that the bar is not drawn again for each move of the cursor. */
export function findCoveredPeriod(
  band: readonly BandPeriod[],
  cursorNs: number,
  pxPerNs: number,
): BandPeriod | undefined {
  const period = findBandPeriod(band, cursorNs);
  return period && (cursorNs - period.fromNs) * pxPerNs < COVERED_PX ? period : undefined;
}

export function drawTimeBar(
  context: CanvasRenderingContext2D,
  widthPx: number,
  drawing: TimeBarDrawing,
): void {
  const { endNs, palette } = drawing;
  const toX = (ns: number): number => Math.min(ns / endNs, 1) * widthPx;
  context.textBaseline = 'middle';
  drawThroughput(context, toX, drawing);
  context.save();
  context.beginPath();
  context.roundRect(0, BAND_TOP_PX, widthPx, BAND_PX, 3);
  context.clip();
  context.fillStyle = palette.s3;
  context.fillRect(0, BAND_TOP_PX, widthPx, BAND_PX);
  drawLeaders(context, toX, drawing);
  drawOutages(context, toX, drawing);
  const last = drawing.band.at(-1);
  if (last?.kind === 'leader' && toX(last.fromNs) > widthPx - LAST_LEADER_PX_MIN) {
    context.fillStyle = palette.term(last.term).solid.fill;
    context.fillRect(widthPx - LAST_LEADER_PX_MIN, BAND_TOP_PX, LAST_LEADER_PX_MIN, BAND_PX);
  }
  context.restore();
  // The band shows only the times without a leader or without commits.
  for (const effect of drawing.effects) {
    const { atNs, toNs } = effect;
    context.fillStyle = getMarkKind(effect) === 'trouble' ? palette.t3 : palette.fault;
    context.fillRect(toX(atNs), BAND_TOP_PX - 2, toX(toNs ?? endNs) - toX(atNs), 1.5);
  }
  context.font = palette.mono(12);
  context.fillStyle = palette.t3;
  for (const { atNs, label } of drawing.ticks) {
    const x = Math.round(toX(atNs));
    if (x + 4 + context.measureText(label).width > widthPx) continue;
    context.fillRect(x, BAND_BOTTOM_PX + 2, 1, 4);
    context.fillText(label, x + 3, LABELS_PX);
  }
}

function drawThroughput(
  context: CanvasRenderingContext2D,
  toX: (ns: number) => number,
  { throughput, palette }: TimeBarDrawing,
): void {
  const most = Math.max(0, ...throughput.map(({ perSecond }) => perSecond ?? 0));
  if (most === 0) return;
  context.beginPath();
  for (const [at, { atNs, perSecond }] of throughput.entries()) {
    if (perSecond === null) continue;
    const y = LINE_BOTTOM_PX - (perSecond / most) * (LINE_BOTTOM_PX - LINE_TOP_PX);
    if (throughput[at - 1]?.perSecond === null) context.moveTo(toX(atNs), y);
    else context.lineTo(toX(atNs), y);
  }
  context.strokeStyle = palette.t3;
  context.globalAlpha = 0.6;
  context.stroke();
  context.globalAlpha = 1;
}

function drawLeaders(
  context: CanvasRenderingContext2D,
  toX: (ns: number) => number,
  { band, covered, palette }: TimeBarDrawing,
): void {
  context.font = palette.sans(12, 600);
  let drawnX = -1;
  /** An outage can split a term, whose leader is still named only once. */
  let named: { node: string; term: number } | undefined;
  for (const period of band) {
    const [left, right] = [toX(period.fromNs), toX(period.toNs)];
    if (period.kind !== 'leader' || right - drawnX < 1) continue;
    drawnX = right;
    const { fill, ink } = palette.term(period.term).solid;
    context.fillStyle = fill;
    context.fillRect(left, BAND_TOP_PX, Math.max(right - left, 1), BAND_PX);
    context.fillStyle = ink;
    if (period.node === named?.node && period.term === named.term) continue;
    const sparePx = right - left > 20 ? right - left - context.measureText(period.node).width - 14 : -1;
    named = sparePx >= 0 ? period : undefined;
    const x = left + NAME_INSET_PX + (period === covered && sparePx >= COVERED_PX ? COVERED_PX : 0);
    if (named) context.fillText(period.node, x, BAND_TOP_PX + BAND_PX / 2 + 0.5);
  }
}

/** A narrow outage is a strong line, because a pale shade could not be seen. Stripes mean that no leader is seen. */
function drawOutages(
  context: CanvasRenderingContext2D,
  toX: (ns: number) => number,
  { band, palette }: TimeBarDrawing,
): void {
  let drawnX = -1;
  for (const { kind, fromNs, toNs } of band) {
    const [left, right] = [toX(fromNs), toX(toNs)];
    if (kind === 'leader' || kind === 'starting' || right - drawnX < 1) continue;
    const width = Math.max(right - left, OUTAGE_PX_MIN);
    drawnX = left + width;
    context.fillStyle = palette.s1;
    context.fillRect(left, BAND_TOP_PX, width, BAND_PX);
    context.fillStyle = palette.fault;
    context.globalAlpha = width <= 2 * OUTAGE_PX_MIN ? 1 : 0.28;
    if (kind !== 'no-leader-seen') context.fillRect(left, BAND_TOP_PX, width, BAND_PX);
    else for (let x = 0; x < width; x += 5) context.fillRect(left + x, BAND_TOP_PX, 2, BAND_PX);
    context.globalAlpha = 1;
  }
}
