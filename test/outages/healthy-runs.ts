/** Generates runs that are idle, busy or uniformly slow, and that must have no outage. */
import { computeGroupOutages } from '../../src-main/trace/model/group-outages.ts';
import { Random } from '../twins/random.ts';
import { diagnoseScenario } from './simulate-scenario.ts';

const CLUSTERS = [
  { profile: 'etcd' },
  { profile: 'nomad' },
  { profile: 'consul' },
  { profile: 'etcd', protocol: 'paxos' },
  { profile: 'cockroachdb', groups: 5, quiescence: true },
  { profile: 'tikv', groups: 5 },
  { profile: 'etcd', protocol: 'basic-paxos' },
];
const WORKLOADS = [
  { clients: 0 },
  { clients: 1, perSecond: 0.2 },
  { clients: 4, perSecond: 5 },
  { clients: 8, perSecond: 30, readRatio: 0.5 },
];

function getSlowestDiskMs({ profile, protocol }: (typeof CLUSTERS)[number]): number {
  // With slower disks, the client retries at a second proposer, and the two can livelock for seconds.
  if (protocol === 'basic-paxos') return 120;
  // A disk of etcd holds up its heartbeats, so it must stay well below the election timeout.
  return profile === 'etcd' ? 300 : 900;
}

/** Returns the headline if the run has an outage, although no client timed out. */
export async function findFalseOutage(seed: number): Promise<string | undefined> {
  const random = new Random(seed);
  const cluster = CLUSTERS[seed % CLUSTERS.length]!;
  const workload = random.pick(WORKLOADS);
  const far = `${random.integer(80, 300)}ms`;
  const zones = {
    nodes: { a: 1, b: 1, c: 1 },
    roundTrips: { a: { b: far, c: far }, b: { c: far } },
    clients: 'a',
  };
  const write = `${random.integer(50, getSlowestDiskMs(cluster))}ms`;
  const changesMembers = seed % 3 === 2 && !(cluster.protocol ?? cluster.groups);
  const change = random.pick([
    { remove: 'follower' },
    { add: { node: 'n4', as: 'voter' } },
    { kill: 'follower' },
  ]);
  const { summary, outages, overview, operations } = await diagnoseScenario(
    {
      cluster: { ...cluster, nodes: 3, ...(seed % 3 === 1 && { zones }) },
      // Competing proposers of basic Paxos can livelock, which is a true outage.
      workload:
        cluster.protocol === 'basic-paxos'
          ? { ...workload, clients: Math.min(workload.clients, 1) }
          : workload,
      steps: [
        ...(changesMembers ? [change] : []),
        ...(seed % 3 === 2 ? [{ slowDisk: { node: 'all', write } }] : []),
        { after: '30s', end: 'run' },
      ],
    },
    seed,
  );
  const count = outages.length + (overview ? computeGroupOutages(overview).outages.length : 0);
  return count > 0 && operations.unknown === 0 ? summary.headline : undefined;
}
