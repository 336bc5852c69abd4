/** Lets every stage run where a user's program cannot be paused, so that students on Windows can pass all of them. */
import type { Abilities } from '../../trace/model/coverage/abilities.ts';
import { flattenSteps, type ScenarioStep } from './step.ts';
import type { Scenario } from '../scenario.ts';

/** Returns what a stage's step requires. The nemesis draws its other faults if it cannot pause a node. */
export function omitRandomPauses(step: ScenarioStep): ScenarioStep {
  const { nemesis } = step;
  return nemesis?.weights
    ? { ...step, nemesis: { ...nemesis, weights: { ...nemesis.weights, pause: 0 } } }
    : step;
}

/** Returns the notice for a stage that ran without its pauses, or undefined if nothing was left out. */
export function describeOmittedPauses(
  { stage, steps }: Scenario,
  { pause: reason }: Abilities,
): string | undefined {
  if (stage === undefined || reason === undefined) return undefined;
  const pauses = flattenSteps(steps).some(
    ({ pause, nemesis }) => pause !== undefined || (nemesis?.weights?.pause ?? 0) > 0,
  );
  const text = `This stage ran without its pauses, and can miss a mistake that they would reveal. ${reason}.`;
  return pauses ? text : undefined;
}
