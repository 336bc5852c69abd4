/** The nodes of an exam question on Raft, which can give less than their logs, or more. */
import type { Term } from '../../consensus/replica.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import type { GivenLogs, LogLabels, LogTerms } from './given-logs.ts';

/** An empty log has term 0. */
export interface LastEntry {
  readonly index: number;
  readonly term: Term;
}

/** A field is absent if the question does not give it. */
export interface GivenNode {
  readonly log?: LogTerms;
  /** Present whenever `log` is. */
  readonly last?: LastEntry;
  readonly role?: 'leader' | 'candidate';
  /** Its current term. */
  readonly term?: Term;
  readonly commitIndex?: number;
  readonly isDown?: boolean;
}

export interface LogsQuestion extends LogLabels {
  readonly nodes: readonly GivenNode[];
  /** An index that is committed, if the question names no node that knows it. */
  readonly commitIndex?: number;
}

/** The chances of one node in the next election. Nodes are positions in the question. */
export interface Candidacy {
  /** The other nodes that can vote for it. */
  readonly voters: readonly number[];
  /** The other nodes whose votes an unknown log decides. */
  readonly unknown: readonly number[];
  /** Undefined if the known logs do not decide it. */
  readonly canWin: boolean | undefined;
}

export function getLastEntry(log: LogTerms, firstIndex = 1): LastEntry {
  return { index: firstIndex + log.length - 1, term: log.at(-1) ?? 0 };
}

/** Returns undefined unless the question gives every log whole. */
export function listWholeLogs({ nodes }: LogsQuestion): GivenLogs | undefined {
  const logs = nodes.flatMap(({ log }) => (log ? [log] : []));
  return logs.length === nodes.length ? logs : undefined;
}

/** Applies the election restriction (Raft §5.4.1). A node that is down neither votes nor wins. */
export function listCandidacies(nodes: readonly GivenNode[]): Candidacy[] {
  const needed = getQuorumSize(nodes.length, MAJORITY) - 1;
  return nodes.map(({ last: own, isDown }, node) => {
    if (isDown) return { voters: [], unknown: [], canWin: false };
    const others = [...nodes.entries()].filter(([at, other]) => at !== node && !other.isDown);
    const voters = others.flatMap(([at, { last }]) =>
      own && last && (last.term - own.term || last.index - own.index) <= 0 ? at : [],
    );
    const unknown = others.flatMap(([at, { last }]) => (own && last ? [] : at));
    const isOpen = voters.length < needed && voters.length + unknown.length >= needed;
    return { voters, unknown, canWin: isOpen ? undefined : voters.length >= needed };
  });
}
