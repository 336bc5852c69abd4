/**
 * The decisions that Raft's safety and liveness depend on, as a table of named rules. The replica calls these
 * instead of deciding inline, so a planted bug can replace one rule without adding any bug-specific code to
 * the replica.
 */
import type { Entry, LogIndex, StorageId } from '../replica.ts';
import type { AppendEntries, AppendEntriesReply, PreVote, RequestVoteReply } from './messages.ts';
import { sendReply, type RaftState } from './state.ts';

export interface RaftDecisionLogic {
  /** True if entry `index`, which a quorum has stored, may be committed by counting replicas. */
  mayCommit(raft: RaftState, index: LogIndex): boolean;
  sendVoteReply(raft: RaftState, message: RequestVoteReply): void;
  sendAppendReply(raft: RaftState, message: AppendEntriesReply): void;
  /** Called when a candidate hears from the leader of its own term. */
  stepDownInTerm(raft: RaftState): void;
  /**
   * Returns the array position, within an AppendEntries message, of the first entry that is missing from the
   * log or conflicts with it.
   */
  firstNew(raft: RaftState, message: AppendEntries): number;
  /** Returns the reason why the leader cannot change the membership yet, or undefined if it can. */
  checkMembershipChange(raft: RaftState): string | undefined;
  /**
   * If true, a configuration becomes active when it is appended. Otherwise, it becomes active when it is
   * applied.
   */
  readonly adoptsOnAppend: boolean;
  /** True if a PreVote for an old term gets a reply, which tells the sender the newer term. */
  answersOldPreVote(raft: RaftState, message: PreVote): boolean;
  /** True if CheckQuorum and leader stickiness are in effect. */
  checksQuorum(raft: RaftState): boolean;
  /** Returns the index of the last entry that remains in the log when a snapshot at `index` is saved. */
  lastKeptBySnapshot(raft: RaftState, index: LogIndex): LogIndex;
  /**
   * True if a new read must wait for a new round of heartbeats to confirm that this node is still the leader.
   */
  readNeedsRound(raft: RaftState): boolean;
  /**
   * True if the replica's disk id matches the one recorded in the cluster configuration, or if either id is
   * unknown.
   */
  isOwnDisk(disk: StorageId | undefined, known: StorageId | undefined): boolean;
}

export const BUG_FREE_RAFT_DECISION_LOGIC: RaftDecisionLogic = {
  // Entries from earlier terms commit only together with an entry from the leader's term (§5.4.2, Figure 8).
  mayCommit: (raft, index) => raft.log.termAt(index) === raft.term,
  // The term and vote must be on stable storage before the reply is sent (Figure 2).
  sendVoteReply: sendReply,
  sendAppendReply: sendReply,
  // A candidate that steps down keeps its vote, because a node may vote only once per term (§5.2).
  stepDownInTerm: () => undefined,
  firstNew: findFirstNewEntry,
  // Allow one change at a time (§6), and none until the leader has committed an entry in its term (Ongaro,
  // raft-dev, 2015-07-10).
  checkMembershipChange(raft) {
    const { index } = raft.configurations[raft.configurations.length - 1]!;
    if (index > raft.commitIndex) return `the membership change in entry ${index} is not committed yet`;
    if (raft.log.termAt(raft.commitIndex) !== raft.term)
      return `the leader has not yet committed an entry in term ${raft.term}`;
    return undefined;
  },
  adoptsOnAppend: true,
  // Without a reply, a pre-candidate in an older term would retry forever (etcd-io/etcd #8501).
  answersOldPreVote: () => true,
  checksQuorum: (raft) => raft.options.checkQuorum,
  lastKeptBySnapshot: (raft) => raft.log.lastIndex,
  // Leadership must be confirmed after the read arrives (dissertation §6.4, step 3).
  readNeedsRound: () => true,
  isOwnDisk: (disk, known) => known === undefined || disk === undefined || known === disk,
};

/**
 * Returns the position of the first entry in the message that is not already in the log (Figure 2,
 * AppendEntries steps 3 and 4).
 */
export function findFirstNewEntry(raft: RaftState, message: AppendEntries): number {
  const { log } = raft;
  const { entries } = message.body;
  let at = 0;
  while (at < entries.length && isHeld(entries[at]!, log.lastIndex, log)) at++;
  return at;
}

function isHeld(entry: Entry, lastIndex: LogIndex, log: RaftState['log']): boolean {
  return entry.index <= lastIndex && log.termAt(entry.index) === entry.term;
}
