/** Colour in the terminal. It only adds emphasis: the text is the same without it. */
import { styleText } from 'node:util';

type Style = 'bold' | 'dim' | 'red' | 'green' | 'yellow' | 'cyan';

/** The parts of a text to show in each style. */
export type Highlights = Readonly<Partial<Record<Style, RegExp>>>;

export function isInteractive(stream: NodeJS.WriteStream): boolean {
  return stream.isTTY === true && process.env['TERM'] !== 'dumb';
}

/** Styles the text only if `stream` shows colours. */
export function highlight(text: string, highlights: Highlights, stream: NodeJS.WriteStream): string {
  return Object.entries(highlights).reduce(
    (styled, [style, pattern]) =>
      styled.replace(pattern, (part) => styleText(style as Style, part, { stream })),
    text,
  );
}
