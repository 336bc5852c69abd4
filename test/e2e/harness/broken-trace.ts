/**
 * Creates a trace in which clients read stale values. It is simulated with a planted bug, which takes only
 * seconds.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { sampleHeader } from '../../unit/trace/sample-run.ts';

const BUG = 'stale-read';
const SEEDS_MAX = 500;

function* schedulesThatShowIt(): Generator<Schedule> {
  for (let seed = 1; seed < SEEDS_MAX; seed++) {
    const schedule = generateMixedSchedule(seed, { bug: BUG });
    if (runSchedule(schedule).finding?.rule === 'lease-and-read-index') yield schedule;
  }
}

export async function brokenTrace(): Promise<string> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-trace-'));
  const file = path.join(folder, 'stale-read.qlab');
  for (const schedule of schedulesThatShowIt()) {
    await writeSimulatedTrace(schedule, file, { ...sampleHeader(), title: 'Reads at an old leader' });
    // Try further seeds if the history is linearizable, which happens when every stale read returns the
    // current value by chance.
    if ((await checkTrace(file)).linearizability.verdict === 'not-linearizable') return file;
    rmSync(file);
  }
  throw new Error(`none of ${SEEDS_MAX} schedules makes ${BUG} visible to clients`);
}
