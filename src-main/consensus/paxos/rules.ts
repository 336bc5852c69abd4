/**
 * The safety-critical decisions of Multi-Paxos, as a table of named rules. The replica calls these rules
 * instead of deciding inline, so that a deliberately injected bug can replace one of them without adding
 * bug-specific code to the replica.
 */
import type { LogIndex, Term } from '../replica.ts';
import { followSenderOrRejectBallot, buildPromiseBody } from './acceptor.ts';
import { sendWhenDurable, type LearnerDecisionLogic } from './learner-state.ts';
import type {
  AcceptMessage,
  AcceptedMessage,
  AcceptedEntry,
  Heartbeat,
  PromiseBody,
  PromiseMessage,
} from './messages.ts';
import { raisePromise } from './roles.ts';
import { pickHighestBallotValue } from './safe-value.ts';
import type { Slot } from './slots.ts';
import type { PaxosState } from './state.ts';

export interface PaxosDecisionLogic extends LearnerDecisionLogic {
  /** Checks an Accept or Heartbeat against the promise. Returns true if the message should be processed. */
  allowsBallot(paxos: PaxosState, message: AcceptMessage | Heartbeat): boolean;
  /** Called when the ballot of an Accept or Heartbeat is higher than the promise. */
  raisePromise(paxos: PaxosState, ballot: Term, reason: string): void;
  sendPromise(paxos: PaxosState, message: PromiseMessage): void;
  sendAccepted(paxos: PaxosState, message: AcceptedMessage): void;
  /** Persists the candidate's new ballot before its Prepare messages are sent. */
  persistOwnBallot(paxos: PaxosState): void;
  /** True if a candidate counts this promise towards its current ballot. */
  countsPromise(paxos: PaxosState, message: PromiseMessage): boolean;
  /** Returns what an acceptor reports in a Promise for the slots from `from` onwards. */
  report(paxos: PaxosState, from: LogIndex): PromiseBody;
  /** Returns the reported value that must be proposed in a slot, or undefined if any value is safe. */
  safeValue(reported: readonly AcceptedEntry[]): AcceptedEntry | undefined;
  /**
   * True if the locally stored value is certain to be the chosen one, given that the leader of `ballot` has
   * announced this slot as chosen.
   */
  isChosenValue(slot: Slot, ballot: Term): boolean;
  /**
   * Returns the value to use for a chosen slot that is missing locally, or undefined to fetch it through
   * catch-up.
   */
  fillGap(paxos: PaxosState, index: LogIndex): Slot | undefined;
  /** True if a new read has to wait for a new heartbeat round. */
  readNeedsRound(paxos: PaxosState): boolean;
}

export const BUG_FREE_LEARNER_DECISION_LOGIC: LearnerDecisionLogic = {
  lastKeptBySnapshot: ({ log }) => log.lastIndex,
  isOwnDisk: (disk, known) => known === undefined || disk === undefined || known === disk,
};

export const BUG_FREE_PAXOS_DECISION_LOGIC: PaxosDecisionLogic = {
  ...BUG_FREE_LEARNER_DECISION_LOGIC,
  allowsBallot: followSenderOrRejectBallot,
  // Accepting a value must also raise the promise. Otherwise, a node that missed the Prepare could later
  // accept a delayed Accept from the previous leader.
  raisePromise,
  // An acceptor persists its response before sending it (Paxos Made Simple §2.5).
  sendPromise: sendWhenDurable,
  sendAccepted: sendWhenDurable,
  persistOwnBallot(paxos) {
    paxos.promiseChanged = true;
  },
  countsPromise: (paxos, { term }) => term === paxos.promise,
  report: buildPromiseBody,
  safeValue: pickHighestBallotValue,
  isChosenValue: (slot, ballot) => slot.ballot === ballot,
  fillGap: () => undefined,
  readNeedsRound: () => true,
};
