/** The limit on the size of a column value in an external trace. */

/**
 * The maximum size of a column value. The largest legitimate values are the stored states of large clusters
 * and batches of large commands.
 */
export const VALUE_BYTES_MAX = 4 * 2 ** 20;

/** Returns an SQL condition that is true if the column's value is too large. */
export function buildOversizedValueCondition(column: string): string {
  return `octet_length("${column}") > ${VALUE_BYTES_MAX}`;
}
