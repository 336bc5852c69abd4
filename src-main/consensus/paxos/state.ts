/** Everything that a replica of Multi-Paxos knows, and what one step has decided so far. The rules work on this record. */
import type { Reason } from '../reasons.ts';
import type { LogIndex, Milliseconds, NodeId, Proposal, ReadId, ReadMode, Term } from '../replica.ts';
import { mayVote, type LearnerState } from './learner-state.ts';
import type { AcceptedEntry } from './messages.ts';
import type { PaxosOptions } from './options.ts';
import type { Rules } from './rules.ts';

/** What a candidate has heard from one acceptor. */
export interface Report {
  readonly entries: Map<LogIndex, AcceptedEntry>;
  /** The highest slot that it called chosen. */
  chosenTo: LogIndex;
  /** The slot from which the next part must go on; null once it is complete. */
  next: LogIndex | null;
}

/** Who accepted a slot, in the highest ballot heard of. */
export interface Tally {
  readonly ballot: Term;
  readonly by: Set<NodeId>;
}

/** An Accept that has no answer yet. */
export interface SentAccept {
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly weight: number;
  readonly round: number;
  readonly at: Milliseconds;
}

/** What a leader knows of another node. */
export interface Peer {
  readonly id: NodeId;
  /** Accepts, and does not only learn. */
  readonly votes: boolean;
  /** The first slot that it was never sent. */
  next: LogIndex;
  /** Oldest first. */
  inFlight: SentAccept[];
  heardAt: Milliseconds;
  /** The newest round of heartbeats that it answered. */
  answeredRound: number;
}

/** Reads that came together: this replica's own clients', or those of another node. */
export interface ReadQuestion {
  readonly mode: ReadMode;
  readonly ids: readonly ReadId[];
  readonly asker?: { readonly peer: NodeId; readonly context: number };
}

/** Reads that wait until a quorum has answered the round. */
export interface PendingReads extends ReadQuestion {
  readonly round: number;
  readonly atIndex: LogIndex;
}

/** Reads that were passed on to the leader. */
export interface ForwardedReads {
  readonly context: number;
  readonly ids: readonly ReadId[];
}

export interface PaxosState extends LearnerState {
  options: PaxosOptions;
  readonly rules: Rules;

  /** The election timeout of a follower or candidate, the next heartbeat of a leader; undefined without a vote. */
  deadline: Milliseconds | undefined;
  /** The election timeout drawn last. */
  electionTimeoutMs: Milliseconds;
  /** Nothing below this ballot is accepted any more, in any slot. That of a candidate or leader is its own. */
  promise: Term;
  leader: NodeId | null;
  /** When a leader was last heard, or, for a fresh start, might have been (Raft dissertation §6.4.1). */
  leaderHeardAt: Milliseconds;
  /** Answers counted behind the chosen prefix. */
  readonly tallies: Map<LogIndex, Tally>;

  // Candidate
  /** By acceptor, itself included, in order of arrival. */
  readonly reports: Map<NodeId, Report>;

  // Leader
  /** Everybody else; empty unless leader. */
  readonly peers: Map<NodeId, Peer>;
  /** The slot of the next command. */
  nextSlot: LogIndex;
  /** Up to here others may know more than this leader did when it took over: reads wait for these slots. */
  recoverTo: LogIndex;
  /** The round of heartbeats sent last, and when each round that is not yet answered by a quorum was sent. */
  round: number;
  readonly roundSentAt: { round: number; at: Milliseconds }[];
  /** The newest round that a quorum has answered, and when it was sent; -Infinity before the first. */
  confirmedRound: number;
  confirmedAt: Milliseconds;
  leaseHeld: boolean;
  /** Commands that wait for the window to move on. */
  readonly waiting: Proposal[];
  /** Characters proposed and not chosen, of `waiting` too. */
  openBytes: number;
  readonly pendingReads: PendingReads[];
  /** Reads that wait until everything up to `recoverTo` is chosen. */
  readonly earlyReads: ReadQuestion[];

  readonly forwardedReads: ForwardedReads[];
  lastReadContext: number;
}

/** Why somebody who does not lead has nothing to decide. */
export function whoLeads({ leader, promise }: PaxosState): string {
  return leader === null ? `no leader known in ballot ${promise}` : `${leader} leads ballot ${promise}`;
}

/** Why a client must ask another node. */
export function redirection(paxos: PaxosState): Reason {
  const reason = whoLeads(paxos);
  return paxos.leader === null || paxos.leader === paxos.id
    ? { reason }
    : { reason, reasonCode: 'other-leader' };
}

/** Draws a new election timeout and starts it, if there is a vote. Silent where the trace would drown: resets by heartbeats. */
export function resetElectionTimer(paxos: PaxosState, silent = false): void {
  if (!mayVote(paxos)) {
    paxos.deadline = undefined;
    return;
  }
  const { min, max } = paxos.options.electionTimeoutMs;
  const timeoutMs = min + (max - min) * paxos.random();
  const deadline = paxos.now + timeoutMs;
  paxos.electionTimeoutMs = timeoutMs;
  paxos.deadline = deadline;
  if (!silent) paxos.out.transitions.push({ kind: 'timer', timer: 'election', deadline, timeoutMs });
}
