/**
 * A stand-in for `CanvasRenderingContext2D` that records drawing calls as SVG, so that the same code can
 * draw on screen and export a vector image. It implements only what the views use.
 */
import { escapeMarkup } from '../../text/escape-markup.ts';

type Offset = readonly [x: number, y: number];

interface Pen {
  fillStyle: string;
  strokeStyle: string;
  lineWidth: number;
  lineCap: string;
  lineJoin: string;
  globalAlpha: number;
  font: string;
  textAlign: string;
  textBaseline: string;
  dash: readonly number[];
  offset: Offset;
  clip: string | null;
}

const FIRST: Pen = {
  fillStyle: '#000',
  strokeStyle: '#000',
  lineWidth: 1,
  lineCap: 'butt',
  lineJoin: 'miter',
  globalAlpha: 1,
  font: '10px sans-serif',
  textAlign: 'start',
  textBaseline: 'alphabetic',
  dash: [],
  offset: [0, 0],
  clip: null,
};
const ANCHORS: Readonly<Record<string, string>> = { center: 'middle', right: 'end', end: 'end' };
/**
 * The offset from a text's y position to its SVG baseline for each `textBaseline`, as a fraction of the font
 * size.
 */
const BASELINES: Readonly<Record<string, number>> = { top: 0.8, hanging: 0.8, middle: 0.35, bottom: -0.2 };

export class SvgContext {
  fillStyle = FIRST.fillStyle;
  strokeStyle = FIRST.strokeStyle;
  lineWidth = FIRST.lineWidth;
  lineCap = FIRST.lineCap;
  lineJoin = FIRST.lineJoin;
  globalAlpha = FIRST.globalAlpha;
  font = FIRST.font;
  textAlign = FIRST.textAlign;
  textBaseline = FIRST.textBaseline;
  readonly #measure: (text: string, font: string) => number;
  readonly #saved: Pen[] = [];
  readonly #parts: string[] = [];
  #dash: readonly number[] = [];
  #offset: Offset = FIRST.offset;
  #clip: string | null = null;
  #clips = 0;
  #path = '';

  /** `measure` returns the width of a text in a CSS font. */
  constructor(measure: (text: string, font: string) => number) {
    this.#measure = measure;
  }

  /** The SVG markup drawn so far, without the enclosing `<svg>` element. */
  get markup(): string {
    return this.#parts.join('\n');
  }

