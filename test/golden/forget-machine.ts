/** Keeps the details of the recording machine out of the files that are stored in the repository. */
import { homedir, hostname, tmpdir, type, userInfo } from 'node:os';
import path from 'node:path';
import { listTableNames } from '../../src-main/trace/schema.ts';
import type { SqliteDatabase } from '../../src-main/trace/sqlite.ts';
import type { RunHeader } from '../../src-main/trace/trace-messages.ts';

const root = path.resolve(import.meta.dirname, '../..');
const NAMES = [hostname(), userInfo().username, homedir(), tmpdir(), root];
const NAMES_MACHINE = new RegExp(
  `(?<![\\w-])(?:${NAMES.map((name) => name.replaceAll(/\W/g, '\\$&')).join('|')})(?![\\w-])`,
);

/** @throws if the text contains the host name, the user name or a folder of this machine */
export function requireNothingOfThisMachine(what: string, text: string): void {
  const line = text.split('\n').find((one) => NAMES_MACHINE.test(one));
  if (line !== undefined) throw new Error(`${what} names this machine: ${line}`);
}

/**
 * Removes the details of this machine from a trace, and returns the description of the machine that remains.
 *
 * @throws if a row still names this machine
 */
export function forgetThisMachine(database: SqliteDatabase): RunHeader['machine'] {
  const cores = database.prepare("SELECT json_extract(machine, '$.cores') FROM run").pluck().get() as number;
  const machine = { os: type(), cpu: 'unknown', cores };
  database.prepare('UPDATE run SET machine = ?').run(JSON.stringify(machine));
  for (const table of listTableNames())
    for (const row of database.prepare(`SELECT * FROM ${table}`).raw().iterate())
      requireNothingOfThisMachine(`The table ${table}`, (row as unknown[]).join(' '));
  // Free pages keep the text of deleted and replaced rows.
  database.exec('VACUUM');
  return machine;
}
