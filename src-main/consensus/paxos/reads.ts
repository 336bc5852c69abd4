/**
 * Linearizable reads that do not use a log slot (Raft dissertation §6.4). The leader must confirm that it
 * still leads, either with a round of heartbeats sent after the read arrives, or with a lease from an earlier
 * round. Replies from an accept quorum are enough, because it overlaps the prepare quorum of any later
 * leader.
 */
import { normalizeReason, type TransitionReason } from '../reasons.ts';
import { computeLeaseDurationMs } from '../log-options.ts';
import type { LogIndex, NodeId, ReadRequest } from '../replica.ts';
import { formatBallot } from './ballots.ts';
import type { ReadIndex, ReadIndexReply } from './messages.ts';
import { recordRejection } from './learner-state.ts';
import {
  getRedirectReason,
  type PaxosState,
  type PeerProgress,
  type PendingReads,
  type ReadBatch,
} from './state.ts';

const FORWARDED_MAX = 1024;
/** A replica picks its first ReadIndex request id at random below this bound. */
const READ_CONTEXTS = 2 ** 48;
/**
 * The maximum number of unconfirmed heartbeat rounds to remember. Older rounds can no longer extend the
 * lease.
 */
const ROUNDS_MAX = 256;

export function handleReads(paxos: PaxosState, reads: readonly ReadRequest[]): void {
  for (const mode of ['read-index', 'lease'] as const) {
    const ids = reads.filter((each) => each.mode === mode).map(({ id }) => id);
    if (ids.length === 0) continue;
    if (mode === 'lease' && paxos.options.reads !== 'lease') refuseLeaseReads(paxos, ids);
    else if (paxos.role === 'leader') processLeaderRead(paxos, { mode, ids });
    else forward(paxos, { mode, ids });
  }
}

/** Handles a read request on the leader. */
function processLeaderRead(paxos: PaxosState, request: ReadBatch): void {
  // Defer the read until the slots inherited from earlier leaders are known to be chosen, because a client
  // may already have been told that a write in one of them succeeded.
  if (paxos.log.chosenTo < paxos.recoverTo) {
    paxos.earlyReads.push(request);
    recordReadRequested(paxos, request, 0);
    return;
  }
  const atIndex = readableAt(paxos);
  const byLease = request.mode === 'lease' && holdsLease(paxos);
  if (byLease || !paxos.rules.readNeedsRound(paxos)) {
    confirm(paxos, { ...request, round: paxos.confirmedRound, atIndex });
    return;
  }
  // Reads that arrive while a round of heartbeats is in flight are batched and confirmed by the next round.
  const isFirst = paxos.pendingReads.length === 0;
  paxos.pendingReads.push({ ...request, round: paxos.round + 1, atIndex });
  recordReadRequested(paxos, request, paxos.round + 1);
  if (isFirst) startHeartbeatRound(paxos);
}

/**
 * Returns the index that a read must wait for. When every node counts acceptances, another node may serve a
 * chosen value before the leader learns of it, so the read waits for all proposed slots.
 */
function readableAt({ log, options }: PaxosState): LogIndex {
  return options.learning === 'everybody' ? log.lastIndex : log.chosenTo;
}

function recordReadRequested(paxos: PaxosState, { mode, ids }: ReadBatch, round: number): void {
  const atIndex = paxos.log.chosenTo;
  paxos.out.transitions.push({ kind: 'reads', stage: 'asked', mode, ids, atIndex, round });
}

function confirm(paxos: PaxosState, { mode, ids, asker, atIndex, round }: PendingReads): void {
  paxos.out.transitions.push({ kind: 'reads', stage: 'confirmed', mode, ids, atIndex, round });
  for (const id of ids) paxos.out.reads.push({ id, atIndex });
  if (asker !== undefined) answer(paxos, asker, { index: atIndex });
}

/**
 * Resumes the reads that a new leader deferred, once all slots that it inherited from earlier leaders (up to
 * `recoverTo`) are chosen.
 */
