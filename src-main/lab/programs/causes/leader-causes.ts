/** Finds in the messages why a program's leaders do not last, or commit nothing. */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import {
  isAppendRequest,
  isVoteRequest,
  STALL_NS,
  type HistoryMessage,
  type MessageHistory,
} from './message-history.ts';

interface Interruption {
  readonly kind: 'leader-timer' | 'no-heartbeats' | 'follower-timer';
  readonly request: HistoryMessage;
  readonly text: string;
}

/** The number of leaders that are examined, of which the last may still lead. */
const LEADERS_EXAMINED = 3;
const HEARTBEATS_MIN = 3;
/** The shortest election timeout that the stages allow. An earlier election is not due to missing heartbeats. */
const SILENCE_MS_MIN = 75;

/** Leaders that lose their term in the same way, without a fault. */
export function explainRepeatedElections(history: MessageHistory): string | undefined {
  const appends = history.messages.filter(isAppendRequest);
  const [previous, last] = [...Map.groupBy(appends, ({ term }) => term)]
    .slice(-LEADERS_EXAMINED)
    .map(([term, sent]) => findInterruption(history, term, sent))
    .filter((interruption, at, all) => interruption !== undefined || at < all.length - 1)
    .slice(-2);
  return last?.kind === previous?.kind && history.isRecent(last?.request) ? last.text : undefined;
}

/** Describes the election that ended a term, if its candidate had no reason to start it. */
function findInterruption(
  { messages }: MessageHistory,
  term: Term,
  appends: readonly HistoryMessage[],
): Interruption | undefined {
  const leader = appends[0]?.from;
  const beginNs = appends[0]?.sentNs ?? 0;
  // The first higher term that reaches the leader, or that it sends, ends its term.
  const request = messages.find(
    (one) =>
      one.term > term &&
      one.sentNs > beginNs &&
      (one.from === leader || (one.to === leader && one.deliveredNs < Infinity)),
  );
  if (request === undefined || !isVoteRequest(request)) return undefined;
  const { from, sentNs } = request;
  const answers = messages.filter(
    (one) => one.success !== undefined && one.term === term && one.sentNs < sentNs,
  );
  if (from === leader) {
    // A leader that checks its quorum rightly steps down, but then pauses before it asks for votes.
    const heard = answers.filter(({ deliveredNs }) => deliveredNs < sentNs);
    const text = `${from} started an election while it led term ${term} and its followers answered. A leader must stop its election timer.`;
    return interruptsHeartbeats(heard, request) ? { kind: 'leader-timer', request, text } : undefined;
  }
  const own = answers.filter((one) => one.from === from);
  if (own.length === 0) return undefined;
  const ms = Math.round((sentNs - (own.at(-1)?.sentNs ?? 0)) / 1e6);
  if (interruptsHeartbeats(own, request)) {
    const text = `${from} started an election only ${ms} ms after it had answered a heartbeat of ${leader}. A follower must reset its election timer at each AppendEntries of its leader, and the timeout must last several heartbeats.`;
    return { kind: 'follower-timer', request, text };
  }
  // A leader that was down or paused would not have answered the candidate.
  const isUp = messages.some((one) => one.request === request);
  if (!isUp || ms < SILENCE_MS_MIN || appends.filter(({ to }) => to === from).length > 1) return undefined;
  const text = `${leader} sent ${from} only one AppendEntries in term ${term}, and ${from} started an election ${ms} ms later. A leader must send heartbeats several times per election timeout.`;
  return { kind: 'no-heartbeats', request, text };
}

/** True if the request follows the last of one follower's regular replies before the next one was overdue. */
function interruptsHeartbeats(replies: readonly HistoryMessage[], request: HistoryMessage): boolean {
  const follower = replies.at(-1)?.from;
  const times = replies.filter(({ from }) => from === follower).map(({ sentNs }) => sentNs);
  if (times.length < HEARTBEATS_MIN) return false;
  const intervals = times.slice(1).map((atNs, at) => atNs - (times[at] ?? 0));
  const medianNs = intervals.sort((a, b) => a - b)[(intervals.length - 1) >> 1] ?? 0;
  return request.sentNs - (times.at(-1) ?? 0) <= 1.5 * medianNs;
}

/** A leader that keeps sending this follower what it has refused. */
export function explainMissingBacktracking(history: MessageHistory, node: NodeId): string | undefined {
  const replies = history.listSent(node).filter(({ success }) => success !== undefined);
  const last = replies.at(-1);
  const refused = last?.prevLogIndex ?? 0;
  if (!history.isRecent(last) || refused === 0) return undefined;
  const { to: leader, term } = last;
  const other = replies.findLastIndex(
    (reply) => reply.success === true || reply.request?.term !== term || reply.prevLogIndex !== refused,
  );
  const sinceNs = replies.slice(other + 1).find(({ deliveredNs }) => deliveredNs < Infinity)?.deliveredNs;
  if (sinceNs === undefined || last.sentNs - sinceNs < STALL_NS) return undefined;
  return `${node} kept refusing the AppendEntries that follow entry ${refused}, but ${leader} tried no earlier entry. When a follower refuses an AppendEntries, decrease its nextIndex and send again.`;
}

/** A leader that has the confirmations to commit an entry, and does not. */
export function explainMissingCommit(history: MessageHistory, node: NodeId): string | undefined {
  const appends = history.listSent(node).filter(isAppendRequest);
  const last = appends.at(-1);
  // If no message has ever shown a commit index, the lab may not have recognised its field.
  const isReadable = history.messages.some(({ leaderCommit = 0 }) => leaderCommit > 0);
  if (!history.isRecent(last) || !isReadable) return undefined;
  const { term } = last;
  // Some leaders announce to each follower only what that follower has.
  const commit = appends.reduce((highest, { leaderCommit = 0 }) => Math.max(highest, leaderCommit), 0);
  const confirmed = new Map<NodeId, LogIndex>();
  for (const { from, success, isGuessed, request, deliveredNs } of history.messages) {
    const range = request?.entries?.terms.at(-1);
    const isConfirmation = success === true && !isGuessed && request?.from === node && range?.term === term;
    if (isConfirmation && range.last > commit && last.sentNs - deliveredNs >= STALL_NS)
      confirmed.set(from, Math.max(confirmed.get(from) ?? 0, range.last));
  }
  const holders = confirmed.size + 1;
  if (holders < history.majority) return undefined;
  const followers = [...confirmed.keys()].sort().join(' and ');
  return `${followers} confirmed entry ${Math.min(...confirmed.values())} of term ${term} to its leader ${node}, whose leader_commit never included it. With the leader itself, ${holders} of ${history.nodes.length} nodes have the entry, which is a majority.`;
}
