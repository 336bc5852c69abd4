/** What the simulation leaves out. Experiments, the summaries of runs and the manual print this table. */

export type SimulationLimitId =
  | 'cpu-time'
  | 'bytes'
  | 'client-pause'
  | 'leader-clients'
  | 'graceful-stop'
  | 'uncompared-profile';

interface SimulationLimit {
  /** Completes "The simulation leaves out …". */
  readonly subject: string;
  readonly text: string;
  /** What does not have this limit: the lab's nodes as real processes, or the system that the profile imitates. */
  readonly checkedOn: 'processes' | 'system' | null;
  /** The profiles that have this limit, without their suffix `-documented`. By default, all. */
  readonly profiles?: readonly string[];
}

export const SIMULATION_LIMITS: Readonly<Record<SimulationLimitId, SimulationLimit>> = {
  'cpu-time': {
    subject: 'CPU time',
    text: 'The simulation charges no CPU time, so only disks and links limit the rate.',
    checkedOn: 'processes',
  },
  bytes: {
    subject: 'the cost of bytes',
    text: 'The simulation charges no time for bytes, except on a link with a rate limit. Real nodes need longer to copy, send and store a large value.',
    checkedOn: 'processes',
  },
  'client-pause': {
    subject: 'clients without a pause',
    text: 'Simulated closed-loop clients pause for 2 to 12 ms before each call. That pause lowers the throughput, and is not part of the cluster.',
    checkedOn: 'processes',
  },
  'leader-clients': {
    subject: 'clients that call a follower',
    text: 'Simulated clients always call the leader. Clients of the real system may call a follower, and are then delayed by that follower and its links.',
    checkedOn: 'system',
    profiles: ['etcd', 'consul', 'nomad'],
  },
  'graceful-stop': {
    subject: 'the leadership transfer of a normal stop',
    text: 'On a normal stop, a real etcd leader first transfers its leadership, which takes milliseconds. The profile does not, so its followers wait for a timeout. To imitate etcd, use the steps "let: { $old: leader }", "transfer: follower" and "stop: $old".',
    checkedOn: 'system',
    profiles: ['etcd'],
  },
  'uncompared-profile': {
    subject: 'much of the real systems',
    text: 'The profiles of CockroachDB, TiKV, InfluxDB and Vault imitate only timers and Raft options, and were never compared with those systems.',
    checkedOn: null,
    profiles: ['cockroachdb', 'tikv', 'influxdb', 'vault'],
  },
};

/** Returns the id of the system that a profile is named after. */
export function getImitatedSystem(profile: string): string {
  return profile.replace(/-documented$/, '');
}

export function profileHasLimit(profile: string, id: SimulationLimitId): boolean {
  return SIMULATION_LIMITS[id].profiles?.includes(getImitatedSystem(profile)) ?? true;
}
