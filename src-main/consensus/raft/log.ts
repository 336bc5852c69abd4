import type { ChainHash, Entry, LogIndex, Term } from '../replica.ts';
import { InvariantViolationError, invariant } from '../invariant.ts';
import { extendChainHash, EMPTY_LOG_HASH } from '../chain-hash.ts';
import type { LogStart, ReadonlyLog, SameTermEntryRange } from '../status.ts';

const EMPTY: LogStart = { index: 0, term: 0, hash: EMPTY_LOG_HASH };

/**
 * The in-memory Raft log, 1-based as in Figure 2. It also tracks the chain hash at each entry and the runs of
 * entries with the same term.
 */
export class RaftLog implements ReadonlyLog {
  #start: LogStart = EMPTY;
  #entries: Entry[] = [];
  #hashes: ChainHash[] = [];
  #runs: { first: LogIndex; last: LogIndex; term: Term }[] = [];

  get start(): LogStart {
    return this.#start;
  }

  get lastIndex(): LogIndex {
    return this.#start.index + this.#entries.length;
  }

  get lastTerm(): Term {
    const run = this.#runs[this.#runs.length - 1];
    return run === undefined ? this.#start.term : run.term;
  }

  get runs(): readonly SameTermEntryRange[] {
    return this.#runs;
  }

  /** True if the term at `index` is known. */
  knows(index: LogIndex): boolean {
    return index >= this.#start.index && index <= this.lastIndex;
  }

  termAt(index: LogIndex): Term {
    return index === this.#start.index ? this.#start.term : this.entryAt(index).term;
  }

  hashAt(index: LogIndex): ChainHash {
    if (index === this.#start.index) return this.#start.hash;
    const hash = this.#hashes[index - this.#start.index - 1];
    if (hash === undefined) throw this.#outside(index);
    return hash;
  }

  entryAt(index: LogIndex): Entry {
    const entry = this.#entries[index - this.#start.index - 1];
    if (entry === undefined) throw this.#outside(index);
    return entry;
  }

  /** Returns entries `first..last`, inclusive. */
  slice(first: LogIndex, last: LogIndex): Entry[] {
    invariant(first > this.#start.index, 'compacted entries are never read');
    const { index } = this.#start;
    return this.#entries.slice(first - index - 1, last - index);
  }

  append(entry: Entry): ChainHash {
    const index = this.lastIndex + 1;
    invariant(entry.index === index, 'an entry is appended right after the last one');
    invariant(entry.term >= this.lastTerm, 'terms never decrease along a log');
    const hash = extendChainHash(this.hashAt(index - 1), entry);
    this.#entries.push(entry);
    this.#hashes.push(hash);
    const run = this.#runs[this.#runs.length - 1];
    if (run !== undefined && run.term === entry.term) run.last = index;
    else this.#runs.push({ first: index, last: index, term: entry.term });
    return hash;
  }

  /** Removes entry `first` and all later entries. */
  truncateFrom(first: LogIndex): void {
    invariant(first > this.#start.index && first <= this.lastIndex, 'only entries that exist are truncated');
    const kept = first - this.#start.index - 1;
    this.#entries.length = kept;
    this.#hashes.length = kept;
    let run = this.#runs.at(-1);
    while (run !== undefined && run.last >= first) {
      if (run.first < first) {
        run.last = first - 1;
        break;
      }
      this.#runs.pop();
      run = this.#runs.at(-1);
    }
  }

  /** Removes all entries up to `to`, which becomes the new start (§7). */
  compactTo(to: LogIndex): void {
    invariant(to > this.#start.index && to <= this.lastIndex, 'only entries that exist are compacted');
    const start = { index: to, term: this.termAt(to), hash: this.hashAt(to) };
    this.#entries = this.#entries.slice(to - this.#start.index);
    this.#hashes = this.#hashes.slice(to - this.#start.index);
    this.#start = start;
    this.#runs = this.#runs.filter((run) => run.last > to);
    const run = this.#runs[0];
    if (run !== undefined && run.first <= to) run.first = to + 1;
  }

  /** Empties the log, so that it begins after `start`. */
  restartAt(start: LogStart): void {
    this.#start = { index: start.index, term: start.term, hash: start.hash };
    this.#entries = [];
    this.#hashes = [];
    this.#runs = [];
  }

  /** Returns the first known entry that has the same term as the entry at `index`. */
  firstOfTermAt(index: LogIndex): LogIndex {
    if (index === this.#start.index) return index;
    for (let at = this.#runs.length - 1; at >= 0; at--) {
      const run = this.#runs[at];
      if (run !== undefined && run.first <= index) return run.first;
    }
    throw this.#outside(index);
  }

  /** Returns the last entry of `term` at or before `upTo`, or 0 if none is known. */
  lastOfTerm(term: Term, upTo: LogIndex): LogIndex {
    for (let at = this.#runs.length - 1; at >= 0; at--) {
      const run = this.#runs[at];
      if (run === undefined || run.first > upTo) continue;
      if (run.term === term) return Math.min(run.last, upTo);
      if (run.term < term) return 0;
    }
    return this.#start.term === term && this.#start.index <= upTo ? this.#start.index : 0;
  }

  #outside(index: LogIndex): InvariantViolationError {
    return new InvariantViolationError(
      `Invariant violated: entry ${index} was requested, but the log holds entries ${this.#start.index + 1} to ${this.lastIndex}`,
    );
  }
}

/** Formats the end of a log. For example, `9@3` means that the last entry has index 9 and term 3. */
export function formatLogPosition(lastIndex: LogIndex, lastTerm: Term): string {
  return `${lastIndex}@${lastTerm}`;
}
