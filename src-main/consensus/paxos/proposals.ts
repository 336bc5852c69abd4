/**
 * Assigns client commands to log slots, keeping at most `windowSlots` slots in flight, or rejects the
 * commands with a reason.
 */
import { estimateEntrySize } from '../entry-size.ts';
import type { Entry, LogIndex, Proposal } from '../replica.ts';
import { proposeEntries, sendNewSlots } from './accept-sending.ts';
import { recordRejection } from './learner-state.ts';
import { getRedirectReason, type PaxosState } from './state.ts';

export function handleProposals(paxos: PaxosState, proposals: readonly Proposal[]): void {
  if (proposals.length === 0) return;
  if (paxos.role !== 'leader') {
    const leader = paxos.leader ?? undefined;
    const why = getRedirectReason(paxos);
    for (const { id } of proposals) paxos.out.replies.push({ kind: 'redirect', id, leader, ...why });
    recordRejectedProposals(paxos, proposals, why.reason);
    return;
  }
  const taken = withinLimit(paxos, proposals);
  if (taken < proposals.length) refuseRest(paxos, proposals.slice(taken));
  for (let at = 0; at < taken; at++) paxos.waiting.push(proposals[at]!);
  proposeQueuedCommands(paxos);
}

/** Proposes as many queued commands as the limit on slots in flight (`windowSlots`) allows. */
export function proposeQueuedCommands(paxos: PaxosState): void {
  const { log, options, waiting, promise: term } = paxos;
  const free = log.chosenTo + options.windowSlots + 1 - paxos.nextSlot;
  if (free <= 0 || waiting.length === 0) return;
  const entries = waiting
    .splice(0, free)
    .map(({ id, data }, at): Entry => ({ index: paxos.nextSlot + at, term, kind: 'command', data, id }));
  paxos.nextSlot += entries.length;
  proposeEntries(paxos, entries);
  sendNewSlots(paxos);
}

/**
 * Returns how many of the proposals fit within `maxUncommittedBytes`, and adds their size to the leader's
 * count of uncommitted bytes. If nothing is pending, the first proposal always fits.
 */
function withinLimit(paxos: PaxosState, proposals: readonly Proposal[]): number {
  for (let at = 0; at < proposals.length; at++) {
    const weight = estimateEntrySize(proposals[at]!);
    if (paxos.openBytes > 0 && paxos.openBytes + weight > paxos.options.maxUncommittedBytes) return at;
    paxos.openBytes += weight;
  }
  return proposals.length;
}

/** Subtracts the entries chosen after slot `from` from the leader's count of uncommitted bytes. */
export function reduceUncommittedBytes(paxos: PaxosState, from: LogIndex): void {
  if (paxos.openBytes === 0) return;
  for (let index = from + 1; index <= paxos.log.chosenTo; index++) {
    const { entry } = paxos.log.at(index)!;
    // Subtract only this leader's own commands, because entries from earlier ballots were never added to the
    // count.
    if (entry.term === paxos.promise && entry.kind === 'command') paxos.openBytes -= estimateEntrySize(entry);
  }
}

/**
 * Recomputes the leader's count of uncommitted bytes after a snapshot is installed. A snapshot does not list
 * the entries that it covers, so their sizes cannot simply be subtracted.
 */
export function recomputePendingBytes(paxos: PaxosState): void {
  const { log, promise, waiting } = paxos;
  paxos.openBytes = waiting.reduce((sum, proposal) => sum + estimateEntrySize(proposal), 0);
  for (let index = log.chosenTo + 1; index <= log.lastIndex; index++) {
    const entry = log.at(index)?.entry;
    if (entry?.term === promise && entry.kind === 'command') paxos.openBytes += estimateEntrySize(entry);
  }
}

function refuseRest(paxos: PaxosState, proposals: readonly Proposal[]): void {
  const reason = `pending commands would exceed the limit of ${paxos.options.maxUncommittedBytes} characters`;
  for (const { id } of proposals) paxos.out.replies.push({ kind: 'refused', id, reason });
  recordRejectedProposals(paxos, proposals, reason);
}

function recordRejectedProposals(paxos: PaxosState, proposals: readonly Proposal[], reason: string): void {
  recordRejection(
    paxos,
    proposals.length === 1 ? 'proposal' : `${proposals.length} proposals`,
    paxos.id,
    reason,
  );
}
