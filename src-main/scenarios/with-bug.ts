/** Replaces or removes the planted bug of a scenario. */
import type { PlantedBug } from '../node/planted-bugs.ts';
import type { Scenario } from './scenario.ts';

/**
 * Returns the scenario with a different planted bug. With `none`, the expected findings are replaced by
 * `noFinding`.
 */
export function replacePlantedBug(scenario: Scenario, bug: PlantedBug | 'none' | undefined): Scenario {
  if (bug === undefined || bug === scenario.bug) return scenario;
  if (bug !== 'none') return { ...scenario, bug };
  const { bug: planted, ...sound } = scenario;
  if (planted === undefined) return scenario;
  const others = sound.expect.filter(({ finding }) => finding === undefined);
  return { ...sound, expect: [...others, { noFinding: true }] };
}
