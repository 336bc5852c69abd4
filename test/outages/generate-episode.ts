/** Generates an episode: a cluster under load, with overlapping faults of which some are harmless. */
import { PROTOCOL_INFO } from '../../src-main/trace/model/protocols/protocols.ts';
import { Random } from '../twins/random.ts';
import { listEvents } from './simulate-scenario.ts';

export const PATIENCE_MS = 250;
export const WRITES_PER_SECOND = 40;
const FIRST_FAULT_MS = 3_000;
const END_MS = 22_000;

/** `filters` limits faults to some types of message, and `membership` changes the voters before or during the faults. */
export const EPISODE_KINDS = ['plain', 'filters', 'membership'] as const;
export type EpisodeKind = (typeof EPISODE_KINDS)[number];

export interface TimedFault {
  readonly atMs: number;
  readonly step: object;
  /** True for a fault that is too small to do any harm. A severe fault can also turn out to be harmless. */
  readonly isDecoy: boolean;
}

export interface Episode {
  readonly seed: number;
  readonly cluster: { readonly groups?: number };
  /** The longest election timeout. */
  readonly timeoutMs: number;
  /** In time order. No two begin at the same time. */
  readonly faults: readonly TimedFault[];
  /** The changes of the membership, which every subset of the faults keeps. */
  readonly changes?: readonly Omit<TimedFault, 'isDecoy'>[];
}

const CLUSTERS = [
  { profile: 'etcd', timeoutMs: 2_000 },
  { profile: 'nomad', timeoutMs: 2_000 },
  { profile: 'raft-paper', timeoutMs: 300 },
  { profile: 'etcd', protocol: 'paxos', timeoutMs: 2_000 },
  { profile: 'raft-paper', protocol: 'paxos', timeoutMs: 300 },
  { profile: 'cockroachdb', groups: 3, timeoutMs: 4_000 },
  { profile: 'etcd', groups: 3, timeoutMs: 2_000 },
];

/** The faults that can take a node out, by their field in a scenario. */
export function listSevereFaults(node: string, random: Random): object[] {
  const on = `${random.pick(['from', 'to', 'of'])} ${node}`;
  const long = `${random.pick([2, 4, 8, 60])}s`;
  const busyMs = random.pick([1_500, 3_000]);
  return [
    { kill: node },
    { kill: { node, at: 'append-after-write' } },
    { stop: node },
    { pause: node },
    { powerLoss: node },
    { wipedDisk: node },
    { cpuStall: { node, busy: `${busyMs}ms`, every: `${busyMs + 50}ms` } },
    { slowApply: node },
    { slowDisk: { node, write: long } },
    { slowDisk: { node, write: '3s' } },
    { clockFreeze: node },
    { clockStep: { node, by: random.pick(['5s', '-5s']) } },
    { clockDrift: { node, rate: random.pick([0.02, 50]) } },
    { clockStrobe: { node, by: '5s', every: '500ms' } },
    { partition: { isolate: node } },
    { partition: { links: on } },
    { partition: { links: 'all' } },
    { delay: { on, by: long } },
    { loss: { on, share: random.pick(['97%', '100%']) } },
    { corrupt: { on, share: '99%' } },
    { reorder: { on, share: '100%', by: long } },
    { rate: { on, bytesPerSecond: 100 } },
    { slice: { on, bytes: 1, gap: '20ms' } },
    { clog: { on } },
    { hold: { on } },
    { halfOpen: { on } },
  ];
}

export function listDecoys(node: string, random: Random): object[] {
  const on = random.pick(['all', `of ${node}`]);
  return [
    { delay: { on, by: `${random.pick([1, 5])}ms` } },
    { loss: { on, share: '0.1%' } },
    { duplicate: { on, share: '5%' } },
    { reorder: { on, share: '5%', by: '2ms' } },
    { replay: { on, share: '5%', after: '100ms' } },
    { rate: { on, bytesPerSecond: 10_000_000 } },
    { reset: { on, every: '3s' } },
    { slowClose: { on, by: '1s' } },
    { slowDisk: { node, write: `${random.pick([1, 10])}ms` } },
    { slowRestore: { node, by: '1s' } },
    { lyingDisk: node },
    { clockDrift: { node, rate: 1.001 } },
    { clockStep: { node, by: '2ms' } },
    { cpuStall: { node, busy: '2ms', every: '1s' } },
  ];
}

function listFilteredFaults(on: string, messages: string[], by: string): object[] {
  return [
    { delay: { on, messages, by } },
    { loss: { on, messages, share: '100%' } },
    { reorder: { on, messages, share: '100%', by } },
    { clog: { on, messages } },
  ];
}

/** Draws a severe fault on messages that a short run without reads never sends. */
export function drawIdleFault(on: string, random: Random): object {
  const messages = [random.pick(['InstallSnapshot', 'InstallSnapshotReply'])];
  const faults = listFilteredFaults(on, messages, random.pick(['200ms', '1s']));
  return random.pick([faults[0]!, ...faults]);
}

