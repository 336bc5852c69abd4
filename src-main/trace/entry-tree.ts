/**
 * Reconstructs all log entries of a run from its trace, including compacted ones. Entries are linked into a
 * tree by their chain hashes (the hash of the whole log up to an entry). The tree holds the entries that
 * leaders created and those that a forked run inherited. A node's log is the branch that ends in the node's
 * last entry.
 */
import { extendChainHash, EMPTY_LOG_HASH } from '../consensus/chain-hash.ts';
import type { ChainHash, Entry, LogIndex, Term } from '../consensus/replica.ts';

export interface HashedEntry extends Entry {
  /** The hash of the whole log up to and including this entry. */
  readonly hash: ChainHash;
}

interface EntryTreeNode extends HashedEntry {
  readonly before: EntryTreeNode | undefined;
}

/** A batch of entries that a leader created together, or that a forked run inherited. */
export interface EntryBatch {
  readonly first: LogIndex;
  readonly term: Term;
  /** The hash of the whole log up to and including the last entry of the batch. */
  readonly hash: ChainHash;
  readonly entries: readonly { readonly id?: string; readonly data: string }[];
}

/**
 * A tree of log entries. It is usually a single chain, and branches only where two leaders append at the same
 * index.
 */
export class LogEntryTree {
  /** The entries at each log index. */
  readonly #byIndex: (EntryTreeNode[] | undefined)[] = [];

  find(index: LogIndex, hash: ChainHash): EntryTreeNode | undefined {
    return this.#byIndex[index]?.find((entry) => entry.hash === hash);
  }

  /** Yields every entry in index order. */
  *all(): Iterable<EntryTreeNode> {
    for (const entries of this.#byIndex) yield* entries ?? [];
  }

  /** Returns the entries with this index and term. A correct run has at most one (Raft paper §5.3). */
  ofTerm(index: LogIndex, term: Term): readonly EntryTreeNode[] {
    return this.#byIndex[index]?.filter((entry) => entry.term === term) ?? [];
  }

  /**
   * Adds a batch of entries to the tree. Returns false, and adds nothing, if the batch cannot be linked to a
   * known entry. That happens if earlier entries were not recorded or were redacted.
   */
  add({ first, term, hash, entries }: EntryBatch): boolean {
    const trunks = first === 1 ? [undefined] : (this.#byIndex[first - 1] ?? []);
    for (const trunk of trunks) {
      const grown = extendBranch(trunk, first, term, entries);
      if (grown.at(-1)?.hash !== hash) continue;
      for (const entry of grown) (this.#byIndex[entry.index] ??= []).push(entry);
      return true;
    }
    return false;
  }
}

function extendBranch(
  trunk: EntryTreeNode | undefined,
  first: LogIndex,
  term: Term,
  entries: EntryBatch['entries'],
): readonly EntryTreeNode[] {
  const grown: EntryTreeNode[] = [];
  let before = trunk;
  for (const entry of hashEntries(trunk?.hash ?? EMPTY_LOG_HASH, first, term, entries)) {
    before = { ...entry, before };
    grown.push(before);
  }
  return grown;
}

/**
 * Yields each entry of a batch with its chain hash, which is the hash of the whole log up to that entry.
 *
 * @param before The chain hash of the entry that precedes the batch.
 */
export function* hashEntries(
  before: ChainHash,
  first: LogIndex,
  term: Term,
  entries: EntryBatch['entries'],
): Generator<HashedEntry> {
  let hash = before;
  for (const entry of expandEntryBatch(first, term, entries)) {
    hash = extendChainHash(hash, entry);
    yield Object.assign(entry, { hash });
  }
}

/** Converts a recorded batch to full log entries. */
export function* expandEntryBatch(
  first: LogIndex,
  term: Term,
  entries: EntryBatch['entries'],
): Generator<Entry> {
  for (const [at, { id, data }] of entries.entries()) {
    const kind = id !== undefined ? 'command' : data === '' ? 'no-op' : 'configuration';
    const index = first + at;
    yield id === undefined ? { index, term, kind, data } : { index, term, kind, data, id };
  }
}

/** Returns the whole log that ends in `tip`. Entry i is at position i − 1. */
export function collectLogEndingAt(tip: EntryTreeNode): readonly HashedEntry[] {
  const branch: HashedEntry[] = [];
  for (let entry: EntryTreeNode | undefined = tip; entry !== undefined; entry = entry.before)
    branch[entry.index - 1] = entry;
  return branch;
}
