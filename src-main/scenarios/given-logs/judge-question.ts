/** Judges an exam question on Raft with everything that it gives. A verdict holds whatever the question leaves out. */
import { formatList } from '../../text/words.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import { findBrokenRules } from './broken-rules.ts';
import { findContradictions, findUnelectableLeader, isCurrentLeader } from './contradictions.ts';
import { searchHistory, type HistoryTerm, type HistoryVerdict } from './find-history.ts';
import { findOutlook } from './find-outlook.ts';
import { nameNode, startsWith, type GivenLogs } from './given-logs.ts';
import { listWholeLogs, type GivenNode, type LogsQuestion } from './given-nodes.ts';
import type { HistoryLimits } from './log-tree.ts';
import type { Pausable } from './possibilities.ts';

export type QuestionVerdict =
  /** The history of possible logs is one of the logs alone. */
  | HistoryVerdict
  /** The remarks contradict the logs. */
  | { readonly verdict: 'contradiction'; readonly reasons: readonly string[] }
  | { readonly verdict: 'not-leader'; readonly node: number; readonly reason: string }
  /** Only the next election is judged: some log is not whole, or no history that was found fits the remarks. */
  | { readonly verdict: 'votes-only'; readonly cause: 'partial' | 'remarks' };

export function* judgeQuestion(question: LogsQuestion): Pausable<QuestionVerdict> {
  const rules = findBrokenRules(question.nodes.map(({ log = [] }) => log));
  if (rules.length > 0) return { verdict: 'impossible', rules };
  const reasons = findContradictions(question);
  if (reasons.length > 0) return { verdict: 'contradiction', reasons };
  const unelectable = findUnelectableLeader(question);
  if (unelectable) return { verdict: 'not-leader', ...unelectable };
  const logs = listWholeLogs(question);
  if (logs === undefined) return { verdict: 'votes-only', cause: 'partial' };
  const found = yield* searchHistory(logs);
  if (found.verdict !== 'possible') return found;
  const unsafe = findUnsafeCommits(question, logs);
  if (unsafe.length > 0) return { verdict: 'contradiction', reasons: unsafe };
  const assumed = assumeLeaderTerm(question);
  const hasTerms = assumed.nodes.some(({ term }) => term !== undefined);
  const led = hasTerms ? yield* searchHistory(assumed.nodes.map(appendOwnEntry), findLimits(assumed)) : found;
  if (led.verdict === 'possible' && fitsRemarks(led.history, assumed)) return found;
  const isProved =
    led.verdict === 'lacks-votes' &&
    assumed.nodes.every(({ term }, node) => term === question.nodes[node]?.term);
  return isProved
    ? { verdict: 'contradiction', reasons: [describeMissingHistory(question)] }
    : { verdict: 'votes-only', cause: 'remarks' };
}

function describeMissingHistory(question: LogsQuestion): string {
  const conditions = question.nodes.flatMap(({ role, term }, node) => {
    const state = isCurrentLeader(question, node) ? 'current leader' : role;
    return term === undefined
      ? []
      : `${nameNode(question, node)} ${state ? `as the ${state} ` : ''}in term ${term}`;
  });
  return `The logs alone are possible. But no order of elections that produces them leaves ${formatList(conditions)}.`;
}

/** A candidate has voted for itself, and has heard from no leader of its term. No election follows that of the current leader. */
function findLimits(question: LogsQuestion): HistoryLimits {
  const { nodes } = question;
  const latest = nodes.find((_, node) => isCurrentLeader(question, node))?.term ?? Infinity;
  return {
    lastTerms: nodes.map(({ role, term = Infinity }) =>
      Math.min(latest, term - Number(role === 'candidate')),
    ),
    leaders: new Map(
      nodes.flatMap(({ role, term }, node) =>
        role === 'leader' && term !== undefined ? [[term, node]] : [],
      ),
    ),
  };
}

/** If other nodes have terms, a leader without one is tried in the highest of them. Otherwise it can simply win the next election. */
function assumeLeaderTerm(question: LogsQuestion): LogsQuestion {
  const { nodes } = question;
  if (nodes.every(({ term }) => term === undefined)) return question;
  const term = Math.max(1, ...nodes.map((node) => node.term ?? node.last?.term ?? 0));
  return { ...question, nodes: nodes.map((node) => (node.role === 'leader' ? { term, ...node } : node)) };
}

/** A leader could append an entry that no other node has, so a history of the longer logs shows who leads its term. */
function appendOwnEntry({ log = [], role, term }: GivenNode): readonly number[] {
  return role === 'leader' && term !== undefined ? [...log, term] : log;
}

/** Returns how many entries are committed, and the node that knows it. */
function listCommits({ nodes, commitIndex, firstIndex }: LogsQuestion): { count: number; node?: number }[] {
  return [{ index: commitIndex }, ...nodes.map((one, node) => ({ index: one.commitIndex, node }))].flatMap(
    ({ index = -1, ...owner }) => (index < firstIndex ? [] : { count: index - firstIndex + 1, ...owner }),
  );
}

function findUnsafeCommits(question: LogsQuestion, logs: GivenLogs): string[] {
  const commits = listCommits(question);
  const safe = commits.length > 0 ? findOutlook(logs).safe : [];
  return commits.flatMap(({ count, node }) => {
    const committed = node === undefined ? safe : (logs[node] ?? []);
    if (count <= safe.length && startsWith(safe, committed.slice(0, count))) return [];
    const owner = node === undefined ? '' : ` of ${nameNode(question, node)}`;
    return `Every future leader has every committed entry. But a node without the entry at index ${question.firstIndex + count - 1}${owner} can still become the leader.`;
  });
}

/** True if the history needs no entry that `appendOwnEntry` added, and commits what the question calls committed. */
function fitsRemarks(history: readonly HistoryTerm[], question: LogsQuestion): boolean {
  const { nodes } = question;
  const { lastTerms, leaders } = findLimits(question);
  const isUnsent = history.every(({ term, leader, after }) => {
    const at = nodes[leader]?.log?.length ?? 0;
    return !leaders.has(term) || after.filter((log) => log[at] === term).length === 1;
  });
  const isCommitted = ({ count, node }: { count: number; node?: number }): boolean =>
    history.some(({ term, leader, after }) => {
      const [log = [], knower] = [after[leader], node ?? leader];
      const end = log.indexOf(term, count - 1) + 1;
      const holders = after.filter((one) => startsWith(one, log.slice(0, end)));
      return (
        end > 0 &&
        holders.length >= getQuorumSize(nodes.length, MAJORITY) &&
        term <= (lastTerms[knower] ?? term) &&
        startsWith(after[knower] ?? [], log.slice(0, count))
      );
    });
  return isUnsent && listCommits(question).every(isCommitted);
}
