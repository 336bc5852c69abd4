/** Determines why each candidacy won or failed. This module does no I/O. */
import { hasServerClocks, type Coverage } from '../coverage/coverage.ts';
import type { Attempt, AttemptTracker } from './attempt-tracker.ts';
import type { Candidacy, RoundOutcome, Vote, VoteStatus } from './election-rounds.ts';
import { readVote } from './read-vote.ts';

export interface JudgedAttempt {
  readonly attempt: Attempt;
  readonly candidacy: Candidacy;
}

type Poll = Pick<Candidacy, 'node' | 'quorums' | 'votes'>;
type VoteTest = (vote: Vote) => boolean;

/** True if the votes that pass the test are enough to win. */
export function isEnough({ quorums, votes }: Poll, test: VoteTest): boolean {
  return quorums.every(
    ({ voters, needed }) =>
      votes.filter((vote) => voters.includes(vote.voter) && test(vote)).length >= needed,
  );
}

export function hasStatus(...statuses: VoteStatus[]): VoteTest {
  return ({ status }) => statuses.includes(status);
}

/** True if only the recorded reason says why the voter refused or ignored the request. */
export function isRefusedOtherwise(vote: Vote): boolean {
  return hasStatus('refused', 'ignored')(vote) && (!vote.reasonCode || vote.reasonCode === 'changed-rule');
}

/** True if the voter was down, paused or cut off. */
export function isUnavailable(vote: Vote): boolean {
  return hasStatus('down', 'paused')(vote) || isCutOff(vote);
}

export function isCutOff({ reasonCode, isReplyCut }: Vote): boolean {
  return reasonCode === 'link-cut' || isReplyCut === true;
}

/** True if a quorum voted for the candidate, whether or not the votes reached it. */
export function isChosenByVoters(poll: Poll): boolean {
  return isEnough(poll, ({ status, votedFor }) => status === 'granted' || votedFor === poll.node);
}

/** @param winner The attempt that ended the failover, if any. */
export function judgeCandidacies(
  tracker: AttemptTracker,
  winner: Attempt | undefined,
  coverage: Coverage,
): JudgedAttempt[] {
  const polls = tracker.attempts.map((attempt) => {
    const { node, startedNs, trigger, quorums, term } = attempt;
    const votes = [...attempt.exchanges.values()].map((exchange) =>
      readVote(exchange, tracker.findVote(exchange.voter, term), coverage),
    );
    return { attempt, poll: { node, startedNs, ...(trigger && { trigger }), quorums, votes } };
  });
  const decided = new Set(
    polls
      .filter(({ attempt, poll }) => !attempt.isPre && (attempt.end?.how === 'won' || isChosenByVoters(poll)))
      .map(({ attempt }) => attempt.term),
  );
  return polls.map(({ attempt, poll }) => {
    if (hasServerClocks(coverage)) {
      const outcome = judgeLogged(attempt, poll, decided.has(attempt.term), coverage);
      return { attempt, candidacy: { ...poll, outcome } };
    }
    if (attempt.end?.how !== 'won')
      return {
        attempt,
        candidacy: { ...poll, outcome: findObstacle(attempt, poll, decided.has(attempt.term)) },
      };
    const outcome = attempt.isPre || attempt === winner ? 'won' : 'no-commit';
    return { attempt, candidacy: { ...poll, outcome, ...measureLastVote(attempt) } };
  });
}

/** Server logs explain a failure only by the refusals in them, and only if they show all voters. */
function judgeLogged(
  attempt: Attempt,
  poll: Poll,
  isDecided: boolean,
  { clusterSize }: Coverage,
): RoundOutcome {
  if (attempt.end?.how === 'won') return 'won';
  const obstacle = findObstacle(attempt, poll, isDecided);
  if (obstacle === 'unknown' && isDecided && !attempt.isPre && !isChosenByVoters(poll)) return 'preempted';
  return clusterSize === undefined && obstacle !== 'unused-quorum' ? obstacle : 'unknown';
}

/**
 * Removes the voters of one obstacle after another, and returns the obstacle that leaves too few. The most lasting
 * obstacle is first, so a lost message is not blamed for a candidacy that would have failed anyway.
 *
 * @param isDecided True if a quorum voted for one candidate of the term, which rules out a split vote.
 */
function findObstacle({ end, wasPaused, exchanges }: Attempt, poll: Poll, isDecided: boolean): RoundOutcome {
  const isForRival: VoteTest = ({ reasonCode }) => reasonCode === 'voted-for-rival';
  // One reply with a higher term ends a candidacy, whatever the other voters do.
  const wasOutbid =
    end?.how === 'preempted' &&
    [...exchanges.values()].some(
      ({ refusal, reply }) =>
        refusal?.reasonCode === 'higher-term' && (reply?.deliveredNs ?? Infinity) <= end.atNs,
    );
  const obstacles: [RoundOutcome, VoteTest][] = [
    ['no-quorum', isUnavailable],
    ['log-behind', ({ reasonCode }) => reasonCode === 'log-behind'],
    ['refused', isRefusedOtherwise],
    ['preempted', ({ reasonCode }) => wasOutbid || reasonCode === 'higher-term'],
    // Without the rival, a voter with a newer log would still have refused.
    ['log-behind', ({ logs }) => logs !== undefined],
    ['messages-lost', hasStatus('request-lost', 'reply-lost')],
    [wasPaused ? 'interrupted' : (end?.how ?? 'pending'), hasStatus('late', 'not-sent', 'pending')],
    ['unknown', hasStatus('unknown')],
    [isDecided ? 'preempted' : 'split', isForRival],
  ];
  const removed = isChosenByVoters(poll) ? [isForRival] : [];
  for (const [outcome, test] of obstacles) {
    removed.push(test);
    if (isEnough(poll, (vote) => !removed.some((applies) => applies(vote)))) continue;
    const mayStillWin = outcome === 'split' && isEnough(poll, hasStatus('granted', 'pending'));
    return mayStillWin ? 'pending' : outcome;
  }
  return end ? 'unused-quorum' : 'pending';
}

function measureLastVote({ node, exchanges, wasPaused }: Attempt): Pick<Candidacy, 'lastVote'> {
  const [last] = [...exchanges.values()].sort(
    (a, b) => (b.counted?.deliveredNs ?? 0) - (a.counted?.deliveredNs ?? 0),
  );
  const { request, counted } = last ?? {};
  if (!last || !request?.deliveredNs || !counted?.deliveredNs || counted.sentNs < request.deliveredNs)
    return {};
  const paused = wasPaused ? node : (last.absenceAtRequest === 'paused' || last.wasPaused) && last.voter;
  return {
    lastVote: {
      voter: last.voter,
      requestMs: (request.sentNs - last.attempt.startedNs) / 1e6,
      transitMs: (request.deliveredNs - request.sentNs + counted.deliveredNs - counted.sentNs) / 1e6,
      replyMs: (counted.sentNs - request.deliveredNs) / 1e6,
      ...(paused && { paused: { node: paused } }),
    },
  };
}
