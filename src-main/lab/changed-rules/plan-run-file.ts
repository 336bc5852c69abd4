import type { RunFile } from '../../api/rule-answer.ts';
import { createRunHeader } from '../../scenarios/header.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { readScenarioText } from '../../scenarios/scenario.ts';
import { parseSchedule } from '../../simulation/schedule/read.ts';
import type { Schedule } from '../../simulation/schedule/schedule.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { COUNTEREXAMPLE_SEED } from './counterexample.ts';

/** Plans the simulation of a counterexample or of its harmless twin, exactly as the search ran it. */
export function planRunFile({ format, text }: RunFile): { header: RunHeader; schedule?: Schedule } {
  if (format === 'scenario') {
    const { scenario } = readScenarioText('scenario.yaml', text);
    return { header: planScenarioRun(scenario, { text, seed: COUNTEREXAMPLE_SEED }).header };
  }
  const schedule = parseSchedule(text);
  const { seed, protocol, options, voters } = schedule;
  const title = `Random schedule ${seed} with ${options.rules === undefined ? 'the standard rule' : 'your rule'}`;
  return {
    header: createRunHeader({ title, protocol, profile: 'simulation', options, nodes: voters.length, seed }),
    schedule,
  };
}
