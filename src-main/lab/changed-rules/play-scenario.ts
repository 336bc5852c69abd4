/** Simulates a scenario on the real host and with the real checks, but without writing a trace. */
import { createInvariantChecker } from '../../checks/model/checks.ts';
import { toProtocolSettings } from '../../checks/model/protocol-settings.ts';
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { createInitialNodeIds } from '../../scenarios/language/names.ts';
import { scenarioSchema, type Scenario } from '../../scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../scenarios/virtual-run.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import {
  COUNTEREXAMPLE_SEED,
  countMessages,
  findHarm,
  withStandardRules,
  type Counterexample,
  type PlayedRun,
  type ScenarioDraft,
} from './counterexample.ts';

/** The fields with which a scenario file starts. */
export const SCENARIO_HEAD = { format: 'quorum-lab/scenario', version: 1, title: 'A changed rule' } as const;

export function playDraft(draft: ScenarioDraft, forMs?: number): Promise<PlayedRun> {
  return playScenario(scenarioSchema.parse({ ...SCENARIO_HEAD, ...draft }), forMs);
}

/** @param forMs Stops a run whose steps wait for something that the changed rules prevent. */
export async function playScenario(scenario: Scenario, forMs?: number): Promise<PlayedRun> {
  const { protocol, options } = resolveClusterSetup(scenario);
  const checks = createInvariantChecker({ facts: toProtocolSettings(protocol, options) });
  const events: TraceEvent[] = [];
  const stepEndsMs: number[] = [];
  const run = new VirtualTimeScenarioRun(
    {
      scenario,
      protocol,
      options,
      nodes: createInitialNodeIds(scenario.cluster.nodes),
      seed: COUNTEREXAMPLE_SEED,
      ...(forMs !== undefined && { forMs }),
      onStep(step, _fromMs, toMs) {
        if (scenario.steps.includes(step)) stepEndsMs[scenario.steps.indexOf(step)] = toMs;
      },
    },
    (event) => {
      events.push(event);
      if (checks.wants(event)) checks.feed(event);
    },
  );
  await run.perform();
  checks.finish(run.cluster.nowNs);
  return { events, findings: checks.findings, stepEndsMs };
}

/** Returns a counterexample if the checks find a harm, and the same steps are harmless with the standard rules. */
export async function confirmDraft(
  draft: ScenarioDraft,
  forMs?: number,
): Promise<Counterexample | undefined> {
  return confirmPlayedDraft(draft, await playDraft(draft, forMs), forMs);
}

/** Like {@link confirmDraft}, for a draft that has already run with the changed rules. */
export async function confirmPlayedDraft(
  draft: ScenarioDraft,
  changed: PlayedRun,
  forMs?: number,
): Promise<Counterexample | undefined> {
  const kind = findHarm(changed);
  if (kind === undefined) return undefined;
  const standard = await playDraft(withStandardRules(draft), forMs);
  if (findHarm(standard) !== undefined) return undefined;
  return { kind, input: { draft }, changed, standard, messages: countMessages(changed) };
}
