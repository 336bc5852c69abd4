import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { openDatabase, enableFullSync } from '../../../src-main/trace/sqlite.ts';

it('enableFullSync also flushes the drive’s cache, which is not SQLite’s default', () => {
  const folder = mkdtempSync(join(tmpdir(), 'sqlite-'));
  const database = openDatabase(join(folder, 'kept.db'));
  const settings = (): unknown[] =>
    ['synchronous', 'fullfsync'].map((name) => database.pragma(name, { simple: true }));
  database.pragma('synchronous = OFF');
  expect(settings()).toEqual([0, 0]);
  enableFullSync(database);
  expect(settings()).toEqual([2, 1]);
  database.close();
  rmSync(folder, { recursive: true });
});
