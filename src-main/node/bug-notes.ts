/**
 * A description of each planted bug, for the manual. The original bug reports are cited next to each
 * mutation.
 */
import type { RuleId } from '../checks/model/rule-book.ts';
import type { PlantedBug } from './planted-bugs.ts';

export interface BugNote {
  readonly mistake: string;
  /** The real system that had this bug or a similar one. */
  readonly seen?: string;
  /** Other rules that random schedules show it violating, in addition to the rule in its scenario. */
  readonly alsoBreaks?: readonly RuleId[];
}

export const BUG_NOTES: Readonly<Record<PlantedBug, BugNote>> = {
  'accept-below-promise': { mistake: 'An acceptor does not hold an Accept against what it has promised.' },
  'accept-keeps-promise': {
    mistake: 'Accepting a value, or hearing a leader, does not raise the promise.',
    seen: 'Seen in ScyllaDB.',
  },
  'ack-before-durable': {
    mistake: 'A follower acknowledges entries before they are on its disk.',
    seen: 'Seen in etcd, in a cluster of one member, which told its client too early.',
  },
  'adopts-any-value': {
    mistake:
      'A new leader takes the first value that it is told of for a slot, not that of the highest ballot.',
    seen: 'Seen in OCons.',
  },
  'append-truncates-match': {
    mistake:
      'A follower removes whatever stands behind an AppendEntries, also where it agrees with the message.',
    seen: 'Seen in hashicorp/raft and akka-raft.',
    alsoBreaks: ['liveness'],
  },
  'applied-not-atomic': {
    mistake:
      'The index up to which entries are applied is stored in a transaction of its own, before the state that they lead to.',
    seen: 'Seen in etcd.',
  },
  'ballot-reused': {
    mistake: 'A candidate keeps the number of its ballot in memory alone.',
    seen: 'Somebody asked whether phxpaxos does; it does not.',
  },
  'change-without-own-commit': {
    mistake: 'A leader changes the membership before it has committed an entry of its own term.',
    seen: "Ongaro found it in his dissertation's algorithm in 2015; openraft guards against it.",
  },
  'commit-old-term': {
    mistake:
      'A leader commits an entry of an earlier term because a majority has it (Figure 8 of the paper).',
    seen: 'Seen in logcabin, async-raft and PySyncObj.',
  },
  'compaction-forgets': {
    mistake: 'An acceptor that has compacted a slot tells of it as if nothing had ever been accepted there.',
    seen: 'Seen in ScyllaDB, where what was accepted expires.',
  },
  'config-at-apply': {
    mistake:
      'A configuration is in force once it is applied and not once it is in the log, and nothing guards the time in between.',
    seen: 'Seen in valkey, and described for etcd, which has such guards.',
    alsoBreaks: ['liveness'],
  },
  'gap-applied-over': {
    mistake: 'A node that lacks a slot which is chosen applies nothing for it and goes on.',
    seen: 'Near it came oxia, where a follower acknowledged what stood behind a gap.',
    alsoBreaks: ['learned-was-chosen'],
  },
  'learns-by-index': {
    mistake:
      'A node that hears up to where all is chosen takes whatever it holds there for the chosen values, whichever ballot they are of.',
  },
  'no-check-quorum': {
    mistake:
      'Followers vote for anybody at any time, and leaders stay without a majority, although CheckQuorum is on.',
    seen: 'Seen in CockroachDB up to 23.1, which had switched CheckQuorum off.',
  },
  'prevote-deadlock': {
    mistake: 'Who asks for a PreVote in a term that is over gets no answer.',
    seen: 'Seen in etcd.',
  },
  'promise-not-durable': { mistake: 'A Promise leaves before it is on disk.' },
  'promise-omits-chosen': {
    mistake: 'An acceptor leaves the slots that it knows to be chosen out of its Promise.',
    seen: 'Found by reading the code of paxi.',
  },
  'retry-applies-twice': {
    mistake: 'The state machine has no sessions, so an operation that is sent again is applied again.',
    seen: 'Seen in jetcd 0.8.2 by Jepsen.',
  },
  'snapshot-drops-log': {
    mistake: 'Saving a snapshot also removes newer entries, unless the node knows them to be committed.',
    seen: 'Seen in camunda, when a snapshot came from the leader.',
    alsoBreaks: ['committed-is-durable', 'leader-append-only'],
  },
  'stale-promise': {
    mistake: 'A candidate also counts promises that it was given for an earlier ballot of its own.',
    seen: 'Seen in MyPaxos.',
  },
  'stale-read': {
    mistake: 'A ReadIndex relies on an earlier round of heartbeats.',
    seen: 'Near it came etcd, where a retry could take the answer to an earlier question.',
  },
  'step-down-clears-vote': {
    mistake: 'A candidate that falls back to follower within its term forgets its vote.',
    seen: 'Seen in CCF.',
  },
  'vote-not-durable': {
    mistake: 'The answer to a RequestVote leaves before the vote is on disk.',
    seen: 'Seen in PySyncObj and robustmq.',
  },
  'wiped-node-rejoins': {
    mistake: 'A node that comes back with an empty disk votes as if it were the old one.',
    seen: 'Seen in rethinkdb.',
  },
};
