/**
 * Sends a snapshot to a node that needs compacted slots. It sends one chunk at a time, at the offset that the
 * receiver requests.
 */
import { invariant } from '../invariant.ts';
import type { StateMachineResponse, NodeId } from '../replica.ts';
import {
  answersPendingChunk,
  canFinishTransfer,
  shouldSendChunk,
  requestNextChunk,
  type OutgoingSnapshot,
} from '../snapshot-chunks.ts';
import type { LearnerState } from './learner-state.ts';
import type { InstallSnapshotReply } from './messages.ts';

/**
 * Starts or resumes sending the snapshot to `peer`, which has requested compacted slots. The request may be a
 * retry.
 */
export function sendSnapshot(learner: LearnerState, peer: NodeId): void {
  const { snapshot, sending, now, options } = learner;
  invariant(snapshot !== null, 'a compacted log always has a snapshot');
  let outgoing = sending.get(peer);
  if (outgoing === undefined || !canFinishTransfer(learner, outgoing)) {
    outgoing = { mark: snapshot, offset: 0, busySince: null };
    sending.set(peer, outgoing);
    recordSnapshotStage(learner, peer, outgoing, 'sending');
  } else if (!shouldSendChunk(outgoing, now, options.electionTimeoutMs.min)) return;
  askForChunk(learner, peer, outgoing);
}

function askForChunk({ out, options, now }: LearnerState, peer: NodeId, outgoing: OutgoingSnapshot): void {
  out.machine.push(requestNextChunk(outgoing, peer, options.snapshotChunkBytes, now));
}

export function handleSnapshotChunkRead(
  learner: LearnerState,
  answer: Extract<StateMachineResponse, { kind: 'chunk' | 'chunk-gone' }>,
): void {
  const { sending, id, promise: term } = learner;
  const { peer: to } = answer;
  const outgoing = sending.get(to);
  if (outgoing?.mark.index !== answer.index) return;
  if (!canFinishTransfer(learner, outgoing) || answer.kind === 'chunk-gone') {
    // The log no longer continues from this snapshot, or its image is gone. Abandon the transfer: the peer
    // will ask again if it still needs a snapshot.
    sending.delete(to);
    recordSnapshotStage(
      learner,
      to,
      outgoing,
      'abandoned',
      `the snapshot at slot ${answer.index} no longer exists`,
    );
    return;
  }
  const { offset, data, total } = answer;
  if (offset !== outgoing.offset) return;
  const { index: lastIndex, term: lastTerm, hash, configuration, ballot } = outgoing.mark;
  const body = { lastIndex, lastTerm, hash, configuration, ballot, offset, data, total };
  learner.out.send.push({ type: 'InstallSnapshot', from: id, to, term, body });
}

export function handleInstallSnapshotReply(
  learner: LearnerState,
  { from, body }: InstallSnapshotReply,
): void {
  const { lastIndex, next, installed, reason } = body;
  const outgoing = learner.sending.get(from);
  if (outgoing?.mark.index !== lastIndex) return;
  if (!installed && !answersPendingChunk(outgoing, body)) return;
  if (installed || reason !== undefined) {
    learner.sending.delete(from);
    recordSnapshotStage(learner, from, outgoing, installed ? 'sent' : 'abandoned', reason);
    return;
  }
  outgoing.offset = next;
  askForChunk(learner, from, outgoing);
}

function recordSnapshotStage(
  learner: LearnerState,
  peer: NodeId,
  outgoing: OutgoingSnapshot,
  stage: 'sending' | 'sent' | 'abandoned',
  reason?: string,
): void {
  const { index, term } = outgoing.mark;
  const hash = canFinishTransfer(learner, outgoing) ? outgoing.mark.hash : 0;
  const transition = { kind: 'snapshot', stage, index, term, hash, peer } as const;
  learner.out.transitions.push(reason === undefined ? transition : { ...transition, reason });
}
