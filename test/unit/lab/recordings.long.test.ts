/**
 * Tests how the lab, on its next start, recovers a run that was interrupted when the lab was killed. Covers
 * each point at which the kill can happen.
 */
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { RecordingRegistry } from '../../../src-main/lab/runs/recording-registry.ts';
import { moveTraceToBackup, findBackupPath } from '../../../src-main/lab/runs/replaced-trace.ts';
import { getUniqueProcessId } from '../../../src-main/runtime/liveness.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { removeSpools } from '../../../src-main/trace/spool/remove-spools.ts';

const RUN = '018f0000-0000-7000-8000-000000000001';

let folder: string;
let traceFile: string;
let notes: string;
let spools: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'recordings-'));
  traceFile = path.join(folder, 'run.qlab');
  notes = path.join(folder, 'notes');
  spools = path.join(folder, 'spools');
  mkdirSync(path.join(spools, 'spool'), { recursive: true });
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Registers a run as if its lab had been killed immediately afterwards. */
function registerOrphanedRun(more: object = {}): void {
  const recordings = new RecordingRegistry(notes);
  recordings.begin({ runId: RUN, traceFile, folder: spools, temporary: true, ...more });
  const file = path.join(notes, `${RUN}.json`);
  const { pid } = spawnSync(process.execPath, ['-e', '']);
  const note = JSON.parse(readFileSync(file, 'utf8')) as object;
  writeFileSync(file, JSON.stringify({ ...note, pid, owner: String(pid), ...more }));
}

async function settle(): Promise<string[]> {
  const told: string[] = [];
  const reaper = new ChildProcessReaper();
  await new RecordingRegistry(notes).settle(path.join(folder, 'runs'), reaper, (text) => told.push(text));
  reaper.close();
  return told;
}

function begunTrace(runId: string): void {
  const database = openDatabase(traceFile);
  database.exec('CREATE TABLE run (run_id TEXT)');
  database.prepare('INSERT INTO run VALUES (?)').run(runId);
  database.close();
}

describe('an existing trace that the run was going to replace', () => {
  let older: string;
  beforeEach(() => {
    writeFileSync(traceFile, 'older');
    writeFileSync(`${traceFile}-wal`, 'of the older');
    older = findBackupPath(traceFile) ?? '';
  });

  function expectOlder(): void {
    expect(readFileSync(traceFile, 'utf8')).toBe('older');
    expect(readFileSync(`${traceFile}-wal`, 'utf8')).toBe('of the older');
    expect(readdirSync(folder).filter((name) => !name.startsWith('run.qlab'))).toEqual(['notes']);
    expect(findBackupPath(traceFile)).toBe(older);
    expect(readdirSync(notes)).toEqual([]);
  }

  it('stays in place if the lab was killed before moving it', async () => {
    registerOrphanedRun({ older });
    await settle();
    expectOlder();
  });

  it('is restored, with a message, if the run had not started', async () => {
    registerOrphanedRun({ older });
    moveTraceToBackup(traceFile, older);
    begunTrace(RUN);
    const told = await settle();
    expectOlder();
    expect(told).toEqual([expect.stringContaining(`Restored the previous ${traceFile}`)]);
  });

  it('stays at its backup path, with a message, if another file has taken its place', async () => {
    registerOrphanedRun({ older });
    moveTraceToBackup(traceFile, older);
    begunTrace('another');
    const told = await settle();
    expect(told).toEqual([expect.stringContaining(`is now at ${older}`)]);
    expect(readFileSync(older, 'utf8')).toBe('older');
  });

  it('is deleted if the run had started, and an existing backup is never overwritten', async () => {
    registerOrphanedRun({ older, started: true });
    moveTraceToBackup(traceFile, older);
    writeFileSync(traceFile, '');
    expect(findBackupPath(traceFile)).toBe(`${traceFile}.older2`);
    rmSync(traceFile);
    await settle();
    expect(readdirSync(folder)).toEqual(['notes']);
  });
});

it('recovering a run that has not been opened yet does not delete a later backup of the same name', async () => {
  const older = `${traceFile}.older`;
  registerOrphanedRun({ older, started: true, temporary: false });
  begunTrace(RUN);
  await settle();
  writeFileSync(older, 'of the next run');
  await settle();
  expect(readFileSync(older, 'utf8')).toBe('of the next run');
  expect(readdirSync(notes)).toEqual([`${RUN}.json`]);
});

it('only one lab recovers a run, and the next lab finishes a recovery that was interrupted', async () => {
  writeFileSync(traceFile, 'older');
  const older = findBackupPath(traceFile) ?? '';
  registerOrphanedRun({ older });
  moveTraceToBackup(traceFile, older);
  const note = path.join(notes, `${RUN}.json`);
  renameSync(note, `${note}.${getUniqueProcessId()}`);
  await settle();
  expect(existsSync(traceFile)).toBe(false);
  const { pid } = spawnSync(process.execPath, ['-e', '']);
  renameSync(`${note}.${getUniqueProcessId()}`, `${note}.${pid}`);
  const told = await Promise.all([settle(), settle()]);
  expect(told.flat()).toHaveLength(1);
  expect(readFileSync(traceFile, 'utf8')).toBe('older');
  expect(readdirSync(notes)).toEqual([]);
});

it('spools without a trace are deleted, unless the trace may be on an unmounted disk', async () => {
  registerOrphanedRun({ traceFile: path.join(folder, 'stick', 'run.qlab') });
  await settle();
  expect(existsSync(spools)).toBe(true);
  mkdirSync(path.join(folder, 'stick'));
  await settle();
  expect(existsSync(spools)).toBe(false);
});

it('a killed run whose trace the user has compressed loses only the files of the lab', async () => {
  const run = path.join(folder, 'runs', RUN);
  mkdirSync(path.join(run, 'spool'), { recursive: true });
  for (const name of ['run.qlab.gz', 'spool/n1-1.spool']) writeFileSync(path.join(run, name), '');
  registerOrphanedRun({ folder: run, traceFile: path.join(run, 'run.qlab'), temporary: false });
  await settle();
  expect(readdirSync(run)).toEqual(['run.qlab.gz']);
});

it("a user's file among the spools outlives them", () => {
  for (const name of ['notes.md', 'n1-1.spool']) writeFileSync(path.join(spools, 'spool', name), '');
  removeSpools(path.join(spools, 'spool'));
  expect(readdirSync(spools, { recursive: true }).join()).toMatch(/^(spool-kept-\d+),\1.notes\.md$/);
});

it('a run that another machine or container may be recording is not recovered', async () => {
  const [pid, , start] = getUniqueProcessId().split('.');
  for (const more of [
    { host: 'another', token: 'boot another start 1' },
    { host: 'another', token: 'host another' },
    { owner: `${pid}.1.${start}` },
  ]) {
    registerOrphanedRun(more);
    await settle();
    expect(existsSync(spools)).toBe(true);
  }
});

it('a run that this machine recorded under another host name is cleaned up', async () => {
  registerOrphanedRun({ host: 'earlier' });
  await settle();
  expect(existsSync(spools)).toBe(false);
});

it('a run whose lab is alive is not touched, and its trace counts as in use', async () => {
  const recordings = new RecordingRegistry(notes);
  recordings.begin({ runId: RUN, traceFile, folder: spools, temporary: true });
  expect(await settle()).toEqual([]);
  expect(existsSync(spools)).toBe(true);
  expect(recordings.isTaken(traceFile)).toBe(true);
  expect(recordings.isTaken(`${traceFile}2`)).toBe(false);
});
