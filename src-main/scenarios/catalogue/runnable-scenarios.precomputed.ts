/** Lists the built-in scenarios with their steps. */
import {
  listBuiltInScenarios,
  listIncidentScenarios,
  listPlantedBugScenarios,
  listWhyScenarios,
  type BuiltInScenario,
} from '../scenario.ts';

/** Returns the scenarios that can be run by name. */
export function listRunnableScenarios(): readonly Omit<BuiltInScenario, 'text'>[] {
  return [listBuiltInScenarios, listIncidentScenarios, listWhyScenarios, listPlantedBugScenarios]
    .flatMap((list) => list())
    .map(({ name, scenario }) => ({ name, scenario }));
}
