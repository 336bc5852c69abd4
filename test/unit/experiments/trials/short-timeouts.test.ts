import { expect, it } from 'vitest';
import { readExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';

it('measures an election exactly, even if the voters have moved on and the winner cannot commit', async () => {
  const { experiment } = readExperiment('resources/experiments/election-latency.yaml');
  const point = experiment.points.findIndex(({ labels }) => labels['range'] === '12-24');
  const measures = ['election', 'leaderless'];
  const { readings } = await runSimulatedTrial({ ...experiment, measures }, { point, number: 101 });
  expect(readings).toEqual({
    election: expect.closeTo(27.79, 2),
    leaderless: { atLeast: expect.closeTo(27.79, 2) },
  });
});
