/** Finds which nodes can win the next election, and which entries no sequence of elections can replace. */
import type { GivenLogs, LogTerms } from './given-logs.ts';
import { getLastEntry, listCandidacies, type Candidacy } from './given-nodes.ts';
import { hasPrefix, LogTree, mayVoteFor, type Log } from './log-tree.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

/** It assumes that no leader is in office and no message is in flight. Nodes are positions in the given logs. */
export interface Outlook {
  readonly candidates: readonly Candidacy[];
  /** The entries at whose indexes no other entry can ever be committed. */
  readonly safe: LogTerms;
  /** The nodes that have another entry at the index of a safe one. */
  readonly conflicting: readonly number[];
  /** Absent if the most up-to-date log has only safe entries. */
  readonly threat?: Threat;
}

/** How the entry that follows the safe ones in the most up-to-date log can be overwritten. */
export interface Threat {
  /** A node that lacks the entry and can be elected. */
  readonly leader: number;
  /** True if its log ends before that index, so that it must append an entry to overwrite it. */
  readonly mustAppend: boolean;
  /** The nodes that have the entry. */
  readonly holders: readonly number[];
  /** The nodes that must win before `leader` can. None of them can be left out. */
  readonly earlier: readonly number[];
  /** If there is one earlier winner, the parts of its log that make enough nodes vote for `leader`. */
  readonly parts: readonly { readonly node: number; readonly length: number }[];
}

/** @param logs At least one log. They must break no rule. */
export function findOutlook(logs: GivenLogs): Outlook {
  const tree = new LogTree(logs);
  const { given, empty } = tree;
  const nodes = [...given.keys()];
  const candidates = listCandidacies(logs.map((log) => ({ last: getLastEntry(log) })));
  const leaders = listFutureLeaders(given, nodes);
  const isKeptBy = (node: number, prefix: Log): boolean => hasPrefix(given[node] ?? empty, prefix);
  const newest = given.reduce((best, log) => (mayVoteFor(log, best) ? best : log));
  const safe = newest.prefixes.findLast((prefix) => leaders.every((node) => isKeptBy(node, prefix))) ?? empty;
  const conflicting = nodes.filter((node) => !isKeptBy(node, safe) && !hasPrefix(safe, given[node] ?? empty));
  const unsafe = newest.prefixes[safe.prefixes.length];
  const leader = unsafe && leaders.find((node) => !isKeptBy(node, unsafe));
  const outlook = { candidates, safe: safe.terms, conflicting };
  if (unsafe === undefined || leader === undefined) return outlook;
  const earlier = findEarlierWinners(given, leaders, leader);
  const holders = nodes.filter((node) => isKeptBy(node, unsafe));
  const mustAppend = given[leader] === safe;
  return {
    ...outlook,
    threat: { leader, mustAppend, holders, earlier, parts: findParts(tree, earlier, leader) },
  };
}

/** The number of votes that a candidate needs besides its own. */
function countNeededVoters(given: readonly Log[]): number {
  return getQuorumSize(given.length, MAJORITY) - 1;
}

/**
 * Returns those of the `allowed` nodes that can be elected with their given log, now or after elections of the others.
 * The nodes that can win now come first.
 *
 * A leader that sends only a part of its log can make a follower's log less up to date, and so win its vote for a node
 * that could not be elected before.
 */
function listFutureLeaders(given: readonly Log[], allowed: readonly number[]): number[] {
  const held = given.map((log) => new Set([log]));
  const leaders = new Set<number>();
  const count = (): number => held.reduce((sum, logs) => sum + logs.size, leaders.size);
  for (let before = 0; before < count();) {
    before = count();
    const elected = [...given.entries()].filter(
      ([node, own]) =>
        allowed.includes(node) &&
        held.filter((logs) => [...logs].some((log) => mayVoteFor(log, own))).length >
          countNeededVoters(given),
    );
    for (const [node, { prefixes }] of elected) {
      leaders.add(node);
      for (const logs of held)
        for (const part of prefixes) if ([...logs].some((log) => !hasPrefix(log, part))) logs.add(part);
    }
  }
  return [...leaders];
}

function findEarlierWinners(given: readonly Log[], leaders: readonly number[], leader: number): number[] {
  let earlier = leaders.slice(0, leaders.indexOf(leader));
  for (const node of earlier.toReversed()) {
    const others = earlier.filter((one) => one !== node);
    if (listFutureLeaders(given, [...others, leader]).includes(leader)) earlier = others;
  }
  return earlier;
}

function findParts({ given, empty }: LogTree, earlier: readonly number[], leader: number): Threat['parts'] {
  const [sent, ...more] = earlier.map((node) => given[node] ?? empty);
  if (sent === undefined || more.length > 0) return [];
  const own = given[leader] ?? empty;
  const refusing = [...given.entries()].filter(([, log]) => !mayVoteFor(log, own));
  const missing = countNeededVoters(given) + 1 - (given.length - refusing.length);
  return refusing
    .flatMap(([node, log]) => {
      const part = sent.prefixes.find((prefix) => !hasPrefix(log, prefix));
      return part && mayVoteFor(part, own) ? { node, length: part.terms.length } : [];
    })
    .slice(0, missing);
}
