/** How the next lab recovers a run whose lab was killed, at each possible point. */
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
import { Reaper } from '../../../src-main/cluster/reaper.ts';
import { RecordingRegistry } from '../../../src-main/lab/recording-registry.ts';
import { moveTraceToBackup, findBackupPath } from '../../../src-main/lab/replaced-trace.ts';
import { uniqueProcessName } from '../../../src-main/runtime/liveness.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';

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
function noteOfTheDead(more: object = {}): void {
  const recordings = new RecordingRegistry(notes);
  recordings.begin({ runId: RUN, traceFile, folder: spools, temporary: true, ...more });
  const file = path.join(notes, `${RUN}.json`);
  const { pid } = spawnSync(process.execPath, ['-e', '']);
  const note = JSON.parse(readFileSync(file, 'utf8')) as object;
  writeFileSync(file, JSON.stringify({ ...note, pid, owner: String(pid), ...more }));
}

async function settle(): Promise<string[]> {
  const told: string[] = [];
  const reaper = new Reaper();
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

describe('an older trace whose name the run was to take', () => {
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

  it('is where it was, if the lab was killed before it was moved', async () => {
    noteOfTheDead({ older });
    await settle();
    expectOlder();
  });

  it('comes back in the place of a run that had not started, and that is told', async () => {
    noteOfTheDead({ older });
    moveTraceToBackup(traceFile, older);
    begunTrace(RUN);
    const told = await settle();
    expectOlder();
    expect(told).toEqual([expect.stringContaining(`${traceFile} is the older trace again`)]);
  });

  it('is told to stay aside where somebody has put another file in its place', async () => {
    noteOfTheDead({ older });
    moveTraceToBackup(traceFile, older);
    begunTrace('another');
    const told = await settle();
    expect(told).toEqual([expect.stringContaining(`is now ${older}`)]);
    expect(readFileSync(older, 'utf8')).toBe('older');
  });

  it('goes when the run had started, and one that waits already is never overwritten', async () => {
    noteOfTheDead({ older, started: true });
    moveTraceToBackup(traceFile, older);
    writeFileSync(traceFile, '');
    expect(findBackupPath(traceFile)).toBe(`${traceFile}.older2`);
    rmSync(traceFile);
    await settle();
    expect(readdirSync(folder)).toEqual(['notes']);
  });
});

it('a run that waits to be opened takes no other trace with it that waits under the same name', async () => {
  const older = `${traceFile}.older`;
  noteOfTheDead({ older, started: true, temporary: false });
  begunTrace(RUN);
  await settle();
  writeFileSync(older, 'of the next run');
  await settle();
  expect(readFileSync(older, 'utf8')).toBe('of the next run');
  expect(readdirSync(notes)).toEqual([`${RUN}.json`]);
});

it('one lab alone settles a run, and what one left half-settled that was killed the next one takes up', async () => {
  writeFileSync(traceFile, 'older');
  const older = findBackupPath(traceFile) ?? '';
  noteOfTheDead({ older });
  moveTraceToBackup(traceFile, older);
  const note = path.join(notes, `${RUN}.json`);
  renameSync(note, `${note}.${uniqueProcessName()}`);
  await settle();
  expect(existsSync(traceFile)).toBe(false);
  const { pid } = spawnSync(process.execPath, ['-e', '']);
  renameSync(`${note}.${uniqueProcessName()}`, `${note}.${pid}`);
  const told = await Promise.all([settle(), settle()]);
  expect(told.flat()).toHaveLength(1);
  expect(readFileSync(traceFile, 'utf8')).toBe('older');
  expect(readdirSync(notes)).toEqual([]);
});

it('spools without a trace go, but not while a trace may lie on a disk that is not there', async () => {
  noteOfTheDead({ traceFile: path.join(folder, 'stick', 'run.qlab') });
  await settle();
  expect(existsSync(spools)).toBe(true);
  mkdirSync(path.join(folder, 'stick'));
  await settle();
  expect(existsSync(spools)).toBe(false);
});

it('nothing is settled that another machine or container may be recording', async () => {
  const [pid, , start] = uniqueProcessName().split('.');
  for (const more of [{ host: 'another' }, { owner: `${pid}.1.${start}` }]) {
    noteOfTheDead(more);
    await settle();
    expect(existsSync(spools)).toBe(true);
  }
});

it('nothing of a run is touched whose lab is alive, and its trace is taken', async () => {
  const recordings = new RecordingRegistry(notes);
  recordings.begin({ runId: RUN, traceFile, folder: spools, temporary: true });
  expect(await settle()).toEqual([]);
  expect(existsSync(spools)).toBe(true);
  expect(recordings.isTaken(traceFile)).toBe(true);
  expect(recordings.isTaken(`${traceFile}2`)).toBe(false);
});
