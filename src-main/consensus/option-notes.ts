/** A description of each option. The option tables in the manual are generated from these. */
import type { EveryOption } from './protocols.ts';

export interface OptionNote {
  readonly purpose: string;
  /**
   * Where the option comes from: a section of the Raft paper, Ongaro's dissertation (diss.) or another paper,
   * or a system that implements it.
   */
  readonly source?: string;
}

export const OPTION_NOTES: Readonly<Record<keyof EveryOption, OptionNote>> = {
  electionTimeoutMs: {
    purpose: 'a follower that hears nothing for a time drawn from `min` to `max` stands for election',
    source: '§5.2, §9.3',
  },
  heartbeatMs: { purpose: 'how often a leader says that it is there', source: '§5.2' },
  termStartNoOp: {
    purpose: 'a new leader appends an empty entry, so that earlier ones can commit',
    source: '§5.4.2, §8',
  },
  preVote: { purpose: 'ask before entering a term', source: 'diss. §9.6' },
  checkQuorum: {
    purpose: 'leaders without a majority step down, followers stay loyal',
    source: 'diss. §6.2, §4.2.3',
  },
  priorities: {
    purpose: 'of equal logs the one of lower priority is refused; 0 unless said',
    source: 'TiKV',
  },
  stepDownOnRemoval: {
    purpose: 'a leader that was removed steps down when that is committed',
    source: 'diss. §4.2.2',
  },
  reads: { purpose: 'how reads are answered that do not say it', source: '§8, diss. §6.4' },
  clockDriftBound: {
    purpose: 'by what share a clock may run too fast or too slow; shortens the lease',
    source: 'diss. §6.4.1',
  },
  maxEntriesPerMessage: { purpose: 'entries in one message', source: 'hashicorp/raft' },
  maxBytesPerMessage: {
    purpose: 'characters of entries in one message; a single entry always fits',
    source: 'etcd',
  },
  maxInflightMessages: {
    purpose: 'messages with entries that a follower may have unanswered; 1 switches pipelining off',
    source: 'diss. §10.2.2, etcd',
  },
  maxInflightBytes: { purpose: 'the same in characters; a single message always fits', source: 'etcd' },
  maxUncommittedBytes: {
    purpose: 'characters of entries that a leader holds uncommitted before it refuses proposals',
    source: 'etcd',
  },
  overlapPersistence: { purpose: 'send entries while they are written, not after', source: 'diss. §10.2.1' },
  conflictHints: { purpose: 'go back a term at a time where logs differ', source: 'end of §5.3' },
  snapshotEveryEntries: {
    purpose: 'entries applied between two snapshots; 0: only when asked for',
    source: '§7, diss. §5.1',
  },
  snapshotKeepEntries: { purpose: 'entries kept in the log before a snapshot', source: 'etcd' },
  snapshotChunkBytes: { purpose: 'bytes of a snapshot in one message', source: 'Figure 13' },
  clientSessions: { purpose: 'a retried operation is applied once', source: '§8, diss. §6.3' },
  quorums: {
    purpose:
      'how many nodes must promise and how many accept (0: a majority), together more than there are nodes: fewer for writes mean more for a change of leader',
    source: 'Flexible Paxos',
  },
  windowSlots: { purpose: 'slots that a leader may have open at once', source: 'Paxos Made Simple §3' },
  acceptInOrder: {
    purpose: 'a node accepts a slot only when it has all before it, so there are no holes',
  },
  learning: {
    purpose: 'who is told what a node accepted; with `everybody` all learn at once, for many more messages',
    source: 'Paxos Made Simple §2.3',
  },
  backOffMs: {
    purpose: 'the longest pause after a first defeat, doubled at each further one; 0: none',
    source: 'Paxos Made Simple §2.4',
  },
};
