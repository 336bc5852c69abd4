/** A description of each deliberately injected ("planted") bug. */
import type { RuleId } from '../../checks/model/rule-book.ts';
import type { PlantedBug } from '../../node/planted-bugs.ts';

interface BugDescription {
  readonly mistake: string;
  /** A real system that had this bug or a similar one, as Markdown with a link to the report. */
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
    seen: '[ScyllaDB](https://github.com/scylladb/scylladb/issues/6139) had a similar bug, in which a node accepted a lower ballot after a higher one.',
  },
  'ack-before-durable': {
    mistake: 'A follower acknowledges entries before they are on its disk.',
    seen: '[etcd](https://github.com/etcd-io/etcd/issues/14370) had a similar bug, in which a single-node cluster replied to its client too early.',
  },
  'adopts-any-value': {
    mistake:
      'A new leader adopts the first value reported for a slot instead of the one with the highest ballot.',
  },
  'append-truncates-match': {
    mistake: 'A follower truncates its log on AppendEntries, even where its entries match the message.',
    seen: '[hashicorp/raft](https://github.com/hashicorp/raft/pull/113) had this bug.',
    alsoBreaks: ['liveness'],
  },
  'applied-not-atomic': {
    mistake: 'The applied index is stored in a separate transaction, before the state that it describes.',
    seen: '[etcd 3.5](https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md) had this bug.',
  },
  'ballot-reused': {
    mistake: 'A candidate keeps its ballot number only in memory.',
  },
  'change-without-own-commit': {
    mistake: 'A leader changes the membership before it has committed an entry of its own term.',
    seen: 'The algorithm in [Ongaro’s dissertation](https://github.com/ongardie/dissertation#updates-and-errata) had this bug.',
  },
  'commit-old-term': {
    mistake:
      'A leader commits an entry from an earlier term because a majority has stored it (Figure 8 of the Raft paper).',
    seen: '[async-raft](https://github.com/async-raft/async-raft/issues/108) and [PySyncObj](https://github.com/bakwc/PySyncObj/issues/169) had this bug.',
  },
  'compaction-forgets': {
    mistake: 'An acceptor reports a compacted slot as if it had never accepted a value there.',
  },
  'config-at-apply': {
    mistake:
      'A configuration takes effect when its entry is applied instead of when it is appended, and nothing prevents a second change in between.',
    alsoBreaks: ['liveness'],
  },
  'denied-vote-resets-timer': {
    mistake: 'A node restarts its election timer on every RequestVote, even if it denies the vote.',
  },
  'gap-applied-over': {
    mistake: 'A node that is missing a chosen slot skips it and continues to apply later slots.',
    alsoBreaks: ['learned-was-chosen'],
  },
  'ignores-reported-value': {
    mistake:
      'A proposer ignores the values that the promises report. It proposes its own value instead, or a no-op in Multi-Paxos.',
    alsoBreaks: ['chosen-once'],
  },
  'learns-by-index': {
    mistake:
      'When a node learns that some slots are chosen, it assumes that the values it holds in those slots are the chosen ones, without checking their ballot.',
  },
  'longest-log-wins': {
    mistake:
      'A voter compares only the lengths of the logs, and ignores the terms of their last entries (§5.4.1 of the Raft paper).',
  },
  'no-check-quorum': {
    mistake:
      'Followers vote for any candidate at any time, and leaders without a majority do not step down, even though CheckQuorum is on.',
    seen: '[CockroachDB 23.1](https://github.com/cockroachdb/cockroach/pull/104042) ran with CheckQuorum turned off, which has the same effect.',
  },
  'no-log-check': {
    mistake:
      'A follower appends after its entry at prevLogIndex without comparing the term of that entry with prevLogTerm (§5.3 of the Raft paper).',
    alsoBreaks: ['state-machine-safety'],
  },
  'prevote-deadlock': {
    mistake: 'A PreVote request for an old term gets no reply.',
    seen: '[etcd](https://github.com/etcd-io/etcd/issues/8501) had this bug.',
  },
  'promise-not-durable': { mistake: 'A Promise is sent before it is on disk.' },
  'promise-omits-chosen': {
    mistake: 'An acceptor omits slots that it knows are chosen from its Promise.',
  },
  'retry-applies-twice': {
    mistake: 'The state machine has no client sessions, so a retried operation is applied again.',
    seen: 'The client library [jetcd](https://github.com/etcd-io/jetcd/issues/1444) had a similar bug: it retried writes that might already have succeeded.',
  },
  'skips-joint-consensus': {
    mistake:
      'A leader changes several voters in one step, without a joint configuration (§6 of the Raft paper).',
  },
  'skips-prepare': {
    mistake:
      'A proposer sends Accept without sending Prepare first, so it does not learn what other acceptors have accepted.',
  },
  'snapshot-drops-log': {
    mistake: 'Saving a snapshot also removes newer entries, unless the node knows that they are committed.',
    seen: 'A similar bug was reported in [Camunda](https://github.com/camunda/camunda/issues/6092), for a snapshot that came from the leader.',
    alsoBreaks: ['committed-is-durable', 'leader-append-only'],
  },
  'sleeping-clock-stops': {
    mistake:
      'The clock of a sleeping replica stops, so a replaced leader wakes with a lease that seems valid.',
  },
  'stale-promise': {
    mistake: 'A candidate also counts promises that it received for one of its earlier ballots.',
  },
  'stale-read': {
    mistake:
      'The leader serves a ReadIndex read based on an earlier round of heartbeats, instead of starting a new round.',
    seen: '[etcd](https://github.com/etcd-io/etcd/pull/21399) had a similar bug, in which a retry could use the reply to an earlier request.',
  },
  'step-down-clears-vote': {
    mistake: 'A candidate that reverts to follower in the same term forgets its vote.',
    seen: '[CCF](https://github.com/microsoft/CCF/issues/5891) had this bug.',
  },
  'term-not-durable': {
    mistake: 'A node forgets currentTerm when it restarts, and continues in the term of its last entry.',
    alsoBreaks: ['vote-durability'],
  },
  'vote-not-durable': {
    mistake: 'The reply to a RequestVote is sent before the vote is on disk.',
    seen: 'A similar bug was reported in [PySyncObj](https://github.com/bakwc/PySyncObj/issues/84), which did not store the vote.',
  },
  'wiped-node-rejoins': {
    mistake: 'A node that restarts with an empty disk votes as if it still had its old one.',
    seen: '[RethinkDB](https://github.com/rethinkdb/rethinkdb/issues/5289) had a similar bug, in which a member returned with its old id and an empty log.',
  },
};
