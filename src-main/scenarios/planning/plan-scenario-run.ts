import { assertCanBuildLogs, resolveClusterSetup, type ClusterSetup } from '../cluster-setup.ts';
import { createRunHeader, type RunHeaderInput } from '../header.ts';
import type { ScenarioRunOptions } from '../run-scenario.ts';
import type { Scenario } from '../scenario.ts';

/** What either engine needs to run a scenario, except the place to record it. */
export type ScenarioRunPlan = Pick<ScenarioRunOptions, 'scenario' | 'header' | 'options' | 'bug' | 'program'>;

interface ScenarioRunChoices extends Pick<RunHeaderInput, 'seed' | 'system' | 'program'> {
  /** The scenario's source, stored in the trace so that the run can be repeated. */
  readonly text?: string | undefined;
  /** Defaults to the scenario's title. */
  readonly title?: string;
  /** Defaults to the result of `resolveClusterSetup`, which may throw. */
  readonly setup?: Pick<ClusterSetup, 'protocol' | 'profile' | 'options'>;
}

/** Plans a run whose header records the same nodes, options and bug that the cluster starts with. */
export function planScenarioRun(scenario: Scenario, choices: ScenarioRunChoices): ScenarioRunPlan {
  const { text, title = scenario.title, setup = resolveClusterSetup(scenario), seed, system } = choices;
  assertCanBuildLogs(scenario, { ...setup, system: system?.id });
  const { nodes, firstNode } = scenario.cluster;
  const run = {
    options: setup.options,
    program: choices.program,
    ...(scenario.bug && { bug: scenario.bug }),
  };
  const header = createRunHeader({ ...setup, ...run, title, seed, system, nodes, firstNode, scenario: text });
  return { ...run, scenario, header };
}
