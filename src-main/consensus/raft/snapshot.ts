/** Saving snapshots, compacting the log (§7) and installing a snapshot from the leader (Figure 13). */
import type { LogIndex, StateMachineResponse, SnapshotMetadata } from '../replica.ts';
import {
  createIncomingSnapshot,
  isSameSnapshot,
  appendChunk,
  describeAbandonedSnapshot,
  describeInstalledSnapshot,
  describeReceivedChunk,
  explainCannotSave,
  requestSave,
  type IncomingSnapshot,
} from '../snapshot-chunks.ts';
import { followLeader, getRoundToAcknowledge } from './append.ts';
import { advanceFollowerCommit } from './commit.ts';
import { formatLogPosition } from './log.ts';
import { getConfigurationAtIndex, restoreConfiguration } from './membership.ts';
import type { InstallSnapshot, InstallSnapshotReplyBody } from './messages.ts';
import { compactLog, dropEntriesFrom, replaceLogWithSnapshot } from './persistence.ts';
import { recordRejection, sendReply, type RaftState } from './state.ts';

/** Saves a snapshot if enough entries were applied since the last one. */
export function snapshotIfDue(raft: RaftState): void {
  const { snapshotEveryEntries } = raft.options;
  if (snapshotEveryEntries === 0) return;
  if (raft.applied - (raft.snapshot?.index ?? 0) >= snapshotEveryEntries) save(raft);
}

export function handleSnapshotCommand(raft: RaftState): void {
  const refusal =
    explainCannotSave(raft, 'entry') ??
    (knowsAppliedConfiguration(raft) ? undefined : 'no configuration has been applied yet');
  if (refusal === undefined) save(raft);
  else recordRejection(raft, 'snapshot', raft.id, refusal);
}

/**
 * False for a node that has joined the cluster and has not yet applied a configuration entry. Its snapshot would
 * list no members, and so would every node that installs it.
 */
function knowsAppliedConfiguration(raft: RaftState): boolean {
  return getConfigurationAtIndex(raft, raft.applied).voters.length > 0;
}

function save(raft: RaftState): void {
  // Skip if a save is already in progress, or if the state machine is not past the start of the log. The
  // latter happens when it is about to restore a snapshot from the leader.
  if (raft.savingSnapshot > 0 || raft.applied <= raft.log.start.index) return;
  if (!knowsAppliedConfiguration(raft)) return;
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
  if (kept < raft.log.lastIndex) dropEntriesFrom(raft, kept + 1, `it saved a snapshot at entry ${index}`);
  compactLog(raft, index - raft.options.snapshotKeepEntries);
}

/** Handles a snapshot chunk. The message's term must not be higher than the replica's. */
export function handleInstallSnapshot(raft: RaftState, message: InstallSnapshot): void {
  const { lastIndex, lastTerm, hash, configuration, offset, data, total } = message.body;
  const echo = { lastIndex, offset, round: getRoundToAcknowledge(raft, message) };
  if (message.term < raft.term) {
    const reason = `term ${message.term} is older than the current term ${raft.term}`;
    answer(raft, message.from, { ...echo, next: 0, installed: false }, reason);
    return;
  }
  if (!followLeader(raft, message)) return;
  if (holds(raft, lastIndex, lastTerm)) {
    // The log already has the snapshot's last entry, so only the commit index needs to advance.
    advanceFollowerCommit(raft, lastIndex, lastIndex);
    answer(raft, message.from, { ...echo, next: total, installed: true });
    return;
  }
  if (isReceivingLaterSnapshot(raft, lastIndex)) return;
  const mark = { index: lastIndex, term: lastTerm, hash, configuration };
  const incoming = startOrResumeTransfer(raft, mark, total);
  incoming.from = message.from;
  incoming.offset = offset;
  incoming.round = echo.round;
  if (incoming.keeping) return;
  if (appendChunk(incoming, offset, data)) raft.out.transitions.push(describeReceivedChunk(incoming));
  if (incoming.received < total) {
    answer(raft, message.from, { ...echo, next: incoming.received, installed: false });
    return;
  }
  incoming.keeping = true;
  raft.out.machine.push({ kind: 'keep-snapshot', index: lastIndex, parts: incoming.parts });
}

function holds(raft: RaftState, index: LogIndex, term: number): boolean {
  return index <= raft.commitIndex || (raft.log.knows(index) && raft.log.termAt(index) === term);
}

/** True if the leader of this term has moved on to a later snapshot, so that a chunk of this one is merely late. */
function isReceivingLaterSnapshot({ incoming }: RaftState, index: LogIndex): boolean {
  return incoming !== null && incoming.round > 0 && incoming.mark.index > index;
}

function startOrResumeTransfer(raft: RaftState, mark: SnapshotMetadata, total: number): IncomingSnapshot {
  const { incoming } = raft;
  if (incoming !== null && isSameSnapshot(incoming, mark, total)) return incoming;
  if (incoming !== null)
    raft.out.transitions.push(
      describeAbandonedSnapshot(incoming, `replaced by a snapshot at entry ${mark.index}`),
    );
  raft.incoming = createIncomingSnapshot(mark, total);
  return raft.incoming;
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
  const { mark, from, offset, round, total } = incoming;
  const reply = { lastIndex: index, offset, next: total, installed: true, round };
  if (holds(raft, index, mark.term)) {
    advanceFollowerCommit(raft, index, index);
    answer(raft, from, reply);
    return;
  }
  raft.snapshot = mark;
  replaceLogWithSnapshot(raft, mark);
  raft.commitIndex = index;
  raft.handedOut = index;
  raft.out.transitions.push(describeInstalledSnapshot(incoming));
  restoreConfiguration(raft, { index, configuration: mark.configuration });
  raft.out.machine.push({ kind: 'restore-snapshot', index });
  answer(raft, from, reply);
}

export function handleSnapshotRejected(raft: RaftState, index: LogIndex, reason: string): void {
  const { incoming } = raft;
  if (incoming?.mark.index !== index) return;
  raft.incoming = null;
  const { from, offset, round } = incoming;
  raft.out.transitions.push(describeAbandonedSnapshot(incoming, reason));
  answer(raft, from, { lastIndex: index, offset, next: 0, installed: false, round }, reason);
}

function answer(
  raft: RaftState,
  to: string,
  body: Omit<InstallSnapshotReplyBody, 'reason' | 'disk'>,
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
