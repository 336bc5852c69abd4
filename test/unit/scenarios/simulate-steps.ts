/** Runs scenario steps in the simulation, without a trace file. */
import { createInitialNodeIds } from '../../../src-main/scenarios/language/names.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { resolveProfileOptions } from '../../../src-main/scenarios/options.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';

/** Runs the steps, each written as YAML, on three Raft nodes. n1 leads, and no election timer fires. */
export function simulateSteps(...steps: string[]) {
  return simulateWithFields('', steps);
}

/** @param fields Further top-level fields of the scenario, each followed by a comma. */
export async function simulateWithFields(fields: string, steps: string[]) {
  const all = ['campaign: n1', 'wait: n1 is leader', 'wait: everybody is caught up', ...steps, 'end: run'];
  const scenario = parseScenario(
    'steps.yaml',
    `{ format: quorum-lab/scenario, version: 1, title: Steps, ${fields}cluster: { nodes: 3, profile: raft-paper, awaitLeader: false },
    steps: [${all.map((step) => `{ ${step} }`).join(', ')}] }`,
  );
  const options = resolveProfileOptions(readProfile('raft-paper'), {
    electionTimeoutMs: { min: 600_000, max: 600_000 },
  });
  const events: TraceEvent[] = [];
  const run = new VirtualTimeScenarioRun(
    { scenario, nodes: createInitialNodeIds(3), options, seed: 1 },
    (event) => events.push(event),
  );
  const { performed } = await run.perform();
  return { ...performed, events, cluster: run.cluster };
}
