/**
 * A simulated trace of the `duel` scenario: n1 and n2 preempt each other, and then n1 completes the proposal
 * that n2 started.
 */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { runSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { loadBuiltInScenario, type Scenario } from '../../../src-main/scenarios/scenario.ts';

export interface DuelTrace {
  /** A temporary folder that the caller must remove. */
  readonly folder: string;
  readonly file: string;
  readonly scenario: Scenario;
  readonly result: ScenarioResult;
}

export function duelTrace(): Promise<DuelTrace> {
  return simulateBuiltInScenario('duel');
}

export async function simulateBuiltInScenario(name: string): Promise<DuelTrace> {
  const folder = mkdtempSync(path.join(tmpdir(), 'duel-'));
  const { scenario, text } = loadBuiltInScenario(name);
  const { title, cluster } = scenario;
  const planted = scenario.bug && { bug: scenario.bug };
  const { protocol, options } = resolveClusterSetup(scenario, {});
  const header = createRunHeader({
    title,
    protocol,
    options,
    ...planted,
    seed: 7,
    scenario: text,
    profile: cluster.profile,
    nodes: cluster.nodes,
  });
  const file = path.join(folder, 'run.qlab');
  const result = await runSimulatedScenario({
    scenario,
    header,
    options,
    ...planted,
    folder,
    traceFile: file,
  });
  return { folder, file, scenario, result };
}
