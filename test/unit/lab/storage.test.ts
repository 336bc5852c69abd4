/** Tests what freeing space deletes, and what it must keep. */
import { randomBytes, randomUUID } from 'node:crypto';
import {
  cpSync,
  existsSync,
  linkSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { RunSummary } from '../../../src-main/api/contract.ts';
import { createUnreadableRunSummary } from '../../../src-main/api/run-summary.ts';
import { isDataFolderLarge } from '../../../src-main/api/storage.ts';
import type { DataRoot } from '../../../src-main/lab/files/data-root.ts';
import { SavedRuns } from '../../../src-main/lab/runs/saved-runs.ts';
import { measureDataFolder } from '../../../src-main/lab/storage/disk-usage.ts';
import { StorageService, type RunSelection } from '../../../src-main/lab/storage/storage-service.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { getUniqueProcessId } from '../../../src-main/runtime/liveness.ts';
import { createScratchFolder } from '../../../src-main/runtime/scratch.ts';
import { IS_UNDER_WINE } from '../../support/under-wine.ts';
import { createTestDataRoot } from './test-data-root.ts';

const FILE_BYTES = 65_536;
const DEAD_PID = 2 ** 30;
const TRASHED = '018f0000-0000-7000-8000-000000000001';
const ALL = { olderThanDays: 0 };

let folder: string;
let root: DataRoot;
let reaper: ChildProcessReaper;
let saved: SavedRuns;
let storage: StorageService;
let runs: RunSummary[];
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'storage-'));
  mkdirSync(path.join(folder, 'home'));
  root = createTestDataRoot(path.join(folder, 'home'));
  reaper = new ChildProcessReaper();
  saved = new SavedRuns(root, reaper);
  storage = new StorageService(root, saved);
  runs = [];
});
afterEach(() => {
  reaper.close();
  rmSync(folder, { recursive: true });
});

function write(parent: string, name: string, ageDays = 0): string {
  const file = path.join(parent, name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, randomBytes(FILE_BYTES));
  const time = new Date(Date.now() - ageDays * 86_400_000);
  utimesSync(file, time, time);
  return file;
}

/** Returns the folder of a new run with a trace and one node's disk. */
function addRun(title: string, ageDays = 0, notes: Partial<RunSummary> = {}): string {
  const runId = randomUUID();
  runs.push({ ...createUnreadableRunSummary(runId, ''), title, ...notes });
  for (const name of ['run.qlab', 'nodes/n1/log.db']) write(saved.folderOf(runId), name, ageDays);
  return saved.folderOf(runId);
}

function markRecorded(run: string, owner: object = {}): string {
  const runId = path.basename(run);
  saved.recordings.begin({ runId, folder: run, traceFile: path.join(run, 'run.qlab'), temporary: false });
  const marker = path.join(root.recordings, `${runId}.json`);
  writeFileSync(marker, JSON.stringify({ ...JSON.parse(readFileSync(marker, 'utf8')), ...owner }));
  return marker;
}

async function free(selection: RunSelection = {}): Promise<string[]> {
  const { planId, items } = await storage.plan(runs, selection);
  const { deleted } = await storage.free(planId);
  expect(new Set(deleted)).toEqual(new Set(items));
  return deleted.map(({ kind, title }) => `${kind} ${title}`).sort();
}

it('deletes the trash and node disks, and no run, by default', async () => {
  const run = addRun('old', 400);
  write(root.trash, `${TRASHED}/run.qlab`);
  write(root.experiments, 'study/results.db');
  expect(await measureDataFolder(root)).toMatchObject({
    bytes: 4 * FILE_BYTES,
    parts: { runs: 2 * FILE_BYTES, trash: FILE_BYTES, experiments: FILE_BYTES, other: 0 },
  });
  expect(await free()).toEqual(['disks old', `trash ${TRASHED}`]);
  expect(readdirSync(run)).toEqual(['run.qlab']);
  expect((await measureDataFolder(root)).bytes).toBe(2 * FILE_BYTES);
});

