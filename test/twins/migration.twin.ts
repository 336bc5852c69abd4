/** A trace in an earlier format, after its migration, against a new recording of the same events. */
import { migrateTraceFile } from '../../src-main/trace/migrate/migrate-file.ts';
import { getSchemaForVersion } from '../../src-main/trace/migrate/migrate.ts';
import { APPLICATION_ID, listTableNames, SCHEMA_VERSION } from '../../src-main/trace/schema.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { Random } from './random.ts';
import { compareTables } from './tables.ts';
import type { Twin } from './twin.ts';

/** The first version of the format that could hold a run of each protocol. */
const FIRST_VERSIONS: Record<string, number> = { raft: 1, paxos: 4, 'basic-paxos': 5 };

const COMPARED = [
  ...listTableNames().filter((table) => !['fault', 'event', 'coverage'].includes(table)),
  // Earlier versions did not record when the nodes applied a fault.
  'SELECT id, type, targets, parameters, from_ns, to_ns, event FROM fault',
];

/** Writes the rows of a trace to the tables of an earlier version, except those that a migration must compute. */
function writeEarlierVersion(traceFile: string, file: string, version: number, protocol: string): void {
  const database = openDatabase(file);
  try {
    database.pragma('synchronous = OFF');
    database.prepare('ATTACH ? AS current').run(traceFile);
    const listColumns = (schema: string, table: string): string[] =>
      database.prepare('SELECT name FROM pragma_table_info(?, ?)').pluck().all(table, schema) as string[];
    const computed = [
      ...(version < 12 ? ['election', 'leaderless', 'outage'] : []),
      ...(version === 1 ? ['density'] : []),
      ...(version === 4 && protocol === 'paxos' ? ['entry'] : []),
    ];
    for (const [table, statement] of getSchemaForVersion(version)!) {
      database.exec(statement);
      if (table === 'commit_density')
        database.exec(
          "INSERT INTO commit_density SELECT slot_ns, slot, committed FROM log_density WHERE committed <> '{}'",
        );
      const columns = listColumns('main', table).filter((name) =>
        listColumns('current', table).includes(name),
      );
      if (columns.length > 0 && table !== 'bookmark' && !computed.includes(table))
        database.exec(`INSERT INTO main.${table} (${columns}) SELECT ${columns} FROM current.${table}`);
    }
    database.pragma(`main.user_version = ${version}`);
    database.pragma(`main.application_id = ${APPLICATION_ID}`);
  } finally {
    database.close();
  }
}

export const migration: Twin = {
  name: 'migration',
  appliesTo: ({ kind }) => kind === 'simulation' || kind === 'process',
  compare({ traceFile, files, info, seed }, comparisons) {
    const version = new Random(seed).integer(FIRST_VERSIONS[info.protocol]!, SCHEMA_VERSION - 1);
    const file = files.file('qlab');
    writeEarlierVersion(traceFile, file, version, info.protocol);
    migrateTraceFile(file);
    compareTables(`a new recording and version ${version}`, traceFile, file, COMPARED, comparisons);
  },
};
