/** Exports a chart as a PNG or SVG image with its title and legend on a white background. */
import { escapeMarkup } from '../../../src-main/api/index.ts';
import type { RenderedChart } from './chart.ts';

export interface LegendEntry {
  readonly name: string;
  readonly colour: string;
  /** The style of the swatch. Default: a filled square. */
  readonly form?: 'line' | 'dashed' | 'band';
}

/** The title, legend and data source shown on an exported chart. */
export interface ChartCaption {
  readonly title: string;
  readonly legend: readonly LegendEntry[];
  /** The source of the data, printed below the chart. */
  readonly source?: string;
}

export interface ChartImageColours {
  readonly ground: string;
  readonly ink: string;
}

/** Returns the width of `text` in `font`, in pixels. */
export type TextMeasurer = (text: string, font: string) => number;

const LINE_PX = 22;
const MARGIN_PX = 16;
const SWATCH_PX = 16;
const TITLE_FONT = "600 14px 'Inter Variable', sans-serif";
const SOURCE_FONT = "400 11px 'Inter Variable', sans-serif";
const LEGEND_FONT = "400 13px 'Inter Variable', sans-serif";

interface Placed extends LegendEntry {
  readonly x: number;
  /** The vertical centre of the line of text that contains this legend entry. */
  readonly y: number;
}

/** Lays out the legend, which starts next to the title and wraps onto as many lines as it needs. */
function layOutHeader({ title, legend }: ChartCaption, widthPx: number, measure: TextMeasurer) {
  const placed: Placed[] = [];
  let x = MARGIN_PX + measure(title, TITLE_FONT) + 20;
  let y = MARGIN_PX + LINE_PX / 2;
  for (const entry of legend) {
    const takes = SWATCH_PX + 6 + measure(entry.name, LEGEND_FONT);
    if (x + takes > MARGIN_PX + widthPx && x > MARGIN_PX) {
      x = MARGIN_PX;
      y += LINE_PX;
    }
    placed.push({ ...entry, x, y });
    x += takes + 18;
  }
  return { placed, heightPx: y + LINE_PX / 2 + 4 };
}

const DASHES = '4 3';

/** Renders the chart with its title and legend as a PNG. */
export function renderChartPng(
  head: ChartCaption,
  { canvas, drawing }: RenderedChart,
  { ground, ink }: ChartImageColours,
): Promise<Blob | null> {
  const ratio = canvas.width / Math.max(drawing.width, 1);
  const picture = document.createElement('canvas');
  const context = picture.getContext('2d');
  if (!context) return Promise.resolve(null);
  const { placed, heightPx } = layOutHeader(head, drawing.width, createTextMeasurer(context));
  picture.width = (drawing.width + 2 * MARGIN_PX) * ratio;
  const source = head.source ?? '';
  picture.height = (heightPx + drawing.height + MARGIN_PX + (source === '' ? 0 : LINE_PX)) * ratio;
  context.scale(ratio, ratio);
  context.fillStyle = ground;
  context.fillRect(0, 0, picture.width, picture.height);
  context.textBaseline = 'middle';
  context.fillStyle = ink;
  context.font = TITLE_FONT;
  context.fillText(head.title, MARGIN_PX, MARGIN_PX + LINE_PX / 2);
  context.font = LEGEND_FONT;
  for (const { name, colour, form, x, y } of placed) {
    context.fillStyle = context.strokeStyle = colour;
    context.lineWidth = 2;
    context.setLineDash(form === 'dashed' ? DASHES.split(' ').map(Number) : []);
    context.globalAlpha = form === 'band' ? 0.25 : 1;
    if (form === 'line' || form === 'dashed') {
      context.beginPath();
      context.moveTo(x, y);
      context.lineTo(x + SWATCH_PX, y);
      context.stroke();
    } else context.fillRect(x + 3, y - 5, 10, 10);
    context.globalAlpha = 1;
    context.fillStyle = ink;
    context.fillText(name, x + SWATCH_PX + 6, y);
  }
  context.font = SOURCE_FONT;
  context.fillText(source, MARGIN_PX, heightPx + drawing.height + LINE_PX / 2 + 4);
  context.drawImage(canvas, MARGIN_PX, heightPx, drawing.width, drawing.height);
  return new Promise((resolve) => picture.toBlob(resolve, 'image/png'));
}

/**
 * Renders the chart with its title and legend as an SVG document.
 * @param style CSS rules that embed the fonts.
 */
export function renderChartSvg(
  head: ChartCaption,
  { drawing }: Pick<RenderedChart, 'drawing'>,
  { ground, ink }: ChartImageColours,
  measure: TextMeasurer,
  style = '',
): string {
  const { placed, heightPx } = layOutHeader(head, drawing.width, measure);
  const width = drawing.width + 2 * MARGIN_PX;
  const { source = '' } = head;
  const height = heightPx + drawing.height + MARGIN_PX + (source === '' ? 0 : LINE_PX);
  const legend = placed.map(({ name, colour, form, x, y }) => {
    const swatch =
      form === 'line' || form === 'dashed'
        ? `<path d="M${x} ${y}h${SWATCH_PX}" stroke="${escapeMarkup(colour)}" stroke-width="2"${form === 'dashed' ? ` stroke-dasharray="${DASHES}"` : ''}/>`
        : `<rect x="${x + 3}" y="${y - 5}" width="10" height="10" fill="${escapeMarkup(colour)}"${form === 'band' ? ' opacity="0.25"' : ''}/>`;
    return `${swatch}<text x="${x + SWATCH_PX + 6}" y="${y + 4.5}" fill="${escapeMarkup(ink)}" style="font:${LEGEND_FONT}">${escapeMarkup(name)}</text>`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">
<title>${escapeMarkup(head.title)}</title>${style === '' ? '' : `\n<style>${style}</style>`}
<rect width="100%" height="100%" fill="${escapeMarkup(ground)}"/>
<text x="${MARGIN_PX}" y="${MARGIN_PX + LINE_PX / 2 + 5}" fill="${escapeMarkup(ink)}" style="font:${TITLE_FONT}">${escapeMarkup(head.title)}</text>
${legend.join('\n')}
<g transform="translate(${MARGIN_PX} ${heightPx})">
${drawing.markup}
</g>${source === '' ? '' : `\n<text x="${MARGIN_PX}" y="${heightPx + drawing.height + LINE_PX / 2 + 8}" fill="${escapeMarkup(ink)}" style="font:${SOURCE_FONT}">${escapeMarkup(source)}</text>`}
</svg>
`;
}

export function createTextMeasurer(context: CanvasRenderingContext2D): TextMeasurer {
  return (text, font) => {
    context.font = font;
    return context.measureText(text).width;
  };
}