/** Draws one change before the faults, and sometimes one among them. */
function drawChanges(leader: string, followers: readonly string[], random: Random) {
  const [node, last] = [`n${followers.length + 2}`, followers.at(-1)!];
  const { early, late, others } = random.pick([
    { early: { add: { node, as: 'voter' } }, late: { remove: last }, others: [...followers, node] },
    { early: { add: { node } }, late: { promote: node }, others: [...followers, node] },
    { early: { demote: last }, late: { promote: last }, others: followers },
    { early: { remove: last }, late: { remove: leader }, others: followers.slice(0, -1) },
  ]);
  const during = {
    atMs: random.pick([2_900, 3_300, 6_000]),
    step: { if: 'a leader', ...late, awaited: false },
  };
  return { others, changes: [{ atMs: 500, step: early }, ...(random.next() < 0.6 ? [during] : [])] };
}

export async function generateEpisode(seed: number, kind: EpisodeKind = 'plain'): Promise<Episode> {
  const random = new Random(seed);
  const clusters = CLUSTERS.filter(({ protocol, groups }) => kind !== 'membership' || !(protocol ?? groups));
  const { timeoutMs, ...fields } = clusters[seed % clusters.length]!;
  const cluster = { ...fields, nodes: random.pick([3, 3, 5]) };
  // The same seed gives the same first leader, so the faults can name their nodes and stay the same in every subset.
  const start = await listEvents({ ...toScenario({ cluster }, []), steps: [{ at: '1s', end: 'run' }] }, seed);
  const leader = start.findLast((event) => event.kind === 'role' && event.to === 'leader')!.source;
  const first = start.find((event) => event.kind === 'run-started')!.nodes;
  const others = first.filter((node) => node !== leader);
  const { others: followers, changes } =
    kind === 'membership' ? drawChanges(leader, others, random) : { others, changes: [] };
  const members = first.filter((node) => node === leader || followers.includes(node));
  const types = Object.keys(PROTOCOL_INFO[cluster.protocol ?? 'raft'].messages).filter(
    (type) => !/Snapshot|Read/.test(type),
  );
  const listSevere = (node: string): object[] =>
    kind === 'filters' && random.next() < 0.6
      ? listFilteredFaults(
          random.pick(['all', `from ${node}`, `to ${node}`, `of ${node}`]),
          [random.pick(types), random.pick(types)],
          random.pick(['2s', '8s']),
        )
      : listSevereFaults(node, random);
  // A run with many groups does not support these faults.
  const isSupported = (step: object): boolean =>
    !('groups' in cluster && ['hold', 'rate', 'slice'].some((name) => name in step));
  const pickFault = (steps: object[]): object => {
    const step = random.pick(steps);
    return isSupported(step) ? step : pickFault(steps);
  };
  const severe = [...(random.next() < 0.7 ? [leader] : []), ...followers.filter(() => random.next() < 0.6)];
  const steps = [
    ...(severe.length > 0 ? severe : [leader]).map((node) => ({
      step: pickFault(listSevere(node)),
      isDecoy: false,
    })),
    ...Array.from({ length: random.integer(1, 2) }, () => ({
      step: pickFault(listDecoys(random.pick(members), random)),
      isDecoy: true,
    })),
    ...(kind === 'filters' ? [{ step: drawIdleFault('all', random), isDecoy: true }] : []),
  ];
  // Only a short stall can be mistaken for an evenly slow cluster.
  const drawMs = (): number =>
    kind !== 'plain' && random.next() < 0.4 ? random.integer(600, 2_000) : random.integer(2_000, 10_000);
  const faults = steps.map(({ step, isDecoy }, index) => {
    const isEndless = 'clockStep' in step || 'wipedDisk' in step || random.next() < 0.15;
    return {
      atMs: FIRST_FAULT_MS + random.pick([0, 0, 10, 500, 1_000, 2_000]) + index,
      step: { ...step, ...(!isEndless && { for: `${drawMs()}ms` }) },
      isDecoy,
    };
  });
  return { seed, cluster, timeoutMs, changes, faults: faults.sort((a, b) => a.atMs - b.atMs) };
}

/** Returns the fields of the episode's scenario with only the given faults. */
export function toScenario(
  { cluster, changes = [] }: Pick<Episode, 'cluster' | 'changes'>,
  faults: readonly TimedFault[],
): object {
  const groups = cluster.groups ?? 1;
  return {
    cluster,
    workload: { clients: 16 * groups, perSecond: WRITES_PER_SECOND * groups, valueBytes: 8 },
    patience: `${PATIENCE_MS}ms`,
    steps: [
      // A fault is rejected if it conflicts with an earlier one, or if its node is down.
      ...[...changes, ...faults]
        .sort((a, b) => a.atMs - b.atMs)
        .map(({ atMs, step }) => ({ at: `${atMs}ms`, ...step, refused: 'allowed' })),
      { at: `${END_MS}ms`, end: 'run' },
    ],
  };
}

/** Returns the time of a step, given that of the last one. */
export function getStepNs({ atMs }: TimedFault, endNs: number): number {
  return endNs - (END_MS - atMs) * 1e6;
}
