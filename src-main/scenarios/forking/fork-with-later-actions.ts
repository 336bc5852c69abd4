/** Decides how the fork of a simulated scenario repeats the later actions of its original. */
import { findUnrepeated, type ActionsSince } from '../../trace/model/actions/match-actions.ts';
import type { Scenario } from '../scenario.ts';
import type { SimulatedForkCommand } from '../virtual-run.ts';
import type { ForkScenarioResult } from './fork-messages.ts';
import { getRemainingMs, type ForkPoint } from './fork-point.ts';
import { createEndingScenario } from './fork-steps.ts';
import { endRepetition, planRepetition } from './plan-repetition.ts';

type ForkChanges = Omit<SimulatedForkCommand, 'kind' | 'from' | 'startOptions'>;

/** The changes to apply when a simulated scenario is forked. Omitted fields keep their original values. */
export interface ScenarioForkSettings extends Omit<ForkChanges, 'repetition'> {
  /** False to leave out the later faults and commands of the original. */
  readonly repeats?: boolean;
}

type Attempt = ForkScenarioResult & { readonly performed: ActionsSince };

/**
 * Lets the remaining steps run, because they choose their nodes and check their expectations. With other options, a
 * step may wait for something that no longer happens, or a nemesis may draw other faults. The fork is then simulated
 * again with the recorded actions in place of the steps, and `timedBecause` says so.
 */
export async function forkWithLaterActions(
  forkPoint: ForkPoint,
  { steps }: Scenario,
  { repeats = true, ...changes }: ScenarioForkSettings,
  simulate: (changes: ForkChanges) => Promise<Attempt>,
): Promise<Attempt & { timedBecause?: string }> {
  const { info, actions, atNs } = forkPoint;
  if (changes.scenario !== undefined) return simulate(changes);
  const { forMs = getRemainingMs(forkPoint), ...unlimited } = changes;
  if (!repeats) return simulate({ ...unlimited, scenario: createEndingScenario(info.title, forMs) });

  const first = await simulate(changes);
  const { failure, safety, violations } = first.result;
  const missing = Object.values(findUnrepeated({ actions, sinceNs: atNs }, first.performed)).flat();
  // A second attempt must not hide a violation. A new seed or a time limit asks for other faults.
  const isFinal =
    violations > 0 ||
    safety === 'violated' ||
    (failure === null && (changes.seed ?? changes.forMs) !== undefined);
  if (missing.length === 0 || isFinal) return first;

  const repetition = endRepetition(planRepetition(actions, atNs, steps).repetition, forMs);
  const scenario = createEndingScenario(info.title);
  const reason = failure ?? 'The remaining steps did not cause the same faults.';
  return {
    ...(await simulate({ ...unlimited, scenario, repetition })),
    timedBecause: `${reason} The fork therefore repeats the recorded actions at their times, without the scenario's expectations.`,
  };
}
