/**
 * Tracks the sequence of entries that a cluster commits: the term of each entry, the event that first
 * committed it, and any conflicting commits.
 */
import type { LogIndex, Term } from '../../consensus/replica.ts';
import type { SameTermEntryRange } from '../../consensus/status.ts';
import type { NodeStateTracker } from './known-nodes.ts';
import type { EventRef } from './finding.ts';
import type { EventHeader } from '../../trace/model/events.ts';
import { toEventRef } from './finding.ts';
import { LogTermRanges, UNKNOWN_TERM, findFirstTermMismatch } from './log-runs.ts';
import type { PayloadOf, RuleHandlers } from './rule-handlers.ts';

/** A commit of other entries than were committed before. `index` is the first at which they differ. */
interface CommitConflict {
  readonly index: LogIndex;
  /** The term of the entry that was committed first. `otherTerm` is the term of the conflicting entry. */
  readonly term: Term;
  readonly otherTerm: Term;
  /** All conflicting entries of the commit. In Paxos, the slots between and after them can agree. */
  readonly ranges: readonly SameTermEntryRange[];
  readonly other: EventRef;
}

/** A commit event that extended the committed sequence up to index `to`. */
interface Extension {
  readonly to: LogIndex;
  readonly by: EventRef;
}

/** The minimum number of recent commit events to keep. */
const EXTENSIONS_MAX = 32_768;

export class CommittedSequence {
  readonly #cluster: NodeStateTracker;
  readonly #terms = new LogTermRanges();
  #extensions: Extension[] = [];
  /** The index of the last entry whose commit event has been discarded. */
  #forgottenTo: LogIndex = 0;
  readonly conflicts: CommitConflict[] = [];
  /** True if a node committed entries that could not be identified because its log is unknown. */
  hasMissed = false;
  /**
   * The indexes of duplicate entries, which were skipped because their session had already applied the
   * operation.
   */
  readonly skipped = new Set<LogIndex>();

  constructor(cluster: NodeStateTracker) {
    this.#cluster = cluster;
  }

  readonly on: RuleHandlers = {
    commit: (event, at) => this.#commit(event, at),
    apply: (event) => {
      if (event.skipped !== undefined) for (const index of event.skipped) this.skipped.add(index);
    },
  };

  get lastIndex(): LogIndex {
    return this.#terms.lastIndex;
  }

  /**
   * Returns the term at an index: `UNKNOWN_TERM` if it was not recorded, `NO_ENTRY` if the index is not
   * committed yet.
   */
  termAt(index: LogIndex): Term {
    return this.#terms.termAt(index);
  }

  /** Returns the first commit of another entry at this index, with the term of that entry. */
  findConflictAt(index: LogIndex): { readonly term: Term; readonly by: EventRef } | undefined {
    for (const { ranges, other } of this.conflicts) {
      const range = ranges.find(({ first, last }) => first <= index && index <= last);
      if (range !== undefined) return { term: range.term, by: other };
    }
    return undefined;
  }

  /** Returns the first index up to `last` at which a log has another term than the committed entry. */
  findFirstDifference(log: LogTermRanges, last: LogIndex): LogIndex | undefined {
    return findFirstTermMismatch(this.#terms, log, 1, last);
  }

  /** Returns the event that first committed the entry. */
  committedBy(index: LogIndex): EventRef | undefined {
    if (index <= this.#forgottenTo) return undefined;
    let low = 0;
    let high = this.#extensions.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#extensions[middle]?.to ?? Infinity) >= index) high = middle;
      else low = middle + 1;
    }
    return this.#extensions[low]?.by;
  }

  /**
   * Returns the event that committed the entry after `index`, or the oldest retained commit if that one was
   * discarded.
   */
  committedAfter(index: LogIndex): EventRef | undefined {
    return this.committedBy(Math.max(index, this.#forgottenTo) + 1);
  }

  /** Forgets the entries after `index`, which a forced new cluster has discarded. */
  cutAfter(index: LogIndex): void {
    const by = this.committedBy(index);
    this.#terms.truncate(index + 1);
    this.#extensions = this.#extensions.filter(({ to }) => to < index);
    if (by !== undefined) this.#extensions.push({ to: index, by });
    this.#forgottenTo = Math.min(this.#forgottenTo, index);
    for (const skipped of this.skipped) if (skipped > index) this.skipped.delete(skipped);
    for (const [at, conflict] of this.conflicts.entries()) {
      const ranges = conflict.ranges.map((range) => ({ ...range, last: Math.min(range.last, index) }));
      this.conflicts[at] = { ...conflict, ranges };
    }
  }

  #commit(event: PayloadOf<'commit'>, at: EventHeader): void {
    const node = this.#cluster.node(at.source);
    const { from, to } = event;
    const known = this.lastIndex;
    if (!node.known || to > node.log.lastIndex) {
      this.hasMissed = true;
      return;
    }
    if (from < known) this.#compare(at, node.log, from + 1, Math.min(to, known));
    if (to > known) this.#extend(event, at, node.log, known + 1);
  }

  #compare(at: EventHeader, log: LogTermRanges, from: LogIndex, to: LogIndex): void {
    const index = findFirstTermMismatch(this.#terms, log, from, to);
    if (index === undefined) return;
    const ranges: SameTermEntryRange[] = [];
    for (let first: LogIndex | undefined = index; first !== undefined;) {
      const last = Math.min(this.#terms.runEndAt(first), log.runEndAt(first), to);
      ranges.push({ first, last, term: log.termAt(first) });
      first = findFirstTermMismatch(this.#terms, log, last + 1, to);
    }
    const term = this.#terms.termAt(index);
    this.conflicts.push({ index, term, otherTerm: log.termAt(index), ranges, other: toEventRef(at) });
  }

  #extend(event: PayloadOf<'commit'>, at: EventHeader, log: LogTermRanges, first: LogIndex): void {
    const { to } = event;
    for (let index = first; index <= to;) {
      const last = Math.min(log.runEndAt(index), to);
      const term = log.termAt(index);
      this.#terms.append(index, last, term > 0 ? term : UNKNOWN_TERM);
      index = last + 1;
    }
    this.#extensions.push({ to, by: toEventRef(at) });
    if (this.#extensions.length <= 2 * EXTENSIONS_MAX) return;
    this.#forgottenTo = this.#extensions[EXTENSIONS_MAX - 1]?.to ?? 0;
    this.#extensions = this.#extensions.slice(EXTENSIONS_MAX);
  }
}
