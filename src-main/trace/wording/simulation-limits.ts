/** What the simulation leaves out, and what trials leave out on real processes too. Experiments, the summaries of runs and the manual print this table. */

export type SimulationLimitId =
  | 'cpu-time'
  | 'bytes'
  | 'leader-clients'
  | 'uncompared-profile'
  | 'packet-loss'
  | 'separate-links'
  | 'even-arrivals'
  | 'intact-majority'
  | 'quick-retries'
  | 'later-writes';

interface SimulationLimit {
  /** Completes "The simulation leaves out …". */
  readonly subject: string;
  readonly text: string;
  /** What does not have this limit: the lab's nodes as real processes, or the system that the profile imitates. */
  readonly checkedOn: 'processes' | 'system' | null;
  /** Set if the lab's steps, clients or measures have this limit on both engines. */
  readonly isOfLab?: true;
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
  'leader-clients': {
    subject: 'clients that call a follower',
    text: 'Simulated clients always call the leader. Clients of the real system may call a follower, and are then delayed by that follower and its links.',
    checkedOn: 'system',
    profiles: ['etcd', 'consul', 'nomad'],
  },
  'uncompared-profile': {
    subject: 'much of the real systems',
    text: 'The profiles of CockroachDB, TiKV, InfluxDB and Vault imitate only timers and Raft options, and were never compared with those systems.',
    checkedOn: null,
    profiles: ['cockroachdb', 'tikv', 'influxdb', 'vault'],
  },
  'packet-loss': {
    subject: 'the retransmissions of TCP',
    text: 'The lab drops whole messages. Real systems use TCP, which turns packet loss into delay.',
    checkedOn: null,
    isOfLab: true,
  },
  'separate-links': {
    subject: 'a network card that all links of a node share',
    text: 'A rate limit applies to each link separately. The links of a real leader share one network card, so more followers would lower its rate.',
    checkedOn: null,
    isOfLab: true,
  },
  'even-arrivals': {
    subject: 'random arrivals',
    text: 'Operations are due at even intervals, and random arrivals would raise the latency before the limit.',
    checkedOn: null,
    isOfLab: true,
  },
  'intact-majority': {
    subject: 'random faults that remove a quorum',
    text: 'Random faults always leave a majority intact. These trials show the cost of failovers, and cannot tell which cluster tolerates more failures.',
    checkedOn: null,
    isOfLab: true,
  },
  'quick-retries': {
    subject: 'clients that wait for one node',
    text: "The lab's clients try another node as soon as a reply is overdue, so their patience is not a retry timeout.",
    checkedOn: null,
    isOfLab: true,
  },
  'later-writes': {
    subject: 'writes during a catch-up',
    text: 'The catch-up time covers only the entries that were committed before the recovery. While writes continue, a node needs longer to reach the leader.',
    checkedOn: null,
    isOfLab: true,
  },
};

/** Returns the id of the system that a profile is named after. */
export function getImitatedSystem(profile: string): string {
  return profile.replace(/-documented$/, '');
}

/** True if a `loss` fault imitates a lossy network, instead of blocking a link or some types of message. */
export function imitatesPacketLoss({ share, messages }: { share?: unknown; messages?: unknown }): boolean {
  return typeof share === 'number' && share > 0 && share < 1 && messages === undefined;
}

export function profileHasLimit(profile: string, id: SimulationLimitId): boolean {
  return SIMULATION_LIMITS[id].profiles?.includes(getImitatedSystem(profile)) ?? true;
}
