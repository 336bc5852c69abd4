/**
 * Converts a program's log indexes to the lab's, in which the first entry is 1. Each field has its own numbering,
 * because a program may send a length in one and an array position in another. An offset is the difference between
 * the program's index of an entry and the lab's.
 */
import { UNKNOWN_TERM } from '../../../checks/model/log-runs.ts';
import type { LogIndex, Term } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../trace/model/events.ts';

/** An entry as the program names it. */
interface OwnEntry {
  readonly index: number;
  readonly term: Term | undefined;
}

/** The last entry that a candidate has sent or confirmed. */
export interface KnownLogEnd {
  readonly index: LogIndex;
  readonly term: Term;
  /** The highest index that its log can have. Infinity after it has led, because it may not have sent every entry. */
  readonly indexMax: LogIndex;
}

/** What other messages show about the leader that announces a commit index. */
export interface CommitContext {
  /** The end of the entries in the announcement. */
  readonly last: LogIndex;
  /** The last entry of its own term that a majority has confirmed to the leader, or 0. */
  readonly confirmed: LogIndex;
  readonly nowNs: Nanoseconds;
}

/**
 * A leader that repeats a commit index this often and for this long has processed its confirmations. The time alone
 * could be a pause, and the messages alone a burst.
 */
const SETTLED_COMMIT = { messages: 20, ns: 1e9 };

/**
 * All logs are empty when a run starts, so the first message of each type shows where an empty log ends: at 0 in the
 * paper, at 1 with a placeholder entry, and at -1 in an array. That is usually the offset. But a program may also
 * send 0 for "none" whatever its numbering, so later messages decide between the offsets that the program uses.
 */
export class IndexNumbering {
  #emptyInVotes: number | undefined;
  /** Undefined until a vote request for a known log has shown it. */
  #voteOffset: number | undefined;
  #appendOffset: number | undefined;
  /** False until a message has carried the first entry. Until then, the offset is the highest that fits. */
  #isAppendOffsetKnown = false;
  #hasPlaceholderTerm = false;
  #firstCommit: { readonly index: number | undefined } | undefined;
  /** The offsets that the commit index can still have. */
  #commitOffset: { min: number; max: number } | undefined;
  #highestSent: LogIndex = 0;
  /** The highest commit index, and how long it has been repeated with the same confirmations. */
  #highestCommit = { index: -Infinity, confirmed: 0, sinceNs: 0, messages: 0 };

  /** False while the entries of an AppendEntries may be read at too low an index. */
  get isSettled(): boolean {
    return this.#isAppendOffsetKnown;
  }

