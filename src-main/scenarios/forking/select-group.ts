/** Simulates a run with many Raft groups again, to record the trace of another group. */
import { isDeepStrictEqual } from 'node:util';
import { readGroupOverview } from '../../trace/reader/read-groups.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';
import type { ScenarioResult } from '../evaluate-scenario.ts';
import { runSimulatedScenario } from '../run-simulated.ts';
import type { SelectGroupRequest } from './fork-messages.ts';
import { planFromHeader } from './plan-from-header.ts';

/** The part of the progress bar that the simulation fills. Writing and checking the trace take the rest. */
const SIMULATING_SHARE = 0.9;

/**
 * Writes the trace of the requested group.
 *
 * @param onProgress Receives the progress from 0 to 1, in whole percents.
 * @throws With a user-facing message if the simulation does not reproduce the original overview.
 */
export async function selectGroup(
  request: SelectGroupRequest,
  onProgress: (share: number) => void,
): Promise<ScenarioResult> {
  const { traceFile, file, group } = request;
  const original = readOverview(traceFile);
  let reported = 0;
  const result = await runSimulatedScenario({
    ...planFromHeader(request, traceFile),
    group,
    onSimulated: (atNs) => {
      const percent = Math.floor(100 * SIMULATING_SHARE * Math.min(1, atNs / (original?.endNs || 1)));
      if (percent > reported) onProgress((reported = percent) / 100);
    },
  });
  if (!isDeepStrictEqual(readOverview(file), { ...original, selected: group }))
    throw new Error(
      'Simulating the run again gave different leaders or violations than the trace records, so nothing was saved. ' +
        'Another version of Quorum Lab may have recorded the trace. Use “Run once” in What if to get a new run in which every range opens.',
    );
  return result;
}

function readOverview(file: string): GroupOverview | null {
  const trace = new TraceConnection(file, { foreign: true });
  try {
    return readGroupOverview(trace.database);
  } finally {
    trace.close();
  }
}
