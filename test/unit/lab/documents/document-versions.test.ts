import { chmodSync, cpSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import type { DocumentVersion } from '../../../../src-main/api/document-types.ts';
import * as files from '../../../../src-main/lab/documents/document-files.ts';
import { getVersionsFile } from '../../../../src-main/lab/documents/document-versions.ts';
import { pruneVersions } from '../../../../src-main/lab/documents/prune-versions.ts';
import { getUserDocumentFolder } from '../../../../src-main/runtime/user-documents.ts';

const id = { kind: 'scenario', name: 'a', isBuiltIn: false } as const;
const inFolder = (file = '') => path.join(getUserDocumentFolder(id.kind), file);
const list = (name = 'a') => files.listDocumentVersions({ ...id, name }).versions.map(({ text }) => text);
const save = (text: string) => files.saveDocument({ ...id, ...files.readDocument(id), text });
const readAll = (folder: string) =>
  readdirSync(folder).map((file) => readFileSync(path.join(folder, file), 'utf8'));

beforeEach(() => {
  rmSync(inFolder(), { recursive: true, force: true });
  files.createDocument({ ...id, text: 'title: A' });
});

it('keeps the text before a first edit and before a large deletion, however much is typed later', () => {
  const long = '# unfinished\n'.repeat(10);
  for (const text of ['a', long, 'x']) save(text);
  writeFileSync(inFolder('a.yaml'), 'written\r\nelsewhere');
  for (let count = 0; count < 50; count++) {
    save(`typed ${count}`);
    files.keepDocumentVersion({ ...id, text: `typed ${count}` });
  }
  expect(list()[0]).toBe('typed 49');
  expect(list().slice(-3)).toEqual(['written\nelsewhere', long, 'title: A']);
  expect(list().length).toBeLessThan(10);
});

it('keeps the last valid version of recent minutes, hours and days, within the limit', () => {
  let versions: DocumentVersion[] = [];
  const add = (day: number, second: number, reason: DocumentVersion['reason'] = 'valid') => {
    const keptAt = new Date(Date.UTC(2026, 0, day, 0, 0, second)).toISOString();
    versions = pruneVersions([{ keptAt, reason, text: keptAt.slice(8, 19) }, ...versions]);
  };
  for (let day = 1; day <= 20; day++)
    for (const reason of ['first-edit', 'deletion', 'valid'] as const) add(day, 0, reason);
  for (let second = 0; second < 12 * 3600; second += second < 11 * 3600 ? 600 : 10) add(31, second);
  expect(versions.length).toBeLessThanOrEqual(42);
  expect(versions.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['31T11:59:10', '31T11:50:50', '31T02:50:00', '12T00:00:00']),
  );
});

it('moves the versions with their file, to a new name and to the trash', () => {
  save('x');
  files.renameDocument({ ...id, to: 'a' });
  files.renameDocument({ ...id, to: 'b' });
  expect(list('b')).toEqual(['title: A']);
  files.moveDocumentToTrash({ ...id, name: 'b' }, inFolder('trash'));
  files.keepDocumentVersion({ ...id, name: 'b', text: 'too late' });
  expect(readAll(inFolder('trash')).join()).toContain('title: A');
  expect(readAll(inFolder('.versions'))).toEqual([]);
});

it.skipIf(process.platform === 'win32')(
  'keeps a private text private, in its versions and after a conflict',
  () => {
    chmodSync(inFolder('a.yaml'), 0o600);
    save('x');
    files.saveDocument({ ...id, text: 'y', revision: 'outdated' });
    for (const file of ['a.yaml', 'a-2.yaml', '.versions/a.json'])
      expect(statSync(inFolder(file)).mode & 0o777, file).toBe(0o600);
  },
);

it('reads stored versions, and sets aside a file that it cannot read', () => {
  const file = getVersionsFile(id.kind, id.name);
  cpSync(path.join(import.meta.dirname, '../../../golden/document-versions/v1.json'), file);
  expect(list()).toEqual(['title: Third\n', 'title: Second\n', 'title: First\n']);
  writeFileSync(file, '{"version":2}');
  expect(list).toThrow('needs a newer Quorum Lab');
  save('x');
  expect(list()).toEqual(['title: A']);
  expect(readAll(inFolder('.versions'))).toContain('{"version":2}');
});
