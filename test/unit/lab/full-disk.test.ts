import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it } from 'vitest';
import { getDataFolder } from '../../../src-main/runtime/data-folder.ts';
import { explainFullDisk, describePastFailure } from '../../../src-main/runtime/full-disk.ts';

const fail = (fields: object): Error =>
  new Error('failed', { cause: Object.assign(new Error('cause'), fields) });

it.each([
  [
    { code: 'ENOSPC', path: path.join(getDataFolder(), 'runs/a/b') },
    `${getDataFolder()} is full: free up space in Settings`,
  ],
  [
    { code: 'EDQUOT', path: path.join(tmpdir(), 'quorum-lab-run-1/a') },
    `${tmpdir()} is full: free up space on it, or set`,
  ],
  [{ code: 'ENOSPC', path: '/from/a', dest: '/to/a' }, `holds ${path.resolve('/to')} is full`],
  [{ code: 'SQLITE_FULL' }, `${getDataFolder()} or ${tmpdir()} is full`],
])('names the folder for %j', (fields, text) => {
  expect(explainFullDisk(fail(fields))?.message).toContain(text);
});

it.each([
  'n1: a write failed (database or disk is full)',
  'line 3 is not valid: "no space left on device"',
  'disk I/O error',
])('does not blame a disk that has space for "%s"', (text) => {
  expect(explainFullDisk(new Error(text))).toBeUndefined();
});

it('describes a recovered run without the remedy', () => {
  const full = explainFullDisk(fail({ code: 'ENOSPC', path: '/to/a' }));
  const past = `the disk that holds ${path.resolve('/to')} was full`;
  expect(describePastFailure(new Error('The recording failed.', { cause: full }))).toBe(past);
  expect(describePastFailure(new Error('Another error.'))).toBe('Another error.');
});
