/**
 * Checks the cost of a command in each protocol, as measured by the shipped experiment, against the
 * theoretical counts.
 */
import { expect, it } from 'vitest';
import {
  readExperiment,
  getBuiltInExperimentPath,
} from '../../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';

const { experiment } = readExperiment(getBuiltInExperimentPath('raft-and-paxos'));

/** The messages between servers, round trips and fsyncs per command, with one client and no message loss. */
const COSTS: Readonly<Record<string, (nodes: number) => readonly [number, number, number]>> = {
  raft: (nodes) => [2 * (nodes - 1), 1, nodes],
  paxos: (nodes) => [2 * (nodes - 1), 1, nodes],
  'basic-paxos': (nodes) => [5 * (nodes - 1), 2, 2 * nodes],
  'paxos, everybody learns': (nodes) => [nodes ** 2 - 1, 1, nodes],
};

it.each(Object.keys(COSTS))(
  'the cost of a command in %s matches the theory for every cluster size',
  async (protocol) => {
    const points = experiment.points.flatMap(({ labels }, point) =>
      labels['protocol'] === protocol ? [{ point, nodes: Number(labels['nodes']) }] : [],
    );
    expect(points.map(({ nodes }) => nodes)).toEqual([5, 3, 7, 9]);
    for (const { point, nodes } of points) {
      const { readings, failure } = await runSimulatedTrial(experiment, { point, number: 1 });
      expect(failure).toBeNull();
      const measured = ['messagesPerCommand', 'commitRoundTrips', 'syncsPerDecision'].map((id) =>
        Number(readings[id]),
      );
      for (const [at, cost] of (COSTS[protocol]?.(nodes) ?? []).entries())
        expect(
          Math.abs((measured[at] ?? 0) / cost - 1),
          `${nodes} nodes: ${measured.join(', ')}`,
        ).toBeLessThan(0.05);
      expect(readings['outage']).toBeGreaterThan(0);
    }
  },
);
