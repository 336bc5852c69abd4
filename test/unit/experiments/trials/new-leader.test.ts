/**
 * Tests the experiment measures that describe new leaders and proposers, using Raft and Paxos runs with known
 * results.
 */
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
with: { cluster: { protocol: <protocol> }, expect: [{ logsIdentical: true }] }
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
  // Paxos needs 2 ballots for the 24 commands. Raft needs 3 terms, because n3 loses an election, and 26
  // entries, because each of its two leaders adds a no-op.
  expect(paxos['ballotsPerDecision']).toBeCloseTo(2 / 24, 6);
  expect(raft['ballotsPerDecision']).toBeCloseTo(3 / 26, 6);
});
