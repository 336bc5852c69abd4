/** The part of `pdfkit` that figures use. Its published declarations are outdated, and need Node's types. */
declare module 'pdfkit' {
  interface TextOptions {
    lineBreak?: boolean;
    baseline?: 'alphabetic';
    /** In percent. */
    horizontalScaling?: number;
    /** Turns OpenType features on or off. */
    features?: Record<string, boolean>;
  }

  export default class PDFDocument {
    constructor(options: { autoFirstPage: boolean; font: Uint8Array; info: Record<string, string | Date> });
    ref(dictionary: Record<string, string>): { end(): void };
    addPage(options: { size: [number, number] }): this;
    save(): this;
    restore(): this;
    translate(x: number, y: number): this;
    rotate(degrees: number): this;
    path(svgPath: string): this;
    lineJoin(style: 'round'): this;
    lineWidth(width: number): this;
    dash(lengths: readonly number[]): this;
    fill(colour: string): this;
    stroke(colour?: string): this;
    fillAndStroke(fill: string, stroke: string): this;
    fontSize(size: number): this;
    widthOfString(text: string, options: TextOptions): number;
    text(text: string, x: number, y: number, options: TextOptions): this;
    end(): void;
  }
}

declare module 'pdfkit/output' {
  import type PDFDocument from 'pdfkit';

  /** Resolves when the document has ended. */
  export function toBytes(document: PDFDocument): Promise<Uint8Array<ArrayBuffer>>;
}
