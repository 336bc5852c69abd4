/**
 * Forks a simulated run: replays it up to the fork point, continues with the changes, and writes the whole
 * run as a trace.
 */
import { formatTimestamp } from '../../text/time-format.ts';
import { writeSimulatedTrace } from '../write-trace.ts';
import type { SimulationForkResult, SimulationForkRequest } from './fork-request.ts';
import { assertSamePrefix } from './same-prefix.ts';

/**
 * Runs a forked schedule and writes its trace.
 *
 * @throws ReplayMismatchError if the replay differs from the recording.
 * @throws Error with a user-facing message if the run ended before the time of the fork.
 */
export async function forkTrace(request: SimulationForkRequest): Promise<SimulationForkResult> {
  const { traceFile, atNs, schedule, header, file } = request;
  const { finding, events, endedNs } = await writeSimulatedTrace(schedule, file, header);
  const same = assertSamePrefix(traceFile, file, atNs);
  if (endedNs <= atNs) {
    const why = finding === undefined ? 'its schedule ended' : `it violated ${finding.rule}`;
    throw new Error(
      `The run stopped at ${formatTimestamp(endedNs, 3)} because ${why}. Choose an earlier fork point.`,
    );
  }
  const broken = finding === undefined ? null : { rule: finding.rule, text: finding.text };
  return { sameEvents: same, events, endedNs, finding: broken };
}
