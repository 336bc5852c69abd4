/**
 * Reads the SQL that the manual offers for querying traces with other tools. Tests run the same statements.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';

const SQL = path.resolve(import.meta.dirname, '../../../resources/sql');

export function sqlIn(name: string): string {
  return readFileSync(path.join(SQL, `${name}.sql`), 'utf8');
}

export interface Query {
  readonly title: string;
  readonly sql: string;
}

/** Returns the queries in a file. Each starts with a comment that gives its title. */
export function queriesIn(name: string): Query[] {
  return [...sqlIn(name).matchAll(/^-- (.+:)\n([^]+?;)$/gm)].map(([, title = '', sql = '']) => ({
    title,
    sql,
  }));
}
