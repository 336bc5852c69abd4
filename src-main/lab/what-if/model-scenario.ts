import path from 'node:path';
import {
  NEEDS_PROCESSES_REASON,
  NoModelError,
  type IncidentModel,
} from '../../experiments/what-if/incident-model.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { canSimulate } from '../../scenarios/planning/engine-obstacle.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { runScenario, type ScenarioResult } from '../../scenarios/run-scenario.ts';
import { evaluateSimulatedRun, withSimulatedTrace } from '../../scenarios/run-simulated.ts';
import type { Scenario, ScenarioWithText } from '../../scenarios/scenario.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { withTraceQueries } from '../../trace/reader/open.ts';
import {
  GIVEN_LOGS_REASON,
  MANY_GROUPS_REASON,
  modelRun,
  OWN_PROGRAM_REASON,
  type ModelRequest,
} from './model-run.ts';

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
  const obstacle = findScenarioObstacle(scenario, mayUseProcesses);
  if (obstacle !== undefined) throw new NoModelError(obstacle);
  const plan = planScenarioRun(scenario, { text, seed: 1 });
  const model = (file: string, { failure }: ScenarioResult): Promise<IncidentModel> => {
    if (failure !== null) throw new NoModelError(`The scenario fails as it is. ${failure}`);
    return withTraceQueries(file, { foreign: false }, (ask) =>
      modelRun(ask, { ...request, isScenario: true }),
    );
  };
  if (canSimulate(scenario))
    return withSimulatedTrace(plan, async (run) => model(run.traceFile, await evaluateSimulatedRun(run)));
  const { folder, remove } = createScratchFolder('what-if');
  try {
    const traceFile = path.join(folder, 'run.qlab');
    return await model(traceFile, await runScenario({ ...plan, folder, traceFile }));
  } finally {
    remove();
  }
}

/** Returns the reason why What if has no answer for a scenario, if that is known without running it. */
export function findScenarioObstacle(scenario: Scenario, mayUseProcesses: boolean): string | undefined {
  const { cluster } = scenario;
  if (cluster.groups !== undefined) return MANY_GROUPS_REASON;
  if (cluster.logs !== undefined) return GIVEN_LOGS_REASON;
  if (readSystem(cluster.system).needsProgram) return OWN_PROGRAM_REASON;
  return canSimulate(scenario) || mayUseProcesses ? undefined : NEEDS_PROCESSES_REASON;
}
