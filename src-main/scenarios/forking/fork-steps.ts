/** The scenarios around the actions that a fork repeats: the original's, and the one that ends the fork. */
import type { WorkloadRequest } from '../../trace/model/commands/workload.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { toWorkloadField } from '../language/workload.ts';
import { readStoredScenario, type Scenario } from '../scenario.ts';
import { FileError } from '../text-file.ts';

/** Returns undefined if the run had no scenario, or one that this version cannot read. */
export function readOriginalScenario({ scenario }: Pick<TraceInfo, 'scenario'>): Scenario | undefined {
  try {
    return scenario === null ? undefined : readStoredScenario('scenario', scenario);
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

/** Returns the text of a scenario that runs only the client workload for `forMs`. */
export function createWorkloadOnlyScenario(title: string, workload: WorkloadRequest, forMs: number): string {
  return JSON.stringify({
    format: 'quorum-lab/scenario',
    version: 1,
    title: title.slice(0, 120),
    cluster: { nodes: 1, profile: 'workshop' },
    workload: toWorkloadField(workload),
    steps: [{ after: `${forMs}ms`, end: 'run' }],
  });
}

/** Returns the text of a scenario that only ends the fork, after `forMs`. Active faults and clients continue. */
export function createEndingScenario(title: string, forMs = 1): string {
  return createWorkloadOnlyScenario(title, { clients: 0 }, forMs);
}
