/** Tests how external traces are migrated, replaced and deleted. */
import {
  copyFileSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { RunCatalogue, readFileSizeAndMtime } from '../../../src-main/lab/content/catalogue.ts';
import type { DataRoot } from '../../../src-main/lab/files/data-root.ts';
import { SavedRuns } from '../../../src-main/lab/runs/saved-runs.ts';
import { fileNeedsMigration } from '../../../src-main/trace/reader/check-trace-file.ts';
import { SCHEMA_VERSION } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { watchOpenFiles } from '../../support/open-files.ts';
import { createTestDataRoot } from './test-data-root.ts';
import { StorageService } from '../../../src-main/lab/storage/storage-service.ts';

const EARLIER = path.resolve(import.meta.dirname, '../../golden/traces/v1.qlab');

let folder: string;
let root: DataRoot;
let reaper: ChildProcessReaper;
let saved: SavedRuns;
let stopWatching: () => string[];
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'saved-runs-'));
  stopWatching = watchOpenFiles(folder);
  root = createTestDataRoot(folder);
  reaper = new ChildProcessReaper();
  saved = new SavedRuns(root, reaper);
});
afterEach(async () => {
  await saved.close();
  reaper.close();
  rmSync(folder, { recursive: true, force: true });
  expect(stopWatching(), 'files that were moved or deleted while open').toEqual([]);
});

function runIn(file: string): string {
  const database = openDatabase(file, { readonly: true });
  try {
    return database.prepare('SELECT run_id FROM run').pluck().get() as string;
  } finally {
    database.close();
  }
}

it('an old trace that is hard-linked to its original is migrated in a separate copy', async () => {
  const original = path.join(folder, 'original.qlab');
  copyFileSync(EARLIER, original);
  const runId = runIn(original);
  const own = path.join(root.foreign, runId, 'run.qlab');
  mkdirSync(path.dirname(own), { recursive: true });
  linkSync(original, own);
  new RunCatalogue(root.catalogueFile).addExternal(runId, original, readFileSizeAndMtime(original));

  expect((await saved.query(runId, 'info', {})).schemaVersion).toBe(SCHEMA_VERSION);
  const text = await saved.queryText(runId, undefined, 'totals', {});
  expect(JSON.parse(text)).toEqual(await saved.query(runId, 'totals', {}));
  expect(fileNeedsMigration(own)).toBe(false);
  expect(statSync(own).nlink).toBe(1);
  expect(readFileSync(original).equals(readFileSync(EARLIER))).toBe(true);
});

it('a trace is replaced and deleted only after its reader has exited', async () => {
  const [first, second] = [path.join(folder, 'first.qlab'), path.join(folder, 'second.qlab')];
  for (const file of [first, second]) copyFileSync(EARLIER, file);
  // Only a partial copy is replaced.
  const database = openDatabase(first);
  database.exec("UPDATE run SET status = 'truncated'");
  database.close();
  const { runId, title } = await saved.openFile(first);
  await saved.query(runId, 'info', {});
  await saved.openFile(second);
  const inFlight = saved.query(runId, 'info', {});
  await saved.remove(runId);
  expect((await inFlight).runId).toBe(runId);
  expect(saved.has(runId)).toBe(false);
  // The copy that was replaced is kept too.
  expect(readdirSync(root.trash)).toEqual([runId, `${runId}-1`]);
  const { items } = await new StorageService(root, saved).plan([], {});
  expect(items.map((item) => item.title)).toEqual([title, `${runId}-1`]);
});
