/** `quorum-lab trace query`: runs a user's SQL on a trace. */
import { ChildProcessReaper } from '../../processes/reaper.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { parseDuration } from '../../text/parse-duration.ts';
import { addBomIfNeeded, formatCsvRow } from '../../text/csv.ts';
import { pluralizePlain } from '../../text/words.ts';
import { runSqlQuery } from '../../trace-tasks/sql-query.ts';
import {
  SQL_ALL_ROWS,
  SQL_LIMITS,
  toJsonSqlResult,
  type ExactSqlValue,
  type SqlResult,
} from '../../trace/model/queries/sql.ts';
import { runInterruptibly } from '../interruptible.ts';
import {
  escapeControlCharacters,
  escapeToOneLine,
  parseIntegerFlag,
  print,
  printJson,
  UsageError,
  printWarning,
} from '../output.ts';
import { withTraceFile, reportTraceCaveats } from './trace-file.ts';
import { QUERY_ROWS_MAX } from '../definitions/constants.ts';
import { formatTextTable } from '../table.ts';

interface QueryFlags {
  limit?: string;
  timeout: string;
  format: 'table' | 'csv';
  json?: boolean;
}

const TIMEOUT_MS_MAX = 3_600_000;
/** Longer text is cut in the table, because every row is padded to the widest value. */
const CELL_CHARS_MAX = 200;
const INTERRUPTED = 130;

export function queryTrace(file: string, sql: string, flags: QueryFlags): Promise<number> {
  return runInterruptibly((signal) => query(file, sql, flags, signal));
}

async function query(file: string, sql: string, flags: QueryFlags, signal: AbortSignal): Promise<number> {
  if (flags.format === 'csv' && flags.json)
    throw new UsageError('--format csv and --json cannot be combined. Choose one.');
  const defaultRows = flags.format === 'csv' ? SQL_ALL_ROWS : SQL_LIMITS.rowsMax;
  const rowsMax =
    flags.limit === undefined ? defaultRows : parseIntegerFlag('--limit', flags.limit, 1, QUERY_ROWS_MAX);
  const msMax = parseDuration(flags.timeout);
  if (msMax === undefined || msMax < 1 || msMax > TIMEOUT_MS_MAX)
    throw new UsageError(`--timeout must be a duration from 1ms to 1h, such as 30s, not "${flags.timeout}".`);
  const reaper = new ChildProcessReaper();
  let result: SqlResult<ExactSqlValue>;
  try {
    result = await withTraceFile(file, (traceFile) =>
      runSqlQuery(traceFile, sql, reaper, { foreign: true, rowsMax, msMax, signal }),
    );
  } catch (error) {
    if (signal.aborted) return INTERRUPTED;
    throw new UsageError(getErrorMessage(error), { cause: error });
  } finally {
    reaper.close();
  }
  reportTraceCaveats(result);
  const table = [result.columns, ...result.rows];
  if (flags.json) printJson<'trace query'>(toJsonSqlResult(result));
  else if (flags.format === 'csv') process.stdout.write(addBomIfNeeded(table.map(toCsvRow).join('')));
  else print(formatTextTable(table.map((row) => row.map(toTableCell))));
  if (result.isTruncated)
    printWarning(`The result was cut after ${pluralizePlain(rowsMax, 'row')}. Use --limit to see more.`);
  return 0;
}

function toCsvRow(row: readonly ExactSqlValue[]): string {
  return formatCsvRow(
    row.map((value) => (typeof value === 'string' ? escapeControlCharacters(value) : value)),
  );
}

function toTableCell(value: ExactSqlValue): string | number {
  if (typeof value === 'number') return value;
  const text = String(value ?? 'NULL');
  return escapeToOneLine(text.length > CELL_CHARS_MAX ? `${text.slice(0, CELL_CHARS_MAX)}…` : text);
}
