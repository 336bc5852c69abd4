/** Lists the built-in scenarios without their steps. */
import { listScenarioMetadata, RUNNABLE_FOLDERS, type ScenarioMetadata } from '../scenario.ts';

/** Returns the scenarios that can be run by name. */
export function listRunnableMetadata(): readonly ScenarioMetadata[] {
  return RUNNABLE_FOLDERS.flatMap(listScenarioMetadata);
}

/** Returns the stages for the user's own program, in order. */
export function listStageMetadata(): readonly ScenarioMetadata[] {
  return listScenarioMetadata('stages/').sort((a, b) =>
    a.name.localeCompare(b.name, 'en', { numeric: true }),
  );
}
