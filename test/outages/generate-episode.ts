/** Generates an episode: a cluster under load, with overlapping faults of which some are harmless. */
import { Random } from '../twins/random.ts';
import { listEvents } from './simulate-scenario.ts';

export const PATIENCE_MS = 250;
export const WRITES_PER_SECOND = 40;
const FIRST_FAULT_MS = 3_000;
const END_MS = 22_000;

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

export async function generateEpisode(seed: number): Promise<Episode> {
  const random = new Random(seed);
  const { timeoutMs, ...kind } = CLUSTERS[seed % CLUSTERS.length]!;
  const cluster = { ...kind, nodes: random.pick([3, 3, 5]) };
  // The same seed gives the same first leader, so the faults can name their nodes and stay the same in every subset.
  const start = await listEvents({ ...toScenario({ cluster }, []), steps: [{ at: '1s', end: 'run' }] }, seed);
  const leader = start.findLast((event) => event.kind === 'role' && event.to === 'leader')!.source;
  const members = start.find((event) => event.kind === 'run-started')!.nodes;
  const followers = members.filter((node) => node !== leader);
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
      step: pickFault(listSevereFaults(node, random)),
      isDecoy: false,
    })),
    ...Array.from({ length: random.integer(1, 2) }, () => ({
      step: pickFault(listDecoys(random.pick(members), random)),
      isDecoy: true,
    })),
  ];
  const faults = steps.map(({ step, isDecoy }, index) => {
    const isEndless = 'clockStep' in step || 'wipedDisk' in step || random.next() < 0.15;
    return {
      atMs: FIRST_FAULT_MS + random.pick([0, 0, 10, 500, 1_000, 2_000]) + index,
      step: { ...step, ...(!isEndless && { for: `${random.integer(2_000, 10_000)}ms` }) },
      isDecoy,
    };
  });
  return { seed, cluster, timeoutMs, faults: faults.sort((a, b) => a.atMs - b.atMs) };
}

/** Returns the fields of the episode's scenario with only the given faults. */
export function toScenario({ cluster }: Pick<Episode, 'cluster'>, faults: readonly TimedFault[]): object {
  const groups = cluster.groups ?? 1;
  return {
    cluster,
    workload: { clients: 16 * groups, perSecond: WRITES_PER_SECOND * groups, valueBytes: 8 },
    patience: `${PATIENCE_MS}ms`,
    steps: [
      // A fault is rejected if it conflicts with an earlier one, or if its node is down.
      ...faults.map(({ atMs, step }) => ({ at: `${atMs}ms`, ...step, refused: 'allowed' })),
      { at: `${END_MS}ms`, end: 'run' },
    ],
  };
}

/** Returns the time of a step, given that of the last one. */
export function getStepNs({ atMs }: TimedFault, endNs: number): number {
  return endNs - (END_MS - atMs) * 1e6;
}
