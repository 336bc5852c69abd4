/**
 * Receives and installs a snapshot during catch-up, if the sender has compacted the slots that this node needs.
 * Any peer can send one, so each sender has a transfer of its own, and no transfer cancels or blocks another.
 */
import type { LogIndex, NodeId } from '../replica.ts';
import {
  appendChunk,
  createIncomingSnapshot,
  describeAbandonedSnapshot,
  describeInstalledSnapshot,
  describeReceivedChunk,
  isSameSnapshot,
} from '../snapshot-chunks.ts';
import { formatBallot } from './ballots.ts';
import { extendChosenPrefix } from './learner.ts';
import { sendWhenDurable, type IncomingPaxosSnapshot, type LearnerState } from './learner-state.ts';
import type { InstallSnapshot, InstallSnapshotReplyBody } from './messages.ts';
import { dropSlotsAfter, installSnapshotMetadata } from './persistence.ts';

/** Handles a snapshot chunk. Returns true if the transfer is in progress. */
export function handleInstallSnapshot(learner: LearnerState, message: InstallSnapshot): boolean {
  const { from, body } = message;
  const { lastIndex, offset, data, total } = body;
  const { chosenTo } = learner.log;
  if (lastIndex <= chosenTo) {
    answer(learner, from, { lastIndex, offset, next: total, installed: true });
    return false;
  }
  const incoming = startOrResumeTransfer(learner, message);
  incoming.from = from;
  incoming.offset = offset;
  if (incoming.keeping) return false;
  // Treat the snapshot transfer as a pending catch-up request, so that this node does not also request the
  // same slots from another peer.
  learner.asked = { of: from, at: learner.now, from: chosenTo + 1 };
  if (appendChunk(incoming, offset, data)) learner.out.transitions.push(describeReceivedChunk(incoming));
  if (incoming.received < total) {
    answer(learner, from, { lastIndex, offset, next: incoming.received, installed: false });
    return true;
  }
  incoming.keeping = true;
  learner.out.machine.push({ kind: 'keep-snapshot', index: lastIndex, parts: incoming.parts });
  return true;
}

function startOrResumeTransfer(
  learner: LearnerState,
  { from, body }: InstallSnapshot,
): IncomingPaxosSnapshot {
  const { lastIndex: index, lastTerm: term, hash, configuration, ballot, total } = body;
  const mark = { index, term, hash, configuration, ballot };
  const known = learner.incoming.find((incoming) => isSameSnapshot(incoming, mark, total));
  if (known !== undefined) return known;
  for (const earlier of learner.incoming)
    if (earlier.from === from && !earlier.keeping)
      abandon(learner, earlier, `replaced by a snapshot at slot ${index}`);
  const fresh = createIncomingSnapshot(mark, total);
  learner.incoming.push(fresh);
  return fresh;
}

/** Discards the partly received snapshots that the chosen prefix of the log has overtaken. */
export function abandonObsoleteTransfers(learner: LearnerState): void {
  for (const incoming of learner.incoming)
    if (incoming.mark.index <= learner.log.chosenTo && !incoming.keeping)
      abandon(learner, incoming, 'the node has caught up without it');
}

function abandon(learner: LearnerState, incoming: IncomingPaxosSnapshot, reason: string): void {
  forget(learner, incoming);
  learner.out.transitions.push(describeAbandonedSnapshot(incoming, reason));
}

function forget(learner: LearnerState, incoming: IncomingPaxosSnapshot): void {
  learner.incoming = learner.incoming.filter((other) => other !== incoming);
}

function findCompleteTransfer(
  { incoming }: LearnerState,
  index: LogIndex,
): IncomingPaxosSnapshot | undefined {
  return incoming.find(({ mark, keeping }) => keeping && mark.index === index);
}

/**
 * Called when a received snapshot is on disk. The snapshot replaces the log slots that it covers. Once that
 * change to the log is also on disk, the state machine is restored from the snapshot.
 *
 * @returns False if `index` does not belong to a snapshot that is being received.
 */
export function handleSnapshotStored(learner: LearnerState, index: LogIndex): boolean {
  const incoming = findCompleteTransfer(learner, index);
  if (incoming === undefined) return false;
  forget(learner, incoming);
  const { from, offset, total } = incoming;
  if (index > learner.log.chosenTo) install(learner, incoming);
  answer(learner, from, { lastIndex: index, offset, next: total, installed: true });
  extendChosenPrefix(learner);
  return true;
}

function install(learner: LearnerState, incoming: IncomingPaxosSnapshot): void {
  const { mark, from: peer } = incoming;
  const { index, ballot } = mark;
  learner.proposer.taught(
    ballot,
    `the snapshot from ${peer} covers values from ballot ${formatBallot(ballot)}`,
  );
  learner.snapshot = mark;
  dropSlotsAfter(
    learner,
    learner.rules.lastKeptBySnapshot(learner, index),
    `it installed a snapshot at slot ${index}`,
  );
  installSnapshotMetadata(learner);
  learner.handedOut = index;
  learner.restoring = true;
  learner.out.transitions.push({ ...describeInstalledSnapshot(incoming), keepsBehind: true });
  learner.out.machine.push({ kind: 'restore-snapshot', index });
}

export function handleSnapshotRejected(learner: LearnerState, index: LogIndex, reason: string): void {
  const incoming = findCompleteTransfer(learner, index);
  if (incoming === undefined) return;
  abandon(learner, incoming, reason);
  const { from, offset } = incoming;
  answer(learner, from, { lastIndex: index, offset, next: 0, installed: false, reason });
}

function answer(learner: LearnerState, to: NodeId, body: InstallSnapshotReplyBody): void {
  const { id: from, promise: term } = learner;
  sendWhenDurable(learner, { type: 'InstallSnapshotReply', from, to, term, body });
}
