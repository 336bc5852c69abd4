/** Saving snapshots, compacting the log (§7) and installing a snapshot from the leader (Figure 13). */
import type { LogIndex, StateMachineResponse, SnapshotMetadata } from '../replica.ts';
import {
  createIncomingSnapshot,
  isSameSnapshot,
  appendChunk,
  requestSave,
  type IncomingSnapshot,
} from '../snapshot-chunks.ts';
import { followLeader } from './append.ts';
import { advanceFollowerCommit } from './commit.ts';
import { formatLogPosition } from './log.ts';
import { getConfigurationAtIndex, restoreConfiguration } from './membership.ts';
import type { InstallSnapshot } from './messages.ts';
import { compactLog, dropEntriesAfter, replaceLogWithSnapshot } from './persistence.ts';
import { recordRejection, sendReply, type RaftState } from './state.ts';

/** Saves a snapshot if enough entries were applied since the last one. */
export function snapshotIfDue(raft: RaftState): void {
  const { snapshotEveryEntries } = raft.options;
  if (snapshotEveryEntries === 0) return;
  if (raft.applied - (raft.snapshot?.index ?? 0) >= snapshotEveryEntries) save(raft);
}

export function handleSnapshotCommand(raft: RaftState): void {
  const index = raft.snapshot?.index ?? 0;
  if (raft.savingSnapshot > 0)
    recordRejection(
      raft,
      'snapshot',
      raft.id,
      `a snapshot at entry ${raft.savingSnapshot} is already being saved`,
    );
  else if (raft.applied <= index)
    recordRejection(
      raft,
      'snapshot',
      raft.id,
      index === 0
        ? 'nothing has been applied yet'
        : `nothing has been applied since the snapshot at entry ${index}`,
    );
  else save(raft);
}

function save(raft: RaftState): void {
  // Skip if a save is already in progress, or if the state machine is not past the start of the log. The
  // latter happens when it is about to restore a snapshot from the leader.
  if (raft.savingSnapshot > 0 || raft.applied <= raft.log.start.index) return;
  raft.savingSnapshot = raft.applied;
  const transfers = [...raft.progress.values()].map(({ sending }) => sending);
  raft.out.machine.push(requestSave(raft, raft.applied, transfers));
}

/**
 * Called when a snapshot is durable. Compacts the log, but keeps recent entries for lagging followers (§7).
 */
export function handleSnapshotSaved(
  raft: RaftState,
  { index, bytes }: Extract<StateMachineResponse, { kind: 'snapshot-saved' }>,
): void {
  raft.savingSnapshot = 0;
  if (index <= (raft.snapshot?.index ?? 0) || !raft.log.knows(index)) return;
  const term = raft.log.termAt(index);
  const hash = raft.log.hashAt(index);
  raft.snapshot = { index, term, hash, configuration: getConfigurationAtIndex(raft, index) };
  raft.out.transitions.push({ kind: 'snapshot', stage: 'saved', index, term, hash, bytes });
  const kept = raft.rules.lastKeptBySnapshot(raft, index);
  if (kept < raft.log.lastIndex) dropEntriesAfter(raft, kept);
  compactLog(raft, index - raft.options.snapshotKeepEntries);
}

/** Handles a snapshot chunk. The message's term must not be higher than the replica's. */
export function handleInstallSnapshot(raft: RaftState, message: InstallSnapshot): void {
  const { lastIndex, lastTerm, hash, configuration, offset, data, total, round } = message.body;
  if (message.term < raft.term) {
    answer(
      raft,
      message.from,
      { lastIndex, next: 0, installed: false, round },
      `term ${message.term} is older than the current term ${raft.term}`,
    );
    return;
  }
  if (!followLeader(raft, message)) return;
  if (holds(raft, lastIndex, lastTerm)) {
    // The log already has the snapshot's last entry, so only the commit index needs to advance.
    advanceFollowerCommit(raft, lastIndex, lastIndex);
    answer(raft, message.from, { lastIndex, next: total, installed: true, round });
    return;
  }
  const mark = { index: lastIndex, term: lastTerm, hash, configuration };
  const incoming = startOrResumeTransfer(raft, mark, total);
  incoming.from = message.from;
  incoming.round = round;
  if (incoming.keeping) return;
  if (appendChunk(incoming, offset, data)) recordReceiving(raft, incoming);
  if (incoming.received < total) {
    answer(raft, message.from, { lastIndex, next: incoming.received, installed: false, round });
    return;
  }
  incoming.keeping = true;
  raft.out.machine.push({ kind: 'keep-snapshot', index: lastIndex, parts: incoming.parts });
}