export function resumeDeferredReads(paxos: PaxosState): void {
  if (paxos.earlyReads.length === 0 || paxos.log.chosenTo < paxos.recoverTo) return;
  for (const request of paxos.earlyReads.splice(0)) processLeaderRead(paxos, request);
}

/**
 * Called when a peer acknowledges a heartbeat round. Confirms reads and renews the lease if a quorum has now
 * done so.
 */
export function onHeartbeatRoundAcknowledged(paxos: PaxosState): void {
  const confirmed = answeredByQuorum(paxos);
  if (confirmed <= paxos.confirmedRound) return;
  paxos.confirmedRound = confirmed;
  const sent = paxos.roundSentAt;
  let passed = 0;
  while (passed < sent.length && sent[passed]!.round <= confirmed) passed++;
  if (passed > 0) paxos.confirmedAt = sent[passed - 1]!.at;
  sent.splice(0, passed);
  updateLease(paxos, `a quorum acknowledged heartbeat round ${confirmed}`);
  const pending = paxos.pendingReads;
  let answered = 0;
  while (answered < pending.length && pending[answered]!.round <= confirmed) answered++;
  for (const reads of pending.splice(0, answered)) confirm(paxos, reads);
  if (pending.length > 0 && pending[0]!.round > paxos.round) startHeartbeatRound(paxos);
}

/**
 * Returns the latest heartbeat round that a phase 2 (accept) quorum has acknowledged. The leader counts as
 * having acknowledged every round.
 */
function answeredByQuorum({ round, peers, quorums }: PaxosState): number {
  const rounds = [round];
  for (const { votes, answeredRound } of peers.values()) if (votes) rounds.push(answeredRound);
  return rounds.sort((left, right) => right - left)[quorums.accept - 1] ?? 0;
}

/** Starts a heartbeat round immediately, to confirm leadership without waiting for the timer. */
function startHeartbeatRound(paxos: PaxosState): void {
  beginRound(paxos);
  for (const peer of paxos.peers.values()) sendHeartbeat(paxos, peer);
  onHeartbeatRoundAcknowledged(paxos);
}

export function beginRound(paxos: PaxosState): void {
  paxos.round += 1;
  recordHeartbeatRoundSent(paxos);
}

export function sendHeartbeat(
  { id, promise: term, log, round, out }: PaxosState,
  { id: to }: PeerProgress,
): void {
  out.send.push({ type: 'Heartbeat', from: id, to, term, body: { chosenTo: log.chosenTo, round } });
}

function recordHeartbeatRoundSent(paxos: PaxosState): void {
  paxos.roundSentAt.push({ round: paxos.round, at: paxos.now });
  if (paxos.roundSentAt.length > ROUNDS_MAX) paxos.roundSentAt.shift();
}

/**
 * True if the leader's lease is still valid. The lease starts when the leader sent the latest heartbeats that
 * a quorum acknowledged, and is shortened to allow for clock drift.
 */
export function holdsLease({ options, now, confirmedAt }: PaxosState): boolean {
  return options.reads === 'lease' && now < confirmedAt + computeLeaseDurationMs(options);
}

/** Records a transition if the lease was gained or lost since the last check. */
export function updateLease(paxos: PaxosState, reason: string): void {
  if (paxos.options.reads !== 'lease') return;
  const held = paxos.role === 'leader' && holdsLease(paxos);
  if (held === paxos.leaseHeld) return;
  paxos.leaseHeld = held;
  const forMs = held ? paxos.confirmedAt + computeLeaseDurationMs(paxos.options) - paxos.now : 0;
  paxos.out.transitions.push({ kind: 'lease', held, forMs, reason });
}

