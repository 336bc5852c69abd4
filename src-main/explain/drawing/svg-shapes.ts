/** SVG elements as data, for pictures that the window and the report both put into their page. */

type Attributes = Readonly<Record<string, string | number>>;

/** An SVG element. Colours that are CSS variables follow the theme of the page. */
export interface SvgShape {
  readonly tag: 'line' | 'rect' | 'circle' | 'path' | 'text';
  readonly attributes: Attributes;
  readonly text?: string;
  /** Shown when the pointer rests on the shape. */
  readonly title?: string;
}

export const BOLD = { 'font-weight': 600 };
export const MONO = { class: 'font-mono' };
export const CENTRED = { 'text-anchor': 'middle' };

export const shape = (tag: SvgShape['tag'], attributes: Attributes): SvgShape => ({ tag, attributes });

export function label(text: string, x: number, y: number, colour: string, more: Attributes = {}): SvgShape {
  return { ...shape('text', { x, y, fill: `var(--${colour})`, 'font-size': 12, ...more }), text };
}

export function verticalLine(
  x: number,
  y1: number,
  y2: number,
  colour: string,
  more: Attributes = {},
): SvgShape {
  return shape('line', { x1: x, x2: x, y1, y2, stroke: `var(--${colour})`, ...more });
}
