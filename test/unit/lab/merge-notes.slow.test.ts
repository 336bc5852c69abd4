/** Two data folders exchange copies of one run. A model that only collects what each user did says which texts to expect. */
import { randomUUID } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { FileOpener } from '../../../src-main/lab/files/file-opener.ts';
import { ImportExportManager } from '../../../src-main/lab/files/transfers.ts';
import { SavedRuns } from '../../../src-main/lab/runs/saved-runs.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { downgradeTables } from '../../support/downgrade-tables.ts';
import { sized } from '../../support/full-size.ts';
import { TEST_SEED } from '../../support/seed.ts';
import { Random } from '../../twins/random.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { simulate } from '../report/report-helpers.ts';
import { createTestDataRoot } from './test-data-root.ts';

const folder = new ExchangeFolder();
const RANGE = { fromNs: 2e8, toNs: 5e8 };
let original: string;
let runId: string;
let clock = 0;
beforeAll(async () => {
  original = await simulate(folder, {
    steps: [{ put: { key: 'x', value: '1' } }, { after: '1s', end: 'run' }],
  });
  ({ runId } = withTrace(original, (trace) => trace.query('info', {})));
});
afterAll(() => folder.remove());

/** @param has The files that the data folder starts with, by their subfolder. */
function createUser(has: { runs?: string; foreign?: string } = {}) {
  const home = folder.file('home');
  mkdirSync(home);
  const root = createTestDataRoot(home);
  for (const [place, file] of Object.entries(has)) {
    mkdirSync(path.join(root[place], runId), { recursive: true });
    copyFileSync(file, path.join(root[place], runId, 'run.qlab'));
  }
  const reaper = new ChildProcessReaper();
  const saved = new SavedRuns(root, reaper);
  const opener = new FileOpener(root, saved, new ImportExportManager(root, reaper), () => undefined);
  onTestFinished(async () => {
    await saved.close();
    reaper.close();
  });
  const now = () => new Date(++clock).toISOString();
  const notes = async () => (await saved.query(runId, 'noteHistory', {})).notes;
  return {
    root,
    saved,
    notes,
    texts: async () => (await notes()).map(({ note }) => note).sort(),
    open: (file: string) => opener.open(file),
    trace: () => saved.fileOf(runId),
    /** Like `edit`, it returns the time of writing, which identifies the text. */
    async add(note: string) {
      const place = { atNs: 3e8, event: null, fromNs: null, toNs: null };
      const bookmark = { id: randomUUID(), ...place, title: note, note, createdAt: now() };
      await saved.bookmark(runId, { kind: 'add', bookmark });
      return bookmark.createdAt;
    },
    async edit(id: string, note: string) {
      const editedAt = now();
      await saved.bookmark(runId, { kind: 'change', id, title: note, note, editedAt });
      return editedAt;
    },
    remove: (id: string) => saved.bookmark(runId, { kind: 'remove', id }),
  };
}

const EXPORTS = [
  (file: string) => folder.copied(file),
  (file: string) => folder.copied(file, { compressed: true }),
  (file: string) => folder.copied(file, { range: RANGE }),
  // This format needs the whole run.
  async (file: string) =>
    withTrace(file, (trace) => trace.query('info', {})).forgotten.length > 0
      ? folder.copied(file)
      : folder.exportedFile(file, 'ndjson'),
];

it.each(Array.from({ length: sized(3, 30) }, (_, at) => TEST_SEED + at))(
  'keeps exactly the texts that no user replaced or deleted (seed %i)',
  async (seed) => {
    const random = new Random(seed);
    const users = [createUser({ runs: original }), createUser()].map((user) => ({
      ...user,
      written: new Map<string, string>(),
      ended: new Set<string>(),
    }));
    await users[1]!.open(await random.pick(EXPORTS)(original));
    const files: { file: string; written: Map<string, string>; ended: Set<string> }[] = [];
    for (let step = 0; step < 50; step++) {
      const user = random.pick(users);
      const note = random.pick(await user.notes());
      // With so few texts, users often write the same one, or return to an earlier one.
      const text = random.pick(['a', 'b', 'c', 'd'].filter((one) => one !== note?.note));
      const action = random.pick([
        'add',
        'edit',
        'edit',
        'remove',
        'export',
        'export',
        'open',
        'open',
        'open',
      ]);
      if (action === 'export' || (action === 'open' && files.length === 0)) {
        const file = await EXPORTS[files.length % EXPORTS.length]!(user.trace());
        files.push({ file, written: new Map(user.written), ended: new Set(user.ended) });
      } else if (action === 'open') {
        const { file, written, ended } = random.pick(files.slice(-4));
        expect(await user.open(file)).toBe(runId);
        for (const [time, one] of written) user.written.set(time, one);
        for (const time of ended) user.ended.add(time);
      } else if (action === 'add' || note === undefined) user.written.set(await user.add(text), text);
      else {
        if (action === 'edit') user.written.set(await user.edit(note.id, text), text);
        else await user.remove(note.id);
        user.ended.add(note.editedAt ?? note.createdAt);
      }
      const expected = [...user.written].filter(([time]) => !user.ended.has(time)).map(([, one]) => one);
      expect(await user.texts(), `step ${step}: ${action}`).toEqual(expected.sort());
    }
    for (const { saved } of users) expect(await saved.list(new Set())).toHaveLength(1);
  },
);