  /** The index that the program's AppendEntries messages give to the first entry. */
  get firstIndex(): number {
    return (this.#appendOffset ?? 0) + 1;
  }

  /**
   * An index that contradicts the known log under every offset is read as it is, so that the rules can report it. If
   * two offsets are possible, the higher index is returned as uncertain. Without its term, it accuses no candidate falsely.
   */
  readLastIndex(last: OwnEntry, known: KnownLogEnd): { index: LogIndex; isUncertain?: true } {
    const { index, term } = last;
    if (this.#emptyInVotes === undefined) this.#hasPlaceholderTerm = hasTerm(last);
    const empty = (this.#emptyInVotes ??= this.#appendOffset ?? asEmptyEnd(last));
    if (index === empty && !hasTerm(last)) return { index: 0 };
    // Only 0 can stand for an empty log in spite of another offset.
    const other = empty === 0 ? (this.#appendOffset ?? 0) : empty;
    // No entry has reached a follower yet, so nothing shows the offset, and nothing is committed.
    if (empty === 0 && !this.#isAppendOffsetKnown) return { index: Math.max(1, index), isUncertain: true };
    if (index === 0 && other < 0) this.#voteOffset ??= other;
    this.#voteOffset ??= findVoteOffset(last, known, empty, other);
    if (this.#voteOffset !== undefined || other === empty)
      return { index: Math.max(0, index - (this.#voteOffset ?? empty)) };
    const highest = index - Math.min(empty, other);
    // An entry that a former leader has not sent is not committed, so it is safe to leave it out.
    const isOwnEnd = term === known.term && known.indexMax === Infinity && index - empty === known.index;
    const isTooLong = term === known.term && index - Math.max(empty, other) > known.indexMax;
    if (isOwnEnd || isTooLong || highest < known.index) return { index: Math.max(0, index - empty) };
    return { index: highest, isUncertain: true };
  }

  /**
   * The result is negative if the message starts before the first entry.
   *
   * @param entryTerms The terms of the message's first entries. A placeholder has term 0.
   */
  readPreviousIndex(previous: OwnEntry, entryTerms: readonly (Term | undefined)[]): number {
    const placeholders = Number(entryTerms[0] === 0);
    const start = { ...previous, index: previous.index + placeholders };
    const hasEntries = entryTerms.length > placeholders;
    const isAfterEntry = hasTerm(start) && !(this.#hasPlaceholderTerm && start.index <= 1);
    if (!this.#isAppendOffsetKnown) {
      // A first message may already follow the leader's no-op. The followers then refuse it, and get the whole log.
      // Some programs also give the start of the log a term, and such a message may be accepted.
      const mayBeStart = hasEntries && start.index === this.#emptyInVotes;
      const offset = isAfterEntry
        ? Math.min(this.#appendOffset ?? 1, Math.max(-1, mayBeStart ? start.index : start.index - 1))
        : this.#readEmptyEnd(start, hasEntries);
      if (offset !== this.#appendOffset) this.#commitOffset = undefined;
      this.#appendOffset = offset;
      this.#isAppendOffsetKnown = hasEntries && !isAfterEntry;
    }
    return previous.index - (this.#appendOffset ?? 0);
  }

  /** Notes that a follower accepted a message. Until an entry is sent, its log is empty, whatever term the message names. */
  noteAccepted(previousIndex: number, hasEntries: boolean): void {
    if (this.#isAppendOffsetKnown) return;
    this.#isAppendOffsetKnown = hasEntries;
    if (previousIndex !== this.#emptyInVotes || previousIndex !== this.firstIndex) return;
    this.#hasPlaceholderTerm = true;
    this.#appendOffset = previousIndex;
    this.#commitOffset = undefined;
  }

  /** While the program's numbering is ambiguous, returns the lower index, which accuses no leader falsely. */
  readCommitIndex(index: number | undefined, context: CommitContext): LogIndex {
    this.#firstCommit ??= { index };
    const offset = (this.#commitOffset ??= this.#listCommitOffsets(this.#firstCommit.index));
    this.#highestSent = Math.max(this.#highestSent, context.last);
    if (index === undefined) return 0;
    // Only an entry that was sent can be committed.
    offset.min = Math.min(offset.max, Math.max(offset.min, index - this.#highestSent));
    const shown = index - this.#findLeastCommitted(index, context);
    if (shown >= offset.min) offset.max = Math.min(offset.max, shown);
    return Math.max(0, index - offset.max);
  }

  readSnapshotIndex(index: number): LogIndex {
    return Math.max(0, index - (this.#appendOffset ?? 0));
  }

  /** A heartbeat may carry 0 whatever the numbering, so only a message with entries replaces an earlier offset. */
  #readEmptyEnd(start: OwnEntry, hasEntries: boolean): number {
    if (!hasEntries && this.#appendOffset !== undefined) return this.#appendOffset;
    return asEmptyEnd(start) === start.index ? start.index : (this.#appendOffset ?? this.#emptyInVotes ?? 0);
  }

  /** @param first The commit index of the run's first AppendEntries, which a program may omit. */
  #listCommitOffsets(first: number | undefined): { min: number; max: number } {
    const appends = this.#appendOffset ?? 0;
    const nothing = asEmptyEnd({ index: first ?? 0, term: undefined });
    // Vote requests may carry a length, but no length is negative.
    const votes = nothing < 0 ? nothing : (this.#emptyInVotes ?? nothing);
    const min = first === undefined ? Math.min(0, appends) : nothing;
    return { min, max: Math.max(nothing, appends, votes) };
  }

  /** Returns the lowest entry that the commit index can mean, or -Infinity if it may mean none. */
  #findLeastCommitted(index: number, { confirmed, nowNs }: CommitContext): number {
    // Some leaders announce to each follower only what that follower has.
    if (index < this.#highestCommit.index) return -Infinity;
    const hasAdvanced = index > this.#highestCommit.index;
    if (hasAdvanced || confirmed !== this.#highestCommit.confirmed)
      this.#highestCommit = { index, confirmed, sinceNs: nowNs, messages: 0 };
    const { sinceNs } = this.#highestCommit;
    const messages = ++this.#highestCommit.messages;
    if (confirmed === 0) return -Infinity;
    if (messages >= SETTLED_COMMIT.messages && nowNs - sinceNs >= SETTLED_COMMIT.ns) return confirmed;
    return hasAdvanced ? 1 : -Infinity;
  }
}

/** Returns the offset of a vote request if only one of two fits the candidate's known log. */
function findVoteOffset(
  { index, term }: OwnEntry,
  known: KnownLogEnd,
  one: number,
  other: number,
): number | undefined {
  // A request with another term may name entries that the lab does not know, unless the candidate can have none. The end
  // of a log without a term was itself read from an uncertain request.
  if (known.term === UNKNOWN_TERM || (term !== known.term && known.indexMax > known.index)) return undefined;
  const fitting = [...new Set([one, other])].filter(
    (offset) => index - offset >= known.index && index - offset <= known.indexMax,
  );
  return fitting.length === 1 ? fitting[0] : undefined;
}

function hasTerm({ term }: OwnEntry): boolean {
  return term !== undefined && term !== UNKNOWN_TERM;
}

/** Returns the index if an empty log can end there, and otherwise 0. The index after a placeholder at 1 is 2. */
function asEmptyEnd(entry: OwnEntry): number {
  return entry.index >= -1 && entry.index <= (hasTerm(entry) ? 1 : 2) ? entry.index : 0;
}
