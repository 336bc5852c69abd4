/**
 * The visible time range of a timeline, and conversions between time and pixels. Every way of moving the view
 * (wheel, drag, keys, following a live run) is a pure function from one viewport to the next.
 */

/**
 * A time range in nanoseconds since the start of the run. The bounds may be fractional after zooming.
 */
export interface Viewport {
  readonly fromNs: number;
  readonly toNs: number;
}

/** The shortest time range that the view can show, at maximum zoom: one microsecond. */
export const MIN_VIEWPORT_DURATION_NS = 1_000;
/**
 * The shortest duration that is displayed for a whole run, so that an almost empty run still gets a time
 * axis.
 */
const RUN_NS_MIN = 1_000_000;

export function getViewportDurationNs(view: Viewport): number {
  return view.toNs - view.fromNs;
}

export function timeToX(view: Viewport, widthPx: number, atNs: number): number {
  return ((atNs - view.fromNs) / getViewportDurationNs(view)) * widthPx;
}

export function xToTime(view: Viewport, widthPx: number, x: number): number {
  return view.fromNs + (x / widthPx) * getViewportDurationNs(view);
}

/** Returns a viewport that shows the whole run, and no time after its end. */
export function fitViewportToRun(endNs: number): Viewport {
  return { fromNs: 0, toNs: Math.max(endNs, RUN_NS_MIN) };
}

/** Moves a viewport so that it lies within the run, keeping its width if possible. */
export function clampViewport(view: Viewport, endNs: number): Viewport {
  const whole = fitViewportToRun(endNs);
  const span = Math.min(
    Math.max(getViewportDurationNs(view), MIN_VIEWPORT_DURATION_NS),
    getViewportDurationNs(whole),
  );
  const center = (view.fromNs + view.toNs) / 2;
  // If the viewport's width had to be clamped, keep its centre fixed. If it extends past either end of the
  // run, move it back inside.
  const wanted = span === getViewportDurationNs(view) ? view.fromNs : center - span / 2;
  if (wanted + span >= whole.toNs) return { fromNs: whole.toNs - span, toNs: whole.toNs };
  const fromNs = Math.max(wanted, 0);
  return { fromNs, toNs: fromNs + span };
}

/** Scales the visible range by `factor` (below 1 zooms in), keeping `atNs` at the same position on screen. */
export function zoomViewport(view: Viewport, atNs: number, factor: number, endNs: number): Viewport {
  const spanMax = getViewportDurationNs(fitViewportToRun(endNs));
  const span = Math.min(Math.max(getViewportDurationNs(view) * factor, MIN_VIEWPORT_DURATION_NS), spanMax);
  const share = (atNs - view.fromNs) / getViewportDurationNs(view);
  const fromNs = atNs - share * span;
  return clampViewport({ fromNs, toNs: fromNs + span }, endNs);
}

export function panViewport(view: Viewport, deltaNs: number, endNs: number): Viewport {
  return clampViewport({ fromNs: view.fromNs + deltaNs, toNs: view.toNs + deltaNs }, endNs);
}

/** Returns a viewport around a time range, with `margin` times its length added on each side. */
export function fitViewportToTimeRange(
  fromNs: number,
  toNs: number,
  margin: number,
  endNs: number,
): Viewport {
  const room = Math.max((toNs - fromNs) * margin, MIN_VIEWPORT_DURATION_NS / 2);
  return clampViewport({ fromNs: fromNs - room, toNs: toNs + room }, endNs);
}

/**
 * Returns the viewport unchanged if `atNs` is well inside it. Otherwise scrolls so that `atNs` is one third
 * of the way across, or two thirds when moving backwards.
 */
export function scrollTimeIntoView(view: Viewport, atNs: number, forward: boolean, endNs: number): Viewport {
  const share = (atNs - view.fromNs) / getViewportDurationNs(view);
  if (share >= 0.04 && share <= 0.92) return view;
  const fromNs = atNs - getViewportDurationNs(view) * (forward ? 0.33 : 0.67);
  return clampViewport({ fromNs, toNs: fromNs + getViewportDurationNs(view) }, endNs);
}

/** How far across the view the cursor travels during playback before the view starts to scroll. */
const GLIDE_SHARE = 0.7;

/**
 * Scrolls the viewport during playback, after the cursor has moved from `beforeNs` to `atNs`. Scrolling
 * starts once the cursor has crossed a fraction `GLIDE_SHARE` of the view's width. The view never moves
 * further than the cursor did, so it does not jump back after the user has panned.
 */
export function scrollWithCursor(view: Viewport, beforeNs: number, atNs: number, endNs: number): Viewport {
  const forward = atNs >= beforeNs;
  const limitNs = view.fromNs + getViewportDurationNs(view) * (forward ? GLIDE_SHARE : 1 - GLIDE_SHARE);
  const stepNs = forward
    ? Math.max(atNs - Math.max(beforeNs, limitNs), 0)
    : Math.min(atNs - Math.min(beforeNs, limitNs), 0);
  return stepNs === 0 ? view : panViewport(view, stepNs, endNs);
}

/**
 * Scrolls the viewport to the current time of a live run (`edgeNs`), keeping its width and leaving a small
 * margin.
 */
export function scrollToLive(view: Viewport, edgeNs: number): Viewport {
  const span = Math.min(getViewportDurationNs(view), Math.max(edgeNs * 1.02, RUN_NS_MIN));
  const toNs = Math.max(edgeNs + span * 0.02, span);
  return { fromNs: toNs - span, toNs };
}

/** Both edges count, because the cursor often rests at the end of the run. */
export function viewportContains(view: Viewport, atNs: number): boolean {
  return atNs >= view.fromNs && atNs <= view.toNs;
}

/** The distance that {@link resizeViewport} keeps between a time and the right edge. */
const KEPT_MARGIN_PX = 32;

/**
 * Returns the viewport for a plot whose right edge has moved. Everything stays at its position, unless that would
 * hide `keptNs`. Then the content moves left just far enough.
 */
export function resizeViewport(view: Viewport, beforePx: number, widthPx: number, keptNs: number): Viewport {
  const shiftPx = Math.max(timeToX(view, beforePx, keptNs) + KEPT_MARGIN_PX - widthPx, 0);
  return { fromNs: xToTime(view, beforePx, shiftPx), toNs: xToTime(view, beforePx, shiftPx + widthPx) };
}
