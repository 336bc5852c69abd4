/** Lays out tables by the width that their text has in a terminal. */
import { measureColumns, padToColumns } from '../text/measure-columns.ts';
import { escapeToOneLine } from './output.ts';

export const COLUMN_GAP = '  ';

/** Matches a number, a bound or an interval, with an optional unit: `1,204`, `< 0.001`, `1.5 to 2.5`, `12 MiB`. */
const QUANTITY =
  /^(?:[<>≤≥] ?|[-\d.,%]+ to )?[-+−]?\d[\d,]*(?:\.\d+)?(?:e[-+]?\d+)?(?:%| (?:[nµm]?s|min|h|bytes?|[kKMGT]?i?B))?$/;
const NO_VALUE = /^(?:|[-–—]|NULL|unknown|none)$/;
const PLAIN_NUMBER = /^[-+−]?[\d,]+(\.\d+)?$/;

/**
 * Formats rows as aligned columns, with each cell escaped to one line. The first row is the heading. A column of
 * numbers is aligned on the right, and at the decimal point if they have no unit.
 */
export function formatTextTable(rows: readonly (readonly (string | number)[])[]): string {
  const columns = Array.from({ length: findMax(rows.map(({ length }) => length)) }, (_, column) =>
    alignColumn(rows.map((row) => escapeToOneLine(String(row[column] ?? '')))),
  );
  return rows.map((_, row) => joinCells(columns.map((cells) => cells[row] ?? ''))).join('\n');
}

export function joinCells(cells: readonly string[]): string {
  return cells.join(COLUMN_GAP).trimEnd();
}

function alignColumn([heading = '', ...body]: readonly string[]): string[] {
  const values = body.filter((cell) => !NO_VALUE.test(cell));
  const isNumeric = values.every((cell) => QUANTITY.test(cell));
  const cells = [
    heading,
    ...(isNumeric && values.every((cell) => PLAIN_NUMBER.test(cell)) ? padFractions(body) : body),
  ];
  const width = findMax(cells.map(measureColumns));
  return cells.map((cell) => padToColumns(cell, width, isNumeric ? 'right' : 'left'));
}

function padFractions(cells: readonly string[]): string[] {
  const measureFraction = (cell: string): number => PLAIN_NUMBER.exec(cell)?.[1]?.length ?? 0;
  const longest = findMax(cells.map(measureFraction));
  return cells.map((cell) =>
    NO_VALUE.test(cell) ? cell : cell + ' '.repeat(longest - measureFraction(cell)),
  );
}

/** A query can have more rows than `Math.max` takes arguments. */
function findMax(values: readonly number[]): number {
  return values.reduce((max, value) => Math.max(max, value), 0);
}