it('deletes the runs that are named, or were neither changed nor opened recently', async () => {
  addRun('old', 31);
  addRun('new', 29);
  addRun('opened', 31, { openedAt: new Date().toISOString() });
  const runIds = [path.basename(addRun('named'))];
  expect(await free({ olderThanDays: 30, runIds })).toEqual([
    'disks new',
    'disks opened',
    'run named',
    'run old',
  ]);
  expect([readdirSync(root.runs).length, readdirSync(root.trash)]).toEqual([2, []]);
});

it('keeps what appeared, changed or came into use after the plan, and uses a plan once', async () => {
  const [changed, taken] = [addRun('changed', 1), addRun('taken')];
  write(root.trash, `${TRASHED}/run.qlab`, 1);
  const { planId } = await storage.plan(runs, ALL);
  const files = [
    write(changed, 'run.qlab'),
    write(root.trash, `${TRASHED}/run.qlab`),
    write(root.trash, 'later'),
    addRun('later'),
    taken,
  ];
  markRecorded(taken);
  expect(await storage.free(planId)).toMatchObject({ deleted: [], kept: { length: 3 } });
  expect(files.filter((file) => existsSync(file))).toEqual(files);
  await expect(storage.free(planId)).rejects.toThrow('nothing was deleted');
});

it('keeps all of a run that any process may be recording or recovering', async () => {
  markRecorded(addRun('here'));
  markRecorded(addRun('in a container'), { pid: DEAD_PID, owner: `${DEAD_PID}.1.1` });
  const marker = markRecorded(addRun('being recovered'), { pid: DEAD_PID, owner: `${DEAD_PID}` });
  renameSync(marker, `${marker}.${getUniqueProcessId()}`);
  write(addRun('without a marker'), 'spool/n1-1.spool');
  expect(await storage.plan(runs, ALL)).toMatchObject({ items: [], kept: { length: 4 } });
});

it('deletes the disks of a killed run, but not its unrecovered events, even in the trash', async () => {
  const run = addRun('killed');
  write(run, 'spool/n1-1.spool');
  write(root.trash, `${TRASHED}/spool/n1-1.spool`);
  markRecorded(run, { pid: DEAD_PID, owner: `${DEAD_PID}` });
  expect(await free(ALL)).toEqual(['disks killed']);
  expect(readdirSync(run)).toEqual(['run.qlab', 'spool']);
});

it('deletes the disks of a killed experiment, but not those of one that may be running', async () => {
  const study = path.dirname(write(root.experiments, 'study/results.db', 2));
  const running = createScratchFolder('disks', study);
  const killed = running.folder.replace(getUniqueProcessId(), `${DEAD_PID}`);
  for (const disks of [running.folder, killed]) write(disks, 'log.db', 2);
  write(`${killed}0`, 'log.db');
  expect(await free()).toEqual([`temporary ${path.relative(root.folder, killed)}`]);
  running.remove();
});

it.skipIf(IS_UNDER_WINE)('neither counts nor deletes what links lead to', async () => {
  const outside = path.join(folder, 'outside');
  const run = addRun('moved');
  renameSync(run, outside);
  symlinkSync(outside, run, 'junction');
  symlinkSync(outside, path.join(root.trash, randomUUID()), 'junction');
  mkdirSync(path.join(root.trash, TRASHED));
  linkSync(path.join(outside, 'run.qlab'), path.join(root.trash, `${TRASHED}/run.qlab`));
  expect((await measureDataFolder(root)).bytes).toBeLessThan(FILE_BYTES);
  expect(await free()).toEqual([`trash ${TRASHED}`]);
  rmSync(root.trash, { recursive: true });
  symlinkSync(outside, root.trash, 'junction');
  await free(ALL);
  expect(readdirSync(outside, { recursive: true })).toHaveLength(4);
});

it.each([
  [4e9, 100e9, false],
  [4e9, null, false],
  [5e9, 100e9, true],
  [2e9, 1e9, true],
])('a folder of %d bytes with %s free is large: %s', (bytes, freeBytes, isLarge) => {
  const parts = { runs: bytes, experiments: 0, trash: 0, other: 0 };
  expect(isDataFolderLarge({ bytes, parts, freeBytes })).toBe(isLarge);
});

