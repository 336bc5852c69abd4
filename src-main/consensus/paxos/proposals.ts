/** Assigns client commands to slots, up to the window size, or rejects them with a reason. */
import { weightOf } from '../entry-weight.ts';
import type { Entry, LogIndex, Proposal } from '../replica.ts';
import { propose, sendFresh } from './leader.ts';
import { refuse } from './learner-state.ts';
import { redirection, type PaxosState } from './state.ts';

export function takeProposals(paxos: PaxosState, proposals: readonly Proposal[]): void {
  if (proposals.length === 0) return;
  if (paxos.role !== 'leader') {
    const leader = paxos.leader ?? undefined;
    const why = redirection(paxos);
    for (const { id } of proposals) paxos.out.replies.push({ kind: 'redirect', id, leader, ...why });
    sayRefused(paxos, proposals, why.reason);
    return;
  }
  const taken = withinLimit(paxos, proposals);
  if (taken < proposals.length) refuseRest(paxos, proposals.slice(taken));
  for (let at = 0; at < taken; at++) paxos.waiting.push(proposals[at]!);
  proposeWaiting(paxos);
}

/** Proposes queued commands in the next free slots of the window. */
export function proposeWaiting(paxos: PaxosState): void {
  const { log, options, waiting, promise: term } = paxos;
  const free = log.chosenTo + options.windowSlots + 1 - paxos.nextSlot;
  if (free <= 0 || waiting.length === 0) return;
  const entries = waiting
    .splice(0, free)
    .map(({ id, data }, at): Entry => ({ index: paxos.nextSlot + at, term, kind: 'command', data, id }));
  paxos.nextSlot += entries.length;
  propose(paxos, entries);
  sendFresh(paxos);
}

/**
 * Reserves space under `maxUncommittedBytes` and returns how many proposals fit. If nothing is pending, the
 * first proposal always fits.
 */
function withinLimit(paxos: PaxosState, proposals: readonly Proposal[]): number {
  for (let at = 0; at < proposals.length; at++) {
    const weight = weightOf(proposals[at]!);
    if (paxos.openBytes > 0 && paxos.openBytes + weight > paxos.options.maxUncommittedBytes) return at;
    paxos.openBytes += weight;
  }
  return proposals.length;
}

/** Subtracts the entries chosen after slot `from` from the leader's pending size. */
export function noteWeightChosen(paxos: PaxosState, from: LogIndex): void {
  if (paxos.openBytes === 0) return;
  for (let index = from + 1; index <= paxos.log.chosenTo; index++) {
    const { entry } = paxos.log.at(index)!;
    // Entries from earlier ballots were never counted.
    if (entry.term === paxos.promise && entry.kind === 'command') paxos.openBytes -= weightOf(entry);
  }
}

/**
 * Recomputes the leader's pending size. This is needed after a snapshot, which does not list the entries that
 * it covers.
 */
export function weighOpen(paxos: PaxosState): void {
  const { log, promise, waiting } = paxos;
  paxos.openBytes = waiting.reduce((sum, proposal) => sum + weightOf(proposal), 0);
  for (let index = log.chosenTo + 1; index <= log.lastIndex; index++) {
    const entry = log.at(index)?.entry;
    if (entry?.term === promise && entry.kind === 'command') paxos.openBytes += weightOf(entry);
  }
}

function refuseRest(paxos: PaxosState, proposals: readonly Proposal[]): void {
  const reason = `pending commands would exceed the limit of ${paxos.options.maxUncommittedBytes} characters`;
  for (const { id } of proposals) paxos.out.replies.push({ kind: 'refused', id, reason });
  sayRefused(paxos, proposals, reason);
}

function sayRefused(paxos: PaxosState, proposals: readonly Proposal[], reason: string): void {
  refuse(paxos, proposals.length === 1 ? 'proposal' : `${proposals.length} proposals`, paxos.id, reason);
}
