import { existsSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { planExerciseFromScenario } from '../../../src-main/lab/authoring/plan-exercise.ts';
import { modelScenario } from '../../../src-main/lab/what-if/model-scenario.ts';
import { findEngineObstacle } from '../../../src-main/scenarios/planning/engine-obstacle.ts';
import { planScenarioRun } from '../../../src-main/scenarios/planning/plan-scenario-run.ts';
import { withSimulatedTrace } from '../../../src-main/scenarios/run-simulated.ts';
import { readScenarioText, type ScenarioWithText } from '../../../src-main/scenarios/scenario.ts';
import { getSystem } from '../../../src-main/systems/systems.ts';

const DISK_BUG = 'bug: applied-not-atomic';

function read(field = ''): ScenarioWithText {
  return readScenarioText(
    'test.yaml',
    `format: quorum-lab/scenario
version: 1
title: A crash
${field}
cluster: { nodes: 3, profile: etcd }
steps: [{ kill: leader }, { after: 4s, end: run }]`,
  );
}

it.each([
  ['', 'lab', 'simulation', undefined],
  ['', 'etcd', 'simulation', 'system'],
  ['engines: [process]', 'lab', 'simulation', 'engines'],
  ['engines: [simulation]', 'lab', 'process', 'engines'],
  [DISK_BUG, 'lab', 'simulation', 'bug'],
  [DISK_BUG, 'lab', 'process', undefined],
] as const)('finds the obstacle of "%s" on %s with the %s engine', (field, system, engine, obstacle) => {
  expect(findEngineObstacle(read(field).scenario, getSystem(system), engine)).toBe(obstacle);
});

it('refuses to simulate a bug that needs real disks', async () => {
  const plan = planScenarioRun(read(DISK_BUG).scenario, { seed: 1 });
  await expect(withSimulatedTrace(plan, async () => 0)).rejects.toThrow('needs real disks');
  await expect(modelScenario(read(DISK_BUG), {}, false)).rejects.toThrow('--system lab');
});

it('drafts an exercise without such a bug, and says so', async () => {
  const draft = await planExerciseFromScenario(read(DISK_BUG).scenario);
  expect(JSON.stringify(draft.notes)).toContain('do not have the planted bug applied-not-atomic');
});

it('passes options to the simulation, and removes the trace after its use', async () => {
  const { scenario } = read();
  const steps: unknown[] = [];
  const run = { ...planScenarioRun(scenario, { seed: 1 }), onStep: (step: unknown) => steps.push(step) };
  const folder = await withSimulatedTrace(run, async ({ traceFile }) => {
    expect(existsSync(traceFile)).toBe(true);
    return path.dirname(traceFile);
  });
  expect(steps).toEqual(scenario.steps);
  expect(existsSync(folder)).toBe(false);
});
