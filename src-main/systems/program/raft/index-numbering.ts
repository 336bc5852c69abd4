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
  #hasNumberedEntries = false;
  /** The offsets that the commit index can still have. */
  #commitOffset: { min: number; max: number } | undefined;
  #highestSent: LogIndex = 0;
  /** The highest commit index, and how long it has been repeated with the same confirmations. */
  #highestCommit = { index: -Infinity, confirmed: 0, sinceNs: 0, messages: 0 };

  /** The index that the program's AppendEntries messages give to the first entry. */
  get firstIndex(): number {
    return (this.#appendOffset ?? 0) + 1;
  }

  /** An index that contradicts the known log under every offset is read as it is, so that the rules can report it. */
  readLastIndex(last: OwnEntry, known: KnownLogEnd): LogIndex {
    const { index, term } = last;
    const empty = (this.#emptyInVotes ??= this.#appendOffset ?? asEmptyEnd(last));
    if (index === empty && !hasTerm(last)) return 0;
    // A request with another term may name entries that the lab does not know, unless the candidate can have none.
    const isComparable = known.index > 0 && (term === known.term || known.indexMax === known.index);
    const fitting = [...new Set([empty, this.#appendOffset ?? empty])].filter(
      (offset) => index - offset >= known.index && index - offset <= known.indexMax,
    );
    if (isComparable && fitting.length === 1) this.#voteOffset ??= fitting[0];
    return Math.max(0, index - (this.#voteOffset ?? empty));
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
    if (this.#appendOffset === undefined || (hasEntries && !this.#hasNumberedEntries && !hasTerm(start)))
      this.#appendOffset = this.#guessAppendOffset(start);
    this.#hasNumberedEntries ||= hasEntries;
    return previous.index - this.#appendOffset;
  }

  /** While the program's numbering is ambiguous, returns the lower index, which accuses no leader falsely. */
  readCommitIndex(index: number | undefined, context: CommitContext): LogIndex {
    const offset = (this.#commitOffset ??= this.#listCommitOffsets(index));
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

  /** A first message may already follow the leader's no-op. The followers then refuse it, and get the whole log. */
  #guessAppendOffset(start: OwnEntry): number {
    const offset = asEmptyEnd(start);
    if (offset !== start.index) return this.#appendOffset ?? this.#emptyInVotes ?? 0;
    return hasTerm(start) ? Math.min(offset, this.#emptyInVotes ?? 1) : offset;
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

function hasTerm({ term }: OwnEntry): boolean {
  return term !== undefined && term !== UNKNOWN_TERM;
}

/** Returns the index if an empty log can end there, and otherwise 0. The index after a placeholder at 1 is 2. */
function asEmptyEnd(entry: OwnEntry): number {
  return entry.index >= -1 && entry.index <= (hasTerm(entry) ? 1 : 2) ? entry.index : 0;
}
