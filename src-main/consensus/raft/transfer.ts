/** Leadership transfer to a specific voter (dissertation §3.10). */
import { isVoter } from '../members.ts';
import type { NodeId } from '../replica.ts';
import { hasHeardFromLeaderRecently, startElection } from './election.ts';
import type { TimeoutNow } from './messages.ts';
import { updateLease } from './reads.ts';
import { sendPendingEntries } from './replication.ts';
import {
  getActiveConfiguration,
  mayVote,
  recordRejection,
  describeKnownLeader,
  type RaftState,
} from './state.ts';

/**
 * Brings the target's log up to date and then sends it TimeoutNow. The leader rejects proposals during the
 * transfer.
 */
export function transferLeadership(raft: RaftState, to: NodeId): void {
  const refusal = checkTransferAllowed(raft, to);
  if (refusal !== undefined) {
    recordRejection(raft, 'transfer-leadership', raft.id, refusal);
    return;
  }
  if (raft.transfer !== null) endLeadershipTransfer(raft, `transferring leadership to ${to} instead`);
  raft.transfer = { to, startedAt: raft.now, sent: false };
  raft.leaseForfeited = true;
  raft.out.transitions.push({ kind: 'transfer', stage: 'started', to, reason: 'an operator requested it' });
  updateLease(raft, `transferring leadership to ${to}`);
  sendTimeoutNowIfCaughtUp(raft);
  const progress = raft.progress.get(to);
  if (raft.transfer !== null && !raft.transfer.sent && progress !== undefined)
    sendPendingEntries(raft, progress);
}

function checkTransferAllowed(raft: RaftState, to: NodeId): string | undefined {
  if (raft.role !== 'leader') return describeKnownLeader(raft);
  if (to === raft.id) return `${to} is already the leader`;
  if (!isVoter(getActiveConfiguration(raft), to)) return `${to} is not a voter`;
  if (raft.transfer?.to === to) return `leadership is already being transferred to ${to}`;
  return undefined;
}

/** Sends TimeoutNow once the target has the whole log. */
export function sendTimeoutNowIfCaughtUp(raft: RaftState): void {
  const { transfer } = raft;
  if (transfer === null || transfer.sent) return;
  const { to } = transfer;
  if (raft.progress.get(to)?.match !== raft.log.lastIndex) return;
  transfer.sent = true;
  const reason = `${to} has caught up to entry ${raft.log.lastIndex}`;
  raft.out.transitions.push({ kind: 'transfer', stage: 'timeout-now', to, reason });
  raft.out.send.push({ type: 'TimeoutNow', from: raft.id, to, term: raft.term, body: {} });
}

/**
 * Aborts a transfer after the minimum election timeout, by which time the target should have won
 * (dissertation §3.10).
 */
export function abortTransferIfTimedOut(raft: RaftState): void {
  const { transfer } = raft;
  if (transfer === null) return;
  const { min } = raft.options.electionTimeoutMs;
  if (raft.now - transfer.startedAt >= min)
    endLeadershipTransfer(raft, `${transfer.to} did not take over within ${min} ms`);
  else if (!isVoter(getActiveConfiguration(raft), transfer.to))
    endLeadershipTransfer(raft, `${transfer.to} is no longer a voter`);
}

export function endLeadershipTransfer(raft: RaftState, reason: string): void {
  const { transfer } = raft;
  if (transfer === null) return;
  raft.transfer = null;
  raft.out.transitions.push({ kind: 'transfer', stage: 'ended', to: transfer.to, reason });
}

export function handleTimeoutNow(raft: RaftState, message: TimeoutNow): void {
  if (raft.role === 'leader') return;
  if (!mayVote(raft)) {
    recordRejection(raft, message.type, message.from, `${raft.id} is not a voter`);
    return;
  }
  startElection(raft, `leadership transfer from ${message.from}`, true);
}

/**
 * Returns the reason why an operator command must not make this replica start an election or forget its
 * leader, or undefined if it may. The leader's lease may rely on this replica's support (Raft dissertation
 * §6.4.1).
 */
export function getLeaseRefusalReason(raft: RaftState): string | undefined {
  if (raft.options.reads !== 'lease' || !hasHeardFromLeaderRecently(raft)) return undefined;
  const agoMs = Math.round(raft.now - raft.leaderHeardAt);
  return `the leader's lease may depend on ${raft.id}, which heard from it ${agoMs} ms ago; wait ${raft.options.electionTimeoutMs.min} ms or transfer leadership instead`;
}