  save(): void {
    const { fillStyle, strokeStyle, lineWidth, lineCap, lineJoin } = this;
    const { globalAlpha, font, textAlign, textBaseline } = this;
    this.#saved.push({
      fillStyle,
      strokeStyle,
      lineWidth,
      lineCap,
      lineJoin,
      globalAlpha,
      font,
      textAlign,
      textBaseline,
      dash: this.#dash,
      offset: this.#offset,
      clip: this.#clip,
    });
  }

  restore(): void {
    const pen = this.#saved.pop();
    if (pen === undefined) return;
    const { dash, offset, clip, ...open } = pen;
    Object.assign(this, open);
    this.#dash = dash;
    this.#offset = offset;
    this.#clip = clip;
  }

  /** An SVG image is never scaled. */
  getTransform(): { a: number } {
    return { a: 1 };
  }
  translate(x: number, y: number): void {
    this.#offset = [this.#offset[0] + x, this.#offset[1] + y];
  }
  setLineDash(dash: readonly number[]): void {
    this.#dash = dash;
  }

  beginPath(): void {
    this.#path = '';
  }
  closePath(): void {
    if (this.#path !== '') this.#path += 'Z';
  }
  moveTo(x: number, y: number): void {
    this.#path += `M${this.#place(x, y)}`;
  }
  lineTo(x: number, y: number): void {
    this.#path += `${this.#path === '' ? 'M' : 'L'}${this.#place(x, y)}`;
  }
  rect(x: number, y: number, width: number, height: number): void {
    const [right, bottom] = [x + width, y + height];
    this.#path += `M${this.#place(x, y)}L${this.#place(right, y)}L${this.#place(right, bottom)}L${this.#place(x, bottom)}Z`;
  }
  roundRect(x: number, y: number, width: number, height: number, wanted: number): void {
    const radius = Math.max(Math.min(wanted, width / 2, height / 2), 0);
    const [right, bottom] = [x + width, y + height];
    const corner = (toX: number, toY: number): string =>
      `A${short(radius)} ${short(radius)} 0 0 1 ${this.#place(toX, toY)}`;
    this.#path += `M${this.#place(x + radius, y)}L${this.#place(right - radius, y)}${corner(right, y + radius)}`;
    this.#path += `L${this.#place(right, bottom - radius)}${corner(right - radius, bottom)}`;
    this.#path += `L${this.#place(x + radius, bottom)}${corner(x, bottom - radius)}`;
    this.#path += `L${this.#place(x, y + radius)}${corner(x + radius, y)}Z`;
  }
  /** Draws the arc in two halves, because a single SVG arc cannot form a full circle. */
  arc(x: number, y: number, radius: number, from: number, to: number): void {
    const at = (angle: number): string =>
      this.#place(x + radius * Math.cos(angle), y + radius * Math.sin(angle));
    const size = `${short(radius)} ${short(radius)} 0 0 ${to >= from ? 1 : 0}`;
    this.#path += `${this.#path === '' || this.#path.endsWith('Z') ? 'M' : 'L'}${at(from)}`;
    this.#path += `A${size} ${at((from + to) / 2)}A${size} ${at(to)}`;
  }

  clip(): void {
    const id = `clip-${++this.#clips}`;
    this.#parts.push(`<clipPath id="${id}"${this.#clipped()}><path d="${this.#path}"/></clipPath>`);
    this.#clip = id;
  }
  fill(): void {
    this.#draw(this.#path, `fill="${escapeMarkup(this.fillStyle)}"`);
  }
  stroke(): void {
    const dash = this.#dash.length === 0 ? '' : ` stroke-dasharray="${this.#dash.map(short).join(' ')}"`;
    const ends = `stroke-linecap="${this.lineCap}" stroke-linejoin="${this.lineJoin}"`;
    this.#draw(
      this.#path,
      `fill="none" stroke="${escapeMarkup(this.strokeStyle)}" stroke-width="${short(this.lineWidth)}" ${ends}${dash}`,
    );
  }
  fillRect(x: number, y: number, width: number, height: number): void {
    const path = this.#path;
    this.#path = '';
    this.rect(x, y, width, height);
    this.fill();
    this.#path = path;
  }
  strokeRect(x: number, y: number, width: number, height: number): void {
    const path = this.#path;
    this.#path = '';
    this.rect(x, y, width, height);
    this.stroke();
    this.#path = path;
  }
  /** Does nothing: views call it only before drawing, when the SVG is still empty. */
  clearRect(): void {
    return;
  }

  measureText(text: string): { width: number } {
    return { width: this.#measure(text, this.font) };
  }
  fillText(text: string, x: number, y: number): void {
    this.#write(text, x, y, `fill="${escapeMarkup(this.fillStyle)}"`);
  }
  strokeText(text: string, x: number, y: number): void {
    this.#write(
      text,
      x,
      y,
      `fill="none" stroke="${escapeMarkup(this.strokeStyle)}" stroke-width="${short(this.lineWidth)}"`,
    );
  }

  #write(text: string, x: number, y: number, paint: string): void {
    if (text === '') return;
    const size = Number(/([\d.]+)px/.exec(this.font)?.[1] ?? 10);
    const below = (BASELINES[this.textBaseline] ?? 0) * size;
    const place = `x="${short(x + this.#offset[0])}" y="${short(y + below + this.#offset[1])}"`;
    const look = `style="font:${escapeMarkup(this.font)}" ${paint}`;
    this.#parts.push(
      `<text ${place} text-anchor="${ANCHORS[this.textAlign] ?? 'start'}" ${look}${this.#faded()}${this.#clipped()}>${escapeMarkup(text)}</text>`,
    );
  }

  #draw(path: string, look: string): void {
    if (path !== '') this.#parts.push(`<path d="${path}" ${look}${this.#faded()}${this.#clipped()}/>`);
  }
  #faded(): string {
    return this.globalAlpha === 1 ? '' : ` opacity="${short(this.globalAlpha)}"`;
  }
  #clipped(): string {
    return this.#clip === null ? '' : ` clip-path="url(#${this.#clip})"`;
  }
  #place(x: number, y: number): string {
    return `${short(x + this.#offset[0])} ${short(y + this.#offset[1])}`;
  }
}

/** Formats a coordinate with at most two decimals. */
function short(value: number): string {
  return String(Math.round(value * 100) / 100);
}
