/**
 * Aggregates values into fixed time intervals (time slots) of several widths, and writes the intervals that
 * changed to the trace.
 */
import type { Nanoseconds } from '../model/events.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import { BatchedInsert } from './batched-insert.ts';

/**
 * Describes a table with one row per fixed time interval. A row is `(slot_ns, slot, …columns)`, where
 * `slot_ns` is the interval's width and `slot` is its number.
 */
interface TimeSlotTable<V> {
  readonly table: string;
  readonly columns: readonly string[];
  readonly widthsNs: readonly number[];
  empty(): V;
  /** Merges `part` into `into`. */
  add(into: V, part: V): void;
  /** Converts a value to its columns. `load` does the reverse. */
  store(value: V): unknown[];
  load(row: unknown[]): V;
}

/**
 * Aggregates values per fixed time interval, at several interval widths. Values added since the last flush
 * are kept in memory at the smallest width. A flush merges them into the stored rows, computing each wider
 * interval from the narrower ones. The order of values does not matter, so late events need no special
 * handling.
 */
export class TimeSlotAggregator<V> {
  readonly #kind: TimeSlotTable<V>;
  readonly #finestNs: number;
  readonly #read: SqliteStatement;
  readonly #write: BatchedInsert;
  #gathered = new Map<number, V>();
  /** For each interval width, the number of the latest time interval that may already have a stored row. */
  readonly #written: number[];

  constructor(database: SqliteDatabase, kind: TimeSlotTable<V>) {
    const { table, columns, widthsNs } = kind;
    this.#kind = kind;
    this.#finestNs = widthsNs[0] ?? 1;
    this.#read = database
      .prepare(`SELECT ${columns.join(', ')} FROM ${table} WHERE slot_ns = ? AND slot = ?`)
      .raw();
    this.#write = new BatchedInsert(database, table, ['slot_ns', 'slot', ...columns], columns);
    const newest = database.prepare(`SELECT max(slot) FROM ${table} WHERE slot_ns = ?`).pluck();
    this.#written = widthsNs.map((widthNs) => (newest.get(widthNs) as number | null) ?? -1);
  }

  /** Returns the value to update for an event at `atNs`. */
  at(atNs: Nanoseconds): V {
    const slot = Math.floor(atNs / this.#finestNs);
    let value = this.#gathered.get(slot);
    if (value === undefined) {
      value = this.#kind.empty();
      this.#gathered.set(slot, value);
    }
    return value;
  }

  flush(): void {
    if (this.#gathered.size === 0) return;
    let gathered = this.#gathered;
    this.#gathered = new Map();
    for (const [level, widthNs] of this.#kind.widthsNs.entries()) {
      if (level > 0) gathered = this.#widened(gathered, widthNs / (this.#kind.widthsNs[level - 1] ?? 1));
      this.#writeLevel(level, widthNs, gathered);
    }
    this.#write.flush();
  }

  #widened(narrow: Map<number, V>, times: number): Map<number, V> {
    const wide = new Map<number, V>();
    for (const [narrowSlot, part] of narrow) {
      const slot = Math.floor(narrowSlot / times);
      let value = wide.get(slot);
      if (value === undefined) {
        value = this.#kind.empty();
        wide.set(slot, value);
      }
      this.#kind.add(value, part);
    }
    return wide;
  }

  /**
   * Writes the rows for one interval width. It must not modify `gathered`, because the rows for the next
   * width are computed from it.
   */
  #writeLevel(level: number, widthNs: number, gathered: Map<number, V>): void {
    const writtenTo = this.#written[level] ?? -1;
    let newest = writtenTo;
    for (const [slot, part] of gathered) {
      let value = part;
      const row = slot <= writtenTo ? (this.#read.get(widthNs, slot) as unknown[] | undefined) : undefined;
      if (row !== undefined) {
        value = this.#kind.load(row);
        this.#kind.add(value, part);
      }
      this.#write.add(widthNs, slot, ...this.#kind.store(value));
      if (slot > newest) newest = slot;
    }
    this.#written[level] = newest;
  }
}
