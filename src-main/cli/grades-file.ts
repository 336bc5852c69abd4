/**
 * The file of `exercise grade --csv`. Teachers add columns and change marks in it, and no cell shows who wrote it. Each
 * row therefore ends with a checksum, which shows that replacing the file loses nothing.
 */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { parse as parseCsv } from 'csv-parse/sync';
import type { EarlierOutput } from '../formats/files/assert-replaceable.ts';
import { addBomIfNeeded, formatCsvRow } from '../text/csv.ts';
import { beginsWith } from './earlier-outputs.ts';

const CHECKSUM = 'checksum';
const startsAsTable = beginsWith('a table that this command wrote', /^seat,name,exercise,/);

/** Returns the text of the file for a CSV table. */
export function formatGradesFile(table: string): string {
  const [header = [], ...rows]: string[][] = parseCsv(table);
  const lines = [[...header, CHECKSUM], ...rows.map((row) => [...row, computeChecksum(header, row)])];
  return addBomIfNeeded(lines.map(formatCsvRow).join(''));
}

export const EARLIER_GRADES: EarlierOutput = (file) =>
  startsAsTable(file) ?? (isUnedited(file) ? undefined : 'may have your own columns or marks');

function isUnedited(file: string): boolean {
  try {
    const [header = [], ...rows]: string[][] = parseCsv(readFileSync(file), {
      bom: true,
      skip_empty_lines: true,
    });
    const names = header.slice(0, -1);
    return (
      header.at(-1) === CHECKSUM &&
      rows.every((row) => row.at(-1) === computeChecksum(names, row.slice(0, -1)))
    );
  } catch {
    // A row has more cells than the header, or a stray quote.
    return false;
  }
}

/** The letter keeps a spreadsheet from reading the checksum as a number. */
function computeChecksum(header: readonly string[], row: readonly string[]): string {
  return `c${hash('sha256', JSON.stringify([header, row])).slice(0, 8)}`;
}
