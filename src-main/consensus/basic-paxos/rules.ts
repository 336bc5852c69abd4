/**
 * The safety-critical decisions of basic Paxos, as a table of named rules. The replica calls these instead of
 * deciding inline, so a planted bug can replace one rule without adding any bug-specific code to the replica.
 */
import { sendWhenDurable, type LearnerRules } from '../paxos/learner-state.ts';
import type { Accepted, AcceptedEntry, Promised } from '../paxos/messages.ts';
import { SOUND_LEARNER } from '../paxos/rules.ts';
import { ofHighestBallot } from '../paxos/safe-value.ts';
import type { LogIndex, Term } from '../replica.ts';
import { promise } from './promises.ts';
import type { Attempt, BasicPaxosState } from './state.ts';

export interface Rules extends LearnerRules {
  /** True if an Accept with `ballot` is allowed, given the `promised` ballot. */
  obeys(ballot: Term, promised: Term): boolean;
  /** Called when the ballot of an Accept is higher than the promise. */
  raisePromise(basic: BasicPaxosState, slot: LogIndex, ballot: Term): void;
  sendPromise(basic: BasicPaxosState, message: Promised): void;
  sendAccepted(basic: BasicPaxosState, message: Accepted): void;
  /** Persists the proposer's new ballot before its Prepare messages are sent. */
  keepOwnBallot(basic: BasicPaxosState, slot: LogIndex, ballot: Term): void;
  /** True if the promise is for the current ballot. */
  countsPromise(attempt: Attempt, message: Promised): boolean;
  /** Returns the reported value that must be proposed, or undefined if any value is safe. */
  safeValue(reported: readonly AcceptedEntry[]): AcceptedEntry | undefined;
  /** True if the slot is known to be chosen and needs no more votes. */
  knowsChosen(basic: BasicPaxosState, slot: LogIndex): boolean;
}

export const SOUND: Rules = {
  ...SOUND_LEARNER,
  obeys: (ballot, promised) => ballot >= promised,
  // Otherwise, a node that missed a Prepare would accept a delayed Accept from an earlier proposer.
  raisePromise: promise,
  // An acceptor persists its response before sending it (Paxos Made Simple §2.5).
  sendPromise: sendWhenDurable,
  sendAccepted: sendWhenDurable,
  keepOwnBallot: promise,
  countsPromise: ({ ballot, slot }, { term, body }) => term === ballot && body.from === slot,
  safeValue: ofHighestBallot,
  knowsChosen: ({ log }, slot) => slot <= log.chosenTo,
};
