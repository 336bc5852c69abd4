/** Finds in the messages why a program elects no leader. Each function returns sentences about one node, or nothing. */
import { UNKNOWN_TERM } from '../../../checks/model/log-runs.ts';
import type { NodeId } from '../../../consensus/replica.ts';
import type { Nanoseconds } from '../../../trace/model/events.ts';
import {
  isAppendRequest,
  isVoteRequest,
  STALL_NS,
  type HistoryMessage,
  type LogEnd,
  type MessageHistory,
} from './message-history.ts';

/** One or two elections can go wrong by chance. */
const ELECTIONS_MIN = 3;
const ELECTIONS_MAX = 100;

/** A node that answers candidates with refusals only, and never becomes one. */
export function explainRestartedTimer(history: MessageHistory, node: NodeId): string | undefined {
  const sent = history.listSent(node);
  const restart = sent.findLast((message) => isVoteRequest(message) || message.granted === true);
  const contactNs = findLeaderContactNs(history, node);
  const sinceNs = Math.max(history.getStartNs(node), contactNs, restart?.sentNs ?? 0);
  const refusals = sent.filter(({ granted, sentNs }) => granted === false && sentNs > sinceNs);
  const times = [sinceNs, ...refusals.map(({ sentNs }) => sentNs), history.endNs];
  // A timer that does not expire in a long pause between the requests has another fault.
  const hasPause = times.some((atNs, at) => atNs - (times[at - 1] ?? atNs) > STALL_NS);
  if (hasPause || history.endNs - sinceNs < 2 * STALL_NS) return undefined;
  const own = history.findAppended(node);
  const isBest = refusals.every(({ request }) => own && request && compareLogs(own, getLogEnd(request)) > 0);
  const seconds = Math.floor((history.endNs - sinceNs) / 1e9);
  const candidates = [...new Set(refusals.map(({ to }) => to))].join(' and ');
  const hasLed = sent.findLast(isAppendRequest)?.sentNs === contactNs;
  return [
    `${node} ${isBest ? 'has the more up-to-date log, but ' : ''}asked for no votes for ${seconds} s without a leader.`,
    `It ${isBest ? 'rightly ' : ''}refused ${refusals.length} vote requests of ${candidates} in that time, which probably kept restarting its election timer.`,
    'Restart the timer when you grant a vote, but not when you refuse one, even if the request has a higher term.',
    ...(hasLed
      ? [`${node} was a leader before, so also check that its timer starts when it steps down.`]
      : []),
  ].join(' ');
}

/** A candidate whose requests name less than its log has. */
export function explainUnderstatedLog(history: MessageHistory, node: NodeId): string | undefined {
  const requests = listLeaderlessMessages(history, node).filter(isVoteRequest);
  const request = requests.at(-1);
  const own = history.findAppended(node);
  if (own === undefined || requests.length < ELECTIONS_MIN || !history.isRecent(request)) return undefined;
  const named = getLogEnd(request);
  if (!(compareLogs(named, own) < 0)) return undefined;
  return `The log of ${node} had reached entry ${own.index} of term ${own.term}, but its vote requests say that it ${describeLog(named)}. A vote request must name the last entry of the log, whether it is committed or not.`;
}

