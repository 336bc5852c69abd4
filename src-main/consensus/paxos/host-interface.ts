/**
 * Input and output handling that both Paxos variants share: validating messages, returning chosen entries to
 * apply, and reporting status.
 */
import { takeEffects } from '../effect-buffer.ts';
import { invariant } from '../invariant.ts';
import type { ReplicaEffects, Entry, LogIndex, StateMachineResponse, Message } from '../replica.ts';
import type { ReplicaStatus } from '../status.ts';
import { getBallotProposer } from './ballots.ts';
import { recordRejection, type LearnerState } from './learner-state.ts';
import { parsePaxosMessage, type PaxosMessage } from './messages.ts';
import { takePersistRequest } from './persistence.ts';
import { handleSnapshotChunkRead } from './snapshot-sending.ts';
import {
  abandonObsoleteTransfers,
  handleSnapshotRejected,
  handleSnapshotStored,
} from './snapshot-receiving.ts';
import { handleSnapshotSaved, snapshotIfDue } from './snapshot.ts';

/**
 * Validates an incoming message. Returns undefined and records a rejection if it is not a valid Paxos
 * message.
 */
export function validateIncomingMessage(learner: LearnerState, unread: Message): PaxosMessage | undefined {
  const { from, to, type } = unread;
  if (to !== learner.id || from === learner.id) {
    recordRejection(learner, type, from, `the message is not addressed to ${learner.id} by another node`);
    return undefined;
  }
  const message = parsePaxosMessage(unread);
  if (typeof message === 'string') {
    recordRejection(learner, type, from, message);
    return undefined;
  }
  learner.seen = Math.max(learner.seen, message.term);
  return message;
}

export function onApplied(learner: LearnerState, index: LogIndex): void {
  invariant(index <= learner.handedOut, 'the host applies only entries that the replica returned');
  learner.applied = Math.max(learner.applied, index);
  snapshotIfDue(learner);
}

/**
 * Handles a response from the state machine. Returns true if a received snapshot was stored, whether it was
 * then installed or no longer needed.
 */
export function handleStateMachineResponse(learner: LearnerState, answer: StateMachineResponse): boolean {
  switch (answer.kind) {
    case 'snapshot-saved':
      handleSnapshotSaved(learner, answer);
      return false;
    case 'chunk':
    case 'chunk-gone':
      handleSnapshotChunkRead(learner, answer);
      return false;
    case 'snapshot-kept':
      return handleSnapshotStored(learner, answer.index);
    case 'snapshot-refused':
      handleSnapshotRejected(learner, answer.index, answer.reason);
      return false;
    case 'snapshot-restored':
      learner.applied = Math.max(learner.applied, answer.index);
      // A later snapshot may have been installed in the meantime.
      learner.restoring = answer.index < learner.handedOut;
      return false;
  }
}

/** Collects the effects of the current step. */
export function collectEffects(learner: LearnerState): ReplicaEffects {
  abandonObsoleteTransfers(learner);
  const apply = takeChosen(learner);
  const applyHash = apply.length === 0 ? 0 : learner.log.hashAt(learner.handedOut);
  return takeEffects(learner.out, takePersistRequest(learner), apply, applyHash);
}

/**
 * Returns the chosen entries that are ready to apply. An entry waits until it is on the local disk, so that
 * the state machine is never ahead of the log after a restart. It also waits for any pending snapshot
 * restore.
 */
function takeChosen(learner: LearnerState): Entry[] {
  const { log, restoring } = learner;
  const entries: Entry[] = [];
  if (restoring) return entries;
  const { chosenTo } = log;
  for (let index: LogIndex = learner.handedOut + 1; index <= chosenTo; index++) {
    const slot = log.at(index);
    if (slot?.durable !== true) break;
    entries.push(slot.entry);
    learner.handedOut = index;
  }
  return entries;
}

export function getReplicaStatus(
  { id, role, promise, applied, log, snapshot, configuration }: LearnerState,
  { leader, leaseHeld }: Pick<ReplicaStatus, 'leader' | 'leaseHeld'>,
): ReplicaStatus {
  let durableIndex = log.chosenTo;
  while (log.at(durableIndex + 1)?.durable === true) durableIndex++;
  return {
    id,
    role,
    term: promise,
    votedFor: getBallotProposer(promise),
    leader,
    commitIndex: log.chosenTo,
    appliedIndex: applied,
    durableIndex,
    lastIndex: log.lastIndex,
    lastHash: log.hashAt(log.chosenTo),
    runs: log.runs,
    snapshot,
    configuration: { index: 0, configuration },
    leaseHeld,
    transferTo: null,
  };
}
