/**
 * Draws rows of many small cells quickly. Each row is built as an image one pixel high, which the canvas
 * scales to the row's height. A thousand cells then cost a few image copies instead of a thousand rectangles.
 */
import type { Rgb } from '../../../drawing/colour.ts';

export class PixelRows {
  readonly #canvas = new OffscreenCanvas(1, 1);
  readonly #context = this.#canvas.getContext('2d');
  #image = new ImageData(1, 1);

  /** Resets the buffer to at least `rows` empty rows. The width is in device pixels. */
  clear(widthPx: number, rows: number): void {
    const { data, width, height } = this.#image;
    if (width === widthPx && height >= rows) {
      data.fill(0);
      return;
    }
    this.#canvas.width = widthPx;
    this.#canvas.height = rows;
    this.#image = new ImageData(widthPx, rows);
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

  /** Call this after all rows are filled and before any is drawn. */
  finish(): void {
    this.#context?.putImageData(this.#image, 0, 0);
  }

  /** Draws a row starting at the left edge. `ratio` is the number of device pixels per drawing pixel. */
  draw(context: CanvasRenderingContext2D, row: number, ratio: number, topPx: number, heightPx: number): void {
    const { width } = this.#image;
    context.imageSmoothingEnabled = false;
    context.drawImage(this.#canvas, 0, row, width, 1, 0, topPx, width / ratio, heightPx);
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
