/** The logs that each node could hold during a search, and how an election and its leader change them. */
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import { hasPrefix, mayVoteFor, type Log, type LogTree } from './log-tree.ts';

/** For each node, the logs that it could hold, ordered by id. Deliveries only add to them, so they need no branching. */
export type Possibilities = readonly (readonly Log[])[];

/** Yields at regular intervals, so that the caller can do other work or give up. */
export type Pausable<Result> = Generator<void, Result, void>;
export const STATES_BETWEEN_PAUSES = 100;

/**
 * Nodes that could hold the same logs, and must end with the same log, are interchangeable. Returns one node of each
 * kind, and a key that does not depend on the order of the nodes.
 */
export function identifyNodes(
  logs: Possibilities,
  { given, limits }: LogTree,
): { key: string; distinct: number[] } {
  const keys = logs.map(
    (own, node) => `${given[node]?.id}:${limits.lastTerms[node] ?? ''}:${own.map(({ id }) => id).join()}`,
  );
  return {
    key: keys.toSorted().join(' '),
    distinct: [...keys.keys()].filter((node) => keys.indexOf(keys[node] ?? '') === node),
  };
}

/** Lists the ways in which a majority can vote for the node. Each keeps only the logs that allow those votes. */
export function* listElections(
  logs: Possibilities,
  leader: number,
  base: Log,
  absent: readonly number[],
): Generator<Possibilities> {
  if (absent.includes(leader)) return;
  const asVoter = logs.map((own, node) =>
    node === leader ? [base] : own.filter((log) => mayVoteFor(log, base)),
  );
  const able = [...logs.keys()].filter(
    (node) => node !== leader && !absent.includes(node) && asVoter[node]?.length !== 0,
  );
  const restricted = able.filter((node) => asVoter[node]?.length !== logs[node]?.length);
  const missing = getQuorumSize(logs.length, MAJORITY) - 1 - (able.length - restricted.length);
  for (const voters of listSubsets(restricted, missing))
    yield logs.map((own, node) => (node === leader || voters.includes(node) ? (asVoter[node] ?? own) : own));
}

/**
 * Adds the logs that each follower could have received.
 *
 * @param sent The prefixes of the leader's log that it may send, ending with its whole log.
 * @param replaces By default, a prefix of a follower's own log changes nothing.
 */
export function replicate(
  before: Possibilities,
  leader: number,
  sent: readonly Log[],
  absent: readonly number[],
  replaces = (log: Log, old: Log): boolean => !hasPrefix(old, log),
): Possibilities {
  return before.map((own, node) => {
    if (node === leader) return sent.slice(-1);
    if (absent.includes(node)) return own;
    const added = sent.filter((log) => !own.includes(log) && own.some((old) => replaces(log, old)));
    return [...own, ...added].sort((a, b) => a.id - b.id);
  });
}

/** A hidden term is useless unless some node can get a log that it could not hold before. */
export function addsLog(before: Possibilities, after: Possibilities): boolean {
  return after.some((own, node) => own.some((log) => !before[node]?.includes(log)));
}

function* listSubsets(items: readonly number[], size: number): Generator<number[]> {
  if (size <= 0) return yield [];
  for (const [at, item] of items.slice(0, Math.max(0, items.length - size + 1)).entries())
    for (const rest of listSubsets(items.slice(at + 1), size - 1)) yield [item, ...rest];
}
