/** The layout that the results of `run`, `check`, `experiment`, `what-if` and `plan` share. */
import { escapeToOneLine } from './output.ts';
import { wrapLines, wrapWithPrefix } from './wrap-lines.ts';

/** The terminal width for which results are laid out. */
export const COLUMNS = 100;

export interface Answer {
  /** The answer in whole sentences. Each entry starts a line. */
  readonly sentences: readonly string[];
  /** One table, already laid out and escaped. */
  readonly table: string;
  /** The caveats that apply to this result. They include every warning that changes what the user should do. */
  readonly caveats: readonly string[];
  /** The blocks that `--details` adds, already laid out and escaped. Empty without that flag. */
  readonly details: readonly string[];
  /** Files that were written, and settings to apply. They are not wrapped, so that they can be copied. */
  readonly next: readonly string[];
}

export function formatAnswer({ sentences, table, caveats, details, next }: Answer): string {
  return [
    wrapSentences(sentences),
    table,
    wrapSentences(caveats),
    ...details,
    next.map(escapeToOneLine).join('\n'),
  ]
    .filter((block) => block !== '')
    .join('\n\n');
}

/** Escapes each text, and breaks it into lines of the terminal's width. */
export function wrapSentences(texts: readonly string[]): string {
  return texts.flatMap((text) => wrapLines(text, COLUMNS)).join('\n');
}

/** Formats a list under its title. An empty list gives an empty text. */
export function formatBullets(title: string, items: readonly string[]): string {
  return items.length === 0
    ? ''
    : [title, ...items.map((item) => wrapWithPrefix(item, '  - ', COLUMNS))].join('\n');
}
