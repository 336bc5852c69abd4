/** Determines what became of one request for a vote. This module does no I/O. */
import type { NodeId } from '../../../consensus/replica.ts';
import { hasServerClocks, type Coverage } from '../coverage/coverage.ts';
import type { MessageRow } from '../queries/rows.ts';
import { recordsDecisions, type Exchange } from './attempt-tracker.ts';
import type { Vote } from './election-rounds.ts';

type Answer = Omit<Vote, 'voter'>;

/** @param votedFor The candidate that the voter voted for in the candidacy's term, at any time. */
export function readVote(exchange: Exchange, votedFor: NodeId | undefined, coverage: Coverage): Vote {
  const { attempt, voter, counted, request, reply, isInTime } = exchange;
  if (counted) return { voter, status: 'granted', message: counted.id };
  if (hasServerClocks(coverage)) return { voter, ...readLoggedVote(exchange, votedFor) };
  const isUnsent = recordsDecisions(coverage) && !attempt.hasSent && attempt.end?.how !== 'won';
  const unsent = { voter, status: attempt.end ? 'not-sent' : 'pending' } as const;
  if (voter === attempt.node) return isUnsent && !attempt.isPre ? unsent : { voter, status: 'granted' };
  if (isUnsent) return exchange.absenceAtRequest ? { voter, status: exchange.absenceAtRequest } : unsent;
  const message = (reply ?? request)?.id;
  const answer = isInTime ? readAnswer(exchange, votedFor, coverage) : readUndelivered(exchange, coverage);
  return { voter, ...answer, ...(message && { message }) };
}

/** Server logs show what a voter decided, but not whether a message was lost or late, or never sent. */
function readLoggedVote(exchange: Exchange, votedFor: NodeId | undefined): Answer {
  const { attempt, voter, refusal, request, reply, voterTerm } = exchange;
  if (voter === attempt.node) return { status: 'granted' };
  const id = (reply ?? request)?.id;
  const message = id && { message: id };
  if (refusal) return { status: exchange.isIgnored ? 'ignored' : 'refused', ...refusal, ...message };
  // A delivery is known only from the voter's decision, so a request that was not refused was granted.
  const chosen = voterTerm !== undefined ? attempt.node : attempt.isPre ? undefined : votedFor;
  return { status: 'unknown', ...(chosen && { votedFor: chosen }), ...message };
}

function readAnswer(exchange: Exchange, votedFor: NodeId | undefined, coverage: Coverage): Answer {
  const { attempt, reply, absenceAtEnd } = exchange;
  const isOwn = recordsDecisions(coverage);
  // The lab delivers to the socket of another system even while its process is paused.
  const hasReplied = reply !== undefined && reply.sentNs <= (attempt.end?.atNs ?? Infinity);
  if (exchange.refusal && (isOwn || hasReplied))
    return {
      ...readRefusal(exchange, votedFor),
      ...(exchange.isCut && reply?.deliveredNs === null && { isReplyCut: true }),
    };
  const isCast = reply?.granted === true || (!attempt.isPre && votedFor === attempt.node);
  const cast = isCast && { votedFor: attempt.node };
  if (hasReplied) return { ...readFate(reply, 'reply-lost', exchange, coverage), ...cast };
  if (absenceAtEnd) return { status: absenceAtEnd };
  if (!attempt.end) return { status: 'pending' };
  if (isOwn || reply) return { status: 'late', reasonCode: 'slow-voter', ...cast };
  return { status: coverage.messages === 'full' ? 'ignored' : 'unknown' };
}

function readRefusal({ attempt, refusal = {}, reply }: Exchange, votedFor: NodeId | undefined): Answer {
  if (refusal.reasonCode) return { status: 'refused', ...refusal };
  if (refusal.reason !== undefined) return { status: reply ? 'refused' : 'ignored', ...refusal };
  // Another system sends its replies on separate connections, so its vote may be seen only after this refusal.
  const isForRival = !attempt.isPre && reply?.term === attempt.term && votedFor !== attempt.node;
  return { status: 'refused', ...(isForRival && votedFor && { reasonCode: 'voted-for-rival', votedFor }) };
}

function readUndelivered(exchange: Exchange, coverage: Coverage): Answer {
  const { request, absenceAtRequest, absenceAtEnd, isCut } = exchange;
  if (absenceAtRequest === 'down') return { status: 'down' };
  const isDropped = request?.fate === 'dropped' && !absenceAtRequest;
  if (absenceAtEnd && !isDropped) return { status: absenceAtEnd };
  if (request) return readFate(request, 'request-lost', exchange, coverage);
  return isCut ? { status: 'unreachable', reasonCode: 'link-cut' } : { status: 'unknown' };
}

/** Explains a message that was sent, and was not delivered during the candidacy. */
function readFate(
  { fate, reason, arrivedNs }: MessageRow,
  lost: 'request-lost' | 'reply-lost',
  { attempt, isCut }: Exchange,
  coverage: Coverage,
): Answer {
  if (fate !== 'dropped' && fate !== 'delivered' && coverage.messages !== 'full')
    return { status: 'unknown' };
  const cut = isCut && ({ reasonCode: 'link-cut' } as const);
  // A message that was held or in flight when the run ended, or when its candidate went down, is no loss in the network.
  const isLost = fate === 'dropped' || (fate === 'lost' && arrivedNs === null && attempt.end !== undefined);
  if (isLost && (isCut || lost === 'request-lost' || attempt.end?.how !== 'interrupted'))
    return { status: lost, ...cut, ...(reason !== null && { reason }) };
  if (cut) return { status: 'unreachable', ...cut };
  return { status: attempt.end ? 'late' : 'pending' };
}
