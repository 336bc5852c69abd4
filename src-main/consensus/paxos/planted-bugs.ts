/**
 * Deliberately injected ("planted") bugs, modelled on bugs that real systems had or nearly had. Each replaces
 * one protocol rule. They show that the safety checks detect violations, and they are used in exercises. A
 * bug is off unless it is enabled by name.
 */
import { followSenderOrRejectBallot, buildPromiseBody } from './acceptor.ts';
import { countOwnPromise } from './candidate.ts';
import { writeSlot } from './persistence.ts';
import { BUG_FREE_PAXOS_DECISION_LOGIC } from './rules.ts';
import type { PaxosDecisionLogic } from './state.ts';

const MUTATIONS = {
  /** The acceptor does not check an Accept against its promise. */
  'accept-below-promise': {
    allowsBallot: (paxos, message) =>
      message.term < paxos.promise || followSenderOrRejectBallot(paxos, message),
  },
  /** Neither an Accept nor a heartbeat raises the promise (ScyllaDB #6139). */
  'accept-keeps-promise': { raisePromise: () => undefined },
  /** The acceptor sends its Promise before the promise is on disk. */
  'promise-not-durable': { sendPromise: (paxos, message) => paxos.out.send.push(message) },
  /** A candidate keeps its new ballot only in memory, so it can reuse the ballot after a restart. */
  'ballot-reused': { persistOwnBallot: countOwnPromise },
  /** The proposer adopts the first reported value instead of the one with the highest ballot (OCons #21). */
  'adopts-any-value': { safeValue: ([first]) => first },
  /** The proposer also counts promises for its earlier ballots (MyPaxos #18). */
  'stale-promise': { countsPromise: () => true },
  /** A Promise omits slots that are known to be chosen. */
  'promise-omits-chosen': {
    report(paxos, from) {
      const { entries, ...rest } = buildPromiseBody(paxos, from);
      return { ...rest, entries: entries.filter(({ index }) => index > rest.chosenTo), chosenTo: 0 };
    },
  },
  /**
   * The acceptor reports a compacted slot as if it had never accepted a value there (ScyllaDB #6154, #6149).
   */
  'compaction-forgets': {
    report(paxos, from) {
      const whole = buildPromiseBody(paxos, from);
      return from <= paxos.log.start.index ? { ...whole, chosenTo: 0 } : whole;
    },
  },
  /** Every accepted value up to the leader's chosen index is treated as chosen, regardless of its ballot. */
  'learns-by-index': { isChosenValue: () => true },
  /**
   * A slot that is chosen but missing from the local log is applied as a no-op instead of being fetched
   * (similar to oxia #1239).
   */
  'gap-applied-over': {
    fillGap(paxos, index) {
      const { promise: ballot, out } = paxos;
      writeSlot(paxos, { index, term: ballot, kind: 'no-op', data: '' }, ballot, false);
      const entries = [{ data: '' }];
      out.transitions.push({ kind: 'choose', first: index, last: index, term: ballot, ballot, entries });
      return paxos.log.at(index);
    },
  },
  /** Saving or installing a snapshot removes values accepted in later slots (camunda #6092). */
  'snapshot-drops-log': {
    lastKeptBySnapshot: ({ role, log }, index) =>
      role === 'leader' ? log.lastIndex : Math.max(index, log.chosenTo),
  },
  /**
   * The leader confirms a read with an earlier round of heartbeats instead of sending a new one (similar to
   * etcd #20418).
   */
  'stale-read': { readNeedsRound: (paxos) => paxos.confirmedRound === 0 },
  /** An Accept is acknowledged before its values are on disk (etcd #14370, in a single-member cluster). */
  'ack-before-durable': { sendAccepted: (paxos, message) => paxos.out.send.push(message) },
  /** A node promises and accepts even after its disk was replaced (rethinkdb #5289). */
  'wiped-node-rejoins': { isOwnDisk: () => true },
  /** The proposer starts phase 2 after its own promise, without asking any other acceptor. */
  'skips-prepare': { sendsPrepare: false },
  /** The proposer proposes a no-op even if a promise reports an accepted value. */
  'ignores-reported-value': { safeValue: () => undefined },
} satisfies Record<string, Partial<PaxosDecisionLogic>>;

export type PaxosBug = keyof typeof MUTATIONS;

export const PAXOS_BUGS = Object.keys(MUTATIONS) as readonly PaxosBug[];

export function createDecisionLogicWithBug(bug: PaxosBug | undefined): PaxosDecisionLogic {
  return bug === undefined
    ? BUG_FREE_PAXOS_DECISION_LOGIC
    : { ...BUG_FREE_PAXOS_DECISION_LOGIC, ...MUTATIONS[bug] };
}
