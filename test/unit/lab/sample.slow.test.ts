/** Tests the sample run that ships with the lab. */
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import {
  compressSampleTrace,
  BundledSampleRun,
  getSamplesFolder,
  listPackedSamples,
} from '../../../src-main/lab/content/sample.ts';
import { SavedRuns } from '../../../src-main/lab/runs/saved-runs.ts';
import { SCHEMA_VERSION, listTableNames } from '../../../src-main/trace/schema.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { createTestDataRoot } from './test-data-root.ts';

const EARLIER = path.resolve(import.meta.dirname, '../../golden/traces/v3.qlab');
/** The usual data folder of etcd, which the warnings in the sample logs quote. */
const ETCD_DATA_FOLDER = '/var/lib/etcd/';

let folder: string;
let reaper: ChildProcessReaper;
let saved: SavedRuns;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'sample-'));
  reaper = new ChildProcessReaper();
  saved = new SavedRuns(createTestDataRoot(folder), reaper);
});
afterEach(async () => {
  await saved.close();
  reaper.close();
  rmSync(folder, { recursive: true, force: true });
});

const NOTE = { id: '0199a0b2-7c1e-7000-8000-000000000001', atNs: 1, event: null, title: 'mine', note: '' };
const titles = async (runId: string) =>
  (await saved.query(runId, 'bookmarks', {})).bookmarks.map(({ title }) => title);

it('The sample contains one crash, one election after it, and captions that start before the crash', async () => {
  const runId = await new BundledSampleRun(saved).open();
  const info = await saved.query(runId, 'info', {});
  expect(info).toMatchObject({ runId, status: 'complete', gaps: 0, elections: 2, faults: 1 });
  expect(info.schemaVersion).toBe(SCHEMA_VERSION);
  const { elections } = await saved.query(runId, 'elections', {});
  const { bookmarks } = await saved.query(runId, 'bookmarks', {});
  const first = bookmarks.find(({ fromNs }) => fromNs !== null);
  const crashNs = elections[1]?.lostNs ?? 0;
  expect(first?.atNs).toBeLessThan(crashNs);
  expect(first?.toNs).toBeGreaterThan(elections[1]?.electedNs ?? Infinity);
  expect(bookmarks.filter(({ atNs }) => atNs >= crashNs).length).toBeGreaterThanOrEqual(3);
});

it('Opening the sample again reuses its copy and bookmarks, and deleting the copy resets it', async () => {
  const sample = new BundledSampleRun(saved);
  const [runId, again] = await Promise.all([sample.open(), sample.open()]);
  expect(again).toBe(runId);
  const captions = await titles(runId);
  const bookmark = { ...NOTE, fromNs: null, toNs: null, createdAt: new Date().toISOString() };
  await saved.bookmark(runId, { kind: 'add', bookmark });
  expect(await sample.open()).toBe(runId);
  expect(await titles(runId)).toContain('mine');
  expect(await saved.list(new Set())).toHaveLength(1);

  await saved.remove(runId);
  expect(await saved.list(new Set())).toEqual([]);
  expect(await sample.open()).toBe(runId);
  expect(await titles(runId)).toEqual(captions);
});

it('A damaged copy of the sample is replaced', async () => {
  const sample = new BundledSampleRun(saved);
  const runId = await sample.open();
  saved.forget(runId);
  writeFileSync(saved.fileOf(runId), 'no trace any more');
  expect((await saved.summary(runId)).status).toBe('refused');
  expect(await sample.open()).toBe(runId);
  expect((await saved.summary(runId)).status).toBe('complete');
});

it('A sample recorded by an earlier version is migrated', async () => {
  const runId = runIn(EARLIER);
  writeFileSync(
    path.join(folder, `leader-crash.${runId}.qlab.br`),
    compressSampleTrace(readFileSync(EARLIER)),
  );
  expect(await new BundledSampleRun(saved, folder).open()).toBe(runId);
  expect((await saved.query(runId, 'info', {})).schemaVersion).toBe(SCHEMA_VERSION);
});

it('A missing sample gives an error with a remedy', async () => {
  await expect(new BundledSampleRun(saved, folder).open()).rejects.toThrow(
    `The sample is missing from ${folder}. Reinstall Quorum Lab.`,
  );
});

it.each(['leader-crash', 'incident', 'tour-raft', 'tour-paxos'])(
  'The recording %s is small, and reveals nothing about the machine that recorded it',
  async (name) => {
    const [packed, ...others] = listPackedSamples().filter((sample) => sample.name === name);
    expect(others).toEqual([]);
    expect(readFileSync(packed?.file ?? '').length).toBeLessThan(400_000);
    const copy = path.join(folder, 'copy.qlab');
    copyFileSync(saved.fileOf(await new BundledSampleRun(saved).open(name)), copy);
    const database = openDatabase(copy, { readonly: true });
    try {
      expect(JSON.parse(database.prepare('SELECT machine FROM run').pluck().get() as string)).toEqual({
        os: expect.stringMatching(/^\w+$/) as string,
        cpu: 'unknown',
        cores: expect.any(Number) as number,
      });
      for (const table of listTableNames())
        for (const row of database.prepare(`SELECT * FROM ${table}`).iterate())
          expect(JSON.stringify(row).replaceAll(ETCD_DATA_FOLDER, '')).not.toMatch(
            /["\s(=]\/\w+\/|[A-Z]:\\\\/,
          );
    } finally {
      database.close();
    }
  },
);

it('The sample incident has the same events as a new import of its logs', async () => {
  const exchange = new ExchangeFolder();
  onTestFinished(() => exchange.remove());
  const { out } = await exchange.imported(path.join(getSamplesFolder(), 'etcd-slow-disk'));
  const shipped = saved.fileOf(await new BundledSampleRun(saved).open('incident'));
  const readEvents = (trace: string) => exchange.exported(trace, 'csv', { table: 'event' });
  expect(readEvents(shipped), 'run `npm run rewrite -- incident`').toBe(readEvents(out));
});

it.each([
  '01a2b7b6-ee18-7740-af37-be037d8aa41d',
  '01a2d253-8eea-7740-9305-cc36e808d813',
  '01a2d530-0e2a-7529-8cbc-07cb209f0aff',
])('A tour of the sample incident of an earlier release still finds its run: %s', async (runId) => {
  await new BundledSampleRun(saved).provide(runId);
  expect(saved.has(runId)).toBe(true);
});

function runIn(file: string): string {
  const database = openDatabase(file, { readonly: true });
  try {
    return database.prepare('SELECT run_id FROM run').pluck().get() as string;
  } finally {
    database.close();
  }
}
