/** Puts the verdict on an exam question on Raft into words, with who can win and what is safe. */
import { spellCount, spellNumber } from '../../text/words.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import { describeVerdict, type VerdictText } from './describe-history.ts';
import { describeSafeEntries } from './describe-outlook.ts';
import { findOutlook } from './find-outlook.ts';
import { nameNode, nameNodes, type LogTerms } from './given-logs.ts';
import {
  listCandidacies,
  listWholeLogs,
  type Candidacy,
  type GivenNode,
  type LogsQuestion,
} from './given-nodes.ts';
import type { QuestionVerdict } from './judge-question.ts';

export interface LogsAnswer extends VerdictText {
  /** Empty if the question is impossible, or may be. */
  readonly candidacies: readonly Candidacy[];
  /** Absent unless every log is whole and the question is possible. */
  readonly safe?: LogTerms;
  readonly assumptions?: string;
}

const UNJUDGED = {
  partial:
    'An election compares only the last entries. Without every whole log, the lab does not judge whether the logs are possible, or which entries are safe.',
  remarks:
    'The logs alone are possible. But the lab found no history that also has the given roles, terms and commit indexes, so this state may or may not be possible.',
};

export function answerLogs(question: LogsQuestion, found: QuestionVerdict): LogsAnswer {
  const candidacies = listCandidacies(question.nodes);
  switch (found.verdict) {
    case 'contradiction':
      return { title: 'This state is impossible', reasons: found.reasons, candidacies: [] };
    case 'not-leader':
      return {
        title: `${nameNode(question, found.node)} cannot be the current leader`,
        reasons: [found.reason],
        candidacies: [],
      };
    case 'votes-only':
      return {
        title: describeWinners(candidacies, question),
        reasons: [[describeUndecided(candidacies, question), UNJUDGED[found.cause]].join(' ').trim()],
        candidacies,
        assumptions: describeAssumptions(question, false),
      };
    default:
  }
  const text = describeVerdict(found, question.nodes.length, question);
  const logs = listWholeLogs(question);
  if (found.verdict !== 'possible' || logs === undefined) return { ...text, candidacies: [] };
  const outlook = findOutlook(logs);
  const safety = describeSafeEntries(outlook, question);
  const down = question.nodes.flatMap(({ isDown }, node) => (isDown ? node : []));
  const reasons =
    down.length === 0
      ? [safety]
      : [
          `While ${nameNodes(question, down)} ${down.length === 1 ? 'is' : 'are'} down, ${describeWinners(candidacies, question).replace(/^No node/, 'no node')}.`,
          `A node can restart with its log, so safety counts every node. ${safety}`,
        ];
  return {
    ...text,
    reasons,
    candidacies,
    safe: outlook.safe,
    assumptions: describeAssumptions(question, true),
  };
}

/** Returns what the question says about a node besides its log, such as `leader, term 2`. */
export function describeRemarks({ role, term, commitIndex, isDown }: GivenNode): string {
  return [
    role,
    term !== undefined && `term ${term}`,
    commitIndex !== undefined && `commit index ${commitIndex}`,
    isDown && 'down',
  ]
    .filter(Boolean)
    .join(', ');
}

function describeWinners(candidacies: readonly Candidacy[], question: LogsQuestion): string {
  const [winners = '', losers = ''] = [true, false].map((wanted) =>
    nameNodes(
      question,
      candidacies.flatMap(({ canWin }, node) =>
        canWin === wanted && !question.nodes[node]?.isDown ? node : [],
      ),
    ),
  );
  if (winners) return `${winners} can win${losers && `, and ${losers} cannot`}`;
  if (candidacies.every(({ canWin }) => canWin === false)) return 'No node can win';
  return losers ? `${losers} cannot win` : 'The known logs do not decide who can win';
}

function describeUndecided(candidacies: readonly Candidacy[], question: LogsQuestion): string {
  const open = candidacies.flatMap(({ canWin }, node) => (canWin === undefined ? node : []));
  if (open.length === 0 || open.length === candidacies.length) return '';
  return `The known logs do not decide whether ${nameNodes(question, open)} can win.`;
}

function describeAssumptions({ nodes }: LogsQuestion, hasSafety: boolean): string {
  return [
    `A winner needs ${spellNumber(getQuorumSize(nodes.length, MAJORITY))} of ${spellCount(nodes.length, 'vote')}.`,
    // Hardly any question is about a cluster of one or two.
    nodes.length < 3 && 'If the cluster has more nodes, add their logs, because the answers can change.',
    nodes.some(({ role }) => role === 'leader')
      ? 'The answers are for the next election, and assume that the leader sends nothing more before it.'
      : 'The answers assume that no leader is in office and no message is in flight.',
    nodes.some(({ term }) => term !== undefined) && 'A candidate can time out until its term is the highest.',
    hasSafety &&
      'Safe means that no other entry can ever be committed at that index. It does not mean committed.',
  ]
    .filter(Boolean)
    .join(' ');
}