it('counts what a file brings, and keeps both texts of a note that both sides edited', async () => {
  const [ada, bob] = [createUser({ runs: original }), createUser()];
  for (const text of ['both', 'edited', 'deleted']) await ada.add(text);
  await bob.open(await folder.copied(ada.trace()));
  expect(bob.saved.lastMerge(runId)).toBeUndefined();
  const [both, edited, deleted] = (await bob.notes()).map(({ id }) => id);
  await ada.edit(both!, 'by Ada');
  await bob.edit(both!, 'by Bob');
  await bob.edit(edited!, 'corrected');
  await bob.remove(deleted!);
  await bob.add('new');
  const file = await folder.copied(bob.trace());
  await ada.open(file);
  expect(await ada.texts()).toEqual(['by Ada', 'by Bob', 'corrected', 'new']);
  expect(ada.saved.lastMerge(runId)).toMatchObject({ added: 2, changed: 1, removed: 1 });
  await ada.open(file);
  expect(ada.saved.lastMerge(runId)).toMatchObject({ added: 0, changed: 0, removed: 0 });
});

it('keeps both texts if an older release edited a note, but not a text that was replaced since', async () => {
  const ada = createUser({ runs: original });
  for (const text of ['first', 'second']) await ada.add(text);
  const old = await folder.copied(ada.trace());
  const database = openDatabase(old);
  downgradeTables(database);
  database.exec("UPDATE bookmark SET title = 'old edit', note = 'old edit' WHERE note = 'first'");
  database.close();
  await ada.edit((await ada.notes())[1]!.id, 'new edit');
  await ada.open(old);
  expect(await ada.texts()).toEqual(['first', 'new edit', 'old edit']);
});

it('replaces a partial copy with the whole trace, but never the whole trace', async () => {
  const bob = createUser();
  const discarded = async () => (await bob.saved.query(runId, 'info', {})).forgotten.length;
  await bob.open(await folder.copied(original, { range: RANGE }));
  await bob.add('mine');
  expect(await discarded()).toBe(2);
  await bob.open(folder.exportedFile(original, 'ndjson'));
  await bob.open(await folder.copied(original, { range: RANGE }));
  expect(await bob.open(await folder.copied(bob.trace(), { redact: true }))).not.toBe(runId);
  expect(await discarded()).toBe(0);
  expect(await bob.texts()).toEqual(['mine']);
});

it('refuses malformed notes, and leaves the stored ones as they are', async () => {
  const ada = createUser({ runs: original });
  await ada.add('mine');
  const file = await folder.copied(ada.trace());
  const database = openDatabase(file);
  database.exec('UPDATE bookmark SET at_ns = -1');
  database.close();
  await expect(ada.open(file)).rejects.toThrow(/^The notes in .* are damaged/);
  expect(await ada.texts()).toEqual(['mine']);
});

it('recovers the notes of an external copy that an import of the same run was hiding', async () => {
  const earlier = createUser({ foreign: original });
  await earlier.add('hidden');
  const bob = createUser({ runs: original, foreign: earlier.trace() });
  expect(await bob.saved.list(new Set())).toHaveLength(1);
  expect(await bob.texts()).toEqual(['hidden']);
  expect(readdirSync(bob.root.foreign)).toEqual([]);
});

it('merges the stored exports of one run, which are of several versions', async () => {
  const ada = createUser();
  const stored = (name: string) => path.join(import.meta.dirname, '../../golden/traces', name);
  const id = await ada.open(stored('v12.qlab.gz'));
  await ada.open(stored('export-v4.ndjson'));
  expect(ada.saved.lastMerge(id)).toMatchObject({ added: 2 });
  await ada.open(stored('v13.qlab.gz'));
  expect(ada.saved.lastMerge(id)).toMatchObject({ added: 0, changed: 0, removed: 0 });

  // The stored hashes must still name the texts that were replaced and deleted.
  const earlier = await folder.unpacked(stored('v13.qlab.gz'));
  const database = openDatabase(earlier);
  database.exec(
    `UPDATE bookmark SET title = 'edited', note = 'edited', edited_at = NULL WHERE note = 'corrected'`,
  );
  database.close();
  await ada.open(earlier);
  const { notes, replaced } = await ada.saved.query(id, 'noteHistory', {});
  expect(notes.map(({ note }) => note)).toEqual(['kept', 'corrected']);
  expect(replaced).toHaveLength(2);
});
