/** Decides whether given logs can arise in Raft, and if so, by which history. */
import type { Term } from '../../consensus/replica.ts';
import { findBrokenRules, type BrokenRule } from './broken-rules.ts';
import { addEmptyLogs, GIVEN_LOGS_MAX, type GivenLogs, type LogTerms } from './given-logs.ts';
import { HistorySearch, type FoundTerm, type Pausable } from './history-search.ts';
import { hasPrefix, LogTree, mayVoteFor, type Log } from './log-tree.ts';

/** A term that has a leader. Nodes are positions in the given logs. */
export interface HistoryTerm {
  readonly term: Term;
  readonly leader: number;
  /** The other nodes that vote for the leader. */
  readonly voters: readonly number[];
  /** The log of each node at the election, and at the end of the term. */
  readonly before: GivenLogs;
  readonly after: GivenLogs;
}

export type HistoryVerdict =
  | { readonly verdict: 'possible'; readonly history: readonly HistoryTerm[] }
  | { readonly verdict: 'impossible'; readonly rules: readonly BrokenRule[] }
  /** `unelectedTerm` is the first term whose leader could not have been elected, if that is the obstacle. */
  | { readonly verdict: 'not-found'; readonly unelectedTerm: Term | undefined }
  | { readonly verdict: 'undecided' };

/** The limit is on states and not on time, so that every machine gives the same answer. */
export const STATES_MAX = 50_000;
/** The limit of each of the two searches before it, which look for a simple history and for a simple obstacle. */
const QUICK_STATES_MAX = 20_000;

export function* searchHistory(logs: GivenLogs): Pausable<HistoryVerdict> {
  const rules = findBrokenRules(logs);
  if (rules.length > 0) return { verdict: 'impossible', rules };
  const tree = new LogTree(logs);
  const goal = { until: 'given-logs', allowsPartialLogs: true, statesMax: QUICK_STATES_MAX } as const;
  const simple = yield* new HistorySearch(tree, { ...goal, allowsPartialLogs: false }).run();
  if (simple) return { verdict: 'possible', history: chooseDeliveries(simple, tree.given) };
  const elections = new HistorySearch(tree, { ...goal, until: 'elections' });
  if ((yield* elections.run()) === undefined && !elections.isExhausted)
    return { verdict: 'not-found', unelectedTerm: elections.unelectedTerm };
  const search = new HistorySearch(tree, { ...goal, statesMax: STATES_MAX });
  const found = yield* search.run();
  if (found) return { verdict: 'possible', history: chooseDeliveries(found, tree.given) };
  return search.isExhausted ? { verdict: 'undecided' } : { verdict: 'not-found', unelectedTerm: undefined };
}

/**
 * Returns the smallest larger cluster in which a history is found if the other nodes have empty logs, or null. Every
 * cluster beyond that size has one too, because a node with an empty log can vote for any candidate.
 */
export function* searchLargerCluster(logs: GivenLogs): Pausable<number | null> {
  // A node that makes the size even also raises the majority by one, so its vote gains nothing.
  for (let size = logs.length + 1 + (logs.length % 2); size <= GIVEN_LOGS_MAX; size += 2)
    if ((yield* searchHistory(addEmptyLogs(logs, size))).verdict === 'possible') return size;
  return null;
}

export const findHistory = runWithoutPause(searchHistory);
export const findLargerCluster = runWithoutPause(searchLargerCluster);

/** A scenario is parsed several times before it runs, so the returned function keeps its latest answer. */
function runWithoutPause<Result>(search: (logs: GivenLogs) => Pausable<Result>): (logs: GivenLogs) => Result {
  let latest: { readonly key: string; readonly result: Result } | undefined;
  return (logs) => {
    const key = JSON.stringify(logs);
    for (const steps = search(logs); latest?.key !== key;) {
      const step = steps.next();
      if (step.done) latest = { key, result: step.value };
    }
    return latest.result;
  };
}

/** Walks backwards from the given logs, and delivers every entry as early as possible. */
function chooseDeliveries(found: readonly FoundTerm[], given: readonly Log[]): HistoryTerm[] {
  const toTerms = (logs: readonly Log[]): LogTerms[] => logs.map(({ terms }) => terms);
  const history: HistoryTerm[] = [];
  let after = given;
  for (const { term, leader, base, before: possible } of found.toReversed()) {
    const before = after.map((log, node) =>
      node === leader ? base : findEarlierLog(log, possible[node] ?? []),
    );
    const voters = [...before.entries()].filter(([node, log]) => node !== leader && mayVoteFor(log, base));
    history.unshift({
      term,
      leader,
      voters: voters.map(([node]) => node),
      before: toTerms(before),
      after: toTerms(after),
    });
    after = before;
  }
  return history;
}

/** Returns the log itself if the node could already hold it, or else the one that needs the fewest changes. */
function findEarlierLog(log: Log, possible: readonly Log[]): Log {
  if (possible.includes(log)) return log;
  const replaceable = possible.filter((old) => !hasPrefix(old, log));
  const rank = (old: Log): number => (hasPrefix(log, old) ? old.terms.length : -old.terms.length);
  return replaceable.reduce((best, old) => (rank(old) > rank(best) ? old : best));
}
