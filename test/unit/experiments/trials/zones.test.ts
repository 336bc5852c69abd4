/** Checks zones and the measure `leaderChanges` in the simulation, on trials whose results are known. */
import { describe, expect, it } from 'vitest';
import { parseExperiment } from '../../../../src-main/experiments/trials/experiment.ts';
import { runSimulatedTrial } from '../../../../src-main/experiments/trials/simulated-trial.ts';
import { summarizeGridPoint } from '../../../../src-main/experiments/trials/summary.ts';
import { Random } from '../../../twins/random.ts';

function createExperiment(measures: readonly string[], scenario: object) {
  const file = {
    format: 'quorum-lab/experiment',
    version: 1,
    title: 'Zones',
    scenario,
    trials: 100,
    measures,
  };
  return parseExperiment('zones.yaml', JSON.stringify(file));
}

async function measure(id: string, scenario: object): Promise<unknown> {
  const { readings } = await runSimulatedTrial(createExperiment([id], scenario), { point: 0, number: 1 });
  return readings[id];
}

describe('write latency with zones', () => {
  it.each([1, 2, 3, 4, 5, 6])(
    'is the trip to the nearest majority, an fsync and the client’s trip (%i)',
    async (seed) => {
      const random = new Random(seed);
      const names = ['a', 'b', 'c', 'office'];
      const zoneOf = Array.from({ length: random.pick([3, 5]) }, () => random.pick([0, 1, 2]));
      const times = names.map(() => names.map(() => random.pick([8, 20, 45, 70, 110])));
      const within = random.pick([1, 4]);
      const roundTripMs = (one = 0, other = 0): number =>
        one === other ? within : (times[Math.min(one, other)]?.[Math.max(one, other)] ?? NaN);
      const leader = seed % zoneOf.length;
      const clients = random.pick([0, 1, 2, 3]);
      const fsyncMs = random.pick([10, 25]);
      const perZone = <T>(from: number, value: (zone: number) => T): Record<string, T> =>
        Object.fromEntries(names.map((name, zone) => [name, value(zone)] as const).slice(from));
      const zones = {
        nodes: perZone(0, (zone) => zoneOf.flatMap((own, node) => (own === zone ? `n${node + 1}` : []))),
        roundTrips: perZone(0, (one) => perZone(one + 1, (other) => `${roundTripMs(one, other)}ms`)),
        within: `${within}ms`,
        clients: names[clients],
      };
      const measuredMs = await measure('commitLatency', {
        cluster: { nodes: zoneOf.length, profile: 'etcd', zones },
        steps: [
          { transfer: `n${leader + 1}` },
          { heal: 'all' },
          { slowDisk: { node: 'all', write: `${fsyncMs}ms` } },
          ...Array.from({ length: 5 }, () => ({ after: '300ms', put: { key: 'k', value: 'v' } })),
          { end: 'run' },
        ],
      });
      const toFollowersMs = zoneOf
        .filter((_, node) => node !== leader)
        .map((zone) => roundTripMs(zoneOf[leader], zone))
        .sort((a, b) => a - b);
      const majorityMs = toFollowersMs[(zoneOf.length - 1) / 2 - 1] ?? NaN;
      const expectedMs = majorityMs + fsyncMs + roundTripMs(clients, zoneOf[leader]);
      expect(Math.abs(Number(measuredMs) / expectedMs - 1)).toBeLessThan(0.1);
    },
  );

  /** The clients and n1 are 40 ms away from the other nodes. */
  const writeAfter = (distant: string[], ...steps: object[]): Promise<unknown> =>
    measure('commitLatency', {
      cluster: {
        nodes: 3,
        profile: 'etcd',
        zones: { nodes: { a: ['n1'], b: distant }, roundTrips: { a: { b: '40ms' } }, clients: 'a' },
      },
      steps: [
        ...steps,
        { after: '1s', workload: { clients: 1, pause: '2ms to 12ms' } },
        { after: '1s', end: 'run' },
      ],
    });

  it('grows by a delay fault, and returns to that of the zones when the fault is healed', async () => {
    const delayed = [{ transfer: 'n1' }, { delay: { on: 'all', by: '15ms' } }];
    expect(await writeAfter(['n2', 'n3'], ...delayed)).toBeCloseTo(72, -1);
    expect(await writeAfter(['n2', 'n3'], ...delayed, { heal: 'all' })).toBeCloseTo(42, -1);
  });

  it('depends on the zone of a node that joins later', async () => {
    const steps = [
      { transfer: 'n1' },
      { add: { node: 'n4', as: 'voter' } },
      { transfer: 'n4' },
      { kill: 'n2' },
    ];
    // The clients need 40 ms to reach n4, and n4 needs 40 ms to reach n1, the third member of its majority.
    expect(await writeAfter(['n2', 'n3', 'n4'], ...steps)).toBeCloseTo(82, -1);
  });
});

describe('leaderChanges', () => {
  const scenarioOf = (...steps: object[]): object => ({
    cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false },
    steps: [{ campaign: 'n1' }, { wait: 'n1 is leader' }, ...steps, { after: '2s', end: 'run' }],
  });

  it('is 0 if the leader stays, and counts each new leader', async () => {
    expect(await measure('leaderChanges', scenarioOf({ kill: 'n2' }))).toBe(0);
    expect(await measure('leaderChanges', scenarioOf({ kill: 'n1' }))).toBe(1);
    expect(
      await measure('leaderChanges', scenarioOf({ measure: 'start' }, { transfer: 'n2' }, { kill: 'n2' })),
    ).toBe(2);
  });

  it('counts a node that is elected again in a higher term', async () => {
    const crash = [{ after: '100ms', kill: 'n1' }, { restart: 'n1' }];
    expect(
      await measure('leaderChanges', scenarioOf(...crash, { campaign: 'n1' }, { wait: 'n1 is leader' })),
    ).toBe(1);
  });

  it('has no value if a step failed', async () => {
    expect(await measure('leaderChanges', scenarioOf({ wait: 'n2 is leader', within: '1s' }))).toBeNull();
  });

  it('gives the share of trials with a change, among which those with 0 have a result', async () => {
    const experiment = createExperiment(['leaderChanges'], scenarioOf());
    const trial = await runSimulatedTrial(experiment, { point: 0, number: 1 });
    const trials = [0, 0, 0, 2].map((leaderChanges) => ({ ...trial, readings: { leaderChanges } }));
    expect(summarizeGridPoint(experiment, { labels: {}, values: {}, text: '' }, trials, null)).toMatchObject({
      trials: 4,
      failed: 0,
      rates: { leaderChangeRate: 0.25 },
    });
  });
});
