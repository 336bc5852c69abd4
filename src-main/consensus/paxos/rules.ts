/**
 * The decisions that safety hangs on, each in one place and by its name. The replica asks this table instead of deciding inline, so that a
 * planted bug can stand in for one of them while a sound replica carries no trace of bugs.
 */
import type { LogIndex, Term } from '../replica.ts';
import { obey, reportFrom } from './acceptor.ts';
import { sendWhenDurable, type LearnerRules } from './learner-state.ts';
import type { Accept, Accepted, AcceptedEntry, Heartbeat, PromiseBody, Promised } from './messages.ts';
import { raisePromise } from './roles.ts';
import { ofHighestBallot } from './safe-value.ts';
import type { Slot } from './slots.ts';
import type { PaxosState } from './state.ts';

export interface Rules extends LearnerRules {
  /** Holds an Accept or Heartbeat against the promise. @returns whether it is to be obeyed */
  obeys(paxos: PaxosState, message: Accept | Heartbeat): boolean;
  /** The ballot of an Accept or Heartbeat is above the promise. */
  raisePromise(paxos: PaxosState, ballot: Term, reason: string): void;
  sendPromise(paxos: PaxosState, message: Promised): void;
  sendAccepted(paxos: PaxosState, message: Accepted): void;
  /** A ballot of its own was begun, and Prepares are about to leave. */
  keepOwnBallot(paxos: PaxosState): void;
  /** Whether a candidate counts this promise for its present ballot. */
  countsPromise(paxos: PaxosState, message: Promised): boolean;
  /** What an acceptor tells of slots from `from` on. */
  report(paxos: PaxosState, from: LogIndex): PromiseBody;
  /** The value that must be proposed for a slot of which this was reported; undefined: any. */
  safeValue(reported: readonly AcceptedEntry[]): AcceptedEntry | undefined;
  /** Whether the leader of `ballot`, who calls a slot chosen, speaks of the value that stands there. */
  vouchesFor(slot: Slot, ballot: Term): boolean;
  /** What to take for the value of a slot that is chosen and not held; undefined: it is learned first. */
  atHole(paxos: PaxosState, index: LogIndex): Slot | undefined;
  /** Whether reads asked for now need a round of heartbeats that begins now. */
  readNeedsRound(paxos: PaxosState): boolean;
}

export const SOUND_LEARNER: LearnerRules = {
  lastKeptBySnapshot: ({ log }) => log.lastIndex,
  isOwnDisk: (disk, known) => known === undefined || disk === undefined || known === disk,
};

export const SOUND: Rules = {
  ...SOUND_LEARNER,
  obeys: obey,
  // Else a node that missed a Prepare would accept what its leader's predecessor sent late.
  raisePromise,
  // Paxos Made Simple §2.5: an acceptor records what it answers before it does.
  sendPromise: sendWhenDurable,
  sendAccepted: sendWhenDurable,
  keepOwnBallot(paxos) {
    paxos.promiseChanged = true;
  },
  countsPromise: (paxos, { term }) => term === paxos.promise,
  report: reportFrom,
  safeValue: ofHighestBallot,
  vouchesFor: (slot, ballot) => slot.ballot === ballot,
  atHole: () => undefined,
  readNeedsRound: () => true,
};
