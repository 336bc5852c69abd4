import fs, { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import {
  createDocument,
  readDocument,
  saveDocument,
} from '../../../src-main/lab/documents/document-files.ts';
import { StudentResultsStore } from '../../../src-main/lab/teaching/student-results.ts';
import { SnapshotFolder } from '../../../src-main/node/disk/snapshot-folder.ts';
import {
  BusyFileError,
  removeEmptyFolder,
  removeFile,
  removeFileAsync,
  removeFolder,
  renamePath,
} from '../../../src-main/runtime/busy-files.ts';
import { saveFinishedText } from '../../../src-main/runtime/finished-work.ts';
import { firstAttempts, refuseFileChanges } from '../../support/refuse-file-changes.ts';
import { writeTree } from '../../support/write-tree.ts';

const parent = writeTree({});
let folder, file, target, waitsMs;

beforeEach(() => {
  folder = mkdtempSync(path.join(parent, 'busy-'));
  [file, target] = ['file', 'target'].map((name) => path.join(folder, name));
  writeFileSync(file, 'text');
  waitsMs = [];
  const wait = vi.spyOn(Atomics, 'wait').mockImplementation((_array, _index, _value, ms) => waitsMs.push(ms));
  vi.stubEnv('QUORUM_LAB_HOME', path.join(folder, 'home'));
  return () => {
    wait.mockRestore();
    vi.unstubAllEnvs();
  };
});

const refuse = (refuses, code?) => onTestFinished(refuseFileChanges(refuses, code));
const always = () => true;

/** Returns the file that the error of `save` names. */
function findKeptFile(save) {
  try {
    save();
  } catch (error) {
    return /saved as (.+) instead/.exec(error.message)[1];
  }
  return expect.unreachable();
}

it.each(['EPERM', 'EACCES', 'EBUSY'])('a rename is retried after %s, with a short wait', (code) => {
  refuse(firstAttempts(), code);
  renamePath(file, target);
  expect(readdirSync(folder)).toEqual(['target']);
  expect(waitsMs).toEqual([1]);
});

it('the retries end after a second', () => {
  refuse(always);
  expect(() => renamePath(file, target)).toThrow(BusyFileError);
  expect(waitsMs.reduce((sum, ms) => sum + ms)).toBe(1_000);
});

it.each([removeFile, removeFileAsync, removeFolder, removeEmptyFolder])('$name retries', async (remove) => {
  mkdirSync(target);
  const removed = remove.name.endsWith('Folder') ? target : file;
  const refuses = vi.fn(firstAttempts());
  refuse(refuses);
  await remove(removed);
  expect(existsSync(removed)).toBe(false);
  expect(refuses).toHaveBeenCalledTimes(2);
});

it('a deletion is retried if only the message says that the file is busy', () => {
  const error = Object.assign(new Error(', Unknown error: Device or resource busy'), { code: '' });
  refuse(
    vi.fn().mockImplementationOnce(() => {
      throw error;
    }),
  );
  removeFile(file);
  expect(waitsMs).toEqual([1]);
});

function expectImmediateFailure(code, change = () => renamePath(file, target)) {
  expect(change).toThrow(expect.objectContaining({ code }));
  expect(waitsMs).toEqual([]);
}

it.each(['ENOENT', 'EXDEV', 'EROFS', 'ENOSPC'])('a rename fails at once with %s', (code) => {
  refuse(always, code);
  expectImmediateFailure(code);
});

it('a rename to an existing folder fails at once', () => {
  mkdirSync(target);
  refuse(always);
  expectImmediateFailure('EPERM');
});

it('a rename in a read-only folder fails at once', () => {
  // Permissions would not stop root.
  const access = vi.spyOn(fs, 'accessSync').mockImplementation(() => {
    throw new Error('EACCES');
  });
  refuse(always, 'EACCES');
  onTestFinished(() => access.mockRestore());
  expectImmediateFailure('EACCES');
});

it('removeEmptyFolder fails at once if the folder has a file', () => {
  expectImmediateFailure('ENOTEMPTY', () => removeEmptyFolder(folder));
});

it('a node does not wait for a busy old snapshot, and removes it later', () => {
  const snapshots = new SnapshotFolder(folder, { snapshotIndex: 8, oldestNeeded: 8 }, () => 100);
  let isBusy = true;
  refuse((change) => isBusy && change === 'delete');
  for (let index = 1; index < 9; index++) snapshots.keep(index, []);
  expect(readdirSync(folder)).toContain('snapshot-1.bin');
  isBusy = false;
  snapshots.keep(9, []);
  expect(readdirSync(folder)).not.toContain('snapshot-1.bin');
  expect(waitsMs).toEqual([]);
});

it.each([
  ['the file', '.yaml'],
  ['the list of versions', '.json'],
])("the editor's text is kept once if %s stays busy", (_what, ending) => {
  const document = { kind: 'scenario', ...createDocument({ kind: 'scenario', text: 'title: Old' }) };
  refuse((_change, name) => name.endsWith(ending));
  const save = () => saveDocument({ ...document, text: 'title: New' });
  const kept = findKeptFile(save);
  expect(findKeptFile(save)).toBe(kept);
  expect(readFileSync(kept, 'utf8')).toBe('title: New');
  expect(readDocument(document).text).toBe('title: Old');
});

it("a student's results are kept if their file stays busy", () => {
  const results = new StudentResultsStore(target, folder);
  const { seat } = results.student;
  refuse(always);
  const kept = findKeptFile(() => results.name('Ada'));
  expect(new StudentResultsStore(kept, folder).student).toMatchObject({ seat, name: 'Ada' });
});

it("a student's results reach their file once it is free, even if the grade is unchanged", () => {
  const results = new StudentResultsStore(target, folder);
  results.name('Ada');
  const take = () => results.take('solved-run', { solved: true, objectives: [], bonus: [], help: {} });
  let isBusy = true;
  refuse(() => isBusy);
  expect(take).toThrow(BusyFileError);
  isBusy = false;
  take();
  expect(readFileSync(target, 'utf8')).toContain('solved-run');
});

it('the error says so if the work cannot be kept', () => {
  vi.stubEnv('QUORUM_LAB_HOME', file);
  refuse(always);
  expect(() => saveFinishedText(target, 'text')).toThrow(/Cannot rename .* Saving a copy failed too/);
});
