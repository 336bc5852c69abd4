/**
 * Writes the persistent state of a Paxos replica and tracks when it becomes durable. `restore.ts` reads it
 * back.
 *
 * - `meta/0`: `{ term, votedFor }`, the promised ballot and its proposer.
 * - `log/<slot>`: `{ ballot, term, kind, data, id? }`. The log may have gaps.
 * - `chosen/0`: the end of the chosen prefix, so that chosen values are not proposed again after a power
 *   loss. It is written only together with log rows.
 * - `snapshot/0`: the metadata of the latest snapshot, with the start of the log in `start`.
 */
import { takePendingRowChanges } from '../effect-buffer.ts';
import { invariant } from '../invariant.ts';
import type { Entry, LogIndex, PersistRequest, PersistRequestId, Term } from '../replica.ts';
import { getBallotProposer } from './ballots.ts';
import type { Slot } from './slots.ts';
import type { LearnerState } from './learner-state.ts';

/** Stores a value in its slot in memory and queues it to be written to disk. */
export function writeSlot(learner: LearnerState, entry: Entry, ballot: Term, chosen: boolean): void {
  const slot: Slot = { entry, ballot, chosen, durable: false };
  learner.log.put(slot);
  learner.written.push(slot);
  const { term, kind, data, id, index } = entry;
  const value = id === undefined ? { ballot, term, kind, data } : { ballot, term, kind, data, id };
  learner.out.puts.push({ space: 'log', key: index, value });
}

/**
 * Records accepted values in the trace, in slot order. The contents of a value are included only when it is
 * proposed for the first time.
 */
export function recordAccepted({ out, id }: LearnerState, entries: readonly Entry[], ballot: Term): void {
  forEachConsecutiveSlotGroup(entries, (run, first, last, term) => {
    const transition = { kind: 'accept', first, last, term, ballot } as const;
    const isOwn = term === ballot && getBallotProposer(ballot) === id;
    out.transitions.push(isOwn ? { ...transition, entries: run.map(contentOf) } : transition);
  });
}

function contentOf({ id, data }: Entry): { readonly id?: string; readonly data: string } {
  return id === undefined ? { data } : { id, data };
}

/**
 * Invokes the callback once for each group of consecutive slots that have the same `term` and, if present,
 * the same `ballot`.
 */
export function forEachConsecutiveSlotGroup<E extends Entry & { readonly ballot?: Term }>(
  entries: readonly E[],
  call: (run: readonly E[], first: LogIndex, last: LogIndex, term: Term) => void,
): void {
  for (let from = 0; from < entries.length;) {
    const { index: first, term, ballot } = entries[from]!;
    let to = from + 1;
    for (let next = entries[to]; next?.index === first + to - from; next = entries[++to])
      if (next.term !== term || next.ballot !== ballot) break;
    call(entries.slice(from, to), first, first + to - from - 1, term);
    from = to;
  }
}

/** Persists the latest snapshot's metadata and deletes the slots up to `to` in the same write. */
export function compactLog(learner: LearnerState, to: LogIndex): void {
  const { start } = learner.log;
  if (to > start.index) {
    learner.log.compactTo(to);
    learner.out.deletes.push({ space: 'log', from: start.index + 1, to });
    learner.out.transitions.push({ kind: 'compact', to, term: learner.log.start.term });
  }
  putSnapshot(learner);
}

/**
 * Replaces the slots covered by a received snapshot with that snapshot, in one write. Later slots are kept.
 */
export function installSnapshotMetadata(learner: LearnerState): void {
  const { snapshot, log, out } = learner;
  invariant(snapshot !== null, 'a snapshot exists when its metadata is installed');
  const { index } = snapshot;
  out.deletes.push({ space: 'log', from: log.start.index + 1, to: index });
  // Drop queued writes to the deleted slots. Deletes are executed before puts, so those writes would recreate
  // the slots.
  out.puts = out.puts.filter(({ space, key }) => space !== 'log' || key > index);
  log.restartAt(snapshot);
  putSnapshot(learner);
}

function putSnapshot({ snapshot, log, out }: LearnerState): void {
  out.puts.push({ space: 'snapshot', key: 0, value: { ...snapshot, start: log.start } });
}

/**
 * Discards the accepted values after slot `kept`. A correct replica always keeps them all, so this has an
 * effect only with a deliberately injected bug.
 */
export function dropSlotsAfter(learner: LearnerState, kept: LogIndex, reason: string): void {
  const { log, out } = learner;
  if (kept >= log.lastIndex) return;
  out.transitions.push({ kind: 'truncate', first: kept + 1, last: log.lastIndex, reason });
  out.deletes.push({ space: 'log', from: kept + 1, to: log.lastIndex });
  log.dropSlotsAfter(kept);
}

/**
 * Returns the disk write that results from handling the current input, or undefined if nothing needs to be
 * written.
 */
export function takePersistRequest(learner: LearnerState): PersistRequest | undefined {
  const { out, promise, promiseChanged, written } = learner;
  if (!promiseChanged && out.deletes.length === 0 && out.puts.length === 0) return undefined;
  if (written.length > 0) out.puts.push({ space: 'chosen', key: 0, value: learner.log.chosenTo });
  const owner = getBallotProposer(promise);
  if (promiseChanged) out.puts.push({ space: 'meta', key: 0, value: { term: promise, votedFor: owner } });
  const ownBallot = promiseChanged && owner === learner.id ? promise : 0;
  learner.lastPersistId += 1;
  learner.pendingPersists.push({ id: learner.lastPersistId, slots: written, ownBallot });
  learner.promiseChanged = false;
  learner.written = [];
  return { id: learner.lastPersistId, ...takePendingRowChanges(out) };
}

/** The state that became durable when a disk write, and all writes before it, completed. */
interface NewlyPersistedState {
  /** The slots that are now durable, excluding any that were overwritten after the write was requested. */
  readonly slots: readonly Slot[];
  /**
   * The latest ballot that this node started as a proposer and that these writes persisted, or 0 if there is
   * none.
   */
  readonly ownBallot: Term;
}

export function markPersisted(learner: LearnerState, id: PersistRequestId): NewlyPersistedState {
  invariant(id <= learner.lastPersistId, 'only requested writes are reported as durable');
  const slots: Slot[] = [];
  let ownBallot = 0;
  let pending = learner.pendingPersists[0];
  while (pending !== undefined && pending.id <= id) {
    ownBallot = Math.max(ownBallot, pending.ownBallot);
    for (const slot of pending.slots) {
      slot.durable = true;
      if (learner.log.at(slot.entry.index) === slot) slots.push(slot);
    }
    learner.pendingPersists.shift();
    pending = learner.pendingPersists[0];
  }
  return { slots, ownBallot };
}
