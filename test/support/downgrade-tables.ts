import { getSchemaForVersion } from '../../src-main/trace/migrate/migrate.ts';
import type { SqliteDatabase } from '../../src-main/trace/sqlite.ts';

/** Gives a trace the tables of version 12. */
export function downgradeTables(database: SqliteDatabase): void {
  const schema = getSchemaForVersion(12)!;
  const listColumns = database.prepare('SELECT name FROM pragma_table_info(?)').pluck();
  const listIndexes = database
    .prepare("SELECT name FROM sqlite_schema WHERE tbl_name = ? AND type = 'index' AND sql IS NOT NULL")
    .pluck();
  for (const table of ['bookmark', 'election', 'operation']) {
    const indexes = listIndexes.all(table) as string[];
    database.exec(`ALTER TABLE ${table} RENAME TO newer; ${schema.get(table)}`);
    const newer = listColumns.all('newer');
    const columns = listColumns
      .all(table)
      .filter((name) => newer.includes(name))
      .join();
    database.exec(`INSERT INTO ${table} (${columns}) SELECT ${columns} FROM newer; DROP TABLE newer`);
    for (const index of indexes) database.exec(schema.get(index)!);
  }
  database.exec('DROP TABLE replaced_note; PRAGMA user_version = 12');
}
