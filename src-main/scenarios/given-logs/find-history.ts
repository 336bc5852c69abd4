/** Decides whether given logs can arise in Raft, and if so, by which history. */
import type { Term } from '../../consensus/replica.ts';
import { findBrokenRules, type BrokenRule, type GivenEntry } from './broken-rules.ts';
import { addEmptyLogs, GIVEN_LOGS_MAX, type GivenLogs, type LogTerms } from './given-logs.ts';
import { HistorySearch, type FoundTerm } from './history-search.ts';
import { hasPrefix, LogTree, mayVoteFor, NO_LIMITS, type Log } from './log-tree.ts';
import { countMissingVotes, searchMissingVotes, type MissingVotes } from './missing-votes.ts';
import type { Pausable } from './possibilities.ts';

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
  /** The logs are impossible for this number of nodes. */
  | ({ readonly verdict: 'lacks-votes' } & MissingVotes)
  /** The search reached its limit of states or of hidden terms. */
  | { readonly verdict: 'not-found'; readonly limit: 'states' | 'hidden-terms' };

/** The limit is on states and not on time, so that every machine gives the same answer. */
export const STATES_MAX = 50_000;
/** The limit of the search for a simple history, and of the search for a proof that there is no history. */
const QUICK_STATES_MAX = 20_000;

export function* searchHistory(logs: GivenLogs, limits = NO_LIMITS): Pausable<HistoryVerdict> {
  const rules = findBrokenRules(logs);
  if (rules.length > 0) return { verdict: 'impossible', rules };
  const tree = new LogTree(logs, limits);
  const counted = countMissingVotes(tree);
  if (counted) return { verdict: 'lacks-votes', ...counted };
  const simple = yield* new HistorySearch(tree, {
    allowsPartialLogs: false,
    statesMax: QUICK_STATES_MAX,
  }).run();
  if (simple) return { verdict: 'possible', history: chooseDeliveries(simple, tree.given) };
  const search = new HistorySearch(tree, { allowsPartialLogs: true, statesMax: STATES_MAX });
  const found = yield* search.run();
  if (found) return { verdict: 'possible', history: chooseDeliveries(found, tree.given) };
  const proof = yield* searchMissingVotes(new LogTree(logs, limits), QUICK_STATES_MAX);
  if (proof) return { verdict: 'lacks-votes', ...proof };
  return { verdict: 'not-found', limit: search.isExhausted ? 'states' : 'hidden-terms' };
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

/** Returns the entries that show why the logs are impossible. */
export function listBlamedEntries(found: HistoryVerdict): GivenEntry[] {
  if (found.verdict === 'impossible') return found.rules.flatMap(({ entries }) => entries);
  return found.verdict === 'lacks-votes' && found.first ? [found.first, ...found.refusing] : [];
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
