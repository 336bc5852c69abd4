/** Writes comma-separated values (RFC 4180) for spreadsheets and other programs. */
import { replaceUnprintable } from './replace-unprintable.ts';

export type CsvCell = string | number | bigint | null;

/**
 * Matches the leading characters that make a spreadsheet treat a cell as a formula. Such cells must be
 * escaped, because their text is untrusted.
 */
const FORMULA = /^[=+@\t\r-](?!$)/;
/** Values are stored as text, and a query can return a number as text. A spreadsheet computes nothing from it. */
const NEGATIVE_NUMBER = /^-(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?$/i;

/** Formats one row, including the line ending. */
export function formatCsvRow(cells: readonly CsvCell[]): string {
  return `${cells.map(csvField).join(',')}\r\n`;
}

/** The byte order mark. Without it, spreadsheets decode non-ASCII characters incorrectly. */
export const CSV_BOM = '\uFEFF';

/** Adds a byte order mark if a spreadsheet needs one to decode the text. */
export function addBomIfNeeded(text: string): string {
  // The byte order mark confuses some programs, so it is omitted for pure ASCII.
  return /[^\p{ASCII}]/u.test(text) ? `${CSV_BOM}${text}` : text;
}

/** Makes CSV safe to print to a terminal by replacing control characters. Line endings are preserved. */
export function toTerminalSafeCsv(text: string): string {
  return text.split('\r\n').map(replaceUnprintable).join('\r\n');
}

function csvField(cell: CsvCell): string {
  if (typeof cell !== 'string') return cell === null ? '' : String(cell);
  const text = FORMULA.test(cell) && !NEGATIVE_NUMBER.test(cell) ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
