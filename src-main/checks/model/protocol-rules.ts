/** The rules that apply to each protocol. */
import type { ProtocolId } from '../../consensus/protocols.ts';
import { AcknowledgedNeverLost } from './replicated-log/acknowledged-never-lost.ts';
import { CommittedIsDurable } from './raft/committed-is-durable.ts';
import { ConfigurationRule } from './raft/configuration.ts';
import { ElectionSafety } from './replicated-log/election-safety.ts';
import { ExactlyOnce } from './replicated-log/exactly-once.ts';
import { LeaderAppendOnly } from './raft/leader-append-only.ts';
import { LeaderCompleteness } from './raft/leader-completeness.ts';
import { LeaseAndReadIndex } from './replicated-log/lease-and-read-index.ts';
import { LogMatching } from './raft/log-matching.ts';
import { Monotonic } from './replicated-log/monotonic.ts';
import { StateMachineSafety } from './replicated-log/state-machine-safety.ts';
import { VoteDurability } from './raft/vote-durability.ts';
import { Acceptors } from './paxos/acceptors.ts';
import { ChosenOnce } from './paxos/chosen-once.ts';
import { LearnedWasChosen } from './paxos/learned-was-chosen.ts';
import { OneValuePerBallot } from './paxos/one-value-per-ballot.ts';
import { PromisesKept, slotOfPromise } from './paxos/promises-kept.ts';
import { SafeValue } from './paxos/safe-value.ts';
import type { ReplayedValues } from './replayed-values.ts';
import type { Rule, RuleContext } from './rule.ts';

export interface ProtocolRules {
  /**
   * Creates the protocol's safety rules. The stale-read and liveness rules apply to every protocol and are
   * not included.
   */
  safety(watch: RuleContext, values: ReplayedValues): readonly Rule[];
  /** The message types that the rules use as evidence. Callers can skip all other messages. */
  readonly evidence: readonly string[];
}

export const PROTOCOL_RULES: Readonly<Record<ProtocolId, ProtocolRules>> = {
  raft: {
    safety: (watch, values) => [
      new ElectionSafety(watch),
      new LeaderAppendOnly(watch),
      new LogMatching(watch),
      new LeaderCompleteness(watch),
      new StateMachineSafety(watch),
      new Monotonic(watch),
      new VoteDurability(watch),
      new CommittedIsDurable(watch),
      new ConfigurationRule(watch),
      new ExactlyOnce(watch),
      new AcknowledgedNeverLost(watch),
      new LeaseAndReadIndex(watch, values),
    ],
    evidence: ['RequestVoteReply'],
  },
  paxos: {
    safety: (watch, values) => {
      const acceptors = new Acceptors(watch);
      return [
        new OneValuePerBallot(watch),
        new PromisesKept(watch, acceptors),
        new SafeValue(watch, acceptors),
        new ChosenOnce(watch, acceptors),
        new LearnedWasChosen(watch, acceptors),
        new ElectionSafety(watch),
        new StateMachineSafety(watch),
        new Monotonic(watch),
        new ExactlyOnce(watch),
        new AcknowledgedNeverLost(watch),
        new LeaseAndReadIndex(watch, values),
      ];
    },
    evidence: ['Prepare', 'Promise', 'Accepted', 'HeartbeatReply'],
  },
  'basic-paxos': {
    safety: (watch) => {
      const acceptors = new Acceptors(watch);
      return [
        new OneValuePerBallot(watch),
        new PromisesKept(watch, acceptors, slotOfPromise),
        new SafeValue(watch, acceptors),
        new ChosenOnce(watch, acceptors),
        new LearnedWasChosen(watch, acceptors),
        new StateMachineSafety(watch),
        new Monotonic(watch),
        new ExactlyOnce(watch),
        new AcknowledgedNeverLost(watch),
      ];
    },
    evidence: ['Prepare', 'Promise', 'Accepted'],
  },
};
