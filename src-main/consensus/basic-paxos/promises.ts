/**
 * Stores the promise and the accepted value of each slot. A promise is stored on disk as `{ ballot }` in the
 * `promise` table, keyed by slot. `paxos/persistence.ts` describes the remaining tables.
 */
import { getBallotProposer } from '../paxos/ballots.ts';
import { recordAccepted, writeSlot } from '../paxos/persistence.ts';
import type { Entry, LogIndex, StorageRow, Term } from '../replica.ts';
import type { BasicPaxosState } from './state.ts';

/** Returns the ballot promised for a slot, or 0 if there is none. */
export function getPromisedBallot({ promises }: BasicPaxosState, slot: LogIndex): Term {
  return promises.get(slot) ?? 0;
}

/** Records a promise in memory and queues it to be written to disk. */
export function recordPromise(basic: BasicPaxosState, slot: LogIndex, ballot: Term): void {
  basic.promises.set(slot, ballot);
  basic.out.puts.push({ space: 'promise', key: slot, value: { ballot } });
  trackHighestBallot(basic, ballot);
}

/** Raises a promise to a ballot whose Prepare the node has not received. */
export function promiseWithoutPrepare(
  basic: BasicPaxosState,
  slot: LogIndex,
  ballot: Term,
  reason: string,
): void {
  const candidate = getBallotProposer(ballot)!;
  basic.out.transitions.push({
    kind: 'vote',
    term: ballot,
    candidate,
    reason,
    reasonCode: 'no-prepare',
    slot,
  });
  recordPromise(basic, slot, ballot);
}

/**
 * Raises the promise of each slot that was learned beyond a gap, in the same disk write. The acceptor still votes in
 * such a slot, so a lower ballot could otherwise replace the chosen value.
 */
export function promiseLearnedBallots(basic: BasicPaxosState, entries: readonly Entry[]): void {
  for (const { index } of entries) {
    const ballot = index > basic.log.chosenTo ? (basic.log.at(index)?.ballot ?? 0) : 0;
    const reason = 'it learned a value that was chosen in this ballot';
    if (ballot > getPromisedBallot(basic, index)) promiseWithoutPrepare(basic, index, ballot, reason);
  }
}

/**
 * Tracks the highest ballot of any slot. It is persisted, so that a restarted proposer never reuses a ballot.
 */
export function trackHighestBallot(basic: BasicPaxosState, ballot: Term): void {
  if (ballot <= basic.promise) return;
  basic.promise = ballot;
  basic.promiseChanged = true;
}

/** Stores an accepted value, unless it was already accepted in this ballot. */
export function storeAcceptedValue(basic: BasicPaxosState, entry: Entry, ballot: Term): void {
  const known = basic.log.at(entry.index);
  if (known?.ballot === ballot) return;
  writeSlot(basic, entry, ballot, known?.chosen ?? false);
  recordAccepted(basic, [entry], ballot);
}

/**
 * Deletes the promises for the slots at the start of the log that are already chosen, because those slots
 * need no more votes. The deletion is atomic with the write that records the last chosen slot.
 */
export function deletePromisesOfChosenSlots(basic: BasicPaxosState): void {
  const { written, promises, log, forgottenTo, out } = basic;
  const { chosenTo } = log;
  if (written.length === 0 || chosenTo <= forgottenTo) return;
  for (const slot of promises.keys()) if (slot <= chosenTo) promises.delete(slot);
  out.deletes.push({ space: 'promise', from: forgottenTo + 1, to: chosenTo });
  basic.forgottenTo = chosenTo;
}

/**
 * Splits a disk's rows into promises and other rows.
 *
 * @throws Error that names the row if a promise is malformed.
 */
export function restorePromises(rows: readonly StorageRow[]): {
  promises: Map<LogIndex, Term>;
  others: StorageRow[];
} {
  const promises = new Map<LogIndex, Term>();
  const others: StorageRow[] = [];
  for (const row of rows) {
    if (row.space !== 'promise') {
      others.push(row);
      continue;
    }
    const { ballot } = (row.value ?? {}) as { readonly ballot?: unknown };
    if (typeof ballot !== 'number' || !Number.isSafeInteger(ballot) || ballot <= 0)
      throw new Error(`Row promise/${row.key} is malformed: it needs a ballot`);
    promises.set(row.key, ballot);
  }
  return { promises, others };
}
