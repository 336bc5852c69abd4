/**
 * A description of each deliberately injected ("planted") bug, for the manual. The original bug reports are
 * cited in each protocol's `planted-bugs.ts`.
 */
import type { RuleId } from '../../checks/model/rule-book.ts';
import type { PlantedBug } from '../../node/planted-bugs.ts';

interface BugDescription {
  readonly mistake: string;
  /** The real system that had this bug or a similar one. */
  readonly seen?: string;
  /**
   * Additional rules that this bug violates in randomized simulations, beyond the one shown by its
   * demonstration scenario.
   */
  readonly alsoBreaks?: readonly RuleId[];
}

export const BUG_DESCRIPTIONS: Readonly<Record<PlantedBug, BugDescription>> = {
  'accept-below-promise': { mistake: 'An acceptor does not check an Accept against its promise.' },
  'accept-keeps-promise': {
    mistake:
      'An acceptor does not raise its promise when it accepts a value or receives a heartbeat in a higher ballot.',
    seen: 'This bug was found in ScyllaDB.',
  },
  'ack-before-durable': {
    mistake: 'A follower acknowledges entries before they are on its disk.',
    seen: 'This bug was found in etcd, where a single-member cluster replied to its client too early.',
  },
  'adopts-any-value': {
    mistake:
      'A new leader adopts the first value reported for a slot instead of the one with the highest ballot.',
    seen: 'This bug was found in OCons.',
  },
  'append-truncates-match': {
    mistake: 'A follower truncates its log on AppendEntries, even where its entries match the message.',
    seen: 'This bug was found in hashicorp/raft and akka-raft.',
    alsoBreaks: ['liveness'],
  },
  'applied-not-atomic': {
    mistake: 'The applied index is stored in a separate transaction, before the state that it describes.',
    seen: 'This bug was found in etcd.',
  },
  'ballot-reused': {
    mistake: 'A candidate keeps its ballot number only in memory.',
    seen: 'This bug was suspected in phxpaxos, which turned out not to have it.',
  },
  'change-without-own-commit': {
    mistake: 'A leader changes the membership before it has committed an entry of its own term.',
    seen: 'Ongaro found this bug in the algorithm of his dissertation in 2015, and openraft guards against it.',
  },
  'commit-old-term': {
    mistake:
      'A leader commits an entry from an earlier term because a majority has stored it (Figure 8 of the Raft paper).',
    seen: 'This bug was found in logcabin, async-raft and PySyncObj.',
  },
  'compaction-forgets': {
    mistake: 'An acceptor reports a compacted slot as if it had never accepted a value there.',
    seen: 'This bug was found in ScyllaDB, where accepted values expire.',
  },
  'config-at-apply': {
    mistake:
      'A configuration takes effect when its entry is applied instead of when it is appended, and nothing prevents a second change in between.',
    seen: 'This bug was found in valkey. In etcd, a configuration also takes effect when it is applied, but etcd has safeguards.',
    alsoBreaks: ['liveness'],
  },
  'gap-applied-over': {
    mistake: 'A node that is missing a chosen slot skips it and continues to apply later slots.',
    seen: 'A similar bug was seen in oxia, where a follower acknowledged entries after a gap.',
    alsoBreaks: ['learned-was-chosen'],
  },
  'learns-by-index': {
    mistake:
      'When a node learns that some slots are chosen, it assumes that the values it holds in those slots are the chosen ones, without checking their ballot.',
  },
  'no-check-quorum': {
    mistake:
      'Followers vote for any candidate at any time, and leaders without a majority do not step down, even though CheckQuorum is on.',
    seen: 'This bug was found in CockroachDB up to 23.1, which had CheckQuorum turned off.',
  },
  'prevote-deadlock': {
    mistake: 'A PreVote request for an old term gets no reply.',
    seen: 'This bug was found in etcd.',
  },
  'promise-not-durable': { mistake: 'A Promise is sent before it is on disk.' },
  'promise-omits-chosen': {
    mistake: 'An acceptor omits slots that it knows are chosen from its Promise.',
    seen: 'Found by reading the code of paxi.',
  },
  'retry-applies-twice': {
    mistake: 'The state machine has no client sessions, so a retried operation is applied again.',
    seen: 'Jepsen found this bug in jetcd 0.8.2.',
  },
  'snapshot-drops-log': {
    mistake: 'Saving a snapshot also removes newer entries, unless the node knows that they are committed.',
    seen: 'This bug was found in camunda, where it occurred when a snapshot came from the leader.',
    alsoBreaks: ['committed-is-durable', 'leader-append-only'],
  },
  'sleeping-clock-stops': {
    mistake:
      'The clock of a sleeping replica stops, so a replaced leader wakes with a lease that seems valid.',
  },
  'stale-promise': {
    mistake: 'A candidate also counts promises that it received for one of its earlier ballots.',
    seen: 'This bug was found in MyPaxos.',
  },
  'stale-read': {
    mistake:
      'The leader serves a ReadIndex read based on an earlier round of heartbeats, instead of starting a new round.',
    seen: 'A similar bug was seen in etcd, where a retry could use the reply to an earlier request.',
  },
  'step-down-clears-vote': {
    mistake: 'A candidate that reverts to follower in the same term forgets its vote.',
    seen: 'This bug was found in CCF.',
  },
  'vote-not-durable': {
    mistake: 'The reply to a RequestVote is sent before the vote is on disk.',
    seen: 'This bug was found in PySyncObj and robustmq.',
  },
  'wiped-node-rejoins': {
    mistake: 'A node that restarts with an empty disk votes as if it still had its old one.',
    seen: 'This bug was found in rethinkdb.',
  },
};
