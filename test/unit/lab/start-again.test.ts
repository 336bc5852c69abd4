/** Tests rerunning a simulation that is too long to finish. */
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { getTraceFilePath } from '../../../src-main/lab/runs/run-folder.ts';
import { RunManager } from '../../../src-main/lab/runs/runs.ts';
import { RerunManager } from '../../../src-main/lab/reruns/reruns.ts';
import { simulateInChildProcess } from '../../../src-main/scenarios/forking/fork-by-replay.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { MS, plainSchedule } from '../simulation/plain-schedule.ts';
import { sampleHeader } from '../trace/sample-run.ts';
import { createTestDataRoot } from './test-data-root.ts';

/** A schedule that is too long to finish. */
const ENDLESS = { ...plainSchedule(), untilNs: 1e9 * MS };
const HEADER = { ...sampleHeader(), profile: 'simulation', options: ENDLESS.options };

let folder: string;
let reaper: ChildProcessReaper;
let runs: RunManager;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-reruns-'));
  reaper = new ChildProcessReaper();
  runs = new RunManager(createTestDataRoot(folder), reaper, {
    failed: () => undefined,
    obstacle: () => undefined,
  });
});
afterEach(async () => {
  vi.useRealTimers();
  await runs.saved.close();
  reaper.close();
  rmSync(folder, { recursive: true, force: true });
});

it('A rerun can be cancelled, and leaves nothing behind', async () => {
  const { runId } = HEADER;
  const place = runs.saved.folderOf(runId);
  mkdirSync(place);
  await writeSimulatedTrace(plainSchedule(), getTraceFilePath(place), HEADER);
  const trace = openDatabase(getTraceFilePath(place));
  trace.prepare('UPDATE run SET scenario = ?').run(JSON.stringify(ENDLESS));
  trace.close();

  const reruns = new RerunManager(runs, reaper);
  const begun = (): string[] => readdirSync(path.join(folder, 'runs')).filter((name) => name !== runId);
  const over = expect(reruns.start({ runId, protocol: 'paxos' })).rejects.toThrow(
    'The simulation was cancelled. Nothing was saved.',
  );
  await vi.waitUntil(() => begun().length === 1, { timeout: 20_000 });
  reruns.cancel('another run');
  reruns.cancel(runId);
  await over;
  expect(begun()).toEqual([]);
});

it('A rerun is stopped after five minutes, with an error that does not mention forks', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  const file = path.join(folder, 'run.qlab');
  const over = expect(
    simulateInChildProcess({ schedule: ENDLESS, header: HEADER, file }, reaper),
  ).rejects.toThrow(
    'The simulation did not finish within 5 minutes and was stopped. Nothing was saved. Try a shorter run or a different seed.',
  );
  vi.advanceTimersByTime(300_000);
  await over;
});
