/**
 * Decides which time ranges a timeline loads and caches. Each range is three times as wide as the view, so
 * that there is data to show immediately when the user pans. Ranges are cached per zoom level, so that
 * returning to an earlier zoom level is instant.
 */
import { TICK_INTERVALS_NS } from '../drawing/ticks.ts';
import type { Viewport } from '../drawing/viewport.ts';
import { getViewportDurationNs } from '../drawing/viewport.ts';

/** The time range and resolution of one load. */
export interface LoadedRange {
  /**
   * The loaded time range: three times as wide as the view, clipped to the recording and aligned to time
   * buckets.
   */
  readonly window: Viewport;
  /**
   * The duration of one time bucket, which is drawn as one column. It is a round number, so that bucket
   * boundaries stay fixed while the view moves.
   */
  readonly columnNs: number;
  /** The end of the recording at the time of the load. */
  readonly edgeNs: number;
}

/**
 * The minimum width of a time bucket, in pixels. A bucket can be up to 2.5 times as wide, because its
 * duration is rounded up.
 */
const COLUMN_PX_MIN = 1.5;
const COLUMNS_MAX = 1_990;
/**
 * The minimum margin of loaded data on each side of the view, as a fraction of the view's width. More data is
 * loaded when panning leaves a smaller margin.
 */
const MARGIN = 0.35;

/** Returns the duration of one time bucket at the current zoom level, rounded up to a round number. */
export function getBucketDurationNs(view: Viewport, plotPx: number): number {
  const span = getViewportDurationNs(view);
  const least = Math.max((span / Math.max(plotPx, 1)) * COLUMN_PX_MIN, (span * 3.1) / COLUMNS_MAX, 1);
  return TICK_INTERVALS_NS.find((step) => step >= least) ?? Math.ceil(least / 86_400e9) * 86_400e9;
}

/** Returns the time range to load around a view, aligned to time buckets and clipped to the recording. */
export function getTimeRangeToLoad(
  view: Viewport,
  columnNs: number,
  edgeNs: number,
): { fromNs: number; toNs: number; buckets: number } {
  const span = getViewportDurationNs(view);
  const edge = Math.max(Math.ceil(edgeNs) + 1, 2);
  const fromNs = Math.floor(Math.max(Math.min(view.fromNs, edge) - span, 0) / columnNs) * columnNs;
  const wanted = Math.max(Math.min(view.toNs + span, edge), fromNs + 1);
  const buckets = Math.min(Math.max(Math.ceil((wanted - fromNs) / columnNs), 1), 2_000);
  return { fromNs, toNs: fromNs + buckets * columnNs, buckets };
}

/** Returns true if the loaded range contains the entire recorded part of the view. */
function containsVisibleRange(loaded: LoadedRange, view: Viewport, edgeNs: number): boolean {
  const toNs = Math.min(view.toNs, edgeNs);
  if (Math.max(view.fromNs, 0) < loaded.window.fromNs) return false;
  return toNs <= loaded.window.toNs && toNs <= Math.max(loaded.edgeNs, loaded.window.fromNs);
}

/** Returns true if the loaded range covers the view and has the right resolution for it. */
export function isLoadedAtCurrentZoom(
  loaded: LoadedRange,
  view: Viewport,
  plotPx: number,
  edgeNs: number,
): boolean {
  return loaded.columnNs === getBucketDurationNs(view, plotPx) && containsVisibleRange(loaded, view, edgeNs);
}

/** Returns true if a new load is needed, because the loaded range does not fit the view or soon will not. */
export function needsReload(
  loaded: LoadedRange | null,
  view: Viewport,
  plotPx: number,
  edgeNs: number,
): boolean {
  if (!loaded || !isLoadedAtCurrentZoom(loaded, view, plotPx, edgeNs)) return true;
  const margin = getViewportDurationNs(view) * MARGIN;
  const wider = { fromNs: Math.max(view.fromNs - margin, 0), toNs: view.toNs + margin };
  return !containsVisibleRange(loaded, wider, edgeNs) && edgeNs <= loaded.edgeNs;
}

/** Scores how well a loaded range can be used to draw a view. Higher is better. */
function fitness(loaded: LoadedRange, view: Viewport, plotPx: number, edgeNs: number): number {
  const zoom = Math.abs(Math.log(loaded.columnNs / getBucketDurationNs(view, plotPx)));
  const fromNs = Math.max(view.fromNs, loaded.window.fromNs);
  const toNs = Math.min(view.toNs, loaded.window.toNs);
  const share = Math.max(toNs - fromNs, 0) / getViewportDurationNs(view);
  return (containsVisibleRange(loaded, view, edgeNs) ? 1 : share * 0.8) - zoom * 0.1;
}

/** Returns the cached entry that best fits the view, or null if the cache is empty. */
export function findBestCachedRange<T extends { readonly loaded: LoadedRange }>(
  held: readonly T[],
  view: Viewport,
  plotPx: number,
  edgeNs: number,
): T | null {
  let best: T | null = null;
  let bestFitness = -Infinity;
  for (const one of held) {
    const fits = fitness(one.loaded, view, plotPx, edgeNs);
    if (fits > bestFitness) [best, bestFitness] = [one, fits];
  }
  return best;
}

/** Returns the maximum number of arrows that remain distinguishable in a plot of this width. */
export function getMaxMessageArrows(plotPx: number): number {
  return Math.min(Math.max(Math.round(plotPx * 0.4), 200), 1_200);
}
