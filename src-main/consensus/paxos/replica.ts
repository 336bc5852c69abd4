/**
 * Multi-Paxos as a pure state machine: Lamport, "Paxos Made Simple", 2001 (plain section numbers in this folder are that paper's), with what it
 * leaves open as in van Renesse and Altinbuken, "Paxos Made Moderately Complex", 2015, and Chandra and others, "Paxos Made Live", 2007.
 */
import { invariant } from '../invariant.ts';
import type { Effects, Input, MachineAnswer, Message, Milliseconds } from '../replica.ts';
import type { ReplicaStatus, WatchedReplica } from '../status.ts';
import { handleAccept, handleHeartbeat, handlePrepare } from './acceptor.ts';
import { countOwnPromise, evaluate, handlePromise, handleReject, stand } from './candidate.ts';
import { countAccepted, forgetCounted } from './counting.ts';
import { effectsOf, heedMachine, noteApplied, readMessage, statusOf } from './hosting.ts';
import { initialPaxos, type PaxosConfig } from './initial-state.ts';
import { handleAccepted, handleHeartbeatReply, heartbeat, noteSkipped } from './leader.ts';
import { extendPrefix, handleChosen, handleLearn } from './learner.ts';
import type { PaxosMessage } from './messages.ts';
import { obeyOperator } from './operator-commands.ts';
import { notePersisted } from './persistence.ts';
import { takeProposals } from './proposals.ts';
import { handleReadIndex, handleReadIndexReply, holdsLease, read } from './reads.ts';
import { handleInstallSnapshotReply } from './snapshot-sending.ts';
import { handleInstallSnapshot } from './snapshot.ts';
import type { SlotLog } from './slots.ts';
import { resetElectionTimer, type PaxosState } from './state.ts';

export type { PaxosConfig } from './initial-state.ts';

/**
 * A replica as it comes up: a follower with the promise that it persisted, its election timer running.
 *
 * @throws RangeError when an option or the configuration makes no sense
 * @throws Error that names the row when what was persisted is damaged
 */
export function createPaxos(config: PaxosConfig): WatchedReplica {
  return new Paxos(initialPaxos(config));
}

/** No object with getters of its own: each of those has its own shape in V8, which makes every use of it slow and keeps it from being collected. */
class Paxos implements WatchedReplica {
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
    return statusOf(paxos, { leader, leaseHeld: role === 'leader' && holdsLease(paxos) });
  }

  get log(): SlotLog {
    return this.#paxos.log;
  }

  step(input: Input, now: Milliseconds): Effects {
    const paxos = this.#paxos;
    invariant(now >= paxos.now, "a node's clock never decreases between two steps");
    paxos.now = now;
    dispatch(paxos, input);
    return effectsOf(paxos);
  }
}

function dispatch(paxos: PaxosState, input: Input): void {
  switch (input.kind) {
    case 'timeout':
      onTimeout(paxos);
      return;
    case 'receive':
      receive(paxos, input.message);
      return;
    case 'propose':
      takeProposals(paxos, input.proposals);
      return;
    case 'read':
      read(paxos, input.reads);
      return;
    case 'persisted':
      onPersisted(paxos, input.id);
      return;
    case 'applied':
      noteApplied(paxos, input.index);
      return;
    case 'machine':
      onMachine(paxos, input.answer);
      return;
    case 'operator':
      obeyOperator(paxos, input.command);
  }
}

/** A timeout fed before the deadline, because the host's timer was early or the deadline has moved, does nothing. */
function onTimeout(paxos: PaxosState): void {
  if (paxos.deadline === undefined || paxos.now < paxos.deadline) return;
  if (paxos.role === 'leader') heartbeat(paxos);
  else
    stand(paxos, {
      reason: `election timeout ${Math.round(paxos.electionTimeoutMs)} ms`,
      reasonCode: 'election-timeout',
    });
}

/** Its own promise and its own acceptances count once they are durable. */
function onPersisted(paxos: PaxosState, id: number): void {
  const { slots, ownBallot } = notePersisted(paxos, id);
  if (ownBallot === paxos.promise) countOwnPromise(paxos);
  if (paxos.role !== 'leader' && paxos.options.learning !== 'everybody') return;
  for (const { entry, ballot, chosen } of slots)
    if (!chosen) countAccepted(paxos, [entry.index, entry.index], ballot, paxos.id);
  extendPrefix(paxos);
}

/** A candidate may have waited for the snapshot, and a leader for the slots that it covers. */
function onMachine(paxos: PaxosState, answer: MachineAnswer): void {
  if (!heedMachine(paxos, answer)) return;
  forgetCounted(paxos);
  if (paxos.role === 'candidate') evaluate(paxos);
  if (paxos.role === 'leader') noteSkipped(paxos);
}

function receive(paxos: PaxosState, unread: Message): void {
  const message = readMessage(paxos, unread);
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
      return handleLearn(paxos, message);
    case 'Chosen':
      handleChosen(paxos, message);
      if (paxos.role !== 'candidate') return;
      resetElectionTimer(paxos, true);
      return evaluate(paxos);
    case 'InstallSnapshot':
      // While it comes, a candidate need not begin anew.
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
