/**
 * Multi-Paxos as a pure state machine, based on Lamport, "Paxos Made Simple", 2001 (bare section numbers in
 * this folder refer to that paper). Details that it leaves open follow van Renesse and Altinbuken, "Paxos
 * Made Moderately Complex", 2015, and Chandra et al., "Paxos Made Live", 2007.
 */
import { invariant } from '../invariant.ts';
import type {
  ReplicaEffects,
  ReplicaInput,
  StateMachineResponse,
  Message,
  Milliseconds,
} from '../replica.ts';
import type { ReplicaStatus, InspectableReplica } from '../status.ts';
import { handleAccept, handleHeartbeat, handlePrepare } from './acceptor.ts';
import { countOwnPromise, tryBecomeLeader, handlePromise, handleReject, startBallot } from './candidate.ts';
import { recordAcceptance, pruneTallies } from './count-acceptances.ts';
import {
  collectEffects,
  handleStateMachineResponse,
  onApplied,
  validateIncomingMessage,
  getReplicaStatus,
} from './host-interface.ts';
import { createPaxosState, type PaxosConfig } from './initial-state.ts';
import { handleAccepted, handleHeartbeatReply, onHeartbeatTimeout, onSnapshotInstalled } from './leader.ts';
import { extendChosenPrefix, handleChosenMessage, handleLearnRequest } from './learner.ts';
import type { PaxosMessage } from './messages.ts';
import { handleOperatorCommand } from './operator-commands.ts';
import { markPersisted } from './persistence.ts';
import { handleProposals } from './proposals.ts';
import { handleReadIndex, handleReadIndexReply, holdsLease, handleReads } from './reads.ts';
import { handleInstallSnapshotReply } from './snapshot-sending.ts';
import { handleInstallSnapshot } from './snapshot-receiving.ts';
import type { SlotLog } from './slots.ts';
import { resetElectionTimer, type PaxosState } from './state.ts';

/**
 * Creates a replica. It starts as a follower with its persisted promise and a running election timer.
 *
 * @throws RangeError if an option or the configuration is invalid.
 * @throws Error that names the row if the persisted state is corrupt.
 */
export function createPaxos(config: PaxosConfig): InspectableReplica {
  return new Paxos(createPaxosState(config));
}

/**
 * This is a class because V8 gives each object literal with getters its own hidden class, which slows down
 * every access and delays garbage collection.
 */
class Paxos implements InspectableReplica {
  readonly #paxos: PaxosState;

  constructor(paxos: PaxosState) {
    this.#paxos = paxos;
  }

  get deadline(): Milliseconds | undefined {
    return this.#paxos.deadline;
  }

  get status(): ReplicaStatus {
    const paxos = this.#paxos;
    const { leader, role } = paxos;
    return getReplicaStatus(paxos, { leader, leaseHeld: role === 'leader' && holdsLease(paxos) });
  }

  get log(): SlotLog {
    return this.#paxos.log;
  }

  step(input: ReplicaInput, now: Milliseconds): ReplicaEffects {
    const paxos = this.#paxos;
    invariant(now >= paxos.now, "a node's clock never goes backwards between two steps");
    paxos.now = now;
    dispatch(paxos, input);
    return collectEffects(paxos);
  }
}

function dispatch(paxos: PaxosState, input: ReplicaInput): void {
  switch (input.kind) {
    case 'timeout':
      onTimeout(paxos);
      return;
    case 'receive':
      receive(paxos, input.message);
      return;
    case 'propose':
      handleProposals(paxos, input.proposals);
      return;
    case 'read':
      handleReads(paxos, input.reads);
      return;
    case 'persisted':
      onPersisted(paxos, input.id);
      return;
    case 'applied':
      onApplied(paxos, input.index);
      return;
    case 'machine':
      onMachine(paxos, input.answer);
      return;
    case 'peers':
      return;
    case 'operator':
      handleOperatorCommand(paxos, input.command);
  }
}

/**
 * Handles a timeout input. An input that arrives before the deadline has no effect. That can happen if the
 * timer fired early or the deadline has since moved.
 */
function onTimeout(paxos: PaxosState): void {
  if (paxos.deadline === undefined || paxos.now < paxos.deadline) return;
  if (paxos.role === 'leader') onHeartbeatTimeout(paxos);
  else
    startBallot(paxos, {
      reason: `election timeout after ${Math.round(paxos.electionTimeoutMs)} ms`,
      reasonCode: 'election-timeout',
    });
}

/** Counts the node's own promise and acceptances once they are durable. */
function onPersisted(paxos: PaxosState, id: number): void {
  const { slots, ownBallot } = markPersisted(paxos, id);
  if (ownBallot === paxos.promise) countOwnPromise(paxos);
  if (paxos.role !== 'leader' && paxos.options.learning !== 'everybody') return;
  for (const { entry, ballot, chosen } of slots)
    if (!chosen) recordAcceptance(paxos, [entry.index, entry.index], ballot, paxos.id);
  extendChosenPrefix(paxos);
}

/**
 * Handles a response from the state machine. If a received snapshot has now been stored, a candidate or
 * leader that was waiting for it can continue.
 */
function onMachine(paxos: PaxosState, answer: StateMachineResponse): void {
  if (!handleStateMachineResponse(paxos, answer)) return;
  pruneTallies(paxos);
  if (paxos.role === 'candidate') tryBecomeLeader(paxos);
  if (paxos.role === 'leader') onSnapshotInstalled(paxos);
}

function receive(paxos: PaxosState, unread: Message): void {
  const message = validateIncomingMessage(paxos, unread);
  if (message !== undefined) handle(paxos, message);
}

function handle(paxos: PaxosState, message: PaxosMessage): void {
  switch (message.type) {
    case 'Prepare':
      return handlePrepare(paxos, message);
    case 'Promise':
      return handlePromise(paxos, message);
    case 'Accept':
      return handleAccept(paxos, message);
    case 'Accepted':
      return handleAccepted(paxos, message);
    case 'Reject':
      return handleReject(paxos, message);
    case 'Heartbeat':
      return handleHeartbeat(paxos, message);
    case 'HeartbeatReply':
      return handleHeartbeatReply(paxos, message);
    case 'Learn':
      return handleLearnRequest(paxos, message);
    case 'Chosen':
      handleChosenMessage(paxos, message);
      if (paxos.role !== 'candidate') return;
      resetElectionTimer(paxos, true);
      return tryBecomeLeader(paxos);
    case 'InstallSnapshot':
      // Reset the election timer, so that a candidate does not start a new ballot while it is receiving a
      // snapshot.
      if (handleInstallSnapshot(paxos, message) && paxos.role === 'candidate')
        resetElectionTimer(paxos, true);
      return;
    case 'InstallSnapshotReply':
      return handleInstallSnapshotReply(paxos, message);
    case 'ReadIndex':
      return handleReadIndex(paxos, message);
    case 'ReadIndexReply':
      return handleReadIndexReply(paxos, message);
  }
}
