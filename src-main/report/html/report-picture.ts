import type { SvgShape } from '../../explain/drawing/svg-shapes.ts';
import type { TimelineImage } from '../../explain/timeline/timeline-image.ts';
import { html } from './markup.ts';
import type { Markup } from './markup.ts';

/** Renders an image with its caption. */
export function renderImageFigure({ svg, widthPx, heightPx, text }: TimelineImage): Markup {
  const source = `data:image/svg+xml;base64,${Buffer.from(svg).toString('base64')}`;
  return html`<figure>
    <img src="${source}" width="${widthPx}" height="${heightPx}" alt="${text}" />
    <figcaption>${text}</figcaption>
  </figure>`;
}

export function renderShape({ tag, attributes, text = '', title }: SvgShape): Markup {
  const written = Object.entries(attributes).map(([name, value]) => html` ${name}="${value}"`);
  return html`<${tag}${written}>${text}${title !== undefined && html`<title>${title}</title>`}</${tag}>`;
}
