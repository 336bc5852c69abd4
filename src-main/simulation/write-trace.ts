/** Writes a simulated run as an ordinary trace file, using the same recording code as real processes. */
import { createScratchFolder } from '../runtime/scratch.ts';
import type { RunHeader } from '../trace/trace-messages.ts';
import { TraceRecording } from '../trace/recorder/recording.ts';
import { writeFindings } from '../trace/findings.ts';
import { openDatabase } from '../trace/sqlite.ts';
import type { SimulationViolation } from './engine/finding.ts';
import { runSchedule, type ScheduleRunResult } from './run.ts';
import type { Schedule } from './schedule/schedule.ts';
import { SimulatedEventSpoolWriter } from './spools.ts';

/**
 * Runs the schedule again with full recording and writes the trace. The schedule is stored in the trace in
 * place of a scenario, so that the run can be forked.
 *
 * @param folder The folder for the temporary per-process event files (spools).
 * @throws Error with a user-facing message if the file cannot be written.
 */
export async function writeSimulatedTrace(
  schedule: Schedule,
  file: string,
  header: RunHeader,
  folder?: string,
): Promise<ScheduleRunResult> {
  const { folder: spoolFolder, remove } = createScratchFolder('simulation', folder);
  try {
    const spools = new SimulatedEventSpoolWriter(spoolFolder);
    const result = runSchedule(schedule, (event) => spools.take(event));
    spools.close();
    const scenario = header.scenario ?? JSON.stringify(schedule);
    const recording = TraceRecording.make(file, spoolFolder, { ...header, scenario });
    await recording.close('complete', result.finding?.text ?? 'the schedule has ended');
    if (result.finding !== undefined) writeFinding(file, result.finding);
    return result;
  } finally {
    remove();
  }
}

function writeFinding(file: string, { rule, atNs, text, events }: SimulationViolation): void {
  const database = openDatabase(file);
  try {
    writeFindings(database, [{ rule, atNs, event: events.at(-1) ?? null, text, events }]);
  } finally {
    database.close();
  }
}
