/** Draws an SVG image on a canvas, with `scale` canvas pixels per CSS pixel. */
export async function rasterizeSvg(svg: Blob, scale: number): Promise<OffscreenCanvasRenderingContext2D> {
  const image = new Image();
  image.src = URL.createObjectURL(svg);
  try {
    await image.decode();
    const canvas = new OffscreenCanvas(image.width * scale, image.height * scale);
    const context = canvas.getContext('2d', { willReadFrequently: true });
    if (!context) throw new Error('the browser provides no canvas to draw on.');
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return context;
  } finally {
    URL.revokeObjectURL(image.src);
  }
}

/** 600 dots per inch. A CSS inch has 96 pixels. */
const PRINT_SCALE = 600 / 96;
/** The PNG chunk `pHYs` for 23,622 pixels per metre, with its length and checksum. */
const PRINT_RESOLUTION_CHUNK = '000000097048597300005c4600005c460114944341';
/** The length of a PNG's signature and first chunk. */
const PNG_HEADER_BYTES = 33;

/** Converts an SVG image to a PNG that states its resolution, so that other programs know its print size. */
export async function convertToPrintPng(svg: Blob): Promise<Blob> {
  const png = await (await rasterizeSvg(svg, PRINT_SCALE)).canvas.convertToBlob({ type: 'image/png' });
  const chunk = Uint8Array.from(PRINT_RESOLUTION_CHUNK.match(/../g) ?? [], (hex) => Number.parseInt(hex, 16));
  return new Blob([png.slice(0, PNG_HEADER_BYTES), chunk, png.slice(PNG_HEADER_BYTES)], { type: png.type });
}
