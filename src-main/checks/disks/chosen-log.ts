/**
 * Reconstructs the sequence of values that the nodes of a Paxos run committed. The contents of a value are recorded
 * by its first proposer. The sequence can be iterated repeatedly.
 */
import { EMPTY_LOG_HASH } from '../../consensus/chain-hash.ts';
import type { LogIndex, Term } from '../../consensus/replica.ts';
import type { SqliteDatabase, SqliteStatement } from '../../trace/sqlite.ts';
import { hashEntries, type EntryBatch, type HashedEntry } from '../../trace/entry-tree.ts';
import { resolveContestedSlots, type ProposedValue } from './contested-slots.ts';

type Creation = [first: LogIndex, last: LogIndex, term: Term, row: number];

export class ChosenLog {
  /** For each slot, the row of an event that contains a proposed value. */
  readonly #rows: (number | undefined)[] = [];
  /** The value of each slot for which several were proposed. Undefined if it is unknown. */
  readonly #contested: ReadonlyMap<LogIndex, ProposedValue | undefined>;
  readonly #body: SqliteStatement;
  /**
   * The last slot of the chosen prefix for which the trace contains every value. 0 if nothing is known to be
   * chosen.
   */
  readonly lastIndex: LogIndex;

  constructor(trace: SqliteDatabase) {
    this.#body = trace.prepare('SELECT body FROM event WHERE rowid = ?').pluck();
    const columns = ['first', 'last', 'term'].map((name) => `CAST(body ->> '$.${name}' AS INTEGER)`);
    const creations = trace.prepare(
      `SELECT ${columns.join(', ')}, rowid FROM event WHERE kind IN ('accept', 'inherited') AND body ->> '$.entries' IS NOT NULL`,
    );
    const terms: (Term | undefined)[] = [];
    const contested = new Map<LogIndex, Term[]>();
    for (const [first, last, term, row] of creations.raw().iterate() as Iterable<Creation>)
      for (let slot = first; slot <= last; slot++) {
        const earlier = terms[slot];
        if (earlier !== undefined) contested.set(slot, [...(contested.get(slot) ?? [earlier]), term]);
        terms[slot] = term;
        this.#rows[slot] = row;
      }
    this.#contested = resolveContestedSlots(trace, contested);
    const chosenTo = trace
      .prepare(`SELECT max(CAST(body ->> '$.to' AS INTEGER)) FROM event WHERE kind = 'commit'`)
      .pluck()
      .get() as LogIndex | null;
    const isKnown = (slot: LogIndex): boolean =>
      (contested.has(slot) ? this.#contested.get(slot) : this.#rows[slot]) !== undefined;
    let last = 0;
    while (last < (chosenTo ?? 0) && isKnown(last + 1)) last++;
    this.lastIndex = last;
  }

  /** Yields the entries in order. Do not write to the database during the iteration. */
  *entries(): Generator<HashedEntry> {
    let hash = EMPTY_LOG_HASH;
    let read = -1;
    let creation: EntryBatch | undefined;
    for (let slot = 1; slot <= this.lastIndex; slot++) {
      const row = this.#rows[slot] ?? -1;
      if (row !== read) creation = JSON.parse(this.#body.get(row) as string) as EntryBatch;
      read = row;
      if (creation === undefined) return;
      const { term, content } = this.#contested.get(slot) ?? {
        term: creation.term,
        content: creation.entries[slot - creation.first],
      };
      if (content === undefined) return;
      for (const entry of hashEntries(hash, slot, term, [content])) {
        yield entry;
        ({ hash } = entry);
      }
    }
  }
}
