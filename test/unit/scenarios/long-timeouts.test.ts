import { expect, it } from 'vitest';
import { parseExperiment } from '../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../src-main/experiments/trials/simulated-trial.ts';
import { buildTimeoutExperiment } from '../../../src-main/experiments/trials/timeout-experiment.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';

async function perform(min: number, max: number, steps = '') {
  const scenario = parseScenario(
    'test.yaml',
    `format: quorum-lab/scenario
version: 1
title: Long timeouts
cluster: { nodes: 3, profile: etcd, options: { electionTimeoutMs: { min: ${min}, max: ${max} }, heartbeatMs: 5000 } }
steps: [${steps} { end: run }]`,
  );
  const plan = { ...resolveClusterSetup(scenario), scenario, nodes: ['n1', 'n2', 'n3'], seed: 1 };
  return (await new VirtualTimeScenarioRun(plan, () => undefined).perform()).performed;
}

it('waits for the first leader with the longest timeout of etcd', async () => {
  expect((await perform(50_000, 100_000)).failure).toBeNull();
});

it.each([
  'wait: leader elected',
  'when: leader elected, say: Elected',
  'kill: leader',
  'expect: [{ leader: any }]',
  'remove: $old',
])('waits for a slow failover in the step "%s"', async (step) => {
  const steps = `{ let: { $old: leader } }, { after: 1s, kill: $old }, { ${step} },`;
  const { failure, met } = await perform(70_000, 140_000, steps);
  expect(failure).toBeNull();
  expect(met.filter((one) => !one.met)).toEqual([]);
});

it('keeps a limit that the step gives, and does not wait for a timer that is turned off', async () => {
  const steps = '{ kill: leader }, { wait: leader elected, within: 5s },';
  expect((await perform(50_000, 100_000, steps)).failure).toContain('after 5 s');
  expect((await perform(600_000, 600_000)).failure).toContain('No leader was elected within 60 s');
});

it('measures an election in a comparison of long timeouts', async () => {
  const { file, text } = buildTimeoutExperiment([{ minMs: 50_000, maxMs: 100_000 }]);
  const trial = await runSimulatedTrial(parseExperiment(file, text, null), { point: 0, number: 1 });
  expect(trial.failure).toBeNull();
});

it('keeps the default of 10 s for an expectation if an election timeout fits into it', async () => {
  const { met } = await perform(
    6_000,
    10_000,
    '{ pause: n1, for: 11s }, { expect: [{ that: faults are over }] },',
  );
  expect(met).toMatchObject([{ met: false }]);
});
