/** Generates scenarios in which writes meet many fates. */
import { parse, stringify } from 'yaml';
import { PROTOCOLS, type ProtocolId } from '../../src-main/consensus/protocols.ts';
import { generateScenario, pickBugScenario } from '../twins/generate-scenario.ts';
import { Random } from '../twins/random.ts';

export interface FateRun {
  readonly protocol: ProtocolId;
  readonly text: string;
  readonly seed: number;
}

/**
 * Returns a shipped scenario with a planted bug, or random faults under a workload with retries, snapshots and perhaps
 * a bug. Steps then write to single nodes on both sides of a partition, and some disks are wiped or lose power.
 */
export function generateFateRun(seed: number): FateRun {
  const shipped = pickBugScenario(seed);
  if (shipped !== undefined) return { ...shipped, seed };
  const random = new Random(seed);
  const scenario = parse(generateScenario(seed));
  const nodes = listNodes(scenario.cluster.nodes);
  // The nemesis can change the members, so the steps that name nodes come first.
  scenario.steps.splice(-2, 0, ...generateSplitWrites(random, nodes));
  scenario.steps.splice(-1, 0, ...generateDiskLoss(random));
  return { protocol: scenario.cluster.protocol, text: stringify(scenario), seed };
}

/** Returns a scenario for real processes without a bug or a snapshot, which ends with all nodes caught up. */
export function generateHealedRun(seed: number): FateRun {
  const random = new Random(seed);
  const protocol = Object.keys(PROTOCOLS)[seed % 3] as ProtocolId;
  const scenario = parse(generateScenario(seed, { protocol }));
  const nodes = listNodes(scenario.cluster.nodes);
  scenario.cluster.options.snapshotEveryEntries = 10_000;
  scenario.steps.at(-2).nemesis.weights = {
    'kill-leader': 2,
    'isolate-leader': 2,
    partition: 2,
    pause: 1,
    kill: 1,
  };
  scenario.steps.splice(
    -1,
    1,
    ...generateSplitWrites(random, nodes),
    { workload: { clients: 0 } },
    { after: '3s', put: { key: 'last', value: 'write' } },
    ...nodes.map((node) => ({ wait: `${node} is caught up` })),
    { after: '1s', end: 'run' },
  );
  return { protocol, text: stringify(scenario), seed };
}

function listNodes(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `n${at + 1}`);
}

function generateSplitWrites(random: Random, nodes: readonly string[]): object[] {
  const cut = random.integer(1, nodes.length - 1);
  const write = (value: string) => {
    const target = {
      key: 'lamp',
      node: random.pick(nodes),
      only: random.pick([true, false]),
      awaited: false,
    };
    const call = random.pick([{ put: { ...target, value } }, { cas: { ...target, from: 'a', to: value } }]);
    return { after: `${random.integer(1, 200)}ms`, ...call };
  };
  return [
    { heal: 'all' },
    { after: '400ms', partition: { groups: [nodes.slice(0, cut), nodes.slice(cut)] } },
    ...nodes.map((node) => ({ put: { key: 'door', value: node, node, only: true, awaited: false } })),
    ...['a', 'b', 'a', 'c', 'd', 'e'].map(write),
    { after: `${random.integer(1, 600)}ms`, heal: 'all' },
  ];
}

function generateDiskLoss(random: Random): object[] {
  const after = `${random.integer(100, 600)}ms`;
  return random.pick([
    [],
    [{ after, wipedDisk: 'random', for: '100ms' }],
    [{ after, wipedDisk: 'all', for: '100ms' }],
    [{ lyingDisk: 'all' }, { after, powerLoss: { node: 'all', kept: 0 } }, { after: '100ms', heal: 'all' }],
  ]);
}
