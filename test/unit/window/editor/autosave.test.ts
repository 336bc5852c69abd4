/** Tests the editor's saving against real files, over a connection that can lose requests and answers. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { effectScope } from 'vue';
import * as files from '../../../../src-main/lab/documents/document-files.ts';
import {
  findUserDocument,
  getUserDocumentFolder,
  listUserDocuments,
} from '../../../../src-main/runtime/user-documents.ts';
import { useAutosave } from '../../../../src-renderer/features/editor/autosave.ts';
import { provideBridge } from '../../../../src-renderer/stores/bridge.ts';

const kind = 'scenario';
const storage = new Map();
const readAll = () => listUserDocuments(kind).map(({ file }) => readFileSync(file, 'utf8'));
const changeElsewhere = () => writeFileSync(findUserDocument(kind, 'a'), 'theirs');

/** Opens the file as a newly loaded page does. */
async function open() {
  const link = { loses: '' };
  provideBridge({
    call: async (method, params) => {
      const answer = link.loses === 'requests' ? undefined : { ...files }[method](params);
      if (link.loses !== '') throw new Error('The connection was lost.');
      return answer;
    },
  });
  const file = effectScope().run(() => useAutosave({ kind, name: 'a', isBuiltIn: false }));
  await file.save();
  return { file, link };
}

beforeEach(() => {
  vi.useFakeTimers();
  storage.clear();
  vi.stubGlobal('localStorage', {
    getItem: (key) => storage.get(key),
    setItem: (key, value) => storage.set(key, value),
    removeItem: (key) => storage.delete(key),
  });
  rmSync(getUserDocumentFolder(kind), { recursive: true, force: true });
  files.createDocument({ kind, text: 'title: A' });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it.each(['requests', 'answers'])(
  'recovers the text after a crash that lost %s, without a false conflict',
  async (loses) => {
    const { file, link } = await open();
    link.loses = loses;
    file.edit('one');
    expect(await file.save()).toBe(false);
    file.edit('one two');
    const after = (await open()).file;
    expect([after.text.value, after.notice.value]).toEqual(['one two', null]);
    expect(readAll()).toEqual(['one two']);
    expect(storage.size).toBe(0);
  },
);

it.each([false, true])('keeps both versions if both changed (after a crash: %s)', async (crashes) => {
  let { file } = await open();
  file.edit('mine');
  changeElsewhere();
  if (crashes) ({ file } = await open());
  await file.save();
  file.edit('mine again');
  await file.save();
  expect(readAll()).toEqual(['theirs', 'mine again']);
  expect(file.notice.value).toContain('“a-2”');
  expect(storage.size).toBe(0);
});

it('shows a change from elsewhere if nothing is unsaved', async () => {
  const { file } = await open();
  changeElsewhere();
  expect(await file.save()).toBe(false);
  expect(file.text.value).toBe('theirs');
  expect(file.notice.value).toContain('changed elsewhere');
  expect(readAll()).toEqual(['theirs']);
});
