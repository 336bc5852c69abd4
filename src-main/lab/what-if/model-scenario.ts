import path from 'node:path';
import {
  NEEDS_PROCESSES_REASON,
  NoModelError,
  type IncidentModel,
} from '../../experiments/what-if/incident-model.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { planFromHeader } from '../../scenarios/forking/plan-from-header.ts';
import { createRunHeader } from '../../scenarios/header.ts';
import { runScenario } from '../../scenarios/run-scenario.ts';
import { runSimulatedScenario } from '../../scenarios/run-simulated.ts';
import type { ScenarioWithText } from '../../scenarios/scenario.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { withTraceQueries } from '../../trace/reader/open.ts';
import { MANY_GROUPS_REASON, modelRun, OWN_PROGRAM_REASON, type ModelRequest } from './model-run.ts';

/**
 * Runs a scenario once on the lab's nodes to find its incidents, and returns their model.
 *
 * @param mayUseProcesses True if a scenario that cannot be simulated may start real processes.
 * @throws NoModelError
 */
export async function modelScenario(
  { scenario, text }: ScenarioWithText,
  request: ModelRequest,
  mayUseProcesses: boolean,
): Promise<IncidentModel> {
  const { title, cluster, engines, bug } = scenario;
  const system = readSystem(cluster.system);
  const isSimulated = engines.includes('simulation');
  if (cluster.groups !== undefined) throw new NoModelError(MANY_GROUPS_REASON);
  if (system.needsProgram) throw new NoModelError(OWN_PROGRAM_REASON);
  if (!isSimulated && !mayUseProcesses) throw new NoModelError(NEEDS_PROCESSES_REASON);
  const { protocol, profile, options } = resolveClusterSetup(scenario);
  const setup = { title, protocol, profile, options, nodes: cluster.nodes, ...(bug && { bug }) };
  const header = createRunHeader({ ...setup, seed: 1, scenario: text });
  const scratch = createScratchFolder('what-if');
  try {
    const file = path.join(scratch.folder, 'run.qlab');
    const plan = planFromHeader({ header, file }, title);
    const { failure } = await (isSimulated ? runSimulatedScenario(plan) : runScenario(plan));
    if (failure !== null) throw new NoModelError(`The scenario fails as it is. ${failure}`);
    return await withTraceQueries(file, { foreign: false }, (ask) =>
      modelRun(ask, { ...request, isScenario: true }),
    );
  } finally {
    scratch.remove();
  }
}