/** Asks the leader for the index that this node must apply before it serves the reads. */
function forward(paxos: PaxosState, request: ReadBatch): void {
  const { leader, id, promise: term } = paxos;
  if (leader === null) {
    refuseReads(paxos, request, getRedirectReason(paxos));
    return;
  }
  const context = nextContext(paxos);
  paxos.forwardedReads.push({ context, ids: request.ids });
  if (paxos.forwardedReads.length > FORWARDED_MAX) {
    const { ids } = paxos.forwardedReads.shift()!;
    const reason = `${leader} has not answered the last ${FORWARDED_MAX} ReadIndex requests`;
    refuseReads(paxos, { mode: 'read-index', ids }, reason);
  }
  recordReadRequested(paxos, request, 0);
  paxos.out.send.push({ type: 'ReadIndex', from: id, to: leader, term, body: { context } });
}

/**
 * Returns the next ReadIndex request id. After each restart the ids begin at a random number, so that a late
 * reply to a request from before the restart cannot match a new request.
 */
function nextContext(paxos: PaxosState): number {
  if (paxos.lastReadContext === 0) paxos.lastReadContext = Math.floor(paxos.random() * READ_CONTEXTS);
  return ++paxos.lastReadContext;
}

export function handleReadIndex(paxos: PaxosState, { from: peer, body: { context } }: ReadIndex): void {
  const asker = { peer, context };
  if (paxos.role === 'leader') processLeaderRead(paxos, { mode: 'read-index', ids: [], asker });
  else
    answer(paxos, asker, {
      index: null,
      reason: `${paxos.id} is not the leader of ballot ${formatBallot(paxos.promise)}`,
    });
}

function answer(
  { id, promise: term, out }: PaxosState,
  { peer, context }: { peer: NodeId; context: number },
  what: { index: LogIndex | null; reason?: string },
): void {
  out.send.push({ type: 'ReadIndexReply', from: id, to: peer, term, body: { context, ...what } });
}

export function handleReadIndexReply(paxos: PaxosState, { from, body }: ReadIndexReply): void {
  const { context, index, reason } = body;
  const at = paxos.forwardedReads.findIndex((each) => each.context === context);
  if (at === -1) return;
  const { ids } = paxos.forwardedReads.splice(at, 1)[0]!;
  const mode = 'read-index';
  if (index === null) {
    refuseReads(paxos, { mode, ids }, reason ?? `${from} rejected the request`);
    return;
  }
  paxos.out.transitions.push({ kind: 'reads', stage: 'confirmed', mode, ids, atIndex: index, round: 0 });
  for (const id of ids) paxos.out.reads.push({ id, atIndex: index });
}

/** Rejects all pending reads after a leader change, because the old leader will not confirm them. */
export function abortPendingReads(paxos: PaxosState): void {
  const ended: ReadBatch[] = [...paxos.pendingReads.splice(0), ...paxos.earlyReads.splice(0)];
  for (const { ids } of paxos.forwardedReads.splice(0)) ended.push({ mode: 'read-index', ids });
  for (const request of ended) refuseReads(paxos, request, getRedirectReason(paxos));
}

function refuseLeaseReads(paxos: PaxosState, ids: ReadBatch['ids']): void {
  const reason = 'lease reads require the options reads: lease and checkQuorum';
  const leader = paxos.leader ?? undefined;
  for (const id of ids) paxos.out.replies.push({ kind: 'unsupported', id, leader, reason });
  recordRejection(paxos, 'lease read', paxos.id, reason);
}

function refuseReads(
  paxos: PaxosState,
  { mode, ids, asker }: ReadBatch,
  why: string | TransitionReason,
): void {
  const fields = normalizeReason(why);
  const { reason } = fields;
  const leader = paxos.leader ?? undefined;
  for (const id of ids) paxos.out.replies.push({ kind: 'redirect', id, leader, ...fields });
  if (asker !== undefined) answer(paxos, asker, { index: null, reason });
  recordRejection(paxos, mode === 'lease' ? 'lease read' : 'ReadIndex read', asker?.peer ?? paxos.id, reason);
}
