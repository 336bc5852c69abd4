/** The complete state of a basic Paxos replica, including the effects collected in the current step. */
import type { AcceptedMessage, AcceptedEntry, PromiseMessage } from '../paxos/messages.ts';
import type { LearnerDecisionLogic, LearnerState } from '../paxos/learner-state.ts';
import type { Entry, LogIndex, Milliseconds, NodeId, OperationId, Proposal, Term } from '../replica.ts';
import type { BasicPaxosOptions } from './options.ts';

/** The decisions that safety depends on. `rules.ts` implements them, and a planted bug replaces one. */
export interface BasicPaxosDecisionLogic extends LearnerDecisionLogic {
  /** True if an Accept with `ballot` is allowed, given the `promised` ballot. */
  allowsBallot(ballot: Term, promised: Term): boolean;
  /** Called when the ballot of an Accept is higher than the promise. */
  raisePromise(basic: BasicPaxosState, slot: LogIndex, ballot: Term, reason: string): void;
  sendPromise(basic: BasicPaxosState, message: PromiseMessage): void;
  sendAccepted(basic: BasicPaxosState, message: AcceptedMessage): void;
  /** Persists the proposer's new ballot before its Prepare messages are sent. */
  persistOwnBallot(basic: BasicPaxosState, slot: LogIndex, ballot: Term): void;
  /** True if a proposer runs phase 1 with the other acceptors. Otherwise, its own promise is enough. */
  readonly sendsPrepare: boolean;
  /** True if the promise is for the current ballot. */
  countsPromise(attempt: BallotAttempt, message: PromiseMessage): boolean;
  /** Returns the reported value that must be proposed, or undefined if any value is safe. */
  safeValue(reported: readonly AcceptedEntry[]): AcceptedEntry | undefined;
  /** True if the slot is known to be chosen and needs no more votes. */
  knowsChosen(basic: BasicPaxosState, slot: LogIndex): boolean;
}

/** A ballot that this node is running for one slot. */
export interface BallotAttempt {
  readonly slot: LogIndex;
  readonly ballot: Term;
  /** Maps each acceptor that has promised to the value that it had accepted in this slot. */
  readonly promises: Map<NodeId, AcceptedEntry | null>;
  /** The proposed value. Null while promises are being collected. */
  value: Entry | null;
  readonly accepted: Set<NodeId>;
  /** When requests were last sent to the acceptors that have not replied. */
  askedAt: Milliseconds;
  /** Set once an acceptor's changed rule has refused this ballot. */
  isRefused?: true;
}

/** A client command that is not yet known to be chosen. */
interface QueuedCommand {
  readonly proposal: Proposal;
  /** True once the command has been proposed, so other nodes may have accepted it. */
  proposed: boolean;
}

export interface BasicPaxosState extends LearnerState {
  options: BasicPaxosOptions;
  readonly rules: BasicPaxosDecisionLogic;
  /** The promised ballot of each slot that is not known to be chosen. Lower ballots are rejected. */
  readonly promises: Map<LogIndex, Term>;
  /** Promises for slots up to this index have been deleted from disk. */
  forgottenTo: LogIndex;

  /** Queued commands. They are proposed one at a time, oldest first. */
  readonly waiting: Map<OperationId, QueuedCommand>;
  /** The total size of the queued commands in characters. */
  waitingBytes: number;
  attempt: BallotAttempt | null;
  /** The number of times this node was preempted since one of its ballots last succeeded. */
  preemptions: number;
  /** The end of the current backoff. No ballot starts before this time. */
  pausedUntil: Milliseconds;
  /**
   * The time of the next heartbeat, which tells other nodes how many slots are chosen. Infinity if there are
   * no other nodes.
   */
  heartbeatAt: Milliseconds;
}
