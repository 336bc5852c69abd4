/** Searches term by term for the leaders and voters that lead to the given logs. */
import type { Term } from '../../consensus/replica.ts';
import { hasPrefix, mayVoteFor, type Log, type LogTree } from './log-tree.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

/** For each node, the logs that it could hold, ordered by id. Deliveries only add to them, so they need no branching. */
type Possibilities = readonly (readonly Log[])[];

export interface FoundTerm {
  readonly term: Term;
  readonly leader: number;
  /** The leader's log when it was elected, and at the end of its term. */
  readonly base: Log;
  readonly end: Log;
  /** The logs with which the election can be won. */
  readonly before: Possibilities;
}

export interface SearchGoal {
  /** `elections` accepts any logs at the end, once every term of the given entries has had a leader. */
  readonly until: 'given-logs' | 'elections';
  /** Whether a follower may receive only a part of the log that the leader had when it was elected. */
  readonly allowsPartialLogs: boolean;
  readonly statesMax: number;
}

/** Yields at regular intervals, so that the caller can do other work or give up. */
export type Pausable<Result> = Generator<void, Result, void>;

/** A hidden term has a leader, but none of its entries is in the given logs. */
export const HIDDEN_TERMS_MAX = 3;
const STATES_BETWEEN_PAUSES = 100;

export class HistorySearch {
  readonly #tree: LogTree;
  readonly #goal: SearchGoal;
  /** The states that led nowhere, each with the number of hidden terms that it had left. */
  readonly #failed = new Map<string, number>();
  #states = 0;
  #elected = 0;

  constructor(tree: LogTree, goal: SearchGoal) {
    this.#tree = tree;
    this.#goal = goal;
  }

  /** True if the search stopped at its limit. */
  get isExhausted(): boolean {
    return this.#states > this.#goal.statesMax;
  }

  /** The first term of the given entries for which no leader was found. */
  get unelectedTerm(): Term | undefined {
    return this.#tree.terms[this.#elected]?.term;
  }

  /** Returns the terms of a history with as few hidden terms as possible. */
  *run(): Pausable<FoundTerm[] | undefined> {
    const start = this.#tree.given.map(() => [this.#tree.empty]);
    for (let hidden = 0; hidden <= HIDDEN_TERMS_MAX && !this.isExhausted; hidden++) {
      const found = yield* this.#search(start, 0, 0, hidden);
      if (found) return found;
    }
    return undefined;
  }

  /**
   * @param elected How many terms of the given entries have had their leader.
   * @param hidden How many hidden terms may still be used.
   */
  *#search(
    logs: Possibilities,
    lastTerm: Term,
    elected: number,
    hidden: number,
  ): Pausable<FoundTerm[] | undefined> {
    const { given, terms } = this.#tree;
    const next = terms[elected];
    const isExact = this.#goal.until === 'given-logs';
    if (next === undefined && (!isExact || given.every((log, node) => logs[node]?.includes(log)))) return [];
    this.#elected = Math.max(this.#elected, elected);
    if (isExact && this.#isDeadEnd(logs, elected, hidden)) return undefined;
    // Nodes that must end with the same log are interchangeable.
    const keys = logs.map(
      (own, node) => `${isExact ? given[node]?.id : ''}:${own.map(({ id }) => id).join()}`,
    );
    const key = `${lastTerm} ${keys.toSorted().join(' ')}`;
    if ((this.#failed.get(key) ?? -1) >= hidden) return undefined;
    const candidates = [...keys.keys()].filter((node) => keys.indexOf(keys[node] ?? '') === node);
    const mayHide = hidden > 0 && lastTerm + 1 !== next?.term;
    for (const choice of this.#listTerms(logs, candidates, next, mayHide ? lastTerm + 1 : undefined)) {
      if (++this.#states % STATES_BETWEEN_PAUSES === 0) yield;
      if (this.isExhausted) return undefined;
      const isHidden = choice.term !== next?.term;
      const after = this.#replicate(choice);
      // A hidden term is useless unless some node can get a log that it could not hold before.
      if (isHidden && after.every((own, node) => own.every((log) => logs[node]?.includes(log)))) continue;
      const rest = yield* this.#search(
        after,
        choice.term,
        isHidden ? elected : elected + 1,
        isHidden ? hidden - 1 : hidden,
      );
      if (rest) return [choice, ...rest];
    }
    this.#failed.set(key, hidden);
    return undefined;
  }

  /** True if a node cannot hold its given log, and no later leader could send it that log. */
  #isDeadEnd(logs: Possibilities, elected: number, hidden: number): boolean {
    const { given, terms, empty } = this.#tree;
    const sources = [...terms.slice(elected).map(({ end }) => end), ...(hidden > 0 ? logs.flat() : [])];
    return given.some(
      (log, node) =>
        !logs[node]?.includes(log) && (log === empty || !sources.some((source) => hasPrefix(source, log))),
    );
  }

  /** Lists the elections of the next term of the given entries, and then those of a hidden term before it. */
  *#listTerms(
    logs: Possibilities,
    candidates: readonly number[],
    next: LogTree['terms'][number] | undefined,
    hiddenTerm: Term | undefined,
  ): Generator<FoundTerm> {
    if (next !== undefined) {
      // A leader that keeps its entries makes the simplest history.
      const keeps = (node: number): number =>
        Number(hasPrefix(this.#tree.given[node] ?? next.base, next.end));
      for (const leader of candidates.toSorted((a, b) => keeps(b) - keeps(a)))
        if (logs[leader]?.includes(next.base))
          for (const before of listElections(logs, leader, next.base)) yield { ...next, leader, before };
    }
    if (hiddenTerm === undefined) return;
    for (const leader of candidates)
      for (const base of logs[leader] ?? [])
        for (const end of [base, this.#tree.append(base, hiddenTerm)])
          for (const before of listElections(logs, leader, base))
            yield { term: hiddenTerm, leader, base, end, before };
  }

  /** Adds the logs that each follower could have received. A prefix of a follower's own log changes nothing. */
  #replicate({ leader, base, end, before }: FoundTerm): Possibilities {
    const sent = end.prefixes.slice(this.#goal.allowsPartialLogs ? 0 : base.prefixes.length - 1);
    return before.map((own, node) => {
      if (node === leader) return [end];
      const added = sent.filter((log) => !own.includes(log) && own.some((old) => !hasPrefix(old, log)));
      return [...own, ...added].sort((a, b) => a.id - b.id);
    });
  }
}

/** Lists the ways in which a majority can vote for the node. Each keeps only the logs that allow those votes. */
function* listElections(logs: Possibilities, leader: number, base: Log): Generator<Possibilities> {
  const asVoter = logs.map((own, node) =>
    node === leader ? [base] : own.filter((log) => mayVoteFor(log, base)),
  );
  const able = [...logs.keys()].filter((node) => node !== leader && asVoter[node]?.length !== 0);
  const restricted = able.filter((node) => asVoter[node]?.length !== logs[node]?.length);
  const missing = getQuorumSize(logs.length, MAJORITY) - 1 - (able.length - restricted.length);
  for (const voters of listSubsets(restricted, missing))
    yield logs.map((own, node) => (node === leader || voters.includes(node) ? (asVoter[node] ?? own) : own));
}

function* listSubsets(items: readonly number[], size: number): Generator<number[]> {
  if (size <= 0) return yield [];
  for (const [at, item] of items.slice(0, Math.max(0, items.length - size + 1)).entries())
    for (const rest of listSubsets(items.slice(at + 1), size - 1)) yield [item, ...rest];
}
