/** The limits and results of the SQL queries that users write. */
import type { MissingEventsFlag } from '../missing-events.ts';
import type { ChangedRulesField } from '../run-rules.ts';

export const SQL_LIMITS = {
  /** The length of the query's text. */
  charsMax: 20_000,
  /** The wall-clock time of the query, without the time to open the trace. The CLI can change it. */
  msMax: 10_000,
  /** Later rows are left out, except in CSV. The CLI can change it. */
  rowsMax: 10_000,
  /** The memory that the query may add to its process. */
  memoryMibMax: 512,
  valueMibMax: 1,
  resultMibMax: 64,
} as const;

/** The row limit of an export. The other limits then make the query fail instead of cutting its result. */
export const SQL_ALL_ROWS = Number.MAX_SAFE_INTEGER;

/** A value that JSON can carry. A blob is text in the form `x'00ff'`. */
type SqlValue = string | number | null;
/** A value as SQLite returned it. It is a `bigint` only if a number cannot hold it exactly. */
export type ExactSqlValue = SqlValue | bigint;

export interface SqlResult<Value = SqlValue> extends MissingEventsFlag, ChangedRulesField {
  /** The names of the columns. */
  columns: string[];
  /** One array of [values](sql.md#save-the-result-as-csv-or-json) per row. */
  rows: Value[][];
  /** True if the query has more rows than the limit. */
  isTruncated: boolean;
  tookMs: number;
}

/** A query that ships with the lab. */
export interface SqlPreset {
  title: string;
  sql: string;
}

/** Turns the numbers that JSON cannot carry, big integers and infinities, into text. */
export function toJsonSqlResult(result: SqlResult<ExactSqlValue>): SqlResult {
  return { ...result, rows: result.rows.map((row) => row.map(toJsonValue)) };
}

function toJsonValue(value: ExactSqlValue): SqlValue {
  return typeof value === 'bigint' || value === Infinity || value === -Infinity ? String(value) : value;
}
