/** Simulates a run from the start. This runs in a child process because it can take minutes. */
import type { Schedule } from '../../simulation/schedule/schedule.ts';
import { writeSimulatedTrace } from '../../simulation/write-trace.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type { ScenarioResult } from '../evaluate-scenario.ts';
import { runSimulatedScenario } from '../run-simulated.ts';
import { planFromHeader } from './plan-from-header.ts';
import { reportSimulatedTime } from './report-simulated-time.ts';

const STATUS_MS = 250;

/**
 * A request to simulate a run from the start. It runs `schedule` if one is given, and otherwise the scenario
 * stored in `header`.
 */
export interface SimulateRequest {
  kind: 'simulate';
  schedule?: Schedule;
  /** The maximum duration. Applies only to scenarios. */
  forMs?: number;
  /** For a scenario with many Raft groups, the one to record. */
  group?: number;
  header: RunHeader;
  /** The path of the trace, in a folder reserved for this request. */
  file: string;
}

/**
 * Simulates the run and returns the scenario's result, or null for a schedule, which has no expectations.
 * Rejects with a user-facing message on failure.
 */
export async function simulateFromStart(
  request: SimulateRequest,
  onStatus: (text: string) => void = () => undefined,
): Promise<ScenarioResult | null> {
  const { schedule, group, header, file } = request;
  if (schedule !== undefined) {
    await writeSimulatedTrace(schedule, file, header);
    return null;
  }
  const plan = planFromHeader(request, header.title);
  return runSimulatedScenario({
    ...plan,
    group,
    onSimulated: reportSimulatedTime(plan.scenario, STATUS_MS, onStatus),
    onProgress: () => onStatus('Saving and checking the trace'),
  });
}
