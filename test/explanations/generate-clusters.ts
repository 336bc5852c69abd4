/** Generates scenarios whose quorum is not simply a majority of all nodes. */
import type { FateRun } from '../fates/generate-writes.ts';
import { formatScenario } from '../outages/simulate-scenario.ts';
import { Random } from '../twins/random.ts';

export const CLUSTER_KINDS = ['learners', 'removals', 'joint', 'flexible', 'wiped', 'forced'] as const;
export type ClusterKind = (typeof CLUSTER_KINDS)[number];

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const ALLOWED = { refused: 'allowed' };

/** Consecutive seeds give the kinds in turn. Five nodes change their members, and then meet rounds of faults. */
export function generateClusterRun(seed: number): FateRun & { kind: ClusterKind } {
  const random = new Random(seed);
  const kind = CLUSTER_KINDS[seed % CLUSTER_KINDS.length]!;
  const isPaxos = kind === 'flexible' || (kind === 'wiped' && random.pick([true, false]));
  const protocol = isPaxos ? random.pick(['paxos', 'basic-paxos'] as const) : 'raft';
  const accept = random.pick([1, 2, 2, 4, 4]);
  const options = {
    ...(kind === 'flexible' && { quorums: { accept, prepare: 6 - accept } }),
    ...(protocol === 'raft' && {
      preVote: random.pick([true, false]),
      checkQuorum: random.pick([true, false]),
    }),
  };
  const others = shuffle(random, NODES.slice(1));
  const steps = [
    ...(protocol === 'basic-paxos' ? [] : [{ campaign: 'n1' }, { wait: 'n1 is leader' }]),
    { after: '50ms', put: { key: 'x', value: 'first' } },
    ...changeMembers(random, kind, others),
    ...(random.integer(0, 3) === 0 ? [{ workload: { clients: 2, perSecond: 5 } }] : []),
    ...Array.from({ length: random.integer(2, 3) }, (_, round) => generateRound(random, kind, round)).flat(),
    ...(kind === 'forced' ? forceCluster(random) : []),
    { after: '1s', end: 'run' },
  ];
  const cluster = {
    nodes: 5,
    protocol,
    profile: 'raft-paper',
    awaitLeader: protocol === 'basic-paxos',
    options,
  };
  return { kind, protocol, seed, text: formatScenario({ cluster, patience: '1s', steps }) };
}

function shuffle<T>(random: Random, items: readonly T[]): T[] {
  const left = [...items];
  return items.map(() => left.splice(random.integer(0, left.length - 1), 1)[0]!);
}

function changeMembers(random: Random, kind: ClusterKind, others: readonly string[]): object[] {
  const some = others.slice(0, random.integer(1, 3));
  if (kind === 'learners') return some.map((node) => ({ demote: node }));
  if (kind === 'removals') return some.map((node) => ({ remove: node }));
  if (kind === 'wiped') return random.pick([[], [{ replace: some[0] }]]);
  if (kind === 'forced') return random.pick([[], [{ demote: some[0] }]]);
  if (kind !== 'joint') return [];
  const [a, b, c, d] = others;
  return [
    { demote: [a, b] },
    { wait: '100ms' },
    { promote: [a, b], demote: random.pick([[c], [c, d]]), transition: 'joint-explicit' },
  ];
}

/** Splits the cluster or kills some nodes, writes to every node, and heals the faults. */
function generateRound(random: Random, kind: ClusterKind, round: number): object[] {
  const nodes = shuffle(random, NODES);
  const cut = random.integer(1, 4);
  const [some, rest] = [nodes.slice(0, cut), nodes.slice(cut)];
  const pause = (maxMs: number) => ({ wait: `${random.integer(1, maxMs)}ms` });
  const write = (node: string, at: number) => ({
    put: { key: 'x', value: `v${round}${at}`, node, only: true, awaited: false },
    ...ALLOWED,
  });
  const halts = some.map((node) => ({ [random.pick(['kill', 'kill', 'pause'])]: node, ...ALLOWED }));
  const wipes = kind === 'wiped' && round === 1 ? nodes.slice(0, random.integer(1, 5)) : [];
  const changes = { learners: { demote: some[0] }, removals: { remove: some[0] }, joint: { leave: 'joint' } };
  const change = round === 1 && kind in changes && random.pick([true, false]);
  return [
    pause(600),
    // The fault interrupts this change.
    ...(change ? [{ ...changes[kind as keyof typeof changes], awaited: false, ...ALLOWED }] : []),
    ...wipes.map((node) => ({ wipedDisk: node, for: '100ms', ...ALLOWED })),
    ...(wipes.length > 0
      ? [pause(400)]
      : random.pick([halts, [{ partition: { groups: [some, rest] }, ...ALLOWED }]])),
    ...nodes.map(write),
    pause(1500),
    ...nodes.slice(0, 2).map((node, at) => write(node, at + 5)),
    pause(1500),
    // A wiped node refuses to start.
    { heal: 'all', ...ALLOWED },
    { wait: '700ms' },
  ];
}

function forceCluster(random: Random): object[] {
  const [survivor, ...lost] = shuffle(random, NODES);
  return [
    ...lost.slice(0, random.integer(3, 4)).map((node) => ({ kill: node })),
    { put: { key: 'x', value: 'doomed', node: survivor, only: true, awaited: false } },
    { after: '600ms', forceNewCluster: survivor },
    { after: '100ms', put: { key: 'x', value: 'alone' } },
  ];
}
