/**
 * The safety-critical decisions of basic Paxos, as a table of named rules. The replica calls these rules
 * instead of deciding inline, so that a deliberately injected bug can replace one of them without adding
 * bug-specific code to the replica.
 */
import { sendWhenDurable, type LearnerDecisionLogic } from '../paxos/learner-state.ts';
import type { AcceptedMessage, AcceptedEntry, PromiseMessage } from '../paxos/messages.ts';
import { BUG_FREE_LEARNER_DECISION_LOGIC } from '../paxos/rules.ts';
import { pickHighestBallotValue } from '../paxos/safe-value.ts';
import type { LogIndex, Term } from '../replica.ts';
import { recordPromise } from './promises.ts';
import type { BallotAttempt, BasicPaxosState } from './state.ts';

export interface BasicPaxosDecisionLogic extends LearnerDecisionLogic {
  /** True if an Accept with `ballot` is allowed, given the `promised` ballot. */
  allowsBallot(ballot: Term, promised: Term): boolean;
  /** Called when the ballot of an Accept is higher than the promise. */
  raisePromise(basic: BasicPaxosState, slot: LogIndex, ballot: Term): void;
  sendPromise(basic: BasicPaxosState, message: PromiseMessage): void;
  sendAccepted(basic: BasicPaxosState, message: AcceptedMessage): void;
  /** Persists the proposer's new ballot before its Prepare messages are sent. */
  persistOwnBallot(basic: BasicPaxosState, slot: LogIndex, ballot: Term): void;
  /** True if the promise is for the current ballot. */
  countsPromise(attempt: BallotAttempt, message: PromiseMessage): boolean;
  /** Returns the reported value that must be proposed, or undefined if any value is safe. */
  safeValue(reported: readonly AcceptedEntry[]): AcceptedEntry | undefined;
  /** True if the slot is known to be chosen and needs no more votes. */
  knowsChosen(basic: BasicPaxosState, slot: LogIndex): boolean;
}

export const BUG_FREE_BASIC_PAXOS_DECISION_LOGIC: BasicPaxosDecisionLogic = {
  ...BUG_FREE_LEARNER_DECISION_LOGIC,
  allowsBallot: (ballot, promised) => ballot >= promised,
  // Accepting a value must also raise the promise. Otherwise, a node that missed the Prepare could later
  // accept a delayed Accept from an earlier proposer.
  raisePromise: recordPromise,
  // An acceptor persists its response before sending it (Paxos Made Simple §2.5).
  sendPromise: sendWhenDurable,
  sendAccepted: sendWhenDurable,
  persistOwnBallot: recordPromise,
  countsPromise: ({ ballot, slot }, { term, body }) => term === ballot && body.from === slot,
  safeValue: pickHighestBallotValue,
  knowsChosen: ({ log }, slot) => slot <= log.chosenTo,
};
