import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';

const ROWS_AT_ONCE = 32;

/**
 * Inserts rows in order, many per statement. Use it inside a transaction, and roll that back after an error: a failed
 * statement keeps its earlier rows (`OR FAIL`), so that SQLite needs no statement journal.
 */
export class BatchedInsert {
  readonly #one: SqliteStatement;
  readonly #many: SqliteStatement;
  readonly #width: number;
  /** The values of rows that are waiting for a full batch or for `flush`. */
  #waiting: unknown[] = [];

  /** @param updated The columns to overwrite if a row with the same unique key exists. */
  constructor(
    database: SqliteDatabase,
    table: string,
    columns: readonly string[],
    updated?: readonly string[],
  ) {
    const row = `(${columns.map(() => '?').join(', ')})`;
    const updates = updated?.map((column) => `${column} = excluded.${column}`).join(', ');
    const upsert = updates === undefined ? '' : `ON CONFLICT DO UPDATE SET ${updates}`;
    const prepare = (rows: number): SqliteStatement =>
      database.prepare(
        `INSERT OR FAIL INTO ${table} (${columns.join(', ')}) VALUES ${Array(rows).fill(row).join(', ')} ${upsert}`,
      );
    this.#one = prepare(1);
    this.#many = prepare(ROWS_AT_ONCE);
    this.#width = columns.length;
  }

  add(...values: unknown[]): void {
    if (this.#waiting.push(...values) < ROWS_AT_ONCE * this.#width) return;
    // The driver reads arguments faster than the elements of an array.
    this.#many.run(...this.#waiting);
    this.#waiting = [];
  }

  flush(): void {
    for (let at = 0; at < this.#waiting.length; at += this.#width)
      this.#one.run(...this.#waiting.slice(at, at + this.#width));
    this.#waiting = [];
  }
}