function holds(raft: RaftState, index: LogIndex, term: number): boolean {
  return index <= raft.commitIndex || (raft.log.knows(index) && raft.log.termAt(index) === term);
}

function startOrResumeTransfer(raft: RaftState, mark: SnapshotMetadata, total: number): IncomingSnapshot {
  const { incoming } = raft;
  if (incoming !== null && isSameSnapshot(incoming, mark, total)) return incoming;
  if (incoming !== null) {
    const { index, term, hash } = incoming.mark;
    const reason = `replaced by a snapshot at entry ${mark.index}`;
    raft.out.transitions.push({ kind: 'snapshot', stage: 'abandoned', index, term, hash, reason });
  }
  raft.incoming = createIncomingSnapshot(mark, total);
  return raft.incoming;
}

function recordReceiving(raft: RaftState, { mark, from, received, total }: IncomingSnapshot): void {
  const { index, term, hash } = mark;
  raft.out.transitions.push({
    kind: 'snapshot',
    stage: 'receiving',
    index,
    term,
    hash,
    peer: from,
    bytes: received,
    total,
  });
}

/**
 * Called when a snapshot received from the leader is durable. The snapshot replaces the log in one disk
 * write, and the state machine is restored once that write is durable too.
 */
export function handleSnapshotStored(raft: RaftState, index: LogIndex): void {
  const { incoming } = raft;
  if (incoming?.mark.index !== index || !incoming.keeping) return;
  raft.incoming = null;
  // Do not install the snapshot if the replica started an election while the snapshot was being stored,
  // because its vote requests describe the existing log.
  if (raft.role !== 'follower' && raft.role !== 'learner') return;
  const { mark, from, round, total } = incoming;
  const reply = { lastIndex: index, next: total, installed: true, round };
  if (holds(raft, index, mark.term)) {
    advanceFollowerCommit(raft, index, index);
    answer(raft, from, reply);
    return;
  }
  const { term, hash } = mark;
  raft.snapshot = mark;
  replaceLogWithSnapshot(raft, mark);
  raft.commitIndex = index;
  raft.handedOut = index;
  raft.out.transitions.push({
    kind: 'snapshot',
    stage: 'installed',
    index,
    term,
    hash,
    peer: from,
    bytes: total,
  });
  restoreConfiguration(raft, { index, configuration: mark.configuration });
  raft.out.machine.push({ kind: 'restore-snapshot', index });
  answer(raft, from, reply);
}

export function handleSnapshotRejected(raft: RaftState, index: LogIndex, reason: string): void {
  const { incoming } = raft;
  if (incoming?.mark.index !== index) return;
  raft.incoming = null;
  const { term, hash } = incoming.mark;
  raft.out.transitions.push({ kind: 'snapshot', stage: 'abandoned', index, term, hash, reason });
  answer(raft, incoming.from, { lastIndex: index, next: 0, installed: false, round: incoming.round }, reason);
}

function answer(
  raft: RaftState,
  to: string,
  body: { lastIndex: LogIndex; next: number; installed: boolean; round: number },
  reason?: string,
): void {
  const { storageId } = raft;
  const whole = {
    ...body,
    ...(reason === undefined ? undefined : { reason }),
    ...(storageId === undefined ? undefined : { disk: storageId }),
  };
  if (reason !== undefined)
    recordRejection(
      raft,
      'InstallSnapshot',
      to,
      `${reason} (the local log ends at ${formatLogPosition(raft.log.lastIndex, raft.log.lastTerm)})`,
    );
  sendReply(raft, { type: 'InstallSnapshotReply', from: raft.id, to, term: raft.term, body: whole });
}
