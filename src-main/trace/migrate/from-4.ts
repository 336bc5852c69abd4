/**
 * Migrates a trace from version 4, whose log entry table had no rows for Paxos and no column for the ballot
 * in which an entry was accepted.
 */
import { EntryTableWriter } from '../recorder/log-entries.ts';
import { readRunProtocol } from '../run-row.ts';
import { mapSchemaStatementsByName } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { SCHEMA_V5 } from './from-5.ts';

const BALLOT = '    ballot INTEGER,\n';

function isEntryStatement(statement: string): boolean {
  return /^CREATE (TABLE entry |INDEX entry_)/.test(statement);
}

/** The schema of version 4, exactly as every trace of that version stores it. */
export const SCHEMA_V4: readonly string[] = SCHEMA_V5.map((statement) =>
  isEntryStatement(statement) ? statement.replace(BALLOT, '') : statement,
);

export function migrateFromVersion4(database: SqliteDatabase): void {
  const made = [...mapSchemaStatementsByName(SCHEMA_V5)].filter(([, statement]) =>
    isEntryStatement(statement),
  );
  for (const [name] of made) if (name !== 'entry') database.exec(`DROP INDEX ${name}`);
  database.exec('ALTER TABLE entry RENAME TO entry_before');
  for (const [, statement] of made) database.exec(statement);
  const columns = 'key, node, first, last, term, hash, from_ns, to_ns, commands';
  database.exec(`INSERT INTO entry (${columns}) SELECT ${columns} FROM entry_before ORDER BY key`);
  database.exec('DROP TABLE entry_before');
  if (readRunProtocol(database) === 'paxos') new EntryTableWriter(database).rewrite();
}
