/**
 * Counts Accepted messages to find out which slots are chosen. Normally only the leader counts them, for its
 * own ballot. If the `learning` option is `everybody`, all nodes count them, for any ballot (Paxos Made
 * Simple §2.3).
 */
import type { LogIndex, NodeId, Term } from '../replica.ts';
import { extendChosenPrefix, requestCatchUp, markSlotChosen } from './learner.ts';
import type { SlotRange } from './messages.ts';
import type { PaxosState } from './state.ts';

/**
 * Records that `node` has durably accepted the slots in `ballot`. Only acceptances from the same ballot form
 * a quorum.
 */
export function recordAcceptance(
  paxos: PaxosState,
  [first, last]: SlotRange,
  ballot: Term,
  node: NodeId,
): void {
  const { log, tallies, configuration, options } = paxos;
  if (!configuration.voters.includes(node)) return;
  // An Accepted can arrive before the matching Accept, so count slots past the end of the log too, but only
  // as far as the leader may propose ahead (`windowSlots`).
  const end = Math.min(last, Math.max(log.lastIndex, log.chosenTo + options.windowSlots));
  for (let index = Math.max(first, log.chosenTo + 1); index <= end; index++) {
    let tally = tallies.get(index);
    if (tally !== undefined && tally.ballot > ballot) continue;
    if (tally === undefined || tally.ballot < ballot) {
      tally = { ballot, by: new Set() };
      tallies.set(index, tally);
    }
    tally.by.add(node);
    markChosenIfQuorum(paxos, index);
  }
}

/**
 * Marks a slot as chosen if a quorum has accepted it in the ballot in which this node accepted its stored
 * value.
 */
export function markChosenIfQuorum(paxos: PaxosState, index: LogIndex): void {
  const tally = paxos.tallies.get(index);
  if (tally === undefined || tally.by.size < paxos.quorums.accept) return;
  const slot = paxos.log.at(index);
  if (slot !== undefined && !slot.chosen && slot.ballot === tally.ballot) markSlotChosen(paxos, slot);
}

/**
 * Handles the leader's announcement that all slots up to `chosenTo` are chosen. This confirms only values
 * accepted in the leader's `ballot`, because a value from another ballot may not be the chosen one.
 */
export function markSlotsChosenByLeader(
  paxos: PaxosState,
  leader: NodeId,
  ballot: Term,
  chosenTo: LogIndex,
): void {
  const { log, rules } = paxos;
  const end = Math.min(chosenTo, log.lastIndex + 1);
  for (let index = log.chosenTo + 1; index <= end; index++) {
    const slot = log.at(index) ?? rules.fillGap(paxos, index);
    if (slot !== undefined && !slot.chosen && rules.isChosenValue(slot, ballot)) markSlotChosen(paxos, slot);
  }
  extendChosenPrefix(paxos);
  if (log.chosenTo < chosenTo) requestCatchUp(paxos, leader);
}

/** Discards the vote counts of slots up to `chosenTo`, which are already chosen. */
export function pruneTallies({ tallies, log }: PaxosState): void {
  for (const slot of tallies.keys()) if (slot <= log.chosenTo) tallies.delete(slot);
}
