/**
 * The leader's side of log replication (§5.3), with the flow control of etcd-io/raft.
 *
 * The leader probes a follower one message at a time until it finds the last entry that both logs share. It
 * then pipelines new entries within a bounded window (dissertation §10.2.2). The next heartbeat detects lost
 * messages, because it refers to the last entry sent, which the follower then lacks. A follower that needs
 * compacted entries receives a snapshot.
 */
import { estimateEntrySize } from '../entry-size.ts';
import { listMembers } from '../members.ts';
import type { Entry, LogIndex } from '../replica.ts';
import { invariant } from '../invariant.ts';
import { advanceLeaderCommit } from './commit.ts';
import { checkDiskStall } from './disk-stall.ts';
import type { AppendEntriesReply } from './messages.ts';
import { appendEntry, recordAppendedEntries } from './persistence.ts';
import {
  enterProbeState,
  enterReplicateState,
  isPausedByFlowControl,
  createReplicationProgress,
  removeAcknowledgedMessages,
  addInFlightMessage,
  type InFlightMessage,
  type ReplicationProgress,
} from './progress.ts';
import { onHeartbeatRoundAcknowledged, recordHeartbeatRoundSent, updateLease } from './reads.ts';
import { changeLeader, changeRole, keepsQuorum, stepDown } from './roles.ts';
import { resumeSnapshotTransfer, sendSnapshot } from './snapshot-sending.ts';
import { getActiveConfiguration, recordRejection, type RaftState } from './state.ts';
import { sendTimeoutNowIfCaughtUp, abortTransferIfTimedOut } from './transfer.ts';

const NO_ENTRIES: readonly Entry[] = [];

/**
 * Makes the candidate the leader of the current term. Resets the progress of every follower and contacts them
 * all immediately.
 */
export function becomeLeader(raft: RaftState, reason: string): void {
  invariant(raft.role === 'candidate', 'only a candidate becomes leader');
  changeRole(raft, 'leader', reason);
  changeLeader(raft, raft.id);
  resetLeaderState(raft);
  const next = raft.log.lastIndex + 1;
  for (const peer of listMembers(getActiveConfiguration(raft))) {
    if (peer === raft.id) continue;
    const progress = createReplicationProgress(peer, next, raft.now);
    raft.progress.set(peer, progress);
    emitFollowerProgressTransition(raft, progress);
  }
  startHeartbeats(raft);
  if (raft.options.termStartNoOp) appendNoOp(raft, next);
  incrementHeartbeatRound(raft);
  for (const progress of raft.progress.values()) {
    if (!sendPendingEntries(raft, progress)) sendHeartbeat(raft, progress);
  }
  onHeartbeatRoundAcknowledged(raft);
}

function resetLeaderState(raft: RaftState): void {
  raft.round = 0;
  raft.roundSentAt.length = 0;
  raft.confirmedRound = 0;
  raft.confirmedAt = -Infinity;
  raft.leaseHeld = false;
  raft.leaseForfeited = false;
  raft.droppedInRound.clear();
  raft.quorumCheck = { at: raft.now, ticks: 0 };
  raft.uncommittedBytes = 0;
  raft.transfer = null;
}

export function appendNoOp(raft: RaftState, index: LogIndex): void {
  appendEntry(raft, { index, term: raft.term, kind: 'no-op', data: '' });
  recordAppendedEntries(raft, index, [{ data: '' }]);
}

/**
 * Handles the heartbeat timer: contacts every follower, or steps down if the disk has stalled or CheckQuorum
 * finds no quorum.
 */
export function onHeartbeatTimeout(raft: RaftState): void {
  armHeartbeat(raft);
  const stall = checkDiskStall(raft);
  if (stall !== undefined) {
    stepDown(raft, stall);
    return;
  }
  if (!keepsQuorum(raft)) return;
  abortTransferIfTimedOut(raft);
  incrementHeartbeatRound(raft);
  for (const progress of raft.progress.values()) {
    sendHeartbeat(raft, progress);
    // The next entry that the follower needs has been compacted on the leader, so a heartbeat cannot check
    // whether the follower's log matches. Send a snapshot instead.
    if (progress.state !== 'snapshot' && progress.next <= raft.log.start.index) sendSnapshot(raft, progress);
    else resumeSnapshotTransfer(raft, progress);
  }
  onHeartbeatRoundAcknowledged(raft);
  updateLease(raft, 'no quorum replied in time');
}

