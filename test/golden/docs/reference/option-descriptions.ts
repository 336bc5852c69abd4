/** A description of each option. The option tables in the manual are generated from these. */
import type { AllProtocolOptions } from '../../../../src-main/consensus/protocols.ts';

interface OptionDescription {
  readonly purpose: string;
  /**
   * Where the option comes from: a section of the Raft paper, Ongaro's dissertation (diss.) or another paper,
   * or a system that implements it.
   */
  readonly source?: string;
}

export const OPTION_DESCRIPTIONS: Readonly<Record<keyof AllProtocolOptions, OptionDescription>> = {
  electionTimeoutMs: {
    purpose:
      'a follower starts an election if it hears from no leader for a random time between `min` and `max`',
    source: '§5.2, §9.3',
  },
  heartbeatMs: { purpose: 'the interval between heartbeats', source: '§5.2' },
  rules: { purpose: 'your own versions of the protocol’s rules, which may be harmful' },
  termStartNoOp: {
    purpose: 'a new leader appends an empty entry, so that entries from earlier terms can commit',
    source: '§5.4.2, §8',
  },
  preVote: {
    purpose: 'a node checks that it could win an election before it increments its term',
    source: 'diss. §9.6',
  },
  checkQuorum: {
    purpose:
      'a leader without a quorum steps down, and followers with an active leader do not vote for other candidates',
    source: 'diss. §6.2, §4.2.3',
  },
  priorities: {
    purpose:
      'if the logs are equally up to date, a voter rejects a candidate with a lower priority than its own; default: 0',
    source: 'TiKV',
  },
  stepDownOnRemoval: {
    purpose: 'a removed leader steps down once its removal is committed',
    source: 'diss. §4.2.2',
  },
  reads: { purpose: 'the read mode for requests that do not specify one', source: '§8, diss. §6.4' },
  clockDriftBound: {
    purpose: 'the maximum fraction by which a clock may run fast or slow; a larger bound shortens the lease',
    source: 'diss. §6.4.1',
  },
  maxEntriesPerMessage: { purpose: 'the maximum number of entries per message', source: 'hashicorp/raft' },
  maxBytesPerMessage: {
    purpose:
      'the maximum total size of the entries in one message, in characters; a single entry is always sent, even if it is larger',
    source: 'etcd',
  },
  maxInflightMessages: {
    purpose: 'the maximum number of unacknowledged messages with entries per follower; 1 disables pipelining',
    source: 'diss. §10.2.2, etcd',
  },
  maxInflightBytes: {
    purpose:
      'the maximum total size of unacknowledged entries per follower, in characters; a single message is always sent, even if it is larger',
    source: 'etcd',
  },
  maxUncommittedBytes: {
    purpose: 'the maximum size of uncommitted entries, in characters, before the leader rejects proposals',
    source: 'etcd',
  },
  overlapPersistence: {
    purpose: 'send entries in parallel with writing them to disk',
    source: 'diss. §10.2.1',
  },
  conflictHints: {
    purpose: 'when logs conflict, back up one term at a time instead of one entry',
    source: 'end of §5.3',
  },
  electionTimer: {
    purpose:
      'how a node measures the election timeout; see [Behaviour of real systems](#behaviour-of-real-systems)',
    source: 'etcd, hashicorp/raft',
  },
  ticksPerHeartbeat: {
    purpose: 'the number of ticks in one heartbeat interval',
    source: 'CockroachDB, TiKV',
  },
  blockingDisk: {
    purpose: 'a node with a pending disk write sends nothing and counts at most one tick',
    source: 'etcd',
  },
  advanceOnRestart: {
    purpose: 'a restarted node skips most of its election timeout once two peers are connected',
    source: 'etcd',
  },
  transferOnStop: {
    purpose: 'a leader that is stopped transfers its leadership first; needs a single Raft group',
    source: 'etcd',
  },
  stickyUntilTimeout: {
    purpose: 'with `checkQuorum`, a follower refuses votes until its own election timer fires',
    source: 'hashicorp/raft',
  },
  stepDownAfter: {
    purpose:
      'with `checkQuorum`, how long a leader waits for a quorum, as a fraction of the minimum election timeout',
    source: 'hashicorp/raft',
  },
  heartbeatsBypassDisk: {
    purpose: 'heartbeats and their replies do not wait for entries to reach the disk',
    source: 'hashicorp/raft',
  },
  diskStallTimeoutMs: {
    purpose: 'a leader steps down if a disk write takes this long; 0 turns this off',
    source: 'after CockroachDB',
  },
  syncsPerAppend: {
    purpose: 'the syncs of a write without a vote; a slow disk delays each of them',
    source: 'hashicorp/raft',
  },
  syncsPerVote: {
    purpose: 'the syncs that store a term and a vote; a slow disk delays each of them',
    source: 'hashicorp/raft',
  },
  snapshotEveryEntries: {
    purpose: 'the number of applied entries between snapshots; 0 takes snapshots only on request',
    source: '§7, diss. §5.1',
  },
  snapshotKeepEntries: {
    purpose: 'the number of entries that stay in the log although a snapshot covers them',
    source: 'etcd',
  },
  snapshotChunkBytes: { purpose: 'the maximum number of snapshot bytes per message', source: 'Figure 13' },
  clientSessions: { purpose: 'a retried operation is applied only once', source: '§8, diss. §6.3' },
  quorums: {
    purpose:
      'the sizes of the two quorums: how many nodes must promise and how many must accept (0 means a majority). Their sum must exceed the number of voters, so a smaller quorum for writes needs a larger one for leader changes',
    source: 'Flexible Paxos',
  },
  windowSlots: {
    purpose: 'the maximum number of slots that a leader may have in flight',
    source: 'Paxos Made Simple §3',
  },
  acceptInOrder: {
    purpose: 'a node accepts a slot only if it has all earlier slots, so the log has no gaps',
  },
  learning: {
    purpose:
      'which nodes an acceptor notifies when it accepts a value; with `everybody`, all nodes learn at once, at the cost of many more messages',
    source: 'Paxos Made Simple §2.3',
  },
  backOffMs: {
    purpose:
      'the maximum random backoff after a proposer is first preempted, doubled on each further preemption; 0 disables backoff',
    source: 'Paxos Made Simple §2.4',
  },
};