/** A voter that refuses a candidate, although its vote is free and its own log is not more up to date. */
export function explainRefusedVote(history: MessageHistory, node: NodeId): string | undefined {
  const sent = listLeaderlessMessages(history, node);
  const request = sent.findLast(isVoteRequest);
  const own = [history.findAppended(node), request && getLogEnd(request)]
    .filter((end) => end !== undefined)
    .sort(compareLogs)
    .at(-1);
  if (own === undefined) return undefined;
  const votes = history.messages.filter((message) => message.from === node && isVote(message));
  const votedTerms = new Set(votes.map(({ term }) => term));
  // A node may refuse all candidates for an election timeout after it has heard from a leader.
  const sinceNs = Math.max(
    findLeaderContactNs(history, node) + STALL_NS,
    sent.findLast(({ granted }) => granted === true)?.sentNs ?? 0,
  );
  const refusals = sent.filter(({ granted, term, request: asked, sentNs }) => {
    if (granted !== false || asked === undefined || sentNs < sinceNs) return false;
    const isFree =
      asked.type === 'PreVote' ? term < asked.term : term === asked.term && !votedTerms.has(term);
    return isFree && compareLogs(getLogEnd(asked), own) >= 0;
  });
  const last = refusals.at(-1);
  if (refusals.length < ELECTIONS_MIN || !history.isRecent(last) || last.request === undefined)
    return undefined;
  const offered = getLogEnd(last.request);
  const refusal = `${node} kept refusing to vote for ${last.to}, even in terms in which it had not voted.`;
  const duty = 'A node can vote again in each new term, and must not refuse';
  if (compareLogs(offered, own) === 0) return `${refusal} Their logs are equal. ${duty} an equal log.`;
  const logs = `The log of ${last.to} ${describeLog(offered)}, and its own ${describeLog(own)}.`;
  return offered.index < own.index
    ? `${refusal} ${logs} A shorter log is more up to date than a longer one if its last entry has a later term.`
    : `${refusal} ${logs} ${duty} a log that is more up to date than its own.`;
}

/** A candidate that wins elections, and does not lead. */
export function explainUnusedMajority(history: MessageHistory, node: NodeId): string | undefined {
  const requests = listLeaderlessMessages(history, node).filter(({ type }) => type === 'RequestVote');
  if (!history.isRecent(requests.at(-1))) return undefined;
  const sent = history.listSent(node);
  const received = history.messages.filter(({ to }) => to === node);
  const won = [...new Set(requests.map(({ term }) => term))].slice(-ELECTIONS_MAX).filter((term) => {
    const endNs = Math.min(
      sent.find((message) => message.term > term)?.sentNs ?? -Infinity,
      received.find((message) => message.term > term && message.deliveredNs < Infinity)?.deliveredNs ??
        Infinity,
    );
    const grants = received.filter(
      (one) => isVote(one) && one.granted && one.term === term && one.deliveredNs < endNs,
    );
    return new Set([node, ...grants.map(({ from }) => from)]).size >= history.majority;
  });
  if (won.length < ELECTIONS_MIN) return undefined;
  return `${node} had the votes of a majority in term after term, but sent no AppendEntries. A candidate counts its own vote, becomes leader with ${history.majority} of ${history.nodes.length} votes, and then sends heartbeats.`;
}

/** Returns when the node last sent or received an AppendEntries, or -Infinity. */
function findLeaderContactNs(history: MessageHistory, node: NodeId): Nanoseconds {
  let latestNs = -Infinity;
  for (const { from, to, sentNs, deliveredNs } of history.messages.filter(isAppendRequest)) {
    if (from === node) latestNs = Math.max(latestNs, sentNs);
    else if (to === node && deliveredNs < Infinity) latestNs = Math.max(latestNs, deliveredNs);
  }
  return latestNs;
}

/** Returns what the node has sent since it last had a leader. Its log cannot change in that time. */
function listLeaderlessMessages(history: MessageHistory, node: NodeId): HistoryMessage[] {
  const contactNs = findLeaderContactNs(history, node);
  return history.listSent(node).filter(({ sentNs }) => sentNs > contactNs);
}

/** A vote request is a vote for its sender. */
function isVote({ type, granted }: HistoryMessage): boolean {
  return type === 'RequestVote' || (type === 'RequestVoteReply' && granted === true);
}

function getLogEnd({ lastLogIndex: index = 0, lastLogTerm: term = UNKNOWN_TERM }: HistoryMessage): LogEnd {
  return { index, term };
}

/** Returns a positive number if `one` is more up to date (Raft §5.4.1), and NaN if a term is unknown. */
function compareLogs(one: LogEnd, other: LogEnd): number {
  if ([one, other].some(({ index, term }) => index > 0 && term === UNKNOWN_TERM)) return NaN;
  return one.term - other.term || one.index - other.index;
}

function describeLog({ index, term }: LogEnd): string {
  return index === 0 ? 'is empty' : `ends at entry ${index} of term ${term}`;
}
