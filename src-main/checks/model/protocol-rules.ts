/** The rules that apply to each protocol. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import { NoLostWritesRule } from './replicated-log/acknowledged-never-lost.ts';
import { CommittedIsDurableRule } from './raft/committed-is-durable.ts';
import { MembershipChangeSafetyRule } from './raft/configuration.ts';
import { ElectionSafetyRule } from './replicated-log/election-safety.ts';
import { ExactlyOnceRule } from './replicated-log/exactly-once.ts';
import { LeaderAppendOnlyRule } from './raft/leader-append-only.ts';
import { LeaderCompletenessRule } from './raft/leader-completeness.ts';
import { LeaseAndReadIndexRule } from './replicated-log/lease-and-read-index.ts';
import { LogMatchingRule } from './raft/log-matching.ts';
import { MonotonicityRule } from './replicated-log/monotonic.ts';
import { NoLostObservedWritesRule } from './replicated-log/observed-writes.ts';
import { StateMachineSafetyRule } from './replicated-log/state-machine-safety.ts';
import { VoteDurabilityRule } from './raft/vote-durability.ts';
import { AcceptorTracker } from './paxos/acceptors.ts';
import { ChosenOnceRule } from './paxos/chosen-once.ts';
import { LearnedValueWasChosenRule } from './paxos/learned-was-chosen.ts';
import { OneValuePerBallotRule } from './paxos/one-value-per-ballot.ts';
import { PromisesKeptRule, getPromiseSlot } from './paxos/promises-kept.ts';
import { SafeValueRule } from './paxos/safe-value.ts';
import type { KeyValueReplayer } from './replayed-values.ts';
import type { InvariantRule, RuleContext } from './rule.ts';

interface ProtocolInvariantSet {
  /**
   * Creates the protocol's safety rules. The stale-read and liveness rules apply to every protocol and are
   * not included.
   */
  safety(watch: RuleContext, values: KeyValueReplayer): readonly InvariantRule[];
  /** The message types that the rules use as evidence. Callers can skip all other messages. */
  readonly evidence: readonly string[];
}

export const INVARIANT_SETS_BY_PROTOCOL: Readonly<Record<ProtocolId, ProtocolInvariantSet>> = {
  raft: {
    safety: (watch, values) => [
      new ElectionSafetyRule(watch),
      new LeaderAppendOnlyRule(watch),
      new LogMatchingRule(watch),
      new LeaderCompletenessRule(watch),
      new StateMachineSafetyRule(watch),
      new MonotonicityRule(watch),
      new VoteDurabilityRule(watch),
      new CommittedIsDurableRule(watch),
      new MembershipChangeSafetyRule(watch),
      new ExactlyOnceRule(watch),
      watch.coverage.logs === 'full' ? new NoLostWritesRule(watch) : new NoLostObservedWritesRule(watch),
      new LeaseAndReadIndexRule(watch, values),
    ],
    evidence: ['RequestVoteReply'],
  },
  paxos: {
    safety: (watch, values) => {
      const acceptors = new AcceptorTracker(watch);
      return [
        new OneValuePerBallotRule(watch),
        new PromisesKeptRule(watch, acceptors),
        new SafeValueRule(watch, acceptors),
        new ChosenOnceRule(watch, acceptors),
        new LearnedValueWasChosenRule(watch, acceptors),
        new ElectionSafetyRule(watch),
        new StateMachineSafetyRule(watch),
        new MonotonicityRule(watch),
        new ExactlyOnceRule(watch),
        new NoLostWritesRule(watch),
        new LeaseAndReadIndexRule(watch, values),
      ];
    },
    evidence: ['Prepare', 'Promise', 'Accepted', 'HeartbeatReply'],
  },
  'basic-paxos': {
    safety: (watch) => {
      const acceptors = new AcceptorTracker(watch);
      return [
        new OneValuePerBallotRule(watch),
        new PromisesKeptRule(watch, acceptors, getPromiseSlot),
        new SafeValueRule(watch, acceptors),
        new ChosenOnceRule(watch, acceptors),
        new LearnedValueWasChosenRule(watch, acceptors),
        new StateMachineSafetyRule(watch),
        new MonotonicityRule(watch),
        new ExactlyOnceRule(watch),
        new NoLostWritesRule(watch),
      ];
    },
    evidence: ['Prepare', 'Promise', 'Accepted'],
  },
};
