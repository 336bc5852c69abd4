/** Role changes in Multi-Paxos, most of which happen when a node promises a higher ballot. */
import { normalizeReason, type TransitionReason } from '../reasons.ts';
import type { NodeId, Role, Term } from '../replica.ts';
import { invariant } from '../invariant.ts';
import { formatBallot } from './ballots.ts';
import { abortPendingReads } from './reads.ts';
import { resetElectionTimer, describeKnownLeader, type PaxosState } from './state.ts';

/**
 * Raises the promise, which is persisted before any reply is sent. A candidate or leader with a lower ballot
 * steps down, because its own acceptor would now reject it.
 */
export function raisePromise(paxos: PaxosState, ballot: Term, reason: string): void {
  invariant(ballot > paxos.promise, 'a promise never decreases');
  revertToFollower(paxos, reason);
  paxos.out.transitions.push({ kind: 'term', from: paxos.promise, to: ballot, reason });
  paxos.promise = ballot;
  paxos.seen = Math.max(paxos.seen, ballot);
  paxos.promiseChanged = true;
  changeLeader(paxos, null);
}

/** Follows `leader`, whose ballot must not be lower than the promise. */
export function followLeader(paxos: PaxosState, leader: NodeId, ballot: Term, reason: string): void {
  const wasProposing = isProposing(paxos);
  if (ballot > paxos.promise) paxos.rules.raisePromise(paxos, ballot, reason);
  revertToFollower(paxos, reason);
  changeLeader(paxos, leader, ballot);
  paxos.leaderHeardAt = paxos.now;
  resetElectionTimer(paxos, !wasProposing);
}

/**
 * Raises the promise to the ballot of a chosen value that arrived through catch-up. A quorum has already
 * moved on to that ballot, so a lower one can no longer succeed.
 */
export function raisePromiseToChosenBallot(paxos: PaxosState, ballot: Term, reason: string): void {
  if (ballot <= paxos.promise) return;
  const wasProposing = isProposing(paxos);
  raisePromise(paxos, ballot, reason);
  if (wasProposing) resetElectionTimer(paxos);
}

/**
 * Handles a rejection that reports a higher ballot. A candidate or leader steps down and waits for a new
 * election timeout.
 */
export function handlePreemption(paxos: PaxosState, ballot: Term, reason: string): void {
  paxos.seen = Math.max(paxos.seen, ballot);
  if (isProposing(paxos)) stepDown(paxos, reason);
}

/** Makes a candidate or leader abandon its ballot. */
export function stepDown(paxos: PaxosState, reason: string): void {
  revertToFollower(paxos, reason);
  changeLeader(paxos, null);
  resetElectionTimer(paxos);
}

/**
 * Changes the role and records the transition. A candidate that starts another ballot is recorded as
 * candidate to candidate.
 */
export function changeRole(paxos: PaxosState, to: Role, reason: string | TransitionReason): void {
  const from = paxos.role;
  if (from === to && to !== 'candidate') return;
  paxos.role = to;
  paxos.reports.clear();
  paxos.peers.clear();
  paxos.out.transitions.push({ kind: 'role', from, to, term: paxos.promise, ...normalizeReason(reason) });
}

export function changeLeader(paxos: PaxosState, leader: NodeId | null, ballot = paxos.promise): void {
  if (paxos.leader === leader) return;
  paxos.leader = leader;
  paxos.out.transitions.push({ kind: 'leader', term: ballot, leader });
  if (leader !== paxos.id) abortPendingReads(paxos);
}

/** Turns a candidate or leader back into a follower. The caller is responsible for the timer. */
function revertToFollower(paxos: PaxosState, reason: string): void {
  if (!isProposing(paxos)) return;
  if (paxos.role === 'leader') abandonProposals(paxos, reason);
  if (paxos.leaseHeld) {
    paxos.leaseHeld = false;
    paxos.out.transitions.push({ kind: 'lease', held: false, forMs: 0, reason });
  }
  changeRole(paxos, 'follower', reason);
}

function isProposing({ role }: PaxosState): boolean {
  return role === 'candidate' || role === 'leader';
}

/**
 * Replies to all waiting clients when a leader steps down. A command that was proposed but is not known to be
 * chosen gets an unknown outcome. A command that was still queued is redirected.
 */
function abandonProposals(paxos: PaxosState, reason: string): void {
  const { log, id, promise } = paxos;
  for (let index = log.chosenTo + 1; index <= log.lastIndex; index++) {
    const slot = log.at(index);
    if (slot?.entry.term !== promise || slot.entry.id === undefined || slot.chosen) continue;
    paxos.out.replies.push({
      kind: 'uncertain',
      id: slot.entry.id,
      reason: `${id} is no longer the leader of ballot ${formatBallot(promise)}: ${reason}`,
    });
  }
  for (const { id: operation } of paxos.waiting.splice(0))
    paxos.out.replies.push({
      kind: 'redirect',
      id: operation,
      leader: undefined,
      reason: describeKnownLeader(paxos),
    });
  paxos.openBytes = 0;
}
