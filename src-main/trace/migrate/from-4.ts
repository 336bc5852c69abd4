/**
 * Migrates from version 4, which did not store the ballot in which an entry was accepted and had no entry
 * rows for Paxos.
 */
import { LogEntries } from '../recorder/log-entries.ts';
import { protocolIn } from '../run-row.ts';
import { objectsOf } from '../schema.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { VERSION_5 } from './from-5.ts';

const BALLOT = '    ballot INTEGER,\n';

function isOfEntries(statement: string): boolean {
  return /^CREATE (TABLE entry |INDEX entry_)/.test(statement);
}

/** The schema of version 4, exactly as every trace of that version stores it. */
export const VERSION_4: readonly string[] = VERSION_5.map((statement) =>
  isOfEntries(statement) ? statement.replace(BALLOT, '') : statement,
);

export function from4(database: SqliteDatabase): void {
  const made = [...objectsOf(VERSION_5)].filter(([, statement]) => isOfEntries(statement));
  for (const [name] of made) if (name !== 'entry') database.exec(`DROP INDEX ${name}`);
  database.exec('ALTER TABLE entry RENAME TO entry_before');
  for (const [, statement] of made) database.exec(statement);
  const columns = 'key, node, first, last, term, hash, from_ns, to_ns, commands';
  database.exec(`INSERT INTO entry (${columns}) SELECT ${columns} FROM entry_before ORDER BY key`);
  database.exec('DROP TABLE entry_before');
  if (protocolIn(database) === 'paxos') new LogEntries(database).rewrite();
}
