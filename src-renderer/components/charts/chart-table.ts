/** The data behind a chart, for its table view and for CSV export. */
import { formatCsvRow } from '../../../src-main/api/index.ts';
import { formatMeasurement } from '../../../src-main/explain/wording/format.ts';

export interface TableColumn {
  readonly name: string;
  /** The heading on screen, if it differs from the name in the CSV. */
  readonly heading?: string;
  /** Formats a number in this column. Default: a duration in ms with three significant digits. */
  readonly read?: (value: number) => string;
}

/** A number, a text, a lower bound, or null if the value is unknown. */
export type TableCell = string | number | { readonly atLeast: number } | null;

interface TableRow {
  readonly cells: readonly TableCell[];
  /** The text of the button in the first cell, if it differs from that cell in the CSV. */
  readonly title?: string;
  /** Navigates to the row's time in the trace. If set, the first cell is a button. */
  readonly go?: () => unknown;
}

export interface ChartTable {
  readonly columns: readonly TableColumn[];
  readonly rows: readonly TableRow[];
  /** Loads the table for an export, if `rows` may be only the first ones. */
  readonly loadWhole?: () => Promise<ChartTable>;
}

export function formatCell(cell: TableCell, column: TableColumn | undefined): string {
  if (cell === null) return '–';
  if (typeof cell === 'object') return `≥ ${formatCell(cell.atLeast, column)}`;
  return typeof cell === 'string' ? cell : (column?.read ?? formatMeasurement)(cell);
}

/** A lower bound leaves its cell empty, and goes into a column that is added at the end, so that all cells stay numbers. */
export function tableToCsv({ columns, rows }: ChartTable): string {
  const toBound = (cell: TableCell = null): number | null =>
    typeof cell === 'object' ? (cell?.atLeast ?? null) : null;
  const bounded = [...columns.entries()].filter(([at]) =>
    rows.some(({ cells }) => toBound(cells[at]) !== null),
  );
  const header = [...columns.map(({ name }) => name), ...bounded.map(([, { name }]) => `${name} at least`)];
  const lines = rows.map(({ cells }) => [
    ...cells.map((cell) => (typeof cell === 'object' ? null : cell)),
    ...bounded.map(([at]) => toBound(cells[at])),
  ]);
  return [header, ...lines].map(formatCsvRow).join('');
}
