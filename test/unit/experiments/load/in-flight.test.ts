import { expect, it } from 'vitest';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';

async function measureUnansweredShare(fault: string, endAfter: string): Promise<unknown> {
  const text = `{ format: quorum-lab/experiment, version: 1, title: In flight, measures: [writeLatency],
    scenario: { cluster: { nodes: 3 }, workload: { perSecond: 20 },
      steps: [{ after: 500ms, ${fault} }, { after: ${endAfter}, end: run }] } }`;
  const trial = await runSimulatedTrial(parseExperiment('test.yaml', text, null), { point: 0, number: 9 });
  return trial.readings['unansweredShare'];
}

it('does not call the slowest write of a slow disk unanswered because the trial ended first', async () => {
  expect(await measureUnansweredShare('slowDisk: { node: leader, write: 50ms }', '3s')).toBe(0);
});

it('calls the writes unanswered that hang until the end', async () => {
  expect(await measureUnansweredShare('pause: 2 followers', '200ms')).toBe(1);
});
