/** The logs that a cluster starts from, their limits, and the rules that the logs of every Raft cluster obey. */
import type { NodeId, Term } from '../../consensus/replica.ts';

/** The term of each entry of one log. */
export type LogTerms = readonly Term[];

/** One log for each node, starting with n1. */
export type GivenLogs = readonly LogTerms[];

export const GIVEN_LOGS_MAX = 9;
export const GIVEN_ENTRIES_MAX = 50;
/** Every term needs an election on the running cluster, even if no entry has that term. */
export const GIVEN_TERM_MAX = 50;

export function toNodeId(position: number): NodeId {
  return `n${position + 1}`;
}

export function startsWith(log: LogTerms, prefix: LogTerms): boolean {
  return prefix.every((term, at) => log[at] === term);
}

/** A rule that proves the logs impossible. */
export interface BrokenRule {
  /** The rule and the entries that break it, in whole sentences. */
  readonly reason: string;
  /** The positions of the nodes and entries that break the rule, starting at 0. */
  readonly entries: readonly { readonly node: number; readonly at: number }[];
}

export function findBrokenRule(logs: GivenLogs): BrokenRule | undefined {
  return findDecreasingTerm(logs) ?? findTwoLeaders(logs);
}

function findDecreasingTerm(logs: GivenLogs): BrokenRule | undefined {
  for (const [node, log] of logs.entries()) {
    const at = log.findIndex((term, before) => term < (log[before - 1] ?? 0));
    if (at < 0) continue;
    return {
      reason: `Terms never decrease within a log. On ${toNodeId(node)}, an entry of term ${log[at]} follows one of term ${log[at - 1]}.`,
      entries: [at - 1, at].map((one) => ({ node, at: one })),
    };
  }
  return undefined;
}

/** The entries of one term all extend the log that its leader had when it was elected. */
function findTwoLeaders(logs: GivenLogs): BrokenRule | undefined {
  for (const [node, log] of logs.entries())
    for (const term of new Set(log)) {
      const other = logs.findIndex((one) => one.includes(term));
      const otherLog = logs[other] ?? log;
      const [at, otherAt] = [log.indexOf(term), otherLog.indexOf(term)];
      const differsAt = log.slice(0, at).findIndex((earlier, before) => earlier !== otherLog[before]);
      if (at === otherAt && differsAt < 0) continue;
      const [first, second] = [toNodeId(other), toNodeId(node)];
      return {
        reason:
          at === otherAt
            ? `Term ${term} has one leader, so its entries follow the same entries in every log. But ${first} and ${second} differ at index ${differsAt + 1}.`
            : `Term ${term} has one leader, so its entries start at one index. But they start at index ${otherAt + 1} on ${first}, and at index ${at + 1} on ${second}.`,
        entries: [
          { node: other, at: otherAt },
          { node, at },
        ],
      };
    }
  return undefined;
}
