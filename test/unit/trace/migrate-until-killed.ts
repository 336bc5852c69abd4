/** Migrates the trace in the first argument, and kills this process once the migration has run the SQL in the second. */
import { migrateTraceDatabase } from '../../../src-main/trace/migrate/migrate.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';

const [file, fatalSql] = process.argv.slice(2);
const database = openDatabase(file);
// With a tiny cache, SQLite changes the file before the commit, as it does for a large trace.
database.pragma('cache_size = 1');
const exec = database.exec.bind(database);
database.exec = (sql) => {
  exec(sql);
  if (sql.includes(fatalSql)) process.kill(process.pid, 'SIGKILL');
  return database;
};
migrateTraceDatabase(database);
