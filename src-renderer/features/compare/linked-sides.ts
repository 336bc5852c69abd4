/** Keeps the viewports and cursors of two compared runs at the same offset from their alignment points. */
import { onScopeDispose, watch } from 'vue';
import type { Viewport } from '../../drawing/viewport.ts';

export type ComparisonSide = 'a' | 'b';

/** The parts of one side's stores that are synchronized. */
export interface LinkedSide {
  readonly timeline: { view: Viewport; follow: string };
  readonly cursor: { readonly atNs: number; seek(ns: number): void };
}

export interface SideLinkOptions {
  /**
   * Returns the active side and both alignment points. The other side follows the active one, even past the
   * ends of its own run.
   */
  now(): { active: ComparisonSide; alignNs: { a: number; b: number } };
}

/**
 * Synchronizes the two sides until the current scope is disposed. Call it in a component's setup, after both
 * runs have loaded.
 */
export function linkSides(sides: Record<ComparisonSide, LinkedSide>, { now }: SideLinkOptions): void {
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
