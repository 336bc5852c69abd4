/**
 * Saving and installing Paxos snapshots. Each node saves its own snapshots, and receives one during catch-up
 * if the sender has compacted the slots that it needs.
 */
import type { LogIndex, StateMachineResponse, NodeId, Term } from '../replica.ts';
import { createIncomingSnapshot, isSameSnapshot, appendChunk, requestSave } from '../snapshot-chunks.ts';
import { formatBallot } from './ballots.ts';
import { extendChosenPrefix } from './learner.ts';
import {
  recordRejection,
  sendWhenDurable,
  type IncomingPaxosSnapshot,
  type LearnerState,
  type PaxosSnapshotMetadata,
} from './learner-state.ts';
import type { InstallSnapshot, InstallSnapshotReplyBody } from './messages.ts';
import { compactLog, dropSlotsAfter, installSnapshotMetadata } from './persistence.ts';

/** Saves a snapshot if enough entries were applied since the last one. */
export function snapshotIfDue(learner: LearnerState): void {
  const { snapshotEveryEntries } = learner.options;
  if (snapshotEveryEntries === 0) return;
  if (learner.applied - (learner.snapshot?.index ?? 0) >= snapshotEveryEntries) save(learner);
}

export function handleSnapshotCommand(learner: LearnerState): void {
  const index = learner.snapshot?.index ?? 0;
  if (learner.savingSnapshot > 0)
    recordRejection(
      learner,
      'snapshot',
      learner.id,
      `a snapshot at slot ${learner.savingSnapshot} is already being saved`,
    );
  else if (learner.applied <= index)
    recordRejection(
      learner,
      'snapshot',
      learner.id,
      index === 0
        ? 'nothing has been applied yet'
        : `nothing has been applied since the snapshot at slot ${index}`,
    );
  else save(learner);
}

function save(learner: LearnerState): void {
  // Skip if a save is already in progress, or if the state machine is not past the start of the log. The
  // latter happens when it is about to restore a snapshot from another node.
  if (learner.savingSnapshot > 0 || learner.applied <= learner.log.start.index) return;
  learner.savingSnapshot = learner.applied;
  learner.out.machine.push(requestSave(learner, learner.applied, learner.sending.values()));
}

/** Called when a snapshot is durable. Compacts the log, but keeps recent entries for lagging nodes. */
export function handleSnapshotSaved(
  learner: LearnerState,
  { index, bytes }: Extract<StateMachineResponse, { kind: 'snapshot-saved' }>,
): void {
  const { log, configuration, options } = learner;
  learner.savingSnapshot = 0;
  if (index <= (learner.snapshot?.index ?? 0) || index < log.start.index) return;
  const term = log.termAt(index);
  const hash = log.hashAt(index);
  learner.snapshot = { index, term, hash, configuration, ballot: highestBallotTo(learner, index) };
  learner.out.transitions.push({ kind: 'snapshot', stage: 'saved', index, term, hash, bytes });
  dropSlotsAfter(learner, learner.rules.lastKeptBySnapshot(learner, index));
  compactLog(learner, index - options.snapshotKeepEntries);
}

function highestBallotTo({ log, snapshot }: LearnerState, to: LogIndex): Term {
  let highest = snapshot?.ballot ?? 0;
  for (let index = log.start.index + 1; index <= to; index++)
    highest = Math.max(highest, log.at(index)?.ballot ?? 0);
  return highest;
}

/** Handles a snapshot chunk. Returns true if the transfer is in progress. */
export function handleInstallSnapshot(learner: LearnerState, { from, body }: InstallSnapshot): boolean {
  const { lastIndex: index, lastTerm: term, hash, configuration, ballot, offset, data, total } = body;
  if (index <= learner.log.chosenTo) {
    answer(learner, from, { lastIndex: index, next: total, installed: true });
    return false;
  }
  const incoming = startOrResumeTransfer(learner, { index, term, hash, configuration, ballot }, total);
  incoming.from = from;
  if (incoming.keeping) return false;
  // Treat the snapshot transfer as a pending catch-up request, so that this node does not also request the
  // same slots from another peer.
  learner.asked = { of: from, at: learner.now };
  if (appendChunk(incoming, offset, data)) recordReceiving(learner, incoming);
  if (incoming.received < total) {
    answer(learner, from, { lastIndex: index, next: incoming.received, installed: false });
    return true;
  }
  incoming.keeping = true;
  learner.out.machine.push({ kind: 'keep-snapshot', index, parts: incoming.parts });
  return true;
}

function startOrResumeTransfer(
  learner: LearnerState,
  mark: PaxosSnapshotMetadata,
  total: number,
): IncomingPaxosSnapshot {
  const { incoming } = learner;
  if (incoming !== null && isSameSnapshot(incoming, mark, total)) return incoming;
  if (incoming !== null) abandon(learner, incoming, `replaced by a snapshot at slot ${mark.index}`);
  const fresh: IncomingPaxosSnapshot = { ...createIncomingSnapshot(mark, total), mark };
  learner.incoming = fresh;
  return fresh;
}

function abandon(
  { out }: LearnerState,
  { mark: { index, term, hash } }: IncomingPaxosSnapshot,
  reason: string,
): void {
  out.transitions.push({ kind: 'snapshot', stage: 'abandoned', index, term, hash, reason });
}

function recordReceiving(
  { out }: LearnerState,
  { mark, from: peer, received: bytes, total }: IncomingPaxosSnapshot,
): void {
  const { index, term, hash } = mark;
  out.transitions.push({ kind: 'snapshot', stage: 'receiving', index, term, hash, peer, bytes, total });
}

/**
 * Called when a received snapshot is on disk. The snapshot replaces the log slots that it covers. Once that
 * change to the log is also on disk, the state machine is restored from the snapshot.
 *
 * @returns False if `index` does not belong to the snapshot that is being received.
 */
export function handleSnapshotStored(learner: LearnerState, index: LogIndex): boolean {
  const { incoming } = learner;
  if (incoming?.mark.index !== index || !incoming.keeping) return false;
  learner.incoming = null;
  learner.asked = null;
  const { from, total } = incoming;
  if (index > learner.log.chosenTo) install(learner, incoming);
  answer(learner, from, { lastIndex: index, next: total, installed: true });
  extendChosenPrefix(learner);
  return true;
}

function install(learner: LearnerState, { mark, from: peer, total: bytes }: IncomingPaxosSnapshot): void {
  const { index, term, hash, ballot } = mark;
  learner.proposer.taught(
    ballot,
    `the snapshot from ${peer} covers values from ballot ${formatBallot(ballot)}`,
  );
  learner.snapshot = mark;
  dropSlotsAfter(learner, learner.rules.lastKeptBySnapshot(learner, index));
  installSnapshotMetadata(learner);
  learner.handedOut = index;
  learner.restoring = true;
  learner.out.transitions.push({
    kind: 'snapshot',
    stage: 'installed',
    index,
    term,
    hash,
    peer,
    bytes,
    keepsBehind: true,
  });
  learner.out.machine.push({ kind: 'restore-snapshot', index });
}

export function handleSnapshotRejected(learner: LearnerState, index: LogIndex, reason: string): void {
  const { incoming } = learner;
  if (incoming?.mark.index !== index) return;
  learner.incoming = null;
  abandon(learner, incoming, reason);
  answer(learner, incoming.from, { lastIndex: index, next: 0, installed: false, reason });
}

function answer(learner: LearnerState, to: NodeId, body: InstallSnapshotReplyBody): void {
  const { id: from, promise: term } = learner;
  sendWhenDurable(learner, { type: 'InstallSnapshotReply', from, to, term, body });
}
