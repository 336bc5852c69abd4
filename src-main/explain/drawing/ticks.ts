/** Chooses the ticks and labels of a time axis, at scales from nanoseconds to days. */
import { getDecimalsForTimeStep } from '../wording/time.ts';
import type { TimeScale } from './ruler.ts';
import { RUN_TIME_SCALE } from './ruler.ts';
import type { Viewport } from './viewport.ts';
import { getViewportDurationNs } from './viewport.ts';

export interface Tick {
  readonly atNs: number;
  readonly label: string;
}

const SECOND = 1_000_000_000;
/**
 * Round tick intervals: 1, 2 and 5 times each power of ten up to a second, then the usual clock intervals.
 */
export const TICK_INTERVALS_NS: readonly number[] = [
  ...[1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8].flatMap((decade) => [decade, 2 * decade, 5 * decade]),
  ...[1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 14_400, 43_200, 86_400].map(
    (seconds) => seconds * SECOND,
  ),
];
/** The width of a digit in the ruler's 12 px monospaced font, and the minimum gap between two labels. */
const CHARACTER_PX = 7.3;
const LABEL_GAP_PX = 22;

/** Returns the smallest round tick interval at which the labels do not overlap. */
function chooseTickInterval(view: Viewport, widthPx: number, scale: TimeScale = RUN_TIME_SCALE): number {
  const pxPerNs = widthPx / getViewportDurationNs(view);
  for (const step of TICK_INTERVALS_NS) {
    const decimals = getDecimalsForTimeStep(step);
    const characters = Math.max(
      scale.write(Math.max(view.toNs, 0), decimals).length,
      scale.write(Math.max(view.fromNs, 0), decimals).length,
    );
    if (step * pxPerNs >= characters * CHARACTER_PX + LABEL_GAP_PX) return step;
  }
  return Math.ceil(getViewportDurationNs(view) / (86_400 * SECOND)) * 86_400 * SECOND;
}

/**
 * Returns the ticks in the visible range, in order. They are placed at times that `scale` displays as round
 * numbers, and never before the start of the run. A tick at midnight shows the date.
 */
export function chooseTicks(view: Viewport, widthPx: number, scale: TimeScale = RUN_TIME_SCALE): Tick[] {
  if (widthPx <= 0) return [];
  const step = chooseTickInterval(view, widthPx, scale);
  const decimals = getDecimalsForTimeStep(step);
  const ticks: Tick[] = [];
  const { zeroNs } = scale;
  for (let n = Math.ceil((Math.max(view.fromNs, 0) - zeroNs) / step); zeroNs + n * step < view.toNs; n++) {
    const atNs = zeroNs + n * step;
    const day = (n * step) % (86_400 * SECOND) === 0 ? scale.writeDay?.(atNs) : undefined;
    ticks.push({ atNs, label: day ?? scale.write(atNs, decimals) });
  }
  return ticks;
}

const BUCKETS_MAX = 2_000;

/**
 * Divides a time range into buckets whose width is a round number of at least `leastNs`. Bucket edges are
 * multiples of the width, so they stay fixed while the view scrolls.
 */
export function computeAlignedTimeBuckets(
  window: Viewport,
  leastNs: number,
): { fromNs: number; toNs: number; buckets: number } {
  const least = Math.max(leastNs, getViewportDurationNs(window) / (BUCKETS_MAX - 2), 1);
  const width = TICK_INTERVALS_NS.find((step) => step >= least) ?? Math.ceil(least / SECOND) * SECOND;
  const fromNs = Math.floor(window.fromNs / width) * width;
  const buckets = Math.min(Math.max(Math.ceil((window.toNs - fromNs) / width), 1), BUCKETS_MAX);
  return { fromNs, toNs: fromNs + buckets * width, buckets };
}
