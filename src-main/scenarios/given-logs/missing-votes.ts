/** Proves that given logs are impossible for their number of nodes, because some leader lacked votes. */
import type { Term } from '../../consensus/replica.ts';
import type { GivenEntry } from './broken-rules.ts';
import { canWin, countSpareTerms, isDeadEnd, type SearchState } from './dead-ends.ts';
import { hasPrefix, mayVoteFor, type Log, type LogTree } from './log-tree.ts';
import {
  addsLog,
  identifyNodes,
  listElections,
  replicate,
  STATES_BETWEEN_PAUSES,
  type Pausable,
  type Possibilities,
} from './possibilities.ts';

export interface MissingVotes {
  /** The first entry of the leader that lacked votes. Absent if that leader would come after the last given term. */
  readonly first?: GivenEntry;
  /** Older entries, no two of which fit in one log, and whose holders all refuse. Empty if only the search has a proof. */
  readonly refusing: readonly GivenEntry[];
}

/** An entry cannot be created again, so from its term on, each branch of the given logs needs a node of its own. */
export function countMissingVotes(tree: LogTree): MissingVotes | undefined {
  for (const [elected, { base }] of tree.terms.entries()) {
    const branches = tree.branches[elected] ?? [];
    if (canWin(base, branches, tree)) continue;
    const refusing = branches.filter((log) => !mayVoteFor(log, base));
    return {
      first: findFirstEntry(tree, elected),
      refusing: refusing.map((log) => findEntry(tree, log, log.terms.length - 1)),
    };
  }
  return undefined;
}

/**
 * Searches all histories, and some that Raft does not allow, so that the number of states is finite (see the README).
 * Returns undefined if one of them ends with the given logs, or if the search reaches its limit.
 */
export function* searchMissingVotes(tree: LogTree, statesMax: number): Pausable<MissingVotes | undefined> {
  const { given, terms, empty } = tree;
  const open: SearchState[] = [{ logs: given.map(() => [empty]), elected: 0, spareTerms: 0 }];
  const spareTermsSeen = new Map<string, number>();
  let [states, electedMax] = [0, 0];
  for (let state = open.pop(); state !== undefined; state = open.pop()) {
    const { logs, elected, spareTerms } = state;
    if (elected === terms.length && given.every((log, node) => logs[node]?.includes(log))) return undefined;
    const { key, distinct } = identifyNodes(logs, tree);
    if ((spareTermsSeen.get(`${elected} ${key}`) ?? -1) >= spareTerms) continue;
    spareTermsSeen.set(`${elected} ${key}`, spareTerms);
    electedMax = Math.max(electedMax, elected);
    for (const next of listNextStates(tree, state, distinct)) {
      if (++states % STATES_BETWEEN_PAUSES === 0) yield;
      if (states > statesMax) return undefined;
      if (!isDeadEnd(tree, next)) open.push(next);
    }
  }
  return { ...(electedMax < terms.length && { first: findFirstEntry(tree, electedMax) }), refusing: [] };
}

/** Lists the results of a hidden term, and then those of the next given term, which the search tries first. */
function* listNextStates(
  tree: LogTree,
  state: SearchState,
  leaders: readonly number[],
): Generator<SearchState> {
  const { logs, elected, spareTerms } = state;
  function* lead(base: Log, end: Log, lastGivenTerm: Term, isHidden: boolean): Generator<Possibilities> {
    // A hidden term counts as the lowest that it can be, in which the most nodes take part.
    const absent = tree.listAbsent(lastGivenTerm + Number(isHidden));
    const lostTerm = toLostTerm(lastGivenTerm);
    const ends = end.lastTerm === lostTerm ? [end] : [tree.append(end, lostTerm), end];
    for (const leader of leaders.filter(
      (node) => logs[node]?.includes(base) && (isHidden || tree.mayLead(node, lastGivenTerm)),
    ))
      for (const before of listElections(logs, leader, base, absent))
        for (const { prefixes } of ends) yield replicate(before, leader, prefixes, absent, mayReplace);
  }
  const [last, next] = [tree.terms[elected - 1], tree.terms[elected]];
  if (last && spareTerms > 0)
    for (const base of new Set(logs.flat()))
      for (const after of lead(base, base, last.term, true))
        if (addsLog(logs, after)) yield { logs: after, elected, spareTerms: spareTerms - 1 };
  if (next)
    for (const after of lead(next.base, next.end, next.term, false))
      yield { logs: after, elected: elected + 1, spareTerms: countSpareTerms(tree, elected + 1) };
}

/** One entry of this term represents all lost entries that are created before the next given term. */
function toLostTerm(lastGivenTerm: Term): Term {
  return lastGivenTerm + 0.5;
}

function endsWithLostEntry({ lastTerm }: Log): boolean {
  return !Number.isInteger(lastTerm);
}

/** A log of the tree represents several real ones, so a prefix of `old` may represent a log that conflicts with it. */
function mayReplace(log: Log, old: Log): boolean {
  if (!hasPrefix(old, log) || endsWithLostEntry(log)) return true;
  const [shorter, longer] = [log.prefixes.at(-2), old.prefixes[log.prefixes.length]];
  const hasShorterForm = shorter !== undefined && log.terms.length - shorter.terms.length > 1;
  return hasShorterForm && longer !== undefined && endsWithLostEntry(longer);
}

function findFirstEntry(tree: LogTree, elected: number): GivenEntry {
  const { base = tree.empty, end = tree.empty } = tree.terms[elected] ?? {};
  return findEntry(tree, end, base.terms.length);
}

function findEntry({ given }: LogTree, log: Log, at: number): GivenEntry {
  return { node: given.findIndex((one) => hasPrefix(one, log)), at, term: log.lastTerm };
}
