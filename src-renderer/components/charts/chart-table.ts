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

interface TableRow {
  readonly cells: readonly (string | number | null)[];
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

export function formatCell(cell: string | number | null, column: TableColumn | undefined): string {
  if (cell === null) return '–';
  return typeof cell === 'string' ? cell : (column?.read ?? formatMeasurement)(cell);
}

export function tableToCsv({ columns, rows }: ChartTable): string {
  return [columns.map(({ name }) => name), ...rows.map(({ cells }) => cells)].map(formatCsvRow).join('');
}
