/** Kills a process in the middle of the migration of a stored trace. */
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { listTableNames } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';

const STORED = path.resolve(import.meta.dirname, '../../golden/traces/v4-paxos.qlab');
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

function copyStored(): string {
  const file = folder.file('qlab');
  copyFileSync(STORED, file);
  return file;
}

function readMigratedRows(file: string): unknown[] {
  openTrace(file).close();
  const database = openDatabase(file, { readonly: true });
  const rows = listTableNames().map((table) => database.prepare(`SELECT * FROM ${table}`).all());
  database.close();
  return rows;
}

it.each([
  'DROP TABLE fault_before',
  'DROP TABLE entry_before',
  'DROP TABLE old_bookmark',
  'DELETE FROM lane',
])('loses nothing if it is killed after "%s"', (sql) => {
  const file = copyStored();
  spawnSync(process.execPath, [path.join(import.meta.dirname, 'migrate-until-killed.ts'), file, sql]);
  const halfMigrated = readFileSync(file);
  expect(halfMigrated.equals(readFileSync(STORED))).toBe(false);
  expect(existsSync(`${file}-journal`)).toBe(true);

  openTrace(file, { foreign: true }).close();
  expect(readFileSync(file).equals(halfMigrated)).toBe(true);
  expect(readMigratedRows(file)).toEqual(readMigratedRows(copyStored()));
});
