/** Writes a simulated run as an ordinary trace file, using the same recording code as real processes. */
import type { RunHeader } from '../trace/trace-messages.ts';
import { writeFindings } from '../trace/findings.ts';
import { openDatabase } from '../trace/sqlite.ts';
import type { SimulationViolation } from './engine/finding.ts';
import { runSchedule, type ScheduleRunResult } from './run.ts';
import type { Schedule } from './schedule/schedule.ts';
import { SimulatedTraceWriter } from './simulated-trace-writer.ts';

/**
 * Runs the schedule again with full recording and writes the trace. The schedule is stored in the trace in
 * place of a scenario, so that the run can be forked.
 *
 * @throws Error with a user-facing message if the file cannot be written.
 */
export async function writeSimulatedTrace(
  schedule: Schedule,
  file: string,
  header: RunHeader,
): Promise<ScheduleRunResult> {
  const scenario = header.scenario ?? JSON.stringify(schedule);
  await using trace = new SimulatedTraceWriter(file, { ...header, scenario });
  const result = runSchedule(schedule, (event, payload) => trace.add(event, payload));
  await trace.finish(result.finding?.text ?? 'the schedule has ended');
  if (result.finding !== undefined) writeFinding(file, result.finding);
  return result;
}

function writeFinding(file: string, { rule, atNs, text, events }: SimulationViolation): void {
  const database = openDatabase(file);
  try {
    writeFindings(database, [{ rule, atNs, event: events.at(-1) ?? null, text, events }]);
  } finally {
    database.close();
  }
}