/**
 * Starts the heartbeat timer and records that in the trace. No timer is started if the leader has no
 * followers.
 */
export function startHeartbeats(raft: RaftState): void {
  armHeartbeat(raft);
  const { deadline } = raft;
  if (deadline === undefined) return;
  const timeoutMs = raft.options.heartbeatMs;
  raft.out.transitions.push({ kind: 'timer', timer: 'heartbeat', deadline, timeoutMs });
}

function armHeartbeat(raft: RaftState): void {
  raft.timerSetAt = raft.now;
  raft.deadline = raft.progress.size === 0 ? undefined : raft.now + raft.options.heartbeatMs;
}

/** Starts a heartbeat round immediately, to confirm leadership without waiting for the timer. */
export function startHeartbeatRound(raft: RaftState): void {
  incrementHeartbeatRound(raft);
  for (const progress of raft.progress.values()) sendHeartbeat(raft, progress);
  onHeartbeatRoundAcknowledged(raft);
}

export function incrementHeartbeatRound(raft: RaftState): void {
  raft.round += 1;
  recordHeartbeatRoundSent(raft);
}

/** Handles an AppendEntries reply, which must be from the current term. */
export function handleAppendEntriesReply(raft: RaftState, message: AppendEntriesReply): void {
  const progress = raft.progress.get(message.from);
  if (raft.role !== 'leader' || progress === undefined || message.body.round < progress.sinceRound) return;
  const { match, next, state } = progress;
  recordFollowerHeartbeatRound(raft, progress, message.body.round);
  if (message.body.success) updateMatchIndex(raft, progress, message.body.matchIndex);
  else if (!backUp(raft, progress, message)) return;
  if (progress.match !== match || progress.next !== next || progress.state !== state)
    emitFollowerProgressTransition(raft, progress);
  if (progress.match !== match) advanceLeaderCommit(raft);
  if (raft.role !== 'leader') return;
  sendTimeoutNowIfCaughtUp(raft);
  sendPendingEntries(raft, progress);
}

/** Records that the follower replied to a message from heartbeat round `round`. */
export function recordFollowerHeartbeatRound(
  raft: RaftState,
  progress: ReplicationProgress,
  round: number,
): void {
  progress.heardAt = raft.now;
  if (round <= progress.answeredRound || round > raft.round) return;
  progress.answeredRound = round;
  onHeartbeatRoundAcknowledged(raft);
}

export function updateMatchIndex(raft: RaftState, progress: ReplicationProgress, matchIndex: LogIndex): void {
  if (matchIndex > raft.log.lastIndex) {
    const reason = `match index ${matchIndex} is beyond the leader's log, which ends at ${raft.log.lastIndex}`;
    recordRejection(raft, 'AppendEntriesReply', progress.peer, reason);
    return;
  }
  removeAcknowledgedMessages(progress, matchIndex);
  progress.match = Math.max(progress.match, matchIndex);
  progress.next = Math.max(progress.next, progress.match + 1);
  if (progress.state === 'probe' && matchIndex >= progress.next - 1) enterReplicateState(progress);
  // The follower can catch up from the log again, so it no longer needs the snapshot.
  else if (progress.state === 'snapshot' && progress.match >= raft.log.start.index) enterProbeState(progress);
}

/**
 * Handles a rejected AppendEntries by moving `next` back to where the logs may match, a whole term at a time
 * (end of §5.3).
 *
 * @returns False if the rejection is stale and was ignored.
 */
function backUp(raft: RaftState, progress: ReplicationProgress, message: AppendEntriesReply): boolean {
  const { prevLogIndex, conflictIndex, conflictTerm, reason } = message.body;
  recordRejection(raft, 'AppendEntries', progress.peer, reason ?? 'no reason given');
  // Rejections can be late or duplicated. Entries that the follower has already acknowledged remain valid, and a
  // rejection never moves `next` forwards.
  if (prevLogIndex <= progress.match || prevLogIndex >= progress.next || progress.state === 'snapshot')
    return false;
  if (progress.state === 'probe' && prevLogIndex !== progress.next - 1) return false;
  const hint = Math.min(prevLogIndex, hintOf(raft, prevLogIndex, conflictIndex, conflictTerm));
  progress.next = Math.max(progress.match + 1, hint);
  if (progress.state === 'replicate') enterProbeState(progress);
  progress.probeSent = false;
  return true;
}

