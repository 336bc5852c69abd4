/** Says who votes for a candidate in a run with given logs, and why. */
import { readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';
import { listVoters } from '../../consensus/members.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { getQuorumSize, readQuorums } from '../../trace/model/quorums.ts';
import type { RefusedVote, TrialElection } from '../../trace/model/state/given-logs-state.ts';
import type { ClusterState, NodeState } from '../../trace/model/state/state.ts';
import { formatList, pluralize } from '../wording/format.ts';

export interface VoteGroup {
  readonly tone: 'granted' | 'refused' | 'quiet';
  readonly text: string;
}

/** Returns the sentence of the Cluster view, or undefined if the run has no given logs or a fault is the news. */
export function describeGivenLogsState(
  { givenLogs, nodes, faults }: ClusterState,
  options: object,
): string | undefined {
  if (givenLogs === undefined || nodes.some(({ status }) => status === 'stopped')) return undefined;
  const { builtNs, caption, election } = givenLogs;
  if (builtNs === null) return `Building the given logs. ${caption ?? ''}`.trim();
  if (election === undefined) {
    const term = Math.max(...nodes.map((node) => node.term));
    return `The nodes have the given logs${term > 0 ? `, and are in term ${term}` : ''}. There is no leader.`;
  }
  const own = nodes.find(({ id }) => id === election.candidate);
  // A node that loses a PreVote is a follower again at once.
  const hasLostPreVote = election.isPreVote && nodes.every(({ role }) => role !== 'leader');
  const isCurrent = own?.status === 'running' && (own.role !== 'follower' || hasLostPreVote);
  const hasLaterFault = election.isWon && faults.some(({ startedNs }) => startedNs > election.startedNs);
  return isCurrent && !hasLaterFault ? describeResult(election, nodes, options) : undefined;
}

/** @param isOver True if no further vote can arrive. */
export function describeResult(
  election: TrialElection,
  nodes: readonly NodeState[],
  options: object,
  isOver = false,
): string {
  const { candidate, term, isPreVote, isWon, granted, refused, usesGivenLogs } = election;
  const voters = listElectionVoters(election, nodes).length;
  const needed = getQuorumSize(voters, readQuorums(options).elect);
  const absent = listSilentVoters(election, nodes).filter((voter) => !isRunning(voter, nodes));
  const round = isPreVote ? `the PreVote for term ${term}` : `the election of term ${term}`;
  const verdict = isWon
    ? `wins term ${term}`
    : isOver || voters - refused.length - absent.length < needed
      ? `loses ${round}`
      : `has not won ${isPreVote ? round : `term ${term}`} yet`;
  const votes = granted.length === 0 ? 'only its own' : `${granted.length + 1}, including its own`;
  return [
    `${candidate} ${verdict}. It needs ${pluralize(needed, 'vote')}, and gets ${votes}.`,
    isOver &&
      !isWon &&
      granted.length + 1 >= needed &&
      'Too few of them reached it while it was a candidate.',
    !usesGivenLogs && 'The logs were no longer the given ones.',
  ]
    .filter(Boolean)
    .join(' ');
}

function listElectionVoters({ candidate }: TrialElection, nodes: readonly NodeState[]): readonly NodeId[] {
  const configuration = nodes.find(({ id }) => id === candidate)?.configuration?.configuration;
  return configuration ? listVoters(configuration) : nodes.map(({ id }) => id);
}

function listSilentVoters(election: TrialElection, nodes: readonly NodeState[]): NodeId[] {
  const answered = [election.candidate, ...election.granted, ...election.refused.map(({ voter }) => voter)];
  return listElectionVoters(election, nodes).filter((voter) => !answered.includes(voter));
}

function isRunning(node: NodeId, nodes: readonly NodeState[]): boolean {
  return nodes.some(({ id, status }) => id === node && status === 'running');
}

/** Returns one sentence for each group of voters that answered alike. */
export function describeVotes(
  election: TrialElection,
  nodes: readonly NodeState[],
  options: object,
): VoteGroup[] {
  const { candidate, granted, refused } = election;
  const silent = Map.groupBy(listSilentVoters(election, nodes), (voter) => isRunning(voter, nodes));
  const say = (
    tone: VoteGroup['tone'],
    voters: readonly NodeId[],
    one: string,
    several: string,
  ): VoteGroup[] =>
    voters.length === 0
      ? []
      : [{ tone, text: `${formatList(voters.toSorted())} ${voters.length === 1 ? one : several}.` }];
  const isChanged = readChangedRules(options)?.vote !== undefined;
  const grant = `for ${candidate}, ${isChanged ? 'as the changed rule allows' : 'whose log is at least as up to date'}`;
  return [
    ...say('granted', granted, `votes ${grant}`, `vote ${grant}`),
    ...[
      ...Map.groupBy(
        refused.toSorted((a, b) => a.voter.localeCompare(b.voter)),
        (one) => (isChanged ? one.reason : explainRefusal(one, candidate)),
      ),
    ].flatMap(([why, alike]) =>
      say(
        'refused',
        alike.map(({ voter }) => voter),
        `refuses: ${why}`,
        `refuse: ${why}`,
      ),
    ),
    ...say('quiet', silent.get(true) ?? [], 'has not answered', 'have not answered'),
    ...say('quiet', silent.get(false) ?? [], 'is not running', 'are not running'),
  ];
}

function explainRefusal({ reason, logs }: RefusedVote, candidate: NodeId): string {
  if (logs === undefined) return reason;
  const { candidate: own, voter } = logs;
  if (own.index === 0) return `the log of ${candidate} is empty`;
  return own.term < voter.term
    ? `the log of ${candidate} ends in an older term (${own.term}, not ${voter.term})`
    : `the log of ${candidate} ends in the same term, but is shorter (index ${own.index}, not ${voter.index})`;
}
