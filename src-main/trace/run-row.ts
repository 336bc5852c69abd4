/** What the row of a run says of it, read from the trace's database. */
import { quorumsIn, type Quorums } from './model/quorums.ts';
import type { SqliteDatabase } from './sqlite.ts';

/** Its id; a trace from elsewhere may name one that this lab does not know. */
export function protocolIn(database: SqliteDatabase): string {
  return String(database.prepare('SELECT protocol FROM run').pluck().get());
}

/** The quorums of the run; majorities where its options cannot be read. */
export function quorumsOf(database: SqliteDatabase): Quorums {
  return quorumsIn(optionsOf(database));
}

/** Empty where they cannot be read. */
export function optionsOf(database: SqliteDatabase): object {
  return objectIn(database, 'options');
}

/** A JSON column of the run. Empty if it cannot be read. */
export function objectIn(database: SqliteDatabase, column: 'options' | 'versions'): object {
  try {
    const value: unknown = JSON.parse(String(database.prepare(`SELECT ${column} FROM run`).pluck().get()));
    return typeof value === 'object' && value !== null ? value : {};
  } catch {
    return {};
  }
}
