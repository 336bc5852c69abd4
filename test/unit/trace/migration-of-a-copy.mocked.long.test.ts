/** Tests the migration of an old trace whose file cannot be modified in place. */
import { copyFileSync, mkdtempSync, readFileSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type * as MigrateFile from '../../../src-main/trace/migrate/migrate-file.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { SCHEMA_VERSION } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { writeBookmark } from '../../../src-main/trace/writer/write-bookmark.ts';

/** The root user can write to any folder, so the error from the operating system is mocked. */
let refusal = '';
vi.mock('../../../src-main/trace/migrate/migrate-file.ts', async (load) => {
  const original = await load<typeof MigrateFile>();
  return {
    ...original,
    migrateTraceFile: (file: string) => {
      if (refusal === '') return original.migrateTraceFile(file);
      throw Object.assign(new Error('attempt to write a readonly database'), { code: refusal });
    },
  };
});

const GOLDEN = resolve(import.meta.dirname, '../../golden/traces/v1.qlab');

let folder: string;
let file: string;
let temporary: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'migration-of-a-copy-'));
  file = join(folder, 'v1.qlab');
  copyFileSync(GOLDEN, file);
  temporary = mkdtempSync(join(folder, 'temporary-'));
  for (const name of ['TMPDIR', 'TEMP']) vi.stubEnv(name, temporary);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

describe('a version 1 trace that cannot be written', () => {
  it.each(['SQLITE_READONLY', 'SQLITE_CANTOPEN', 'SQLITE_IOERR_WRITE', 'SQLITE_FULL'])(
    'is left unchanged and migrated in a temporary copy that is removed afterwards (%s)',
    (code) => {
      refusal = code;
      const trace = openTrace(file);
      const info = trace.query('info', {});
      expect(info).toMatchObject({ schemaVersion: SCHEMA_VERSION, status: 'complete' });
      const { segments } = trace.query('lanes', { fromNs: 0, toNs: info.durationNs });
      expect(segments.length).toBeGreaterThan(3);
      expect(trace.query('bookmarks', {}).bookmarks.map(({ title }) => title)).toContain('Here it began');
      trace.close();
      expect(readFileSync(file).equals(readFileSync(GOLDEN))).toBe(true);
      expect(readdirSync(temporary)).toEqual([]);
      const database = openDatabase(file, { readonly: true });
      expect(database.pragma('user_version', { simple: true })).toBe(1);
      database.close();
    },
  );

  it.each([
    ['SQLITE_FULL', 'because the disk is full'],
    ['SQLITE_BUSY', 'is locked by another program'],
    ['SQLITE_READONLY', 'is not writable'],
  ])('refuses a note with the true cause, and takes it when the cause is gone (%s)', (code, cause) => {
    refusal = code;
    const before = openTrace(file);
    const { runId } = before.query('info', {});
    const [first, second] = before.query('bookmarks', {}).bookmarks;
    before.close();
    const write = () => writeBookmark(file, runId, { kind: 'remove', id: first.id });
    expect(write).toThrow(cause);
    refusal = '';
    write();
    const after = openTrace(file);
    expect(after.query('bookmarks', {}).bookmarks).toEqual([second]);
    after.close();
  });

  it('is rejected if the migration fails for another reason', () => {
    refusal = 'SQLITE_CORRUPT';
    expect(() => openTrace(file)).toThrow(/v1\.qlab is damaged/);
    expect(readdirSync(temporary)).toEqual([]);
  });
});
