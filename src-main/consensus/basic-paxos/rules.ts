/**
 * The decisions that safety hangs on, each in one place and by its name. The replica asks this table instead of deciding inline, so that a
 * planted bug can stand in for one of them while a sound replica carries no trace of bugs.
 */
import { sendWhenDurable, type LearnerRules } from '../paxos/learner-state.ts';
import type { Accepted, AcceptedEntry, Promised } from '../paxos/messages.ts';
import { SOUND_LEARNER } from '../paxos/rules.ts';
import { ofHighestBallot } from '../paxos/safe-value.ts';
import type { LogIndex, Term } from '../replica.ts';
import { promise } from './promises.ts';
import type { Attempt, BasicPaxosState } from './state.ts';

export interface Rules extends LearnerRules {
  /** Whether an Accept of `ballot` is to be obeyed after that promise. */
  obeys(ballot: Term, promised: Term): boolean;
  /** The ballot of an Accept is above the promise. */
  raisePromise(basic: BasicPaxosState, slot: LogIndex, ballot: Term): void;
  sendPromise(basic: BasicPaxosState, message: Promised): void;
  sendAccepted(basic: BasicPaxosState, message: Accepted): void;
  /** A ballot of its own was begun, and Prepares are about to leave. */
  keepOwnBallot(basic: BasicPaxosState, slot: LogIndex, ballot: Term): void;
  /** Whether this promise is one for the present ballot. */
  countsPromise(attempt: Attempt, message: Promised): boolean;
  /** The value that must be proposed where this was reported; undefined: any. */
  safeValue(reported: readonly AcceptedEntry[]): AcceptedEntry | undefined;
  /** Whether the slot is settled, so that nobody need vote there any more. */
  knowsChosen(basic: BasicPaxosState, slot: LogIndex): boolean;
}

export const SOUND: Rules = {
  ...SOUND_LEARNER,
  obeys: (ballot, promised) => ballot >= promised,
  // Else a node that missed a Prepare would accept what an earlier proposer sent late.
  raisePromise: promise,
  // Paxos Made Simple §2.5: an acceptor records what it answers before it does.
  sendPromise: sendWhenDurable,
  sendAccepted: sendWhenDurable,
  keepOwnBallot: promise,
  countsPromise: ({ ballot, slot }, { term, body }) => term === ballot && body.from === slot,
  safeValue: ofHighestBallot,
  knowsChosen: ({ log }, slot) => slot <= log.chosenTo,
};
