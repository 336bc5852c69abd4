/**
 * Controls the visible time range of a run, and whether it follows the recording. Each timeline on screen has
 * its own controller.
 */
import { ref, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';
import type { Viewport } from '../../src-main/explain/drawing/viewport.ts';
import {
  clampViewport,
  viewportContains,
  fitViewportToRun,
  scrollToLive,
  fitViewportToTimeRange,
  scrollWithCursor,
  scrollTimeIntoView,
  panViewport,
  getViewportDurationNs,
  zoomViewport,
} from '../../src-main/explain/drawing/viewport.ts';

/**
 * How the viewport follows a growing recording. With `none`, it stays where it is. With `edge`, it follows
 * the live position. With `whole`, it always shows the entire run.
 */
export type ViewportFollowMode = 'none' | 'edge' | 'whole';

/** The properties of a run that a viewport needs. Any reactive object will do, including a store. */
export interface ViewportRunState {
  readonly runId: string | null;
  readonly endNs: number;
  readonly live: boolean;
}

export interface ViewportCursorState {
  /** True during a replay that must not scroll the view. */
  readonly keepsView?: boolean;
  readonly atNs: number;
  readonly atEdge: boolean;
  readonly playing: boolean;
  toEdge(): void;
}

export interface ViewportController {
  readonly view: ShallowRef<Viewport>;
  readonly follow: Ref<ViewportFollowMode>;
  /** Lets the viewport move up to this time even if the run ends earlier, as when it is compared with a longer run. */
  readonly extendedEndNs: Ref<number>;
  /** Returns the viewport for the current follow mode when the recording ends at `edgeNs`. */
  viewAt(edgeNs: number): Viewport;
  /** Moves the viewport to a range that the user chose, and stops following the recording. */
  look(next: Viewport): void;
  zoom(factor: number, aroundNs?: number): void;
  /** Pans by a fraction of the width. Positive values move later in time. */
  pan(share: number): void;
  fit(): void;
  followLive(): void;
  show(fromNs: number, toNs: number, margin?: number): void;
  /** Sets the initial viewport, once per run: the whole run, or the present if the cursor follows a live run. */
  place(): void;
  /**
   * Call this when the timeline becomes visible. It shows the initial viewport, unless the user has chosen a
   * range. That range stays if it still contains the cursor, or if it was requested while the timeline was hidden.
   */
  appear(): void;
  /** Call this when the timeline is hidden. */
  leave(): void;
}

const LIVE_SPAN_NS = 10_000_000_000;

/**
 * Creates a viewport controller. Call it in a component's setup or in a store, because it watches the run and
 * the cursor until that scope is disposed.
 */
export function createViewportController(
  run: ViewportRunState,
  cursor: ViewportCursorState,
): ViewportController {
  const view = shallowRef<Viewport>(fitViewportToRun(0));
  const follow = ref<ViewportFollowMode>('none');
  const extendedEndNs = ref(0);
  const getLimitNs = (): number => Math.max(run.endNs, extendedEndNs.value);
  /**
   * The time span that the viewport shows while following a live run. A run that is still shorter than this
   * gets a narrower viewport.
   */
  let followSpanNs = LIVE_SPAN_NS;
  /** The id of the run whose initial viewport has been set. */
  let placedFor: string | null = null;
  /** True while the viewport has a position or a zoom level that the user asked for. */
  let isChosen = false;
  let isOnScreen = false;
  /** True if a range was requested while the timeline was hidden. */
  let isAwaited = false;

  function viewAt(edgeNs: number): Viewport {
    if (follow.value === 'edge') return scrollToLive({ fromNs: 0, toNs: followSpanNs }, edgeNs);
    return follow.value === 'whole' ? fitViewportToRun(edgeNs) : view.value;
  }

  function look(next: Viewport): void {
    isChosen = true;
    isAwaited = false;
    follow.value = 'none';
    view.value = clampViewport(next, getLimitNs());
  }

  function zoom(factor: number, aroundNs?: number): void {
    const inView = viewportContains(view.value, cursor.atNs);
    const middle = (view.value.fromNs + view.value.toNs) / 2;
    look(zoomViewport(view.value, aroundNs ?? (inView ? cursor.atNs : middle), factor, getLimitNs()));
  }

  function pan(share: number): void {
    look(panViewport(view.value, getViewportDurationNs(view.value) * share, getLimitNs()));
  }

  function fit(): void {
    isChosen = false;
    view.value = fitViewportToRun(run.endNs);
    follow.value = run.live ? 'whole' : 'none';
  }

  function followLive(): void {
    if (!run.live) return;
    cursor.toEdge();
    if (follow.value !== 'edge') {
      followSpanNs = Math.min(isChosen ? getViewportDurationNs(view.value) : Infinity, LIVE_SPAN_NS);
      isChosen = followSpanNs < LIVE_SPAN_NS;
    }
    follow.value = 'edge';
    view.value = viewAt(run.endNs);
  }

  function show(fromNs: number, toNs: number, margin = 0.3): void {
    place();
    look(fitViewportToTimeRange(fromNs, toNs, margin, run.endNs));
    isAwaited = !isOnScreen;
  }

  function place(): void {
    if (!run.runId || placedFor === run.runId || run.endNs <= 0) return;
    placedFor = run.runId;
    showInitialView();
  }

  function showInitialView(): void {
    fit();
    if (run.live && cursor.atEdge) followLive();
  }

  function leave(): void {
    isOnScreen = false;
  }

  function appear(): void {
    isOnScreen = true;
    place();
    if (isChosen || follow.value !== 'none') comeBack();
    else showInitialView();
  }

  function comeBack(): void {
    const isShown = isAwaited;
    isAwaited = false;
    if (isShown && follow.value === 'none') return;
    if (follow.value !== 'none') view.value = viewAt(run.endNs);
    else if (viewportContains(view.value, cursor.atNs)) return;
    else if (run.live && cursor.atEdge) followLive();
    else view.value = scrollTimeIntoView(view.value, cursor.atNs, true, run.endNs);
  }

  watch(() => [run.runId, run.endNs > 0], place, { immediate: true });
  watch(
    () => cursor.atNs,
    (atNs, before) => {
      if (cursor.atEdge || follow.value === 'whole') return;
      if (cursor.keepsView && viewportContains(view.value, atNs)) return;
      // Scroll to the cursor if it jumped. Also do so when playback starts from the live position, because
      // the view may still be at the last drawn position.
      if (!cursor.playing || follow.value === 'edge')
        view.value = scrollTimeIntoView(view.value, atNs, atNs >= before, getLimitNs());
      // During playback, scroll only if the cursor is visible, so that the view does not jump back after the
      // user has panned away.
      else if (viewportContains(view.value, before))
        view.value = scrollWithCursor(view.value, before, atNs, getLimitNs());
    },
  );
  watch(
    () => cursor.atEdge,
    (atEdge) => {
      if (!run.live) return;
      if (atEdge) followLive();
      else if (follow.value === 'edge') follow.value = 'none';
    },
  );
  // The last events arrive after the cluster has stopped, so the end of a finished run can still change.
  watch(
    () => (run.live ? null : run.endNs),
    (endNs) => {
      if (endNs === null) return;
      if (!isChosen) fit();
      else {
        follow.value = 'none';
        view.value = clampViewport(view.value, getLimitNs());
      }
    },
  );

  return {
    view,
    follow,
    extendedEndNs,
    viewAt,
    look,
    zoom,
    pan,
    fit,
    followLive,
    show,
    place,
    appear,
    leave,
  };
}
