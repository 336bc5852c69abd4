import { LogTermRanges, UNKNOWN_TERM } from '../../../checks/model/log-runs.ts';
import { BoundedRecentEntriesMap } from '../../../checks/model/recent-map.ts';
import type { LogIndex, Term } from '../../../consensus/replica.ts';
import type { SameTermEntryRange } from '../../../consensus/status.ts';
import type { EntryContents } from '../../observer/observed-message.ts';
import { EntryCatalog } from './entry-catalog.ts';
import type { InferredMember, Tenure } from './inferred-member.ts';

/** An AppendEntries request with the lab's index numbering. */
interface Append {
  readonly term: Term;
  readonly prevLogIndex: LogIndex;
  readonly prevLogTerm: Term | undefined;
  readonly leaderCommit: LogIndex;
  readonly entries: readonly unknown[];
  /** False if the indexes may be too low. The leader sends these entries again, so their contents can wait. */
  readonly isSettled: boolean;
}

const LEADERS_KEPT = 256;
/** How many entries a log may have beyond those that messages have carried. A higher index is not believed. */
const UNSENT_ENTRIES_MAX = 100_000;
/** The entries of a message that come after this many changes of term get an unknown term. */
const RANGES_PER_MESSAGE_MAX = 128;
const CONTENTS_PER_MESSAGE_MAX = 2_000;
/** Some leaders send their whole log again and again. A longer message is compared only where it is new. */
const RECOMPARED_ENTRIES_MAX = 64;

/** Reconstructs the logs of candidates and leaders from their requests. */
export class LeaderLogs {
  readonly #leaders = new BoundedRecentEntriesMap<Term, Tenure>(undefined, LEADERS_KEPT);
  readonly #catalog = new EntryCatalog();
  readonly #readEntryTerm: (entry: unknown) => Term | undefined;
  #indexMax: LogIndex = UNSENT_ENTRIES_MAX;

  constructor(readEntryTerm: (entry: unknown) => Term | undefined) {
    this.#readEntryTerm = readEntryTerm;
  }

  /** Begins a tenure with the log that a vote request describes by its last entry. */
  openCandidacy(member: InferredMember, term: Term, last: LogIndex, lastTerm: Term): Tenure {
    if (last > this.#indexMax) return openTenure(member, term, member.log);
    const own = member.tenures.get(lastTerm);
    const creator = own?.hasLed === true ? own : (this.#leaders.get(lastTerm) ?? own);
    const isCreators =
      creator !== undefined &&
      member.log.termAt(last) !== lastTerm &&
      (last > creator.log.lastIndex || creator.log.termAt(last) === lastTerm);
    const tenure = openTenure(member, term, isCreators ? creator.log : member.log);
    const { log } = tenure;
    log.cutAfter(last);
    log.learn({ first: isCreators ? Math.min(log.lastIndex + 1, last) : last, last, term: lastTerm });
    return tenure;
  }

  /** Records what an AppendEntries request proves about its sender's log. Returns the terms of its entries. */
  readAppend(member: InferredMember, append: Append): { tenure: Tenure; terms: SameTermEntryRange[] } {
    const { term, prevLogIndex, prevLogTerm = UNKNOWN_TERM, leaderCommit, entries } = append;
    const known = member.tenures.get(term);
    const tenure = known?.owner === member ? known : openTenure(member, term, member.log);
    if (!tenure.hasLed) this.#leaders.set(term, tenure);
    tenure.hasLed = true;
    const { log } = tenure;
    const terms = this.#listTerms(log, append);
    if (prevLogIndex > this.#indexMax) return { tenure, terms };
    this.#indexMax += entries.length;
    // A leader's log grows only by entries of its own term.
    if (prevLogTerm === term && tenure === known)
      log.learn({ first: log.lastIndex + 1, last: prevLogIndex, term });
    if (log.termAt(prevLogIndex) <= UNKNOWN_TERM)
      log.learn({ first: prevLogIndex, last: prevLogIndex, term: prevLogTerm });
    for (const range of terms) log.learn(range);
    const contents = append.isSettled
      ? this.#findNewContents(tenure, append, terms)
      : new Map<LogIndex, EntryContents>();
    const isCurrent = member.extendLog(log, log.lastIndex, term, contents);
    for (const [index, entry] of contents) {
      const range = { first: index, last: index, term: log.termAt(index) };
      member.record({ kind: 'revealed', ...range, entries: [entry], via: 'derived' });
    }
    if (isCurrent) member.advanceCommit(Math.min(leaderCommit, log.lastIndex));
    return { tenure, terms };
  }

  #listTerms(log: LogTermRanges, { term: leaderTerm, prevLogIndex, entries }: Append): SameTermEntryRange[] {
    const ranges: { first: LogIndex; last: LogIndex; term: Term }[] = [];
    for (const [at, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + at;
      const term = this.#readEntryTerm(entry) ?? (index > log.lastIndex ? leaderTerm : log.termAt(index));
      const range = ranges.at(-1);
      if (range?.term === term) range.last = index;
      else if (ranges.length < RANGES_PER_MESSAGE_MAX) ranges.push({ first: index, last: index, term });
      else return [...ranges, { first: index, last: prevLogIndex + entries.length, term: UNKNOWN_TERM }];
    }
    return ranges;
  }

  #findNewContents(
    { sent }: Tenure,
    { prevLogIndex, entries }: Append,
    terms: readonly SameTermEntryRange[],
  ): Map<LogIndex, EntryContents> {
    const contents = new Map<LogIndex, EntryContents>();
    let compared = 0;
    for (const { first, last, term } of terms) {
      for (let index = first; index <= last && term !== UNKNOWN_TERM; index++) {
        if (entries.length > RECOMPARED_ENTRIES_MAX && index >= sent.first && index <= sent.last) continue;
        if (++compared > CONTENTS_PER_MESSAGE_MAX) break;
        const entry = this.#catalog.add(index, term, entries[index - prevLogIndex - 1]);
        if (entry !== undefined) contents.set(index, entry);
      }
    }
    if (entries.length > 0) {
      sent.first = Math.min(sent.first, prevLogIndex + 1);
      sent.last = Math.max(sent.last, prevLogIndex + entries.length);
    }
    return contents;
  }
}

function openTenure(owner: InferredMember, term: Term, source: LogTermRanges): Tenure {
  const log = new LogTermRanges();
  log.copy(source);
  const sent = { first: Infinity, last: 0 };
  const tenure = { owner, log, hasLed: false, sent, delivered: new Map(), confirmed: new Map() };
  owner.tenures.set(term, tenure);
  return tenure;
}
