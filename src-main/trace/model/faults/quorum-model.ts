/** Estimates how long a cluster needs for a commit or an election under a set of faults. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../events.ts';
import { ROUND_TRIPS, type RoundTrip } from '../protocols/round-trips.ts';
import type { DelayedPart } from './effect-table.ts';
import { affectsMessages, type FaultEffect } from './effects.ts';
import { formatLinkName } from './links.ts';
import { formsQuorum, readQuorums, type Quorums, type Voters } from '../quorums.ts';

/** What a fault delays, and by how much. */
export interface Delay extends Pick<FaultEffect, 'messages'> {
  readonly fault: { readonly targets: readonly string[] };
  readonly part: DelayedPart;
  /** Infinity if the fault blocks the part outright. */
  readonly usualNs: Nanoseconds;
  readonly worstNs: Nanoseconds;
}

/** Which of the two estimates of a delay is used. */
export type Estimate = 'usualNs' | 'worstNs';
/** Returns the total that some delays add up to. */
export type DelayFunction = (delays: readonly Delay[], estimate: Estimate) => Nanoseconds;

/** One round trip from a node to a quorum, with everything that can delay it. */
interface Round {
  readonly quorum: keyof Quorums;
  readonly messages: RoundTrip;
  readonly ownParts: readonly DelayedPart[];
  readonly peerParts: readonly DelayedPart[];
  /** The option that says how many syncs each node makes. */
  readonly syncs: 'syncsPerAppend' | 'syncsPerVote';
}

const [HEARTBEATS] = ROUND_TRIPS.contact;
const REPLICATION: Round = {
  quorum: 'commit',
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
  quorum: 'elect',
  messages: ROUND_TRIPS.election,
  ownParts: ['process', 'disk', 'late-timers'],
  peerParts: ['process', 'disk'],
  syncs: 'syncsPerVote',
};
/** With CheckQuorum, a follower votes only once its own clock shows that the leader is gone. */
const STICKY_ELECTION: Round = { ...ELECTION, peerParts: ELECTION.ownParts };
const PROPOSAL: readonly Round[] = [{ ...ELECTION, ownParts: [] }, WRITE];
const LEARNING = ['Chosen', 'InstallSnapshot'];

export class QuorumModel {
  readonly members: readonly NodeId[];
  readonly voters: Voters;
  readonly #options: object;
  readonly #absent: readonly NodeId[];

  /** @param absent The voters that are unavailable for a reason other than a fault. */
  constructor(voters: Voters, options: object, absent: readonly NodeId[] = []) {
    this.members = [...new Set([...voters.voters, ...voters.outgoing])];
    this.voters = voters;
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
    return this.#fastestMember(PROPOSAL);
  }

  /** The delay until one member of such a cluster answers a write. */
  proposalAt(node: NodeId): DelayFunction {
    return this.#slowestRound(PROPOSAL, node);
  }

  /** The delay of the chosen values that one node of such a cluster sends to another, directly or in a snapshot. */
  learning(from: NodeId, to: NodeId): DelayFunction {
    return (delays, estimate) =>
      Math.max(...LEARNING.map((type) => sum(delays, estimate, isOnLink(from, to, [type]))));
  }

  /** How long the leader seems silent to one follower. A follower's disk does not delay what it receives. */
  silence(leader: NodeId, follower: NodeId): DelayFunction {
    return (delays, estimate) =>
      sum(delays, estimate, isOnNode(follower, ['process', 'early-timers'])) +
      sum(delays, estimate, isOnLink(leader, follower, HEARTBEATS));
  }

  /** How long a candidate needs to store its own term or ballot. */
  candidacy(node: NodeId): DelayFunction {
    return (delays, estimate) =>
      sum(delays, estimate, isOnNode(node, ['disk']), this.#countSyncs('syncsPerVote'));
  }

  /** How long a node needs to store entries. */
  append(node: NodeId): DelayFunction {
    return (delays, estimate) =>
      sum(delays, estimate, isOnNode(node, ['disk']), this.#countSyncs('syncsPerAppend'));
  }

  #countSyncs(option: Round['syncs']): number {
    const count = (this.#options as Record<string, unknown>)[option];
    return typeof count === 'number' && count > 1 ? count : 1;
  }

  #isOn(option: string): boolean {
    return (this.#options as Record<string, unknown>)[option] === true;
  }

  #fastestMember(rounds: readonly Round[]): DelayFunction {
    const getDelays = this.members.map((node) => this.#slowestRound(rounds, node));
    return (delays, estimate) => Math.min(...getDelays.map((get) => get(delays, estimate)));
  }

  #slowestRound(rounds: readonly Round[], node: NodeId): DelayFunction {
    const getDelays = rounds.map((round) => this.#roundTrip(round, node));
    return (delays, estimate) => Math.max(...getDelays.map((get) => get(delays, estimate)));
  }

  #roundTrip({ quorum, messages, ownParts, peerParts, syncs }: Round, node: NodeId): DelayFunction {
    const [requests, replies] = messages;
    const rule = readQuorums(this.#options)[quorum];
    const syncCount = this.#countSyncs(syncs);
    return (delays, estimate) => {
      if (this.#absent.includes(node)) return Infinity;
      const getPeerNs = (peer: NodeId): Nanoseconds =>
        this.#absent.includes(peer)
          ? Infinity
          : sum(delays, estimate, isOnNode(peer, peerParts), syncCount) +
            sum(delays, estimate, isOnLink(node, peer, requests)) +
            sum(delays, estimate, isOnLink(peer, node, replies));
      const byPeer = new Map(this.members.map((peer) => [peer, peer === node ? 0 : getPeerNs(peer)]));
      const quorumNs = [...byPeer.values()]
        .sort((a, b) => a - b)
        .find((ns) => formsQuorum(this.voters, rule, (peer) => (byPeer.get(peer) ?? Infinity) <= ns));
      return sum(delays, estimate, isOnNode(node, ownParts), syncCount) + (quorumNs ?? 0);
    };
  }
}

type Filter = (delay: Delay) => boolean;

function sum(delays: readonly Delay[], estimate: Estimate, applies: Filter, syncs = 1): Nanoseconds {
  return delays.reduce(
    (ns, delay) => (applies(delay) ? ns + delay[estimate] * (delay.part === 'disk' ? syncs : 1) : ns),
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
