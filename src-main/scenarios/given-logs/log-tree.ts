/** Gives each log of a search one object, so that logs can be compared by identity. */
import type { Term } from '../../consensus/replica.ts';
import { startsWith, type GivenLogs, type LogTerms } from './given-logs.ts';

export interface Log {
  readonly id: number;
  readonly terms: LogTerms;
  /** 0 for the empty log. */
  readonly lastTerm: Term;
  /** The prefixes that are in the tree, from the empty log to this log. */
  readonly prefixes: readonly Log[];
}

/** What a question says about a history, besides the logs at its end. */
export interface HistoryLimits {
  /** For each node, the last term in which it may lead, vote or receive entries. */
  readonly lastTerms: readonly Term[];
  /** The node that must lead a term. The given logs must have an entry of that term. */
  readonly leaders: ReadonlyMap<Term, number>;
}

export const NO_LIMITS: HistoryLimits = { lastTerms: [], leaders: new Map() };

/**
 * Holds only the prefixes at which a given log ends or changes its term. A node with any other prefix could as well
 * have received the entries up to the next such point.
 */
export class LogTree {
  readonly empty: Log;
  /** The given logs, in their order. */
  readonly given: readonly Log[];
  /** For each term of the given entries, in ascending order: the log of its leader at the start and at the end. */
  readonly terms: readonly { readonly term: Term; readonly base: Log; readonly end: Log }[];
  /** For each number of those terms, starting with none: the ends of their leaders' logs that no other of them extends. */
  readonly branches: readonly (readonly Log[])[];
  readonly limits: HistoryLimits;
  readonly #logs = new Map<string, Log>();

  /** @param given Logs that break no rule. */
  constructor(given: GivenLogs, limits = NO_LIMITS) {
    this.limits = limits;
    this.empty = this.#add([], []);
    const points = given.flatMap((log) =>
      log.flatMap((term, at) => (term === log[at + 1] ? [] : [log.slice(0, at + 1)])),
    );
    for (const terms of points.sort((a, b) => a.length - b.length))
      this.#add(
        terms,
        [...this.#logs.values()].filter((shorter) => startsWith(terms, shorter.terms)),
      );
    this.given = given.map((terms) => this.#add(terms, []));
    const longest = new Map([...this.#logs.values()].slice(1).map((log) => [log.lastTerm, log]));
    this.terms = [...longest]
      .sort(([a], [b]) => a - b)
      .map(([term, end]) => {
        const base = end.prefixes.findLast(({ lastTerm }) => lastTerm < term) ?? this.empty;
        return { term, base, end };
      });
    this.branches = Array.from({ length: this.terms.length + 1 }, (_, count) => {
      const ends = this.terms.slice(0, count).map(({ end }) => end);
      return ends.filter((log) => !ends.some((other) => other !== log && hasPrefix(other, log)));
    });
  }

  /** Returns the nodes that take no part in the term. */
  listAbsent(term: Term): number[] {
    return this.limits.lastTerms.flatMap((last, node) => (last < term ? node : []));
  }

  mayLead(node: number, term: Term): boolean {
    return (this.limits.leaders.get(term) ?? node) === node;
  }

  /** Returns the log with one more entry. */
  append(log: Log, term: Term): Log {
    return this.#add([...log.terms, term], log.prefixes);
  }

  #add(terms: LogTerms, shorter: readonly Log[]): Log {
    const known = this.#logs.get(terms.join());
    if (known !== undefined) return known;
    const prefixes = [...shorter];
    const log = { id: this.#logs.size, terms, lastTerm: terms.at(-1) ?? 0, prefixes };
    prefixes.push(log);
    this.#logs.set(terms.join(), log);
    return log;
  }
}

export function hasPrefix(log: Log, prefix: Log): boolean {
  return log.prefixes[prefix.prefixes.length - 1] === prefix;
}

/** The election restriction (Raft §5.4.1). */
export function mayVoteFor(voter: Log, candidate: Log): boolean {
  return voter.lastTerm === candidate.lastTerm
    ? voter.terms.length <= candidate.terms.length
    : voter.lastTerm < candidate.lastTerm;
}
