/**
 * The safety-critical decisions of basic Paxos, as a table of named rules. The replica calls these rules
 * instead of deciding inline, so that a deliberately injected bug can replace one of them without adding
 * bug-specific code to the replica.
 */
import { sendWhenDurable } from '../paxos/learner-state.ts';
import { BUG_FREE_LEARNER_DECISION_LOGIC } from '../paxos/rules.ts';
import { pickHighestBallotValue } from '../paxos/safe-value.ts';
import { promiseWithoutPrepare, recordPromise } from './promises.ts';
import type { BasicPaxosDecisionLogic } from './state.ts';

export const BUG_FREE_BASIC_PAXOS_DECISION_LOGIC: BasicPaxosDecisionLogic = {
  ...BUG_FREE_LEARNER_DECISION_LOGIC,
  allowsBallot: (ballot, promised) => ballot >= promised,
  // Accepting a value must also raise the promise. Otherwise, a node that missed the Prepare could later
  // accept a delayed Accept from an earlier proposer.
  raisePromise: promiseWithoutPrepare,
  // An acceptor persists its response before sending it (Paxos Made Simple §2.5).
  sendPromise: sendWhenDurable,
  sendAccepted: sendWhenDurable,
  persistOwnBallot: recordPromise,
  sendsPrepare: true,
  countsPromise: ({ ballot, slot }, { term, body }) => term === ballot && body.from === slot,
  safeValue: pickHighestBallotValue,
  knowsChosen: ({ log }, slot) => slot <= log.chosenTo,
};
