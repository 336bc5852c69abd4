import type { Palette } from './palette.ts';
import { drawSvgImage, estimateTextWidth } from './svg-image.ts';

const LINE_PX = 18;
const MARGIN_PX = 12;

/** Adds a text below an image of {@link drawSvgImage}, and makes the image as much higher as the text needs. */
export function addSvgFooter(svg: string, text: string, palette: Palette): string {
  const [, width = 0, height = 0] = (/ width="([\d.]+)" height="([\d.]+)"/.exec(svg) ?? []).map(Number);
  const font = palette.sans(13);
  const lines: string[] = [];
  // An expression may have no spaces, so a line can also break after an operator.
  for (const piece of text.split(/(?<=[ &|*/+,(-])/)) {
    const longer = `${lines.at(-1)}${piece}`;
    if (lines.length > 0 && estimateTextWidth(longer, font) <= width - 2 * MARGIN_PX)
      lines[lines.length - 1] = longer;
    else lines.push(piece);
  }
  const footerPx = lines.length * LINE_PX + MARGIN_PX;
  const footer = drawSvgImage(width, height + footerPx, (context) => {
    context.fillStyle = palette.s0;
    context.fillRect(0, height, width, footerPx);
    context.font = font;
    context.textBaseline = 'middle';
    context.fillStyle = palette.t1;
    for (const [row, line] of lines.entries())
      context.fillText(line, MARGIN_PX, height + MARGIN_PX + row * LINE_PX);
  });
  return footer.replace(/<\/svg>\n$/, () => svg.slice(svg.indexOf('>') + 1));
}
