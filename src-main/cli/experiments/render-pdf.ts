import { readFileSync } from 'node:fs';
import type { Drawing } from '../../experiments/figure/drawing.ts';

/** The build copies the font next to the scripts. */
const FONT = import.meta.filename.endsWith('.ts')
  ? import.meta.resolve('@expo-google-fonts/arimo/400Regular/Arimo_400Regular.ttf')
  : new URL('figure-font.ttf', import.meta.url);

/** Renders a drawing as a PDF file. */
export async function renderPdf(drawing: Drawing): Promise<Uint8Array> {
  const { renderFigurePdf } = await import('../../experiments/figure/figure-pdf.ts');
  return renderFigurePdf(drawing, readFileSync(new URL(FONT)));
}
