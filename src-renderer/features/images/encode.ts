/** Turns SVG images into PNG and GIF files. */
import { applyPalette, GIFEncoder, quantize } from 'gifenc';
import { EMBEDDED_FONTS } from './embedded-fonts.ts';
import { rasterizeSvg } from '../../components/charts/rasterize.ts';
import { FRAME_MS } from './plan-frames.ts';

/** A PNG has this many pixels per SVG unit, so that it stays sharp on a projector. */
const PNG_SCALE = 2;
/** The last frame stays this long before the animation repeats. */
const LAST_FRAME_MS = 1_500;
const COLOURS_MAX = 127;
/** The GIF disposal method that leaves a frame in place under the next one. */
const KEEP_FRAME = 1;

/** Returns an SVG file that embeds its fonts. */
export function encodeSvg(svg: string): Blob {
  const withFonts = svg.replace('>', () => `>\n<style>${EMBEDDED_FONTS}</style>`);
  return new Blob([withFonts], { type: 'image/svg+xml' });
}

export async function encodePng(svg: string): Promise<Blob> {
  return (await rasterizeSvg(encodeSvg(svg), PNG_SCALE)).canvas.convertToBlob({ type: 'image/png' });
}

/**
 * Encodes one SVG image per frame as a looping GIF. A frame stores only the pixels that differ from the previous
 * frame, with a palette of their own.
 */
export async function encodeGif<F>(
  frames: readonly F[],
  draw: (frame: F, at: number) => Promise<string>,
): Promise<Blob> {
  const gif = GIFEncoder();
  let previous: Uint32Array | undefined;
  for (const [at, frame] of frames.entries()) {
    const context = await rasterizeSvg(encodeSvg(await draw(frame, at)), 1);
    const { width, height } = context.canvas;
    const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
    const changed: number[] = [];
    // The first pixel always counts as changed, so that the palette is never empty.
    for (let place = 0; place < pixels.length; place++)
      if (place === 0 || pixels[place] !== previous?.[place]) changed.push(place);
    const colours = new Uint8ClampedArray(Uint32Array.from(changed, (place) => pixels[place] ?? 0).buffer);
    const palette = quantize(colours, COLOURS_MAX);
    const indexes = new Uint8Array(pixels.length).fill(palette.length);
    applyPalette(colours, palette).forEach((index, nth) => (indexes[changed[nth] ?? 0] = index));
    gif.writeFrame(indexes, width, height, {
      palette: [...palette, [0, 0, 0]],
      delay: at === frames.length - 1 ? LAST_FRAME_MS : FRAME_MS,
      transparent: at > 0,
      transparentIndex: palette.length,
      dispose: KEEP_FRAME,
    });
    previous = pixels;
  }
  gif.finish();
  return new Blob([gif.bytes()], { type: 'image/gif' });
}
