import fontUrl from '@expo-google-fonts/arimo/400Regular/Arimo_400Regular.ttf?url';
import { loadFigurePdf, type Drawing } from '../../../src-main/api/index.ts';

/** Renders a drawing as a PDF file. Replay pages leave this module out, because it would enlarge each by a third. */
export default async function renderPdf(drawing: Drawing): Promise<Blob> {
  const [{ renderFigurePdf }, response] = await Promise.all([loadFigurePdf(), fetch(fontUrl)]);
  if (!response.ok) throw new Error('The font for PDF figures could not be loaded. Reload the window.');
  const font = new Uint8Array(await response.arrayBuffer());
  return new Blob([await renderFigurePdf(drawing, font)], { type: 'application/pdf' });
}
