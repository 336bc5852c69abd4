/** Tests the measures of new leaders and proposers on Raft and Paxos runs with known results. */
import { expect, it } from 'vitest';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';

/** n3 misses 21 writes, and starts an election when n1 is gone. */
const experiment = parseExperiment(
  'new-leader.yaml',
  `format: quorum-lab/experiment
version: 1
title: A node that lags stands
scenario: lagging-node
with: { cluster: { protocol: <protocol> } }
grid: { protocol: [raft, paxos] }
trials: 2
quantiles: [50]
measures: [electedBehind, proposers, ballotsPerDecision, lostWrites]
`,
);

it('a new Raft leader has every committed entry, while a new Paxos leader can lack all that it missed', async () => {
  const read = async (point: number) => (await runSimulatedTrial(experiment, { point, number: 1 })).readings;
  const [raft, paxos] = [await read(0), await read(1)];
  expect(raft).toMatchObject({ electedBehind: 0, proposers: 2, lostWrites: 0 });
  expect(paxos).toMatchObject({ electedBehind: 21, proposers: 2, lostWrites: 0 });
  // There are 24 commands. In Raft, n3 loses an election, and each of the two leaders starts with a no-op
  // entry.
  expect(paxos['ballotsPerDecision']).toBeCloseTo(2 / 24, 6);
  expect(raft['ballotsPerDecision']).toBeCloseTo(3 / 26, 6);
});
