/** Searches term by term for the leaders and voters that lead to the given logs. */
import type { Term } from '../../consensus/replica.ts';
import { isDeadEnd } from './dead-ends.ts';
import { hasPrefix, type Log, type LogTree } from './log-tree.ts';
import {
  addsLog,
  identifyNodes,
  listElections,
  replicate,
  STATES_BETWEEN_PAUSES,
  type Pausable,
  type Possibilities,
} from './possibilities.ts';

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
  /** Whether a follower may receive only a part of the log that the leader had when it was elected. */
  readonly allowsPartialLogs: boolean;
  readonly statesMax: number;
}

/** A hidden term has a leader, but none of its entries is in the given logs. */
export const HIDDEN_TERMS_MAX = 3;

export class HistorySearch {
  readonly #tree: LogTree;
  readonly #goal: SearchGoal;
  /** The states that led nowhere, each with the number of hidden terms that it had left. */
  readonly #failed = new Map<string, number>();
  #states = 0;

  constructor(tree: LogTree, goal: SearchGoal) {
    this.#tree = tree;
    this.#goal = goal;
  }

  /** True if the search stopped at its limit. */
  get isExhausted(): boolean {
    return this.#states > this.#goal.statesMax;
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
    if (next === undefined && given.every((log, node) => logs[node]?.includes(log))) return [];
    const spareTerms = (next?.term ?? Infinity) - lastTerm - 1;
    if (isDeadEnd(this.#tree, { logs, elected, spareTerms }, hidden > 0)) return undefined;
    const nodes = identifyNodes(logs, this.#tree);
    const key = `${lastTerm} ${nodes.key}`;
    if ((this.#failed.get(key) ?? -1) >= hidden) return undefined;
    const mayHide = hidden > 0 && spareTerms > 0;
    for (const choice of this.#listTerms(logs, nodes.distinct, next, mayHide ? lastTerm + 1 : undefined)) {
      if (++this.#states % STATES_BETWEEN_PAUSES === 0) yield;
      if (this.isExhausted) return undefined;
      const isHidden = choice.term !== next?.term;
      const { before, leader, base, end } = choice;
      const sent = end.prefixes.slice(this.#goal.allowsPartialLogs ? 0 : base.prefixes.length - 1);
      const after = replicate(before, leader, sent, this.#tree.listAbsent(choice.term));
      if (isHidden && !addsLog(logs, after)) continue;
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
        if (logs[leader]?.includes(next.base) && this.#tree.mayLead(leader, next.term))
          for (const before of listElections(logs, leader, next.base, this.#tree.listAbsent(next.term)))
            yield { ...next, leader, before };
    }
    if (hiddenTerm === undefined) return;
    for (const leader of candidates)
      for (const base of logs[leader] ?? [])
        for (const end of [base, this.#tree.append(base, hiddenTerm)])
          for (const before of listElections(logs, leader, base, this.#tree.listAbsent(hiddenTerm)))
            yield { term: hiddenTerm, leader, base, end, before };
  }
}
