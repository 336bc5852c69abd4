/** Measuring the writes of a simulated trial must add little to the cost of simulating it. */
import { expect, it } from 'vitest';
import { parseExperiment, type Experiment } from '../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../src-main/experiments/trials/simulated-trial.ts';

const WARM_UP_TRIALS = 10;
const TRIALS = 40;

const createExperiment = (measures: string): Experiment =>
  parseExperiment(
    'two-crashes.yaml',
    `format: quorum-lab/experiment
version: 1
title: Two of three members crash
scenario:
  cluster: { nodes: 3, profile: etcd }
  workload: { clients: 4, perSecond: 20 }
  steps:
    - { after: 4s, kill: followers }
    - { after: 9s, restart: killed }
    - { after: 4s, wait: a leader, within: 1m }
    - { end: run }
trials: ${WARM_UP_TRIALS + TRIALS}
quantiles: [50]
measures: [${measures}]
`,
  );

async function measureCpuMs(experiment: Experiment, number: number): Promise<number> {
  const before = process.cpuUsage();
  const { failure, readings } = await runSimulatedTrial(experiment, { point: 0, number });
  const { user, system } = process.cpuUsage(before);
  expect(failure).toBeNull();
  expect(Object.values(readings)).not.toContain(null);
  return (user + system) / 1_000;
}

it('a trial with a latency measure costs at most 1.5 times one without', async () => {
  const plain = createExperiment('unavailable');
  const withLatency = createExperiment('unavailable, commitLatency, commitLatencyP99, throughput');
  let plainMs = 0;
  let latencyMs = 0;
  // The trials alternate, so that a change in the machine's load affects both sums.
  for (let number = 1; number <= WARM_UP_TRIALS + TRIALS; number++) {
    const weight = number > WARM_UP_TRIALS ? 1 / TRIALS : 0;
    plainMs += weight * (await measureCpuMs(plain, number));
    latencyMs += weight * (await measureCpuMs(withLatency, number));
  }
  console.log(
    `CPU time per trial: ${plainMs.toFixed(1)} ms without latency, ${latencyMs.toFixed(1)} ms with it`,
  );
  expect(latencyMs / plainMs).toBeLessThanOrEqual(1.5);
});
