/** Every reader of an interrupted recording waits for its recovery, or says that events are missing. */
import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { openDataRoot } from '../../../src-main/lab/files/data-root.ts';
import { RecordingRegistry } from '../../../src-main/lab/runs/recording-registry.ts';
import { SavedRuns } from '../../../src-main/lab/runs/saved-runs.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { getUniqueProcessId } from '../../../src-main/runtime/liveness.ts';
import { markBehind, markCaughtUp, waitForCatchUp } from '../../../src-main/trace/catch-up.ts';
import { MISSING_EVENTS_NOTE } from '../../../src-main/trace/model/missing-events.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { recoverFromSpools } from '../../../src-main/trace/repair.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { callCli } from '../../support/call-cli.ts';
import { sampleHeader, writeSampleRun } from '../trace/sample-run.ts';

const EVENTS = 259;
const hasNoLinks = process.platform === 'win32';

let folder: string;
let file: string;
let reaper: ChildProcessReaper;
const inFolder = (name: string): string => path.join(folder, name);

// All events are in the spools, and this process counts as the recorder.
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'missing-events-'));
  vi.stubEnv('QUORUM_LAB_HOME', inFolder('home'));
  file = inFolder('run.qlab');
  reaper = new ChildProcessReaper();
  writeSampleRun(folder).close();
  TraceRecording.start(file, inFolder('spool'), sampleHeader()).abandon();
});
afterEach(() => {
  reaper.close();
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function loseRecorder(): void {
  const database = openDatabase(file);
  database.exec("UPDATE run SET recorder_token = 'gone'");
  database.close();
}

/** Returns the run's marker in the registry. */
function registerKilledRun(): string {
  loseRecorder();
  const { runId } = sampleHeader();
  const { recordings } = openDataRoot();
  new RecordingRegistry(recordings).begin({ runId, traceFile: file, folder, temporary: false });
  const marker = path.join(recordings, `${runId}.json`);
  writeFileSync(marker, JSON.stringify({ ...JSON.parse(readFileSync(marker, 'utf8')), token: 'gone' }));
  return marker;
}

async function callJson(...args: string[]) {
  const { code, stdout, stderr } = await callCli(...args, '--json');
  expect(stdout, stderr).not.toBe('');
  return { code, stderr, ...JSON.parse(stdout) };
}

async function openInWindow(traceFile: string) {
  const runs = new SavedRuns(openDataRoot(), reaper);
  try {
    return await runs.query((await runs.openFile(traceFile)).runId, 'info', {});
  } finally {
    await runs.close();
  }
}

describe('a trace whose spools are out of reach', () => {
  beforeEach(loseRecorder);
  const warned = { code: 0, isMissingEvents: true, stderr: expect.stringContaining(MISSING_EVENTS_NOTE) };

  it('passes no rule, and gets no grade', async () => {
    const { code, stdout } = await callCli('check', file);
    expect(code).toBe(1);
    expect(stdout.replaceAll('\n', ' ')).toContain(MISSING_EVENTS_NOTE);
    expect(stdout).not.toMatch(/holds|linearizable|not exercised/);
    expect(await callJson('exercise', 'grade', file)).toMatchObject({
      code: 1,
      results: [],
      ungraded: [{ file }],
    });
  });

  it('is marked in every answer', async () => {
    const out = inFolder('report.md');
    for (const args of [
      ['trace', 'query', file, 'SELECT 1'],
      ['trace', 'events', file],
      ['trace', 'state', file, '--at', '0s'],
      ['report', file, '--out', out],
    ])
      expect(await callJson(...args)).toMatchObject(warned);
    expect(readFileSync(out, 'utf8')).toContain(MISSING_EVENTS_NOTE);
    expect(await callJson('diagnose', file)).toMatchObject({
      isMissingEvents: true,
      notes: [MISSING_EVENTS_NOTE],
      checks: { ok: false },
    });
    expect(await openInWindow(file)).toMatchObject({ status: 'truncated', isMissingEvents: true });
  });

  it.for([['copy.qlab.gz'], ['copy.qlab', '--redact']])(
    'stays marked when exported as %s',
    async ([name, ...flags]) => {
      const out = inFolder(name);
      expect(
        await callJson('trace', 'export', file, '--format', 'qlab', '--out', out, ...flags),
      ).toMatchObject(warned);
      expect(await callJson('check', out)).toMatchObject({ code: 1, ok: false, isMissingEvents: true });
    },
  );
});

describe('a trace that can be recovered', () => {
  it.skipIf(hasNoLinks)(
    'is whole for two readers that start together, one of them through a link',
    async () => {
      registerKilledRun();
      symlinkSync(file, inFolder('link.qlab'));
      for (const info of await Promise.all([
        openInWindow(inFolder('link.qlab')),
        callJson('trace', 'info', file),
      ]))
        expect([info.events, info.isMissingEvents]).toEqual([EVENTS, undefined]);
    },
  );

  it('is recovered by a waiting reader if the other recovery gives up', async () => {
    const marker = registerKilledRun();
    const claim = `${marker}.${getUniqueProcessId()}`;
    renameSync(marker, claim);
    await new RecordingRegistry(path.dirname(marker)).finish(file, reaper, undefined, () =>
      renameSync(claim, marker),
    );
    expect(existsSync(inFolder('spool'))).toBe(false);
  });

  it('makes a reader with another data folder wait for the recovery', async () => {
    const onWaiting = vi.fn();
    await Promise.all([recoverFromSpools(file, inFolder('spool')), waitForCatchUp(file, onWaiting)]);
    expect(onWaiting).toHaveBeenCalledOnce();
  });
});

describe('a live trace that is behind', () => {
  beforeEach(() => markBehind(file));

  it.skipIf(hasNoLinks)('catches up for a reader of a link', async () => {
    symlinkSync(file, inFolder('link.qlab'));
    const checked = callJson('check', inFolder('link.qlab'));
    await expect.poll(() => existsSync(`${file}-wanted`), { timeout: 20_000 }).toBe(true);
    markCaughtUp(file);
    expect(await checked).toMatchObject({ isRecording: true });
  });

  it('has missing events in a copy, which its recorder will never update', async () => {
    const copy = inFolder('copy.qlab');
    for (const suffix of ['', '-behind']) copyFileSync(file + suffix, copy + suffix);
    expect(await callJson('check', copy)).toMatchObject({ code: 1, isMissingEvents: true });
  });
});
