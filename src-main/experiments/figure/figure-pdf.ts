/** Writes a drawing as a PDF file at its print size. The libraries are large, so import this module on demand. */
import { create as parseFont, type Font } from 'fontkit';
import PDFDocument from 'pdfkit';
import { toBytes } from 'pdfkit/output';
import { measureFigureText, roundLength } from './drawing.ts';
import type { Drawing, PathMark, TextMark } from './drawing.ts';
import { toSvgPathData } from './figure-svg.ts';

const ANCHOR_SHARES = { start: 0, middle: 0.5, end: 1 } as const;
/** The font has these letters, but the library cannot mix them with text that runs from left to right. */
const RIGHT_TO_LEFT = /\p{Script=Hebrew}/u;

/**
 * Returns a one-page PDF that embeds the glyphs that it uses. The same drawing always gives the same bytes.
 * Rejects with a user-facing error if a character cannot be shown.
 *
 * @param font The TrueType file of Arimo, which has the widths of Helvetica that the layout assumes.
 */
export async function renderFigurePdf(drawing: Drawing, font: Uint8Array): Promise<Uint8Array<ArrayBuffer>> {
  assertGlyphsExist(drawing.texts, font);
  const info = { Title: drawing.title, Creator: 'Quorum Lab', CreationDate: new Date(0) };
  const pdf = new PDFDocument({ autoFirstPage: false, font, info });
  // The command line recognises its own figures by this first object.
  pdf.ref({ Type: 'QuorumLabFigure', ...(drawing.dataChecksum && { Data: drawing.dataChecksum }) }).end();
  pdf.addPage({ size: [drawing.width, drawing.height] }).lineJoin('round');
  for (const path of drawing.paths) drawPath(pdf, path);
  for (const text of drawing.texts) drawText(pdf, text);
  pdf.end();
  return toBytes(pdf);
}

/** The library would draw an empty box instead. */
function assertGlyphsExist(texts: readonly TextMark[], fontFile: Uint8Array): void {
  const font = parseFont(fontFile) as Font;
  for (const { text } of texts)
    for (const character of text)
      if (!font.hasGlyphForCodePoint(character.codePointAt(0) ?? 0) || RIGHT_TO_LEFT.test(character))
        throw new Error(
          `A PDF figure cannot show the character "${character}" in "${text}". Change the text, or export the figure as SVG.`,
        );
}

function drawPath(pdf: PDFDocument, mark: PathMark): void {
  const { stroke, fill, width = 1, dashes = [] } = mark;
  pdf.save().lineWidth(width).dash(dashes).path(toSvgPathData(mark));
  if (fill === undefined) pdf.stroke(stroke);
  else if (stroke === undefined) pdf.fill(fill);
  else pdf.fillAndStroke(fill, stroke);
  pdf.restore();
}

function drawText(pdf: PDFDocument, { text, at: [x, y], size, anchor, upright }: TextMark): void {
  const features = { kern: false, liga: false };
  const naturalWidth = pdf.fontSize(size).widthOfString(text, { features });
  if (naturalWidth === 0) return;
  // The layout only estimates characters outside ASCII, so the text is scaled to its place, as in the SVG.
  const width = measureFigureText(text, size);
  const horizontalScaling = roundLength((100 * width) / naturalWidth);
  pdf.save().translate(x, y);
  if (upright) pdf.rotate(-90);
  const options = { lineBreak: false, baseline: 'alphabetic', features, horizontalScaling } as const;
  pdf.text(text, -width * ANCHOR_SHARES[anchor], 0, options).restore();
}
