/**
 * The leader's side of phase 2 (Paxos Made Simple §3). It proposes one value per slot, with many slots in
 * flight. An Accept that is not acknowledged within a heartbeat interval is sent again.
 */
import { invariant } from '../invariant.ts';
import type { Entry, LogIndex } from '../replica.ts';
import { proposeEntries, sendUndecidedSlots } from './accept-sending.ts';
import { recordAcceptance } from './count-acceptances.ts';
import { extendChosenPrefix, requestCatchUp } from './learner.ts';
import { listOtherMembers } from './learner-state.ts';
import type { AcceptedMessage, HeartbeatReply } from './messages.ts';
import { reduceUncommittedBytes, proposeQueuedCommands, recomputePendingBytes } from './proposals.ts';
import {
  resumeDeferredReads,
  onHeartbeatRoundAcknowledged,
  beginRound,
  sendHeartbeat,
  updateLease,
} from './reads.ts';
import { changeLeader, changeRole, stepDown } from './roles.ts';
import type { PaxosState, PeerProgress } from './state.ts';

/**
 * Makes the candidate the leader of its ballot and proposes the given entries (`open`), one for each slot
 * that is not known to be chosen.
 */
export function becomeLeader(paxos: PaxosState, open: readonly Entry[], reason: string): void {
  invariant(paxos.role === 'candidate', 'only a candidate becomes leader');
  const { id, now, configuration } = paxos;
  changeRole(paxos, 'leader', reason);
  changeLeader(paxos, id);
  const next = paxos.log.chosenTo + 1;
  for (const peer of listOtherMembers(paxos))
    paxos.peers.set(peer, {
      id: peer,
      votes: configuration.voters.includes(peer),
      next,
      inFlight: [],
      heardAt: now,
      answeredRound: 0,
    });
  resetLeaderState(paxos);
  paxos.recoverTo = Math.max(paxos.log.lastIndex, open[open.length - 1]?.index ?? 0);
  paxos.nextSlot = paxos.recoverTo + 1;
  startHeartbeats(paxos);
  beginRound(paxos);
  proposeEntries(paxos, open);
  for (const peer of paxos.peers.values())
    if (!sendUndecidedSlots(paxos, peer, next)) sendHeartbeat(paxos, peer);
  onHeartbeatRoundAcknowledged(paxos);
}

function resetLeaderState(paxos: PaxosState): void {
  paxos.round = 0;
  paxos.roundSentAt.length = 0;
  paxos.confirmedRound = 0;
  paxos.confirmedAt = -Infinity;
  paxos.leaseHeld = false;
  paxos.openBytes = 0;
}

/**
 * Handles the heartbeat timer: contacts every peer, or steps down if `checkQuorum` is on and the quorum is
 * lost.
 */
export function onHeartbeatTimeout(paxos: PaxosState): void {
  armHeartbeat(paxos);
  if (!keepsQuorum(paxos)) return;
  const { options, now, log } = paxos;
  beginRound(paxos);
  for (const peer of paxos.peers.values()) {
    // After a heartbeat interval without a reply, assume that the Accept or its reply was lost.
    peer.inFlight = peer.inFlight.filter(({ at }) => now - at < options.heartbeatMs);
    if (!sendUndecidedSlots(paxos, peer, log.chosenTo + 1)) sendHeartbeat(paxos, peer);
  }
  onHeartbeatRoundAcknowledged(paxos);
  updateLease(paxos, 'no quorum replied in time');
}

/**
 * Steps down if `checkQuorum` is on and no quorum was heard from recently. Returns true if the node is still
 * the leader.
 */
function keepsQuorum(paxos: PaxosState): boolean {
  if (!paxos.options.checkQuorum) return true;
  const { min } = paxos.options.electionTimeoutMs;
  let heard = 1;
  for (const { votes, heardAt } of paxos.peers.values()) if (votes && heardAt > paxos.now - min) heard++;
  if (heard >= paxos.quorums.accept) return true;
  stepDown(paxos, `has not heard from a quorum for ${min} ms`);
  return false;
}

function startHeartbeats(paxos: PaxosState): void {
  armHeartbeat(paxos);
  const { deadline, options } = paxos;
  if (deadline === undefined) return;
  paxos.out.transitions.push({ kind: 'timer', timer: 'heartbeat', deadline, timeoutMs: options.heartbeatMs });
}

function armHeartbeat(paxos: PaxosState): void {
  paxos.deadline = paxos.peers.size === 0 ? undefined : paxos.now + paxos.options.heartbeatMs;
}

/** Counts acceptances for the leader's own ballot, or for any ballot if `learning` is `everybody`. */
export function handleAccepted(
  paxos: PaxosState,
  { from: acceptor, term: ballot, body }: AcceptedMessage,
): void {
  const { slots, round, chosenTo = 0 } = body;
  const isAnswer = paxos.role === 'leader' && ballot === paxos.promise;
  if (!isAnswer && paxos.options.learning !== 'everybody') return;
  const peer = isAnswer ? paxos.peers.get(acceptor) : undefined;
  if (peer !== undefined) {
    const answered = peer.inFlight.findIndex((sent) => sent.round === round);
    if (answered !== -1) peer.inFlight.splice(answered, 1);
    noteHeard(paxos, peer, round);
  }
  for (const range of slots) recordAcceptance(paxos, range, ballot, acceptor);
  extendChosenPrefix(paxos);
  // The acceptor has compacted some proposed slots, so it will never acknowledge them. They are already
  // chosen, so the leader fetches their values through catch-up.
  if (chosenTo > paxos.log.chosenTo) requestCatchUp(paxos, acceptor);
  if (peer !== undefined && paxos.role === 'leader') sendUndecidedSlots(paxos, peer, peer.next);
}

export function handleHeartbeatReply(paxos: PaxosState, { from, term, body }: HeartbeatReply): void {
  const peer = paxos.peers.get(from);
  if (peer !== undefined && term === paxos.promise) noteHeard(paxos, peer, body.round);
}

/** Records that the peer replied to a message from heartbeat round `round`. */
function noteHeard(paxos: PaxosState, peer: PeerProgress, round: number): void {
  peer.heardAt = paxos.now;
  if (round <= peer.answeredRound || round > paxos.round) return;
  peer.answeredRound = round;
  onHeartbeatRoundAcknowledged(paxos);
}

/**
 * Called on the leader when more slots after index `from` are chosen. Resumes waiting reads, and proposes
 * queued commands now that fewer slots are in flight.
 */
export function onChosenPrefixAdvanced(paxos: PaxosState, from: LogIndex): void {
  reduceUncommittedBytes(paxos, from);
  resumeDeferredReads(paxos);
  proposeQueuedCommands(paxos);
}

/**
 * Called on the leader when an installed snapshot has advanced the last chosen slot. Resumes waiting reads
 * and commands, as {@link onChosenPrefixAdvanced} does.
 */
export function onSnapshotInstalled(paxos: PaxosState): void {
  paxos.nextSlot = Math.max(paxos.nextSlot, paxos.log.chosenTo + 1);
  recomputePendingBytes(paxos);
  resumeDeferredReads(paxos);
  proposeQueuedCommands(paxos);
}