it('keeps a run whose folder has a file of the user', async () => {
  const fork = write(addRun('Annotated'), 'fork.qlab');
  const browsed = addRun('Browsed');
  for (const name of ['.DS_Store', 'logs/1.input', 'run.qlab-wal', 'verdict.json']) write(browsed, name);
  expect((await storage.plan(runs, ALL)).kept).toEqual([
    { title: 'Annotated', reason: expect.stringContaining(fork) },
  ]);
  expect(await free(ALL)).toEqual(['disks Annotated', 'run Browsed']);
});

it.each([
  'run.qlab.gz',
  'run.qlab.bak',
  'run.qlab-notes',
  'what-if.json.1',
  '.notes',
  'logs/production.log',
  'copies/notes.txt',
  'nodes/n1/log.db.bak',
  'nodes/n1/member/wal/notes.wal',
])('keeps and names %s in a run, in an external trace and in the trash', async (name) => {
  const external = path.join(root.foreign, path.basename(addRun('External')));
  const files = [path.join(root.trash, randomUUID()), external, addRun('Own')].map((run) => write(run, name));
  const { kept } = await storage.plan(runs, ALL);
  expect(kept.map(({ reason }) => reason)).toEqual(files.map((file) => expect.stringContaining(file)));
  expect(await free(ALL)).toEqual(['disks External', 'disks Own']);
  expect(files.filter((file) => existsSync(file))).toEqual(files);
});

it('names a file among the node disks of a run that is not selected, and does not count it', async () => {
  const notes = write(addRun('Own'), 'nodes/n1/notes.md');
  expect(await storage.plan(runs, {})).toMatchObject({
    items: [{ kind: 'disks', bytes: FILE_BYTES }],
    kept: [{ reason: expect.stringContaining(notes) }],
  });
  await free();
  expect(readdirSync(path.dirname(notes))).toEqual(['notes.md']);
});

it('keeps a run that got an empty file after the plan', async () => {
  const run = addRun('Own');
  const { planId } = await storage.plan(runs, ALL);
  writeFileSync(path.join(run, 'keep'), '');
  expect(await storage.free(planId)).toMatchObject({ deleted: [], kept: { length: 1 } });
});

it('keeps what the user put into the trash, and the notes of a run that is deleted twice', async () => {
  const run = addRun('Twice');
  const runId = path.basename(run);
  for (const name of ['notes.md', 'run.qlab']) {
    write(run, name);
    await saved.remove(runId);
  }
  const names = ['thesis.pdf', 'thesis/run.qlab', 'stages-0123456789abcdef-1798700000000/notes.json'];
  const files = [
    ...names.map((name) => write(root.trash, name)),
    path.join(root.trash, `${runId}-1/notes.md`),
  ];
  expect(await free()).toEqual([`trash ${runId}`]);
  expect(files.filter((file) => existsSync(file))).toEqual(files);
});

it("deletes a program's files only if the run lists them", async () => {
  const [listed, unlisted] = [addRun('Listed'), addRun('Unlisted')];
  for (const run of [listed, unlisted]) write(run, 'nodes/n0/raft-state/term');
  cpSync(
    path.join(import.meta.dirname, '../../golden/program-files/version-1.json'),
    path.join(listed, 'program-files.json'),
  );
  expect(await free(ALL)).toEqual(['disks Unlisted', 'run Listed']);
});

it('lists a copy of a run under the name of its folder, and deletes only what was selected', async () => {
  const runId = path.basename(addRun('Original'));
  cpSync(saved.folderOf(runId), saved.folderOf('backup'), { recursive: true });
  vi.spyOn(saved, 'summary').mockResolvedValue(runs[0]);
  runs = await saved.list(new Set());
  expect(await storage.plan(runs, ALL)).toMatchObject({ items: [{ runId }], kept: [{ title: 'backup' }] });
  expect(await free({ runIds: ['backup'] })).toEqual(['disks Original', 'run backup']);
  expect(readdirSync(root.runs)).toEqual([runId]);
});
