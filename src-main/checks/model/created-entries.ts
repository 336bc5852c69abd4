/** Tracks the contents of log entries, as reported by the leaders that created them. */
import type { LogIndex, OperationId, Term } from '../../consensus/replica.ts';
import type { EventRef } from './finding.ts';
import type { EventHeader } from '../../trace/model/events.ts';
import { toEventRef } from './finding.ts';
import type { PayloadOf, RuleHandlers } from './rule-handlers.ts';

export interface CreatedEntry {
  readonly id?: OperationId;
  readonly data: string;
}

/** A batch of entries created by one event. */
interface EntryBatch {
  readonly first: LogIndex;
  readonly last: LogIndex;
  readonly term: Term;
  readonly entries: readonly CreatedEntry[];
  readonly by: EventRef;
}

/** The minimum number of recent entries to keep. */
const ENTRIES_MAX = 32_768;

/**
 * Stores entries by index and term. In a correct run, that pair identifies an entry permanently, because only the
 * leader of a term or ballot creates entries in it (Raft §5.3). In a long run only the newest entries are kept.
 */
export class CreatedEntryStore {
  readonly #byTerm = new Map<Term, EntryBatch[]>();
  /** For each term whose batches overlap or are not in index order, the batches that contain each index. */
  readonly #reusedTerms = new Map<Term, Map<LogIndex, EntryBatch[]>>();
  /** The arguments of {@link selectEntry}, by index and term. */
  readonly #selected = new Map<string, CreatedEntry | undefined>();
  /** The configuration entries, in creation order. */
  readonly configurations: { readonly index: LogIndex; readonly term: Term; readonly by: EventRef }[] = [];
  readonly #max: number;
  #count = 0;
  #highest: LogIndex = 0;

  constructor(max = ENTRIES_MAX) {
    this.#max = max;
  }

  readonly on: RuleHandlers = {
    append: (event, at) => this.#take(event, at),
    accept: (event, at) => this.#take(event, at),
    revealed: (event, at) => this.#take(event, at),
    inherited: (event, at) => this.#take(event, at),
  };

  /** Returns the batch that contains this entry. Of several, it is the selected one, or else the first. */
  creationOf(index: LogIndex, term: Term): EntryBatch | undefined {
    const creations = this.#byTerm.get(term);
    if (creations === undefined) return undefined;
    const byIndex = this.#reusedTerms.get(term);
    if (byIndex !== undefined) {
      const key = `${index}@${term}`;
      const batches = byIndex.get(index) ?? [];
      if (!this.#selected.has(key)) return batches[0];
      return batches.find(({ first, entries }) => entries[index - first] === this.#selected.get(key));
    }
    let low = 0;
    let high = creations.length - 1;
    while (low <= high) {
      const middle = (low + high) >>> 1;
      const creation = creations[middle];
      if (creation === undefined) return undefined;
      if (index < creation.first) high = middle - 1;
      else if (index > creation.last) low = middle + 1;
      else return creation;
    }
    return undefined;
  }

  entryAt(index: LogIndex, term: Term): CreatedEntry | undefined {
    const creation = this.creationOf(index, term);
    return creation?.entries[index - creation.first];
  }

  /** True if a faulty leader may have created different entries with this term at one index. */
  isReused(term: Term): boolean {
    return this.#reusedTerms.has(term);
  }

  /** Returns the different entries that were created with this index and term, in the order of their creation. */
  listEntries(index: LogIndex, term: Term): CreatedEntry[] {
    const batches = this.#reusedTerms.get(term)?.get(index) ?? [this.creationOf(index, term)];
    const all = batches.flatMap((batch) => batch?.entries[index - batch.first] ?? []);
    return all.filter((entry, at) => all.findIndex((other) => isSameEntry(entry, other)) === at);
  }

  /** Returns the entry of an operation at an index, whichever term created it. */
  findOperation(operation: OperationId, index: LogIndex): CreatedEntry | undefined {
    for (const term of this.#byTerm.keys()) {
      const entry = this.listEntries(index, term).find(({ id }) => id === operation);
      if (entry !== undefined) return entry;
    }
    return undefined;
  }

  /** Makes lookups return this one of {@link listEntries}, because it was committed. Pass undefined if that is unknown. */
  selectEntry(index: LogIndex, term: Term, entry: CreatedEntry | undefined): void {
    this.#selected.set(`${index}@${term}`, entry);
  }

  #take(event: PayloadOf<'append' | 'accept' | 'revealed' | 'inherited'>, at: EventHeader): void {
    const { first, last, term, entries } = event;
    if (entries === undefined) return;
    const by = toEventRef(at);
    const creation = { first, last, term, entries, by };
    const creations = this.#byTerm.get(term);
    if (!this.isReused(term) && first <= (creations?.at(-1)?.last ?? 0))
      this.#reusedTerms.set(term, groupByIndex(creations ?? []));
    if (this.isReused(term)) groupByIndex([creation], this.#reusedTerms.get(term));
    if (creations === undefined) this.#byTerm.set(term, [creation]);
    else creations.push(creation);
    for (let at = 0; at < entries.length; at++) {
      if (isConfigurationEntry(entries[at])) this.configurations.push({ index: first + at, term, by });
    }
    this.#highest = Math.max(this.#highest, last);
    this.#count += entries.length;
    if (this.#count > 2 * this.#max) this.#forgetOld();
  }

  #forgetOld(): void {
    const bound = this.#highest - this.#max;
    this.#count = 0;
    for (const [term, creations] of this.#byTerm) {
      const kept = creations.filter(({ last }) => last > bound);
      if (kept.length === 0) this.#byTerm.delete(term);
      else this.#byTerm.set(term, kept);
      if (this.isReused(term)) this.#reusedTerms.set(term, groupByIndex(kept));
      for (const { entries } of kept) this.#count += entries.length;
    }
  }
}

function groupByIndex(
  batches: readonly EntryBatch[],
  byIndex = new Map<LogIndex, EntryBatch[]>(),
): Map<LogIndex, EntryBatch[]> {
  for (const batch of batches)
    for (let at = 0; at < batch.entries.length; at++) {
      const index = batch.first + at;
      if (!byIndex.has(index)) byIndex.set(index, []);
      byIndex.get(index)?.push(batch);
    }
  return byIndex;
}

export function isSameEntry(one: CreatedEntry, other: CreatedEntry): boolean {
  return one.id === other.id && one.data === other.data;
}

/**
 * True for a configuration entry. Client commands have an id and no-ops have no data, so any other entry is a
 * configuration.
 */
export function isConfigurationEntry(entry: CreatedEntry | undefined): boolean {
  return entry !== undefined && entry.id === undefined && entry.data !== '';
}
