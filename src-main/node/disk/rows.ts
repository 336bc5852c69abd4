/**
 * How a replica's rows are stored in SQLite: one table per kind of row ("space"), with a checksum on each row
 * because SQLite pages have none. Values are JSON, so any SQLite tool can read a node's log.
 */
import { crc32 } from 'node:zlib';
import type { StorageRow } from '../../consensus/replica.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { DamagedDiskError } from './disk-errors.ts';

const spaceName = /^[a-z]{1,30}$/;

export function createTableSql(space: string): string {
  if (!spaceName.test(space)) throw new RangeError(`"${space}" is not a valid name for a row space`);
  return `CREATE TABLE ${space} (key INTEGER PRIMARY KEY, value TEXT NOT NULL, checksum INTEGER NOT NULL) STRICT`;
}

/** Returns the SQL query for the key and checksum of the last row in a table. */
export function buildLastRowQuery(space: string): string {
  return `SELECT key, checksum FROM ${space} ORDER BY key DESC LIMIT 1`;
}

/** Returns a CRC32 of the table name, key and value, which detects both moved and altered rows. */
export function computeRowChecksum(space: string, key: number, value: string): number {
  return crc32(`${space}/${key}/${value}`);
}

/**
 * Reads and verifies all rows of a table, in key order.
 *
 * @throws DamagedDiskError that names the row.
 */
export function loadRows(database: SqliteDatabase, space: string): StorageRow[] {
  const rows: StorageRow[] = [];
  const select = database.prepare(`SELECT key, value, checksum FROM ${space} ORDER BY key`);
  for (const found of select.iterate()) {
    const { key, value, checksum } = found as { key: unknown; value: unknown; checksum: unknown };
    const place = `row ${space}/${String(key)}`;
    if (typeof key !== 'number' || typeof value !== 'string') {
      throw new DamagedDiskError(database.name, place, 'it has the wrong column types');
    }
    if (computeRowChecksum(space, key, value) !== checksum) {
      throw new DamagedDiskError(database.name, place, 'its checksum does not match its contents');
    }
    rows.push({ space, key, value: JSON.parse(value) as unknown });
  }
  return rows;
}

/**
 * Checks that the rows start at `first` and have no gaps.
 *
 * @throws DamagedDiskError that names the first missing row.
 */
export function assertContiguous(
  database: SqliteDatabase,
  space: string,
  rows: readonly StorageRow[],
  first: number,
): void {
  for (let at = 0; at < rows.length; at++) {
    const key = rows[at]?.key;
    if (key === first + at) continue;
    const where = `row ${space}/${first + at}`;
    const found = `the next row is ${space}/${String(key)}`;
    throw new DamagedDiskError(database.name, where, `it is missing: ${found}`);
  }
}