function hintOf(
  raft: RaftState,
  prevLogIndex: LogIndex,
  conflictIndex: LogIndex | undefined,
  conflictTerm: number | undefined,
): LogIndex {
  if (conflictTerm === undefined) return conflictIndex ?? prevLogIndex;
  const shared = raft.log.lastOfTerm(conflictTerm, prevLogIndex - 1);
  return shared > 0 ? shared + 1 : (conflictIndex ?? prevLogIndex);
}

export function emitFollowerProgressTransition(
  raft: RaftState,
  { peer, match, next, state, inFlight }: ReplicationProgress,
): void {
  raft.out.transitions.push({ kind: 'progress', peer, match, next, state, inFlight: inFlight.length });
}

/**
 * Sends the entries that the follower lacks, within its flow control window.
 *
 * @returns True if anything was sent.
 */
export function sendPendingEntries(raft: RaftState, progress: ReplicationProgress): boolean {
  const { maxInflightMessages, maxInflightBytes } = raft.options;
  let sent = false;
  while (
    progress.next <= getLastSendableIndex(raft) &&
    !isPausedByFlowControl(progress, maxInflightMessages, maxInflightBytes)
  ) {
    const first = progress.next;
    if (first <= raft.log.start.index) {
      sendSnapshot(raft, progress);
      return true;
    }
    const { last, bytes } = measureBatch(raft, first);
    sendAppendEntries(raft, progress, first - 1, raft.log.slice(first, last));
    sent = true;
    if (progress.state === 'probe') progress.probeSent = true;
    else {
      addInFlightMessage(progress, last, bytes);
      progress.next = last + 1;
    }
  }
  return sent;
}

/**
 * True if the leader writes entries before it sends them, but its heartbeats do not wait. It then keeps unwritten
 * entries out of its messages, because a heartbeat that overtook a waiting message would look like a loss.
 */
function sendsOnlyDurableEntries({ options }: RaftState): boolean {
  return options.heartbeatsBypassDisk && !options.overlapPersistence;
}

function getLastSendableIndex(raft: RaftState): LogIndex {
  return sendsOnlyDurableEntries(raft) ? raft.durableIndex : raft.log.lastIndex;
}

/** Sends the entries that waited for the leader's own write. */
export function sendNewlyDurableEntries(raft: RaftState): void {
  if (!sendsOnlyDurableEntries(raft)) return;
  for (const progress of raft.progress.values()) sendPendingEntries(raft, progress);
}

/** Returns the last entry and the estimated size of the largest message whose entries start at `first`. */
function measureBatch(raft: RaftState, first: LogIndex): InFlightMessage {
  const { maxEntriesPerMessage, maxBytesPerMessage } = raft.options;
  const end = Math.min(getLastSendableIndex(raft), first + maxEntriesPerMessage - 1);
  let last = first;
  let bytes = estimateEntrySize(raft.log.entryAt(first));
  for (; last < end; last++) {
    const more = bytes + estimateEntrySize(raft.log.entryAt(last + 1));
    if (more > maxBytesPerMessage) break;
    bytes = more;
  }
  return { last, bytes };
}

/**
 * Sends an empty AppendEntries. `prevLogIndex` is the entry before `next`, or 0 if that entry is compacted.
 */
export function sendHeartbeat(raft: RaftState, progress: ReplicationProgress): void {
  const prevLogIndex = progress.next - 1;
  sendAppendEntries(raft, progress, raft.log.knows(prevLogIndex) ? prevLogIndex : 0, NO_ENTRIES);
}

/**
 * Sends an AppendEntries. The leader need not wait for its own disk write first, because it counts its own
 * copy towards the quorum only once that write is durable.
 */
function sendAppendEntries(
  raft: RaftState,
  progress: ReplicationProgress,
  prevLogIndex: LogIndex,
  entries: readonly Entry[],
): void {
  const body = {
    prevLogIndex,
    prevLogTerm: prevLogIndex === 0 ? 0 : raft.log.termAt(prevLogIndex),
    entries,
    leaderCommit: raft.commitIndex,
    round: raft.round,
  };
  const queue =
    raft.options.overlapPersistence || sendsOnlyDurableEntries(raft)
      ? raft.out.send
      : raft.out.sendAfterPersist;
  queue.push({ type: 'AppendEntries', from: raft.id, to: progress.peer, term: raft.term, body });
}
