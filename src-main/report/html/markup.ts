/**
 * Safe HTML templates. Titles and notes are untrusted, so every interpolated value is escaped unless it is
 * `Markup`.
 */
import { escapeMarkup } from '../../text/escape-markup.ts';

/** A piece of trusted HTML, normally created by {@link html}. */
export class Markup {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

type Part = string | number | Markup | null | false | readonly Part[];

/**
 * A template tag that escapes its values, including those in attributes (which must use double quotes).
 * Arrays are concatenated, and null and false are omitted.
 */
export function html(strings: TemplateStringsArray, ...parts: readonly Part[]): Markup {
  let text = strings[0] ?? '';
  for (const [at, part] of parts.entries()) text += write(part) + (strings[at + 1] ?? '');
  return new Markup(text);
}

function write(part: Part): string {
  if (part === null || part === false) return '';
  if (part instanceof Markup) return part.text;
  if (typeof part === 'object') return part.map(write).join('');
  return escapeMarkup(String(part));
}
