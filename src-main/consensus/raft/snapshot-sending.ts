/**
 * The leader's side of InstallSnapshot (§7, Figure 13). It sends one chunk at a time, at the offset that the
 * follower requests.
 */
import type { StateMachineResponse } from '../replica.ts';
import {
  answersPendingChunk,
  canFinishTransfer,
  shouldSendChunk,
  requestNextChunk,
} from '../snapshot-chunks.ts';
import type { InstallSnapshotReply } from './messages.ts';
import { enterProbeState, enterSnapshotState, type ReplicationProgress } from './progress.ts';
import {
  recordFollowerHeartbeatRound,
  updateMatchIndex,
  emitFollowerProgressTransition,
  sendPendingEntries,
} from './replication.ts';
import { advanceLeaderCommit } from './commit.ts';
import { invariant } from '../invariant.ts';
import type { RaftState } from './state.ts';
import { sendTimeoutNowIfCaughtUp } from './transfer.ts';

/** Starts sending the snapshot to a follower that needs compacted entries. */
export function sendSnapshot(raft: RaftState, progress: ReplicationProgress): void {
  const { snapshot } = raft;
  invariant(snapshot !== null, 'a compacted log always has a snapshot');
  enterSnapshotState(progress, snapshot);
  emitFollowerProgressTransition(raft, progress);
  recordSnapshotStage(raft, progress, 'sending');
  askForChunk(raft, progress);
}

/** Called on each heartbeat. Resends the pending chunk if it has timed out. */
export function resumeSnapshotTransfer(raft: RaftState, progress: ReplicationProgress): void {
  const { sending } = progress;
  if (sending === null) return;
  if (shouldSendChunk(sending, raft.now, raft.options.electionTimeoutMs.min)) askForChunk(raft, progress);
}

function askForChunk(raft: RaftState, { peer, sending }: ReplicationProgress): void {
  if (sending === null) return;
  raft.out.machine.push(requestNextChunk(sending, peer, raft.options.snapshotChunkBytes, raft.now));
}

export function handleSnapshotChunkRead(
  raft: RaftState,
  answer: Extract<StateMachineResponse, { kind: 'chunk' | 'chunk-gone' }>,
): void {
  const progress = raft.progress.get(answer.peer);
  if (progress?.sending?.mark.index !== answer.index) return;
  const isReplaced = answer.kind === 'chunk-gone' && answer.index !== raft.snapshot?.index;
  if (isReplaced || !canFinishTransfer(raft, progress.sending)) {
    // Only the latest snapshot can still help the follower, so restart the transfer.
    sendSnapshot(raft, progress);
    return;
  }
  if (answer.kind === 'chunk-gone') {
    // The snapshot file cannot be read, and the replica itself cannot repair that. The read is retried after
    // a timeout.
    recordSnapshotStage(raft, progress, 'abandoned', `the snapshot at entry ${answer.index} cannot be read`);
    return;
  }
  const { offset, data, total } = answer;
  if (offset !== progress.sending.offset) return;
  const { index: lastIndex, term: lastTerm, hash, configuration } = progress.sending.mark;
  const body = { lastIndex, lastTerm, hash, configuration, offset, data, total, round: raft.round };
  raft.out.send.push({ type: 'InstallSnapshot', from: raft.id, to: answer.peer, term: raft.term, body });
}

/** Handles an InstallSnapshot reply, which must be from the current term. */
export function handleInstallSnapshotReply(raft: RaftState, message: InstallSnapshotReply): void {
  const progress = raft.progress.get(message.from);
  if (raft.role !== 'leader' || progress === undefined) return;
  const { lastIndex, next, installed, round, reason } = message.body;
  if (round < progress.sinceRound) return;
  recordFollowerHeartbeatRound(raft, progress, round);
  if (installed) {
    finish(raft, progress, lastIndex);
    return;
  }
  const { sending } = progress;
  if (sending === null || !answersPendingChunk(sending, message.body)) return;
  if (reason !== undefined) recordSnapshotStage(raft, progress, 'abandoned', reason);
  sending.offset = next;
  askForChunk(raft, progress);
}

function finish(raft: RaftState, progress: ReplicationProgress, lastIndex: number): void {
  const { match } = progress;
  if (progress.sending?.mark.index === lastIndex) recordSnapshotStage(raft, progress, 'sent');
  if (lastIndex <= raft.log.lastIndex) updateMatchIndex(raft, progress, lastIndex);
  if (progress.state === 'snapshot' && progress.sending?.mark.index === lastIndex) enterProbeState(progress);
  emitFollowerProgressTransition(raft, progress);
  if (progress.match !== match) advanceLeaderCommit(raft);
  if (raft.role !== 'leader') return;
  sendTimeoutNowIfCaughtUp(raft);
  sendPendingEntries(raft, progress);
}

function recordSnapshotStage(
  raft: RaftState,
  { peer, sending }: ReplicationProgress,
  stage: 'sending' | 'sent' | 'abandoned',
  reason?: string,
): void {
  if (sending === null) return;
  const { index, term } = sending.mark;
  const hash = canFinishTransfer(raft, sending) ? sending.mark.hash : 0;
  raft.out.transitions.push({
    kind: 'snapshot',
    stage,
    index,
    term,
    hash,
    peer,
    ...(reason === undefined ? undefined : { reason }),
  });
}
