import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { ReportImage } from './report-data.ts';

/** Renders an image with its caption. */
export function renderImageFigure({ dataUrl, widthPx, heightPx, text }: ReportImage): Markup {
  return html`<figure>
    <img src="${dataUrl}" width="${widthPx}" height="${heightPx}" alt="${text}" />
    <figcaption>${text}</figcaption>
  </figure>`;
}
