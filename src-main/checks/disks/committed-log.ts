/**
 * Reconstructs the entries that a run committed, as a sequence that can be iterated repeatedly. The entries
 * of a long run do not fit in memory, so only their hashes and their locations in the trace are kept.
 */
import { EMPTY_LOG_HASH } from '../../consensus/chain-hash.ts';
import type { ChainHash, LogIndex } from '../../consensus/replica.ts';
import { readForcedChanges } from '../../trace/forced-changes.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { SqliteDatabase, SqliteStatement } from '../../trace/sqlite.ts';
import { hashEntries, type EntryBatch, type HashedEntry } from '../../trace/entry-tree.ts';

/** The cumulative log hash at an entry, and the number of the batch in which the entry was created. */
interface EntryLocation {
  readonly hash: ChainHash;
  readonly creation: number;
}

const NOTHING_BEFORE: EntryLocation = { hash: EMPTY_LOG_HASH, creation: -1 };

export class CommittedLog {
  /**
   * The hash of the first entry created at each index. Entries that other leaders created at the same index
   * are in `#forks`.
   */
  readonly #hashes: ChainHash[] = [];
  readonly #creations: number[] = [];
  readonly #forks = new Map<LogIndex, EntryLocation[]>();
  /**
   * Indexed by batch number: the event's row, the index of the first entry, and the batch that holds the
   * preceding entry.
   */
  readonly #rows: number[] = [];
  readonly #firsts: LogIndex[] = [];
  readonly #befores: number[] = [];
  readonly #body: SqliteStatement;
  /** The numbers of the committed batches. */
  readonly #committed: readonly number[];
  /** The last committed index, or 0 if nothing is known to be committed. */
  readonly lastIndex: LogIndex;

  /**
   * Reads the entries that leaders created and, for a forked run, those inherited from the original run. An
   * entry is ignored if its predecessor is missing from the trace.
   *
   * @param beforeNs Only earlier commits count. This selects a cluster that a forced new cluster has replaced.
   */
  constructor(trace: SqliteDatabase, beforeNs: Nanoseconds = Number.MAX_SAFE_INTEGER) {
    this.#body = trace.prepare('SELECT body FROM event WHERE rowid = ?').pluck();
    // Searching the text and sorting without the bodies is much faster than parsing and sorting them in SQL.
    const creations = trace.prepare(
      `SELECT rowid FROM event WHERE kind IN ('append', 'inherited') AND instr(body, '"entries"')
       ORDER BY at_ns, source, incarnation, seq`,
    );
    for (const row of creations.pluck().all() as number[]) {
      const batch = this.#readBatch(row);
      if (Array.isArray(batch.entries)) this.#add(row, batch);
    }
    const tip = this.#highest(trace, beforeNs);
    this.lastIndex = tip.index;
    this.#committed = this.#branchTo(tip.creation);
  }

  /** Yields the entries in order. Do not write to the database during the iteration. */
  *entries(): Generator<HashedEntry> {
    let hash = EMPTY_LOG_HASH;
    for (const [at, creation] of this.#committed.entries()) {
      const { first, term, entries } = this.#readBatch(this.#rows[creation] ?? 0);
      const next = this.#committed[at + 1];
      const end = next === undefined ? this.lastIndex : (this.#firsts[next] ?? 0) - 1;
      for (const entry of hashEntries(hash, first, term, entries.slice(0, end - first + 1))) {
        yield entry;
        ({ hash } = entry);
      }
    }
  }

  #readBatch(row: number): EntryBatch {
    return JSON.parse(this.#body.get(row) as string) as EntryBatch;
  }

  #add(row: number, { first, term, hash, entries }: EntryBatch): void {
    for (const before of first === 1 ? [NOTHING_BEFORE] : this.#placesAt(first - 1)) {
      const hashes = Array.from(hashEntries(before.hash, first, term, entries), (entry) => entry.hash);
      if (hashes.at(-1) !== hash) continue;
      const creation = this.#rows.push(row) - 1;
      this.#firsts.push(first);
      this.#befores.push(before.creation);
      for (const [at, hash] of hashes.entries()) this.#put(first + at, { hash, creation });
      return;
    }
  }

  #put(index: LogIndex, place: EntryLocation): void {
    if (this.#hashes[index] === undefined) {
      this.#hashes[index] = place.hash;
      this.#creations[index] = place.creation;
      return;
    }
    const forks = this.#forks.get(index);
    if (forks === undefined) this.#forks.set(index, [place]);
    else forks.push(place);
  }

  #placesAt(index: LogIndex): EntryLocation[] {
    const hash = this.#hashes[index];
    const creation = this.#creations[index];
    if (hash === undefined || creation === undefined) return [];
    return [{ hash, creation }, ...(this.#forks.get(index) ?? [])];
  }

  /** Finds the highest commit whose entry is known, and was not discarded by a forced new cluster. */
  #highest(trace: SqliteDatabase, beforeNs: Nanoseconds): { index: LogIndex; creation: number } {
    const forced = readForcedChanges(trace).findLast(({ atNs }) => atNs < beforeNs);
    const commits = trace
      .prepare(
        `SELECT CAST(body ->> '$.to' AS INTEGER), CAST(body ->> '$.hash' AS INTEGER) FROM event
         WHERE kind = 'commit' AND at_ns < ? AND (at_ns >= ? OR (source = ? AND body ->> '$.to' = ?))`,
      )
      .raw()
      .iterate(beforeNs, forced?.atNs ?? 0, forced?.survivor ?? '', forced?.keptIndex ?? 0) as Iterable<
      [LogIndex, ChainHash]
    >;
    let highest = { index: 0, creation: -1 };
    for (const [index, hash] of commits) {
      if (index <= highest.index) continue;
      const place = this.#placesAt(index).find((one) => one.hash === hash);
      if (place !== undefined) highest = { index, creation: place.creation };
    }
    return highest;
  }

  #branchTo(tip: number): number[] {
    const branch: number[] = [];
    for (let creation = tip; creation >= 0; creation = this.#befores[creation] ?? -1) branch.push(creation);
    return branch.reverse();
  }
}
