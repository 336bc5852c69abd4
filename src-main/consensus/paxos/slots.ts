import { extendChainHash, EMPTY_LOG_HASH } from '../chain-hash.ts';
import { invariant } from '../invariant.ts';
import type { ChainHash, Entry, LogIndex, Term } from '../replica.ts';
import type { AcceptedEntry } from './messages.ts';
import type { LogStart, ReadonlyLog, SameTermEntryRange } from '../status.ts';

/**
 * A value as stored on one node. `entry.term` is the ballot in which the value was first proposed. Together
 * with the slot index, it identifies the value.
 */
export interface Slot {
  readonly entry: Entry;
  /**
   * The ballot in which this node last accepted the value. For a value received through catch-up, it is the
   * ballot in which the sender had accepted it.
   */
  readonly ballot: Term;
  chosen: boolean;
  /** True once the slot is confirmed to be on disk. */
  durable: boolean;
}

/** Converts a slot to the form used in messages. */
export function toAcceptedEntry({ entry, ballot }: Slot): AcceptedEntry {
  return { ...entry, ballot };
}

const EMPTY: LogStart = { index: 0, term: 0, hash: EMPTY_LOG_HASH };

/**
 * The in-memory Paxos log. It is 1-based and may have gaps. Only the chosen prefix (the unbroken run of
 * chosen slots at the start) is applied and has chain hashes. The hashes do not include the ballot in which a
 * value was accepted, so they are the same on all nodes.
 */
export class SlotLog implements ReadonlyLog {
  #start: LogStart = EMPTY;
  #slots: (Slot | undefined)[] = [];
  /** The cumulative log hash at each slot of the chosen prefix, beginning with the slot after `start`. */
  #hashes: ChainHash[] = [];
  #runs: readonly SameTermEntryRange[] | undefined;

  get start(): LogStart {
    return this.#start;
  }

  /** The highest stored slot. */
  get lastIndex(): LogIndex {
    return this.#start.index + this.#slots.length;
  }

  get lastTerm(): Term {
    return this.termAt(this.lastIndex);
  }

  /** Every slot up to this one is known to be chosen. */
  get chosenTo(): LogIndex {
    return this.#start.index + this.#hashes.length;
  }

  at(index: LogIndex): Slot | undefined {
    return this.#slots[index - this.#start.index - 1];
  }

  termAt(index: LogIndex): Term {
    if (index === this.#start.index) return this.#start.term;
    return this.at(index)?.entry.term ?? 0;
  }

  hashAt(index: LogIndex): ChainHash {
    if (index === this.#start.index) return this.#start.hash;
    const hash = this.#hashes[index - this.#start.index - 1];
    invariant(hash !== undefined, 'only the chosen prefix has chain hashes');
    return hash;
  }

  entryAt(index: LogIndex): Entry {
    const slot = this.at(index);
    invariant(slot !== undefined, 'only stored slots are read');
    return slot.entry;
  }

  get runs(): readonly SameTermEntryRange[] {
    this.#runs ??= this.#makeRuns();
    return this.#runs;
  }

  put(slot: Slot): void {
    const { index } = slot.entry;
    invariant(index > this.#start.index, 'a compacted slot is chosen and never written again');
    const place = index - this.#start.index - 1;
    // Fill gaps with undefined, because V8 permanently deoptimizes sparse arrays.
    while (this.#slots.length < place) this.#slots.push(undefined);
    this.#slots[place] = slot;
    this.#runs = undefined;
  }

  /** Extends the chosen prefix over consecutive chosen slots and returns its new end. */
  extendPrefix(): LogIndex {
    for (let slot = this.at(this.chosenTo + 1); slot?.chosen === true; slot = this.at(this.chosenTo + 1))
      this.#hashes.push(extendChainHash(this.hashAt(this.chosenTo), slot.entry));
    return this.chosenTo;
  }

  /** Removes all slots up to `to`, which must be in the chosen prefix and becomes the new start. */
  compactTo(to: LogIndex): void {
    this.restartAt({ index: to, term: this.termAt(to), hash: this.hashAt(to) });
  }

  /**
   * Moves the start of the log forward to a snapshot's last slot. Later slots are kept, because other nodes
   * rely on this acceptor to remember the values that it accepted.
   */
  restartAt({ index, term, hash }: LogStart): void {
    const gone = index - this.#start.index;
    this.#slots = this.#slots.slice(gone);
    this.#hashes = this.#hashes.slice(gone);
    this.#start = { index, term, hash };
    this.#runs = undefined;
  }

  /** Discards the slots after index `kept`. Only a deliberately injected bug needs this. */
  dropSlotsAfter(kept: LogIndex): void {
    this.#slots.length = Math.min(this.#slots.length, kept - this.#start.index);
    this.#runs = undefined;
  }

  #makeRuns(): SameTermEntryRange[] {
    const runs: { first: LogIndex; last: LogIndex; term: Term; ballot: Term }[] = [];
    for (const slot of this.#slots) {
      if (slot === undefined) continue;
      const { entry, ballot } = slot;
      const run = runs[runs.length - 1];
      const continuesRun = run?.last === entry.index - 1 && run.term === entry.term && run.ballot === ballot;
      if (continuesRun) run.last = entry.index;
      else runs.push({ first: entry.index, last: entry.index, term: entry.term, ballot });
    }
    return runs;
  }
}
