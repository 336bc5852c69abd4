import { useDevicePixelRatio, useElementSize } from '@vueuse/core';
import { computed, onScopeDispose, watch } from 'vue';
import type { ComputedRef, Ref } from 'vue';
import { clearTextWidthCache } from '../../src-main/explain/drawing/text-width.ts';
import { beginActivity } from '../bridge/activity.ts';
import { useAppearanceStore } from '../stores/appearance.ts';

/**
 * The size of a drawing in logical pixels. One rem is always 16 logical pixels, so drawings scale
 * automatically with the UI.
 */
interface CanvasSize {
  readonly widthPx: number;
  readonly heightPx: number;
}

/**
 * Returns the number of CSS pixels per logical drawing pixel: normally 1, or 1.5 when the UI is enlarged for
 * a projector.
 */
export function useDrawingScale(): ComputedRef<number> {
  const appearance = useAppearanceStore();
  return computed(() => appearance.tokens.rem / 16);
}

/**
 * Returns the 2D context for a canvas that is redrawn every frame. The `desynchronized` option makes Chromium
 * reuse its compositor buffers. Without that option and without a GPU, Chromium allocates a new buffer per
 * frame, which takes longer than the drawing itself.
 */
export function getDesynchronizedCanvasContext(canvas: HTMLCanvasElement): CanvasRenderingContext2D | null {
  return canvas.getContext('2d', { desynchronized: true });
}

/** Tracks the size of an element in logical drawing pixels. */
export function useCanvasSize(element: Ref<HTMLElement | null>): ComputedRef<CanvasSize> {
  const { width, height } = useElementSize(element);
  const scale = useDrawingScale();
  return computed(() => ({
    widthPx: Math.round(width.value / scale.value),
    heightPx: Math.round(height.value / scale.value),
  }));
}

/** The paint callbacks for the next frame. All canvases share one animation frame request. */
const pendingPaints = new Set<() => void>();

function flushPaints(): void {
  const paints = [...pendingPaints];
  pendingPaints.clear();
  for (const paint of paints) paint();
}

/**
 * Redraws a canvas whenever `sources` or its size change, at most once per frame and never while the page is
 * hidden. Scales the context for the device pixel ratio and the UI density.
 */
export function useCanvasRedraw(
  canvas: Ref<HTMLCanvasElement | null>,
  size: Ref<CanvasSize>,
  sources: () => unknown,
  draw: (context: CanvasRenderingContext2D, size: CanvasSize) => void,
): void {
  const { pixelRatio } = useDevicePixelRatio();
  const scale = useDrawingScale();

  function paint(): void {
    const surface = canvas.value;
    const context = surface && getDesynchronizedCanvasContext(surface);
    const { widthPx, heightPx } = size.value;
    if (!surface || !context || widthPx <= 0 || heightPx <= 0) return;
    const ratio = pixelRatio.value * scale.value;
    const [width, height] = [Math.round(widthPx * ratio), Math.round(heightPx * ratio)];
    if (surface.width !== width) surface.width = width;
    if (surface.height !== height) surface.height = height;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.clearRect(0, 0, widthPx, heightPx);
    draw(context, size.value);
  }
  function schedule(): void {
    if (pendingPaints.size === 0) {
      requestAnimationFrame(flushPaints);
      requestAnimationFrame(beginActivity('paint'));
    }
    pendingPaints.add(paint);
  }
  watch([sources, canvas, size, pixelRatio, scale], schedule, { immediate: true, flush: 'post' });
  // Text that was measured before the fonts loaded has the wrong width, so clear the cache and redraw.
  void document.fonts.ready.then(() => {
    clearTextWidthCache();
    schedule();
  });
  onScopeDispose(() => pendingPaints.delete(paint));
}
