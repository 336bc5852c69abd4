import { isSimulatedBug } from '../../simulation/schedule/bias.ts';
import type { System } from '../../systems/system.ts';
import { getSystem } from '../../systems/systems.ts';
import type { ScenarioEngine } from '../evaluate-scenario.ts';
import type { Scenario } from '../scenario.ts';

/** The system cannot be simulated, the scenario's `engines` omit the engine, or its bug needs real disks. */
export type EngineObstacle = 'system' | 'engines' | 'bug';

/** Returns why a scenario cannot run on an engine, or undefined if it can. The caller words the remedy. */
export function findEngineObstacle(
  { engines, bug }: Scenario,
  system: System,
  engine: ScenarioEngine,
): EngineObstacle | undefined {
  if (engine === 'simulation' && system.abilities.simulation !== undefined) return 'system';
  if (!engines.includes(engine)) return 'engines';
  return engine === 'simulation' && bug !== undefined && !isSimulatedBug(bug) ? 'bug' : undefined;
}

/** @param systemId Defaults to the lab's own nodes, even if the scenario names another system. */
export function canSimulate(scenario: Scenario, systemId?: string): boolean {
  return findEngineObstacle(scenario, getSystem(systemId), 'simulation') === undefined;
}
