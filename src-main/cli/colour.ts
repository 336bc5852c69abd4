/** Colour in the terminal. It only adds emphasis: the text is the same without it. */
import { styleText } from 'node:util';

type Style = 'bold' | 'dim' | 'red' | 'green' | 'yellow' | 'cyan';

/** The parts of a text to show in each style. */
export type Highlights = Readonly<Partial<Record<Style, RegExp>>>;

export function isInteractive(stream: NodeJS.WriteStream): boolean {
  return stream.isTTY === true && process.env['TERM'] !== 'dumb';
}

export function supportsColour(stream: NodeJS.WriteStream): boolean {
  const { NO_COLOR, FORCE_COLOR } = process.env;
  if (NO_COLOR) return false;
  return FORCE_COLOR ? !['0', 'false'].includes(FORCE_COLOR) : isInteractive(stream);
}

export function applyStyle(style: Style, text: string): string {
  return styleText(style, text, { validateStream: false });
}

export function highlight(text: string, highlights: Highlights): string {
  return Object.entries(highlights).reduce(
    (styled, [style, pattern]) => styled.replace(pattern, (part) => applyStyle(style as Style, part)),
    text,
  );
}
