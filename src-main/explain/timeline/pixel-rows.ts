/**
 * Draws rows of many small cells quickly. Each row is built as an image one pixel high, which the canvas
 * scales to the row's height. A thousand cells then cost a few image copies instead of a thousand rectangles.
 */
import type { Rgb } from '../drawing/colour.ts';
import { SvgContext } from '../drawing/svg-context.ts';

class PixelRows {
  #image = { data: new Uint8ClampedArray(4), width: 1, height: 1 };
  /** Created on first use, because an SVG image is also drawn where there is no canvas. */
  #canvas: OffscreenCanvas | undefined;
  #isCanvasCurrent = false;

  /** Resets the buffer to at least `rows` empty rows. The width is in device pixels. */
  clear(widthPx: number, rows: number): void {
    const { data, width, height } = this.#image;
    this.#isCanvasCurrent = false;
    if (width === widthPx && height >= rows) data.fill(0);
    else this.#image = { data: new Uint8ClampedArray(4 * widthPx * rows), width: widthPx, height: rows };
  }

  /**
   * Blends a colour over the pixels of a row from `fromPx` up to, but not including, `toPx`. The range is
   * clipped to the row.
   */
  blend(row: number, fromPx: number, toPx: number, [red, green, blue]: Rgb, alpha: number): void {
    const { data, width } = this.#image;
    const end = 4 * (row * width + Math.min(toPx, width));
    for (let at = 4 * (row * width + Math.max(fromPx, 0)); at < end; at += 4) {
      const under = ((data[at + 3] ?? 0) / 255) * (1 - alpha);
      const both = alpha + under;
      data[at] = (red * alpha + (data[at] ?? 0) * under) / both;
      data[at + 1] = (green * alpha + (data[at + 1] ?? 0) * under) / both;
      data[at + 2] = (blue * alpha + (data[at + 2] ?? 0) * under) / both;
      data[at + 3] = both * 255;
    }
  }

  /**
   * Draws a row starting at the left edge. Call it only after all rows are filled.
   *
   * @param ratio The number of device pixels per drawing pixel.
   */
  draw(context: CanvasRenderingContext2D, row: number, ratio: number, topPx: number, heightPx: number): void {
    if (context instanceof SvgContext) return this.#drawRectangles(context, row, topPx, heightPx);
    const { data, width, height } = this.#image;
    if (this.#canvas?.width !== width || this.#canvas.height !== height)
      this.#canvas = new OffscreenCanvas(width, height);
    if (!this.#isCanvasCurrent) this.#canvas.getContext('2d')?.putImageData(new ImageData(data, width), 0, 0);
    this.#isCanvasCurrent = true;
    context.imageSmoothingEnabled = false;
    context.drawImage(this.#canvas, 0, row, width, 1, 0, topPx, width / ratio, heightPx);
  }

  /** Draws each run of equal pixels as one rectangle. */
  #drawRectangles(context: SvgContext, row: number, topPx: number, heightPx: number): void {
    const { data, width } = this.#image;
    const pixels = new Uint32Array(data.buffer, 4 * row * width, width);
    for (let left = 0, right = 1; right <= width; right++) {
      if (pixels[right] === pixels[left]) continue;
      const [red, green, blue, alpha = 0] = data.subarray(4 * (row * width + left));
      context.fillStyle = `rgba(${red},${green},${blue},${(alpha / 255).toFixed(2)})`;
      if (alpha > 0) context.fillRect(left, topPx, right - left, heightPx);
      left = right;
    }
  }
}

let shared: PixelRows | undefined;

/**
 * Returns a cleared, shared buffer that is valid until the next call. Sharing is safe because painting is
 * sequential, and it avoids the cost of creating a canvas.
 */
export function getClearedSharedPixelBuffer(widthPx: number, rows: number): PixelRows {
  shared ??= new PixelRows();
  shared.clear(widthPx, rows);
  return shared;
}
