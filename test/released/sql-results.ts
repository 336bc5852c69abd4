/** Lists the names of the results that the files in `resources/sql` give. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createTables } from '../../src-main/trace/schema.ts';
import { openDatabase, type SqliteDatabase } from '../../src-main/trace/sqlite.ts';

/** For each file, the column names of each of its queries, in order and separated by spaces. */
export type SqlResults = Record<string, string[]>;

const FOLDER = path.resolve(import.meta.dirname, '../../resources/sql');
/** Each of these files needs the temporary tables of those before it. */
const CHAIN = ['who-could-commit.sql', 'elections.sql', 'leaderless.sql'];

export function listSqlResults(): SqlResults {
  const files = readdirSync(FOLDER).filter((file) => file.endsWith('.sql'));
  return Object.fromEntries(files.sort().map((file) => [file, listResults(file)]));
}

function listResults(file: string): string[] {
  const database = openDatabase(':memory:');
  try {
    createTables(database);
    const run = (name: string): string[] =>
      runScript(database, readFileSync(path.join(FOLDER, name), 'utf8'));
    for (const earlier of CHAIN.slice(0, Math.max(0, CHAIN.indexOf(file)))) run(earlier);
    const results = run(file);
    // The result of elections.sql is a table. The manual promises the columns that `election` has too.
    const promised = `SELECT group_concat(name, ' ') FROM pragma_table_info('elected')
      WHERE name IN (SELECT name FROM pragma_table_info('election'))`;
    return file === 'elections.sql'
      ? [...results, database.prepare(promised).pluck().get() as string]
      : results;
  } finally {
    database.close();
  }
}

function runScript(database: SqliteDatabase, script: string): string[] {
  const statements = script.replaceAll(/--.*/g, '').split(/;\s*$/m);
  return statements
    .filter((sql) => sql.trim() !== '')
    .flatMap((sql) => {
      const statement = database.prepare(sql);
      if (statement.reader)
        return statement
          .columns()
          .map(({ name }) => name)
          .join(' ');
      statement.run();
      return [];
    });
}
