/** Appends client commands to the log (§5.3), or rejects them with a reason. */
import { estimateEntrySize } from '../entry-size.ts';
import type { LogIndex, Proposal } from '../replica.ts';
import { appendEntry, recordAppendedEntries } from './persistence.ts';
import { sendPendingEntries } from './replication.ts';
import { getRedirectReason, recordRejection, type RaftState } from './state.ts';

/** Appends a batch of proposals to the log and sends them to each follower, as far as flow control allows. */
export function propose(raft: RaftState, proposals: readonly Proposal[]): void {
  if (proposals.length === 0) return;
  if (raft.role !== 'leader') {
    redirect(raft, proposals);
    return;
  }
  if (raft.transfer !== null) {
    refuseProposals(raft, proposals, `leadership is being transferred to ${raft.transfer.to}`);
    return;
  }
  const taken = withinLimit(raft, proposals);
  if (taken.length < proposals.length) {
    const limit = raft.options.maxUncommittedBytes;
    refuseProposals(
      raft,
      proposals.slice(taken.length),
      `uncommitted entries would exceed the limit of ${limit} characters`,
    );
  }
  if (taken.length === 0) return;
  append(raft, taken);
  for (const progress of raft.progress.values()) sendPendingEntries(raft, progress);
}

function append(raft: RaftState, proposals: readonly Proposal[]): void {
  const first = raft.log.lastIndex + 1;
  let last = first - 1;
  for (const { id, data } of proposals) {
    last += 1;
    appendEntry(raft, { index: last, term: raft.term, kind: 'command', data, id });
  }
  recordAppendedEntries(raft, first, proposals);
}

/**
 * Returns the proposals that fit within `maxUncommittedBytes`, and adds their size to the leader's count of
 * uncommitted bytes. If nothing is uncommitted, the first proposal always fits.
 */
function withinLimit(raft: RaftState, proposals: readonly Proposal[]): readonly Proposal[] {
  for (let at = 0; at < proposals.length; at++) {
    const weight = estimateEntrySize(proposals[at]!);
    const { uncommittedBytes } = raft;
    if (uncommittedBytes > 0 && uncommittedBytes + weight > raft.options.maxUncommittedBytes)
      return proposals.slice(0, at);
    raft.uncommittedBytes += weight;
  }
  return proposals;
}

/** Subtracts the entries committed after index `from` from the leader's count of uncommitted bytes. */
export function reduceUncommittedBytes(raft: RaftState, from: LogIndex): void {
  if (raft.uncommittedBytes === 0) return;
  for (let index = from + 1; index <= raft.commitIndex; index++) {
    const entry = raft.log.entryAt(index);
    // Subtract only client commands from this term. Other entries were never added to the count.
    if (entry.term === raft.term && entry.kind === 'command')
      raft.uncommittedBytes -= estimateEntrySize(entry);
  }
}

function redirect(raft: RaftState, proposals: readonly Proposal[]): void {
  const leader = raft.leader ?? undefined;
  const why = getRedirectReason(raft);
  for (const { id } of proposals) raft.out.replies.push({ kind: 'redirect', id, leader, ...why });
  recordRejectedProposals(raft, proposals, why.reason);
}

function refuseProposals(raft: RaftState, proposals: readonly Proposal[], reason: string): void {
  for (const { id } of proposals) raft.out.replies.push({ kind: 'refused', id, reason });
  recordRejectedProposals(raft, proposals, reason);
}

function recordRejectedProposals(raft: RaftState, proposals: readonly Proposal[], reason: string): void {
  recordRejection(
    raft,
    proposals.length === 1 ? 'proposal' : `${proposals.length} proposals`,
    raft.id,
    reason,
  );
}
