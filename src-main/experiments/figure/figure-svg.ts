/** Writes a drawing as an SVG file at its print size. */
import { escapeMarkup } from '../../text/escape-markup.ts';
import { measureFigureText, roundLength } from './drawing.ts';
import type { Drawing, PathMark, TextMark } from './drawing.ts';

export function toSvgPathData({ points, closed }: PathMark): string {
  return `M${points.map((point) => point.map(roundLength).join(' ')).join('L')}${closed ? 'Z' : ''}`;
}

/** Returns the attributes of the SVG `path` element for a mark. */
export function toSvgPath(mark: PathMark): Record<string, string> {
  const { stroke, fill, width, dashes } = mark;
  return {
    d: toSvgPathData(mark),
    fill: fill ?? 'none',
    ...(stroke !== undefined && { stroke, 'stroke-width': String(width ?? 1) }),
    ...(dashes !== undefined && dashes.length > 0 && { 'stroke-dasharray': dashes.join(' ') }),
  };
}

/** Returns the attributes of the SVG `text` element for a mark. */
export function toSvgText({ text, at, size, anchor, upright }: TextMark): Record<string, string> {
  return {
    transform: `translate(${at.map(roundLength).join(' ')})${upright ? ' rotate(-90)' : ''}`,
    'font-size': String(size),
    'text-anchor': anchor,
    // A fixed length keeps the layout intact in a font other than Helvetica.
    textLength: String(roundLength(measureFigureText(text, size))),
    lengthAdjust: 'spacingAndGlyphs',
  };
}

export function renderFigureSvg({ title, dataChecksum, width, height, paths, texts }: Drawing): string {
  const write = (attributes: Record<string, string>): string =>
    Object.entries(attributes)
      .map(([name, value]) => `${name}="${escapeMarkup(value)}"`)
      .join(' ');
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}pt" height="${height}pt" viewBox="0 0 ${width} ${height}" font-family="Helvetica, Arial, sans-serif" stroke-linejoin="round">`,
    `<title>${escapeMarkup(title)}</title>`,
    ...(dataChecksum === undefined ? [] : [`<metadata>data ${dataChecksum}</metadata>`]),
    '<rect width="100%" height="100%" fill="#ffffff"/>',
    ...paths.map((path) => `<path ${write(toSvgPath(path))}/>`),
    ...texts.map((text) => `<text ${write(toSvgText(text))}>${escapeMarkup(text.text)}</text>`),
    '</svg>\n',
  ].join('\n');
}
