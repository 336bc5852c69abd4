import { DISPLAY_NAME_LENGTH_MAX } from '../trace/model/display-names.ts';
import { escapeToOneLine } from './output.ts';
import { measureColumns } from '../text/measure-columns.ts';

/** A longer word cannot be a name with its punctuation. */
const WORD_LENGTH_MAX = DISPLAY_NAME_LENGTH_MAX + 4;
const TAB_COLUMNS = 8;

/**
 * Escapes a text and breaks it into lines. Words that do not fit in `linesMax` lines are replaced by an ellipsis. A
 * word that is wider than a line stays whole, because it may be a name that the user will search for.
 */
export function wrapLines(text: string, width: number, linesMax: number = Infinity): string[] {
  const lines: string[] = [];
  let line = '';
  for (const [, gap = '', whole = ''] of escapeToOneLine(text)
    .trim()
    .matchAll(/( *)([^ ]+)/g)) {
    const word = whole.length > WORD_LENGTH_MAX ? `${whole.slice(0, width - 1)}…` : whole;
    if (line === '' || measureColumns(line + gap + word) <= width) line += gap + word;
    else if (lines.length + 1 >= linesMax) return endWithEllipsis([...lines, line], width);
    else {
      lines.push(line);
      line = word;
    }
  }
  return line === '' ? lines : [...lines, line];
}

/** Ends the lines after their last whole sentence or, if they have none, after their last word. */
function endWithEllipsis(lines: readonly string[], width: number): string[] {
  const whole = /^[^]*[\p{L}\d)]\.(?=\s|$)/u.exec(lines.join('\n'))?.[0].split('\n');
  const last = whole?.at(-1);
  if (whole && last !== undefined && measureColumns(last) + 2 <= width)
    return [...whole.slice(0, -1), `${last} …`];
  const line = lines.at(-1) ?? '';
  return [...lines.slice(0, -1), `${measureColumns(line) < width ? line : line.replace(/ [^ ]+$/, '')}…`];
}

/** Breaks a text into lines. The first starts with `prefix`, and the others are indented as far. */
export function wrapWithPrefix(text: string, prefix: string, width: number): string {
  return prefix + wrapLines(text, width - prefix.length).join(`\n${' '.repeat(prefix.length)}`);
}

/** Wraps a line that a user typed. Tabs become spaces, and every part keeps the indentation, up to half the width. */
export function wrapIndentedLine(line: string, width: number): string[] {
  const text = line
    .split('\t')
    .reduce((left, right) => left + ' '.repeat(TAB_COLUMNS - (measureColumns(left) % TAB_COLUMNS)) + right);
  const indent = Math.min(text.search(/[^ ]|$/), Math.floor(width / 2));
  return wrapWithPrefix(text, ' '.repeat(indent), width).split('\n');
}
