/**
 * The Raft logs of a cluster as one tree. Each leadership adds a branch of entries to the log with which its
 * leader was elected. By the Log Matching Property (Raft §5.3), the last entry identifies a whole log.
 */
import type { LogIndex, Term } from '../../consensus/replica.ts';
import type { SameTermEntryRange, ConfigurationEntry } from '../../consensus/status.ts';

/** The entries that one leader created in one term. */
export interface Branch {
  readonly term: Term;
  /** The log that the entries were appended to. Undefined for the root, which stands for the empty log. */
  readonly base: LogEnd | undefined;
  /** The highest index that is known to exist. */
  last: LogIndex;
  /** The highest index whose contents have been recorded. */
  recorded: LogIndex;
  /** The configuration entries, in index order. */
  readonly configurations: ConfigurationEntry[];
}

/** A log, identified by its last entry. */
export interface LogEnd {
  readonly branch: Branch;
  readonly index: LogIndex;
}

export function createEmptyLog(): LogEnd {
  return { branch: { term: 0, base: undefined, last: 0, recorded: 0, configurations: [] }, index: 0 };
}

export function createBranch(term: Term, base: LogEnd): Branch {
  return { term, base, last: base.index, recorded: base.index, configurations: [] };
}

/** Returns the first `index` entries of the log that ends in `branch`. */
export function prefixOf(branch: Branch, index: LogIndex): LogEnd {
  let holder = branch;
  while (holder.base !== undefined && index <= holder.base.index) holder = holder.base.branch;
  return { branch: holder, index };
}

/** Returns the number of entries that two logs have in common. */
export function countCommonEntries(one: LogEnd, other: LogEnd): LogIndex {
  let [a, b] = [one, other];
  while (a.branch !== b.branch) {
    const [aBase, bBase] = [a.branch.base, b.branch.base];
    if (aBase !== undefined && (bBase === undefined || aBase.index >= bBase.index)) a = aBase;
    else if (bBase !== undefined) b = bBase;
    else return 0;
  }
  return Math.min(a.index, b.index);
}

/** Returns the terms of the entries after index `after`, in index order. */
export function listTermRanges(log: LogEnd, after: LogIndex = 0): SameTermEntryRange[] {
  const ranges: SameTermEntryRange[] = [];
  for (let end = log; end.index > after && end.branch.base !== undefined; end = end.branch.base)
    ranges.push({
      first: Math.max(after, end.branch.base.index) + 1,
      last: end.index,
      term: end.branch.term,
    });
  return ranges.reverse();
}

/** Returns the branch of a term that a log passes through, if there is one. */
export function findBranch(log: LogEnd, term: Term): Branch | undefined {
  let branch: Branch | undefined = log.branch;
  while (branch !== undefined && branch.term > term) branch = branch.base?.branch;
  return branch?.term === term ? branch : undefined;
}

/** Returns the newest configuration entry in a log. */
export function findConfiguration(log: LogEnd): ConfigurationEntry | undefined {
  for (let end: LogEnd | undefined = log; end !== undefined; end = end.branch.base) {
    const { index: last } = end;
    const found = end.branch.configurations.findLast(({ index }) => index <= last);
    if (found !== undefined) return found;
  }
  return undefined;
}
