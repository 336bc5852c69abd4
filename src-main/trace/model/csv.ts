/** Comma-separated values (RFC 4180), as spreadsheets and programs read them. */
import { replaceUnprintable } from './text.ts';

export type Cell = string | number | bigint | null;

/** A spreadsheet takes a text that begins like this for a formula, and a text may be anybody's. */
const FORMULA = /^[=+@\t\r-](?!$)/;

/** One line, its end included. */
export function csvLine(cells: readonly Cell[]): string {
  return `${cells.map(csvField).join(',')}\r\n`;
}

/** At the beginning of a file with more than ASCII: without it a spreadsheet takes letters of other alphabets for something else. */
export const CSV_MARK = '\uFEFF';

/** As a spreadsheet opens it. */
export function csvFile(text: string): string {
  // Programs trip over the mark, so a text that does without has none.
  return /[^\p{ASCII}]/u.test(text) ? `${CSV_MARK}${text}` : text;
}

/** For standard output, which may be a terminal: replaces control characters, and keeps the line endings. */
export function printableCsv(text: string): string {
  return text.split('\r\n').map(replaceUnprintable).join('\r\n');
}

function csvField(cell: Cell): string {
  if (typeof cell !== 'string') return cell === null ? '' : String(cell);
  const text = FORMULA.test(cell) ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
