/**
 * Reads thousands of small rows as one JSON array per column. This is much faster than having SQLite return
 * the rows one at a time.
 */
import type { QueryableTrace } from '../queryable-trace.ts';

/** Returns an SQL expression that aggregates a column of numbers or strings into one JSON array. */
export function buildValueArraySql(expression: string): string {
  return `json_group_array(${expression})`;
}

/** Returns an SQL expression that aggregates a column of JSON values into one JSON array. */
export function buildJsonArraySql(column: string): string {
  return `'[' || coalesce(group_concat(${column}, ','), '') || ']'`;
}

/**
 * Like {@link buildJsonArraySql}, but turns flat objects with numeric keys and values into `[key, value, …]` arrays,
 * which parse much faster.
 */
export function buildKeyValueArraySql(column: string): string {
  return `replace(replace(replace(replace(${buildJsonArraySql(column)}, '{', '['), '}', ']'), '"', ''), ':', ',')`;
}

/**
 * Runs a query and returns one array per column, in row order.
 *
 * @param columns Expressions built with {@link buildValueArraySql} or {@link buildJsonArraySql}.
 * @param selection The rest of the query, starting with `FROM`.
 */
export function readColumns(
  trace: QueryableTrace,
  columns: readonly string[],
  selection: string,
  values: readonly (string | number)[],
): unknown[][] {
  const row = trace
    .statement(`SELECT ${columns.join(', ')} ${selection}`)
    .raw()
    .get(...values) as string[];
  return row.map((text) => JSON.parse(text) as unknown[]);
}
