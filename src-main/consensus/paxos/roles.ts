/** Promises and the roles that come and go with them. */
import { reasonFields, type Reason } from '../reasons.ts';
import type { NodeId, Role, Term } from '../replica.ts';
import { invariant } from '../invariant.ts';
import { endReads } from './reads.ts';
import { resetElectionTimer, whoLeads, type PaxosState } from './state.ts';

/** The promise rises, on disk before anybody hears of it. Who proposes in a lower ballot is outbid: its own acceptor would refuse it. */
export function raisePromise(paxos: PaxosState, ballot: Term, reason: string): void {
  invariant(ballot > paxos.promise, 'a promise is never taken back');
  leaveOffice(paxos, reason);
  paxos.out.transitions.push({ kind: 'term', from: paxos.promise, to: ballot, reason });
  paxos.promise = ballot;
  paxos.seen = Math.max(paxos.seen, ballot);
  paxos.promiseChanged = true;
  changeLeader(paxos, null);
}

/** `leader` leads a ballot that is not below the promise. */
export function followLeader(paxos: PaxosState, leader: NodeId, ballot: Term, reason: string): void {
  const stood = isProposing(paxos);
  if (ballot > paxos.promise) paxos.rules.raisePromise(paxos, ballot, reason);
  leaveOffice(paxos, reason);
  changeLeader(paxos, leader, ballot);
  paxos.leaderHeardAt = paxos.now;
  resetElectionTimer(paxos, !stood);
}

/** A value that was taught was accepted in `ballot`: a lower one has nothing to propose any more. */
export function heedTaught(paxos: PaxosState, ballot: Term, reason: string): void {
  if (ballot <= paxos.promise) return;
  const stood = isProposing(paxos);
  raisePromise(paxos, ballot, reason);
  if (stood) resetElectionTimer(paxos);
}

/** Somebody has promised a higher ballot: whoever proposes in a lower one draws a new timeout and waits. */
export function outbid(paxos: PaxosState, ballot: Term, reason: string): void {
  paxos.seen = Math.max(paxos.seen, ballot);
  if (isProposing(paxos)) stepDown(paxos, reason);
}

/** A candidate or leader gives up its ballot. */
export function stepDown(paxos: PaxosState, reason: string): void {
  leaveOffice(paxos, reason);
  changeLeader(paxos, null);
  resetElectionTimer(paxos);
}

/** Also says an attempt begun anew: a role transition from candidate to candidate. */
export function changeRole(paxos: PaxosState, to: Role, reason: string | Reason): void {
  const from = paxos.role;
  if (from === to && to !== 'candidate') return;
  paxos.role = to;
  paxos.reports.clear();
  paxos.peers.clear();
  paxos.out.transitions.push({ kind: 'role', from, to, term: paxos.promise, ...reasonFields(reason) });
}

export function changeLeader(paxos: PaxosState, leader: NodeId | null, ballot = paxos.promise): void {
  if (paxos.leader === leader) return;
  paxos.leader = leader;
  paxos.out.transitions.push({ kind: 'leader', term: ballot, leader });
  if (leader !== paxos.id) endReads(paxos);
}

/** Back to being a follower, if it was anything else; the timer is left to whoever asks. */
function leaveOffice(paxos: PaxosState, reason: string): void {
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

/** What this leader proposed and did not see chosen may still be chosen in a later ballot, or never. What waited was proposed to nobody. */
function abandonProposals(paxos: PaxosState, reason: string): void {
  const { log, id, promise } = paxos;
  for (let index = log.chosenTo + 1; index <= log.lastIndex; index++) {
    const slot = log.at(index);
    if (slot?.entry.term !== promise || slot.entry.id === undefined || slot.chosen) continue;
    paxos.out.replies.push({
      kind: 'uncertain',
      id: slot.entry.id,
      reason: `${id} lost the leadership of ballot ${promise}: ${reason}`,
    });
  }
  for (const { id: operation } of paxos.waiting.splice(0))
    paxos.out.replies.push({ kind: 'redirect', id: operation, leader: undefined, reason: whoLeads(paxos) });
  paxos.openBytes = 0;
}
