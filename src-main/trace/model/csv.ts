/** Writes comma-separated values (RFC 4180) for spreadsheets and other programs. */
import { replaceUnprintable } from './text.ts';

export type Cell = string | number | bigint | null;

/**
 * Spreadsheets treat a cell that starts like this as a formula. Cell text is untrusted, so it must be
 * escaped.
 */
const FORMULA = /^[=+@\t\r-](?!$)/;

/** Formats one row, including the line ending. */
export function csvLine(cells: readonly Cell[]): string {
  return `${cells.map(csvField).join(',')}\r\n`;
}

/** The byte order mark. Without it, spreadsheets decode non-ASCII characters incorrectly. */
export const CSV_MARK = '\uFEFF';

/** Adds a byte order mark if a spreadsheet needs one to decode the text. */
export function csvFile(text: string): string {
  // The mark confuses some programs, so it is omitted for pure ASCII.
  return /[^\p{ASCII}]/u.test(text) ? `${CSV_MARK}${text}` : text;
}

/** Makes CSV safe to print to a terminal by replacing control characters. Line endings are preserved. */
export function printableCsv(text: string): string {
  return text.split('\r\n').map(replaceUnprintable).join('\r\n');
}

function csvField(cell: Cell): string {
  if (typeof cell !== 'string') return cell === null ? '' : String(cell);
  const text = FORMULA.test(cell) ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
