/** Compares the tables of two traces. */
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import type { Comparisons } from './twin.ts';

/** Returns each row as JSON, sorted. The column `key` is left out, because it only reflects the order of writing. */
function readRows(file: string, selections: readonly string[]): string[][] {
  const database = openDatabase(file, { readonly: true });
  try {
    return selections.map((selection) => {
      const sql = /^\w+$/.test(selection) ? `SELECT * FROM ${selection}` : selection;
      const columns = database
        .prepare(sql)
        .columns()
        .filter(({ name }) => name !== 'key');
      const fields = columns.map(({ name }) => `'${name}', "${name}"`);
      return database
        .prepare(`SELECT json_object(${fields}) FROM (${sql}) ORDER BY 1`)
        .pluck()
        .all() as string[];
    });
  } finally {
    database.close();
  }
}

/** @param selections Names of tables, or SQL queries. */
export function compareTables(
  what: string,
  one: string,
  other: string,
  selections: readonly string[],
  comparisons: Comparisons,
): void {
  const [ones, others] = [readRows(one, selections), readRows(other, selections)];
  for (const [at, selection] of selections.entries())
    comparisons.equal(`${selection} of ${what}`, ones[at], others[at]);
}
