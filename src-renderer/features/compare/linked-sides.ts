/**
 * Keeps the viewports and cursors of two compared runs in sync. Each run has an alignment event, such as a
 * fault, and both runs show the same time relative to that event.
 */
import { onScopeDispose, watch } from 'vue';
import type { Viewport } from '../../../src-main/explain/drawing/viewport.ts';

export type ComparisonSide = 'a' | 'b';

/** The viewport and cursor state of one compared run, which is kept in sync with the other run. */
export interface SyncedTimelineState {
  readonly timeline: { view: Viewport; follow: string };
  readonly cursor: { readonly atNs: number; seek(ns: number): void };
}

interface TimelineSyncOptions {
  /**
   * Returns which run is active and the time of each run's alignment event. The inactive run scrolls with the
   * active one, even past its own start or end.
   */
  now(): { active: ComparisonSide; alignNs: { a: number; b: number } };
}

/**
 * Keeps the timelines of the two compared runs in sync until the current Vue effect scope is disposed. Call
 * it in a component's setup, after both runs have loaded.
 */
export function syncComparedTimelines(
  sides: Record<ComparisonSide, SyncedTimelineState>,
  { now }: TimelineSyncOptions,
): void {
  let moving = false;
  const withoutFeedback = (move: () => void): void => {
    if (moving) return;
    moving = true;
    try {
      move();
    } finally {
      moving = false;
    }
  };
  /** Copies the viewport, the cursor or both from the active side to the other side. */
  function syncFromActive(view: boolean, cursor: boolean): void {
    withoutFeedback(() => {
      const { active, alignNs } = now();
      const other: ComparisonSide = active === 'a' ? 'b' : 'a';
      const shift = alignNs[other] - alignNs[active];
      const [from, to] = [sides[active], sides[other]];
      if (view) {
        const { fromNs, toNs } = from.timeline.view;
        to.timeline.follow = 'none';
        to.timeline.view = { fromNs: fromNs + shift, toNs: toNs + shift };
      }
      if (cursor) to.cursor.seek(from.cursor.atNs + shift);
    });
  }
  const stops = [
    watch(
      () => [sides.a.timeline.view, sides.b.timeline.view],
      () => syncFromActive(true, false),
      { flush: 'sync' },
    ),
    watch(
      () => sides[now().active].cursor.atNs,
      () => syncFromActive(false, true),
      { flush: 'sync' },
    ),
    watch(
      () => now().alignNs,
      () => syncFromActive(true, true),
      { flush: 'sync' },
    ),
  ];
  syncFromActive(true, true);
  onScopeDispose(() => {
    for (const stop of stops) stop();
  });
}
