/** Estimates how long a cluster needs for a commit or an election under a set of faults. */
import { affectsMessages, formatLinkName, formsQuorum, readQuorums } from '../../api/index.ts';
import type { Configuration, Nanoseconds, NodeId } from '../../api/index.ts';
import { ROUND_TRIPS, type RoundTrip } from '../../trace/model/protocols/round-trips.ts';
import type { Impairment } from './impairments.ts';

export type Voters = Pick<Configuration, 'voters' | 'outgoing'>;
/** Which of an impairment's two delays is used. */
export type Estimate = 'usualNs' | 'worstNs';
/** Returns the delay that some impairments cause together. */
export type DelayFunction = (impairments: readonly Impairment[], estimate: Estimate) => Nanoseconds;

/** One round trip from a node to a quorum, with everything that can delay it. */
interface Round {
  readonly quorum: 'prepare' | 'accept';
  readonly messages: RoundTrip;
  readonly ownParts: readonly Impairment['part'][];
  readonly peerParts: readonly Impairment['part'][];
  /** The option that says how many syncs each node makes. */
  readonly syncs: 'syncsPerAppend' | 'syncsPerVote';
}

const [HEARTBEATS] = ROUND_TRIPS.contact;
const REPLICATION: Round = {
  quorum: 'accept',
  messages: ROUND_TRIPS.entry,
  ownParts: ['process', 'disk'],
  peerParts: ['process', 'disk', 'restore'],
  syncs: 'syncsPerAppend',
};
const WRITE: Round = { ...REPLICATION, ownParts: ['process', 'disk', 'apply'] };
const HEARTBEAT: Round = {
  ...REPLICATION,
  messages: ROUND_TRIPS.contact,
  ownParts: ['process', 'disk', 'late-timers', 'early-timers'],
};
const ELECTION: Round = {
  quorum: 'prepare',
  messages: ROUND_TRIPS.election,
  ownParts: ['process', 'disk', 'late-timers'],
  peerParts: ['process', 'disk'],
  syncs: 'syncsPerVote',
};
/** With CheckQuorum, a follower votes only once its own clock shows that the leader is gone. */
const STICKY_ELECTION: Round = { ...ELECTION, peerParts: ELECTION.ownParts };

export class QuorumModel {
  readonly members: readonly NodeId[];
  readonly #voters: Voters;
  readonly #options: object;
  readonly #absent: readonly NodeId[];

  /** @param absent The voters that are unavailable for a reason other than a fault. */
  constructor(voters: Voters, options: object, absent: readonly NodeId[] = []) {
    this.members = [...new Set([...voters.voters, ...voters.outgoing])];
    this.#voters = voters;
    this.#options = options;
    this.#absent = absent;
  }

  /** The delay until a quorum has stored an entry of the leader. */
  replication(leader: NodeId): DelayFunction {
    return this.#roundTrip(REPLICATION, leader);
  }

  /** The delay until the leader answers a write. */
  write(leader: NodeId): DelayFunction {
    return this.#roundTrip(WRITE, leader);
  }

  /** The delay of a heartbeat, which also depends on the leader's clock. */
  heartbeat(leader: NodeId): DelayFunction {
    return this.#roundTrip(HEARTBEAT, leader);
  }

  /** The delay until a heartbeat reaches a quorum, whether or not the replies come back. */
  broadcast(leader: NodeId): DelayFunction {
    const ownParts: Round['ownParts'] = this.#isOn('heartbeatsBypassDisk')
      ? ['process']
      : ['process', 'disk'];
    return this.#roundTrip({ ...REPLICATION, messages: [HEARTBEATS, []], ownParts, peerParts: [] }, leader);
  }

  /** The delay until the best-placed member has been elected and has committed. */
  election(): DelayFunction {
    return this.#fastestMember([this.#isOn('checkQuorum') ? STICKY_ELECTION : ELECTION, REPLICATION]);
  }

  /** Like `election`, if the other members' logs are too old for them to win, so that each timer is needed. */
  restrictedElection(): DelayFunction {
    return this.#fastestMember([STICKY_ELECTION, REPLICATION]);
  }

  /** The delay until any member answers a write, in a cluster without a known leader. */
  proposal(): DelayFunction {
    return this.#fastestMember([{ ...ELECTION, ownParts: [] }, WRITE]);
  }

  /** How long the leader seems silent to one follower. A follower's disk does not delay what it receives. */
  silence(leader: NodeId, follower: NodeId): DelayFunction {
    return (impairments, estimate) =>
      sum(impairments, estimate, isOnNode(follower, ['process', 'early-timers'])) +
      sum(impairments, estimate, isOnLink(leader, follower, HEARTBEATS));
  }

  /** How long a candidate needs to store its own term or ballot. */
  candidacy(node: NodeId): DelayFunction {
    return (impairments, estimate) =>
      sum(impairments, estimate, isOnNode(node, ['disk']), this.#countSyncs('syncsPerVote'));
  }

  #countSyncs(option: Round['syncs']): number {
    const count = (this.#options as Record<string, unknown>)[option];
    return typeof count === 'number' && count > 1 ? count : 1;
  }

  #isOn(option: string): boolean {
    return (this.#options as Record<string, unknown>)[option] === true;
  }

  #fastestMember(rounds: readonly Round[]): DelayFunction {
    const getDelays = this.members.map((node) => rounds.map((round) => this.#roundTrip(round, node)));
    return (impairments, estimate) =>
      Math.min(...getDelays.map((own) => Math.max(...own.map((get) => get(impairments, estimate)))));
  }

  #roundTrip({ quorum, messages, ownParts, peerParts, syncs }: Round, node: NodeId): DelayFunction {
    const [requests, replies] = messages;
    const size = readQuorums(this.#options)[quorum];
    const syncCount = this.#countSyncs(syncs);
    return (impairments, estimate) => {
      if (this.#absent.includes(node)) return Infinity;
      const getPeerNs = (peer: NodeId): Nanoseconds =>
        this.#absent.includes(peer)
          ? Infinity
          : sum(impairments, estimate, isOnNode(peer, peerParts), syncCount) +
            sum(impairments, estimate, isOnLink(node, peer, requests)) +
            sum(impairments, estimate, isOnLink(peer, node, replies));
      const delays = new Map(this.members.map((peer) => [peer, peer === node ? 0 : getPeerNs(peer)]));
      const quorumNs = [...delays.values()]
        .sort((a, b) => a - b)
        .find((ns) => formsQuorum(this.#voters, size, (peer) => (delays.get(peer) ?? Infinity) <= ns));
      return sum(impairments, estimate, isOnNode(node, ownParts), syncCount) + (quorumNs ?? 0);
    };
  }
}

type Filter = (impairment: Impairment) => boolean;

function sum(
  impairments: readonly Impairment[],
  estimate: Estimate,
  applies: Filter,
  syncs = 1,
): Nanoseconds {
  return impairments.reduce(
    (ns, impairment) =>
      applies(impairment) ? ns + impairment[estimate] * (impairment.part === 'disk' ? syncs : 1) : ns,
    0,
  );
}

function isOnNode(node: NodeId, parts: Round['ownParts']): Filter {
  return ({ part, fault }) => parts.includes(part) && fault.targets.includes(node);
}

/** A nemesis names the nodes whose packets it disturbs, instead of their links. */
function isOnLink(from: NodeId, to: NodeId, types: readonly string[]): Filter {
  const link = formatLinkName(from, to);
  return ({ part, messages, fault: { targets } }) =>
    part === 'link' &&
    (targets.includes(link) || targets.includes(from)) &&
    types.length > 0 &&
    affectsMessages({ messages }, types);
}
