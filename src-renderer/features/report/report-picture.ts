import { html } from './markup.ts';
import type { Markup } from './markup.ts';
import type { Picture } from './report-data.ts';

/** Renders an image with its caption. */
export function pictureFigure({ dataUrl, widthPx, heightPx, text }: Picture): Markup {
  return html`<figure>
    <img src="${dataUrl}" width="${widthPx}" height="${heightPx}" alt="${text}" />
    <figcaption>${text}</figcaption>
  </figure>`;
}
