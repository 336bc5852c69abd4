/** Proposes entries in the leader's ballot and sends them in Accept messages, with flow control. */
import { estimateEntrySize } from '../entry-size.ts';
import { invariant } from '../invariant.ts';
import type { Entry, LogIndex } from '../replica.ts';
import { storeAcceptedValues } from './acceptor.ts';
import { listOtherMembers } from './learner-state.ts';
import { toSlotRanges } from './messages.ts';
import type { PaxosState, PeerProgress } from './state.ts';

/**
 * Proposes entries by accepting them locally in the leader's ballot. If `learning` is `everybody`, also
 * reports that acceptance to the other nodes. The Accept messages are sent separately, by {@link
 * sendNewSlots}.
 */
export function proposeEntries(paxos: PaxosState, entries: readonly Entry[]): void {
  if (entries.length === 0) return;
  const { id, promise: ballot, round, options } = paxos;
  const slots = storeAcceptedValues(paxos, entries, ballot);
  invariant(slots.length === entries.length, 'a leader accepts what it proposes');
  if (options.learning !== 'everybody') return;
  const body = { slots: toSlotRanges(slots), round };
  for (const to of listOtherMembers(paxos))
    paxos.rules.sendAccepted(paxos, { type: 'Accepted', from: id, to, term: ballot, body });
}

/** Sends each acceptor the slots that have not been sent to it yet. */
export function sendNewSlots(paxos: PaxosState): void {
  for (const peer of paxos.peers.values()) sendUndecidedSlots(paxos, peer, peer.next);
}

/**
 * Sends a peer the undecided slots from `from` onwards that are neither acknowledged nor in flight, within
 * the flow control limits.
 *
 * @returns True if any message was sent.
 */
export function sendUndecidedSlots(paxos: PaxosState, peer: PeerProgress, from: LogIndex): boolean {
  const { log, options, tallies, promise } = paxos;
  if (!peer.votes) return false;
  let batch: Entry[] = [];
  let weight = 0;
  let sent = false;
  for (let index = Math.max(from, log.chosenTo + 1); index <= log.lastIndex; index++) {
    const slot = log.at(index);
    if (slot === undefined || slot.ballot !== promise || slot.chosen) continue;
    const tally = tallies.get(index);
    const isAnswered = tally?.ballot === promise && tally.by.has(peer.id);
    if (isAnswered || peer.inFlight.some(({ first, last }) => first <= index && index <= last)) continue;
    const more = estimateEntrySize(slot.entry);
    const isFull = batch.length >= options.maxEntriesPerMessage || weight + more > options.maxBytesPerMessage;
    if (isFull && batch.length > 0) {
      sendAccept(paxos, peer, batch, weight);
      sent = true;
      batch = [];
      weight = 0;
    }
    if (batch.length === 0 && isPaused(paxos, peer)) return sent;
    batch.push(slot.entry);
    weight += more;
  }
  if (batch.length === 0) return sent;
  sendAccept(paxos, peer, batch, weight);
  return true;
}

function isPaused({ options }: PaxosState, { inFlight }: PeerProgress): boolean {
  if (inFlight.length >= options.maxInflightMessages) return true;
  return inFlight.reduce((sum, { weight }) => sum + weight, 0) >= options.maxInflightBytes;
}

/**
 * Sends an Accept. The leader need not wait for its own disk write first, because it counts its own
 * acceptance only once that write is durable.
 */
function sendAccept(paxos: PaxosState, peer: PeerProgress, entries: readonly Entry[], weight: number): void {
  const { id, promise: term, log, round, options, now } = paxos;
  const first = entries[0]!.index;
  const last = entries[entries.length - 1]!.index;
  peer.inFlight.push({ first, last, weight, round, at: now });
  peer.next = Math.max(peer.next, last + 1);
  const queue = options.overlapPersistence ? paxos.out.send : paxos.out.sendAfterPersist;
  const body = { entries, chosenTo: log.chosenTo, round };
  queue.push({ type: 'Accept', from: id, to: peer.id, term, body });
}
