import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { TraceReaderProcess } from '../../../src-main/trace-tasks/reader-process.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { plainSchedule } from '../simulation/plain-schedule.ts';
import { sampleHeader } from '../trace/sample-run.ts';

it('A reader saves its compile cache, although it is killed instead of exiting', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'compiled-'));
  const reaper = new ChildProcessReaper();
  vi.stubEnv('NODE_COMPILE_CACHE', folder);
  vi.stubEnv('QUORUM_LAB_CHILDREN', undefined);
  // Vitest disables the cache while it measures coverage.
  vi.stubEnv('NODE_DISABLE_COMPILE_CACHE', undefined);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    reaper.close();
    rmSync(folder, { recursive: true, force: true });
  });
  const trace = path.join(folder, 'run.qlab');
  await writeSimulatedTrace(plainSchedule({ untilMs: 100 }), trace, sampleHeader());
  const reader = await TraceReaderProcess.open(trace, reaper);
  const kept = readdirSync(folder, { recursive: true });
  await reader.close();
  expect(kept.length).toBeGreaterThan(20);
});
