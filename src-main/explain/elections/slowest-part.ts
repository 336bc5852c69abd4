/** Names what cost the most time in an election. */
import type { NodeId } from '../../consensus/replica.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import {
  formatCampaign,
  formatMeasure,
  getMeasureCertainty,
  measureCampaign,
} from '../../trace/model/coverage/certainty.ts';
import { hasServerClocks, type Coverage } from '../../trace/model/coverage/coverage.ts';
import { getFaultEffect } from '../../trace/model/faults/effects.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { ElectionRound, ElectionRounds } from '../../trace/model/rounds/election-rounds.ts';
import { formatFaultNoun } from '../../trace/wording/fault-nouns.ts';
import { findLeadingCandidacy, isFutile } from '../../trace/model/rounds/group-rounds.ts';
import { isEnough } from '../../trace/model/rounds/judge-candidacies.ts';
import { capitalize, formatList } from '../wording/format.ts';
import { mergeAlikeFaults } from '../wording/fault-phrases.ts';
import { describeFailedRounds, isFailedRound, NOTABLE_SHARE, sumRoundsMs } from './describe-failed-rounds.ts';
import { describeOutcome, sortNodes } from './describe-round.ts';
import {
  findUncoveredIntervals,
  getTotalDurationNs,
  type TimeInterval,
} from '../../trace/model/time-intervals.ts';

export interface RoundsWording {
  readonly words: ProtocolVocabulary;
  readonly coverage: Coverage;
}

/** Heartbeats are named if they lasted for more than this share of the wait for the first round. */
export const HEARD_SHARE_MIN = 1 / 3;

/** A share of an election's time with one explanation. */
export interface ElectionPart {
  readonly kind: 'failures' | 'heartbeats' | 'timeout' | 'wait' | 'voting' | 'commit' | 'no-quorum';
  readonly ms: number;
  /** A clause that gives the time and the explanation. */
  readonly text: string;
}

/** Returns one sentence without a full stop. */
export function describeSlowestPart(explained: ElectionRounds, wording: RoundsWording): string {
  const { election, ms, missing, unknownMs } = explained;
  if (missing === 'not-recorded') return describePhases(explained, wording);
  if (wording.coverage.times === 'none')
    return 'The trace has no timestamps, so it shows only the order of the rounds';
  // Server logs may lack whole rounds, so they show only how long the phases took.
  if (hasServerClocks(wording.coverage)) return describePhases(explained, wording);
  const delays = formatMaterialDelays(explained);
  const parts = listNotableParts(explained, wording);
  const hasList = parts.length > 2 || parts[0]?.kind === 'failures';
  const text = parts.map((part) => part.text).join(hasList ? '; ' : ', and ') || 'no time has passed';
  if (missing)
    return `In the first ${formatMilliseconds(ms - unknownMs - (election?.firstCommitMs ?? 0))}, ${text}`;
  const sentence = delays === '' ? text : `with ${delays}, ${text}`;
  return election || hasUncommittedLeader(explained) ? capitalize(sentence) : `No node has won; ${sentence}`;
}

/** The time until a user or a step starts the next election is not the cost of the round that failed. */
function isPacedByRequests({ rounds }: ElectionRounds, failed: readonly ElectionRound[]): boolean {
  const isRequested = rounds.every(({ candidacies }) =>
    candidacies.every(({ trigger }) => trigger === 'operator'),
  );
  const idleMs = failed.reduce((sum, { toNs, settledNs }) => sum + (toNs - settledNs) / 1e6, 0);
  return (
    failed.length > 0 &&
    isRequested &&
    failed.every(({ outcome }) => outcome === 'log-behind') &&
    idleMs > sumRoundsMs(failed) / 2
  );
}

function hasUncommittedLeader({ rounds }: ElectionRounds): boolean {
  return rounds.some(({ outcome }) => outcome === 'no-commit');
}

/** Names the injected delays that are long enough to matter in a round. Empty if there are none. */
function formatMaterialDelays({ delays = [], rounds, ms }: ElectionRounds): string {
  const leastMs = (NOTABLE_SHARE * ms) / Math.max(rounds.length, 1);
  const material = mergeAlikeFaults(delays).filter(
    (fault) => (getFaultEffect(fault).delayNs(0) ?? 0) / 1e6 >= leastMs,
  );
  return material.length > 2
    ? `${material.length} injected delays`
    : formatList(material.map(formatFaultNoun));
}

/** Returns the largest part, followed by the others that a reader needs. */
export function listNotableParts(explained: ElectionRounds, wording: RoundsWording): ElectionPart[] {
  if (explained.missing === 'not-recorded' || wording.coverage.times === 'none') return [];
  const [largest, ...others] = listParts(explained, wording)
    .filter(({ ms }) => ms > 0)
    .sort((a, b) => b.ms - a.ms);
  if (!largest) return [];
  const totalMs = explained.ms - explained.unknownMs;
  const isNotable = ({ kind, ms }: ElectionPart): boolean =>
    kind === 'failures' || kind === 'no-quorum'
      ? ms > totalMs * NOTABLE_SHARE || (kind === 'failures' && hasUncommittedLeader(explained))
      : ms > totalMs / 4 && largest.ms < totalMs / 2;
  return [largest, ...others.filter(isNotable)];
}

function listParts(explained: ElectionRounds, { words, coverage }: RoundsWording): ElectionPart[] {
  const { election, startedNs } = explained;
  const gaps = selectHiddenGaps(explained);
  const all = explained.rounds.flatMap(separateEarlyLoser);
  const idle = countIdleRounds(all, explained.ms);
  const rounds = all
    .slice(idle)
    .map((round) => ({ ...round, ms: measureOutsideMs(round, gaps) }))
    .filter(({ ms }) => ms > 0);
  const [failed, voting] = [rounds.filter(isFailedRound), rounds.filter((round) => !isFailedRound(round))];
  const first = all[idle];
  const waitedNs = first?.fromNs ?? startedNs + Math.round(explained.waitMs * 1e6);
  const heardNs = findLastHeardNs(explained, waitedNs);
  const heardMs = measureOutsideMs({ fromNs: startedNs, toNs: heardNs }, gaps);
  const waitMs = measureOutsideMs({ fromNs: heardNs, toNs: waitedNs }, gaps);
  const wait = formatMeasure('detection', coverage, waitMs, formatMilliseconds);
  const where = idle > 0 ? ' that could win' : '';
  const timeout = idle > 0 ? `the election timeout of ${first?.candidacies[0]?.node}` : 'an election timeout';
  const electedNs = election?.electedNs ?? 0;
  const committedNs = electedNs + Math.round((election?.firstCommitMs ?? 0) * 1e6);
  const commitMs = measureOutsideMs({ fromNs: electedNs, toNs: committedNs }, gaps);
  const gapMs = getTotalDurationNs(gaps) / 1e6;
  const absent = sortNodes(gaps.flatMap(({ nodes }) => nodes));
  const votingMs = sumRoundsMs(voting);
  const exchanges: ElectionPart[] =
    commitMs > 0 && formatMaterialDelays(explained) !== ''
      ? // The delay explains both.
        [
          {
            kind: 'voting',
            ms: votingMs + commitMs,
            text: `the ${words.votes} and the ${words.firstCommit} took ${formatMilliseconds(votingMs + commitMs)}`,
          },
        ]
      : [
          { kind: 'voting', ms: votingMs, text: describeVoting(voting, words) },
          { kind: 'commit', ms: commitMs, text: describeCommit(commitMs, explained, words) },
        ];
  return [
    {
      kind: 'failures',
      ms: sumRoundsMs(failed),
      text: isPacedByRequests(explained, failed)
        ? `waiting for the next request for an election took ${formatMilliseconds(sumRoundsMs(failed))}, after ${failed.length === 1 ? 'a round' : 'rounds'} in which ${describeOutcome(failed, words)}`
        : describeFailedRounds(failed, words),
    },
    {
      kind: 'heartbeats',
      ms: heardMs,
      text: `the old leader’s heartbeats kept resetting the election timers for ${formatMilliseconds(heardMs)}`,
    },
    first?.candidacies[0]?.trigger === 'timeout' && !explained.wasAsleep
      ? { kind: 'timeout', ms: waitMs, text: `waiting for ${timeout} took ${wait}` }
      : { kind: 'wait', ms: waitMs, text: `no node${where} ${words.stood} for ${wait}` },
    ...exchanges,
    {
      kind: 'no-quorum',
      ms: gapMs,
      text:
        absent.length > 0
          ? `there was no quorum for ${formatMilliseconds(gapMs)} (down or paused: ${formatList(absent)})`
          : `the new leader was cut off from its quorum for ${formatMilliseconds(gapMs)}`,
    },
  ];
}

/** Returns the start of the failover if only messages in flight arrived after it, which is not worth a mention. */
function findLastHeardNs({ startedNs, heardMs = 0 }: ElectionRounds, waitedNs: number): number {
  const heardNs = Math.min(startedNs + Math.round(heardMs * 1e6), waitedNs);
  return heardNs - startedNs > HEARD_SHARE_MIN * (waitedNs - startedNs) ? heardNs : startedNs;
}

/** Returns the times without a running quorum, unless they are short, or failed rounds already show most of them. */
function selectHiddenGaps({ quorumGaps, rounds, ms }: ElectionRounds): ElectionRounds['quorumGaps'] {
  const shown = rounds.filter(({ outcome }) => outcome === 'no-quorum');
  // A pause during a winning round cost nothing if another voter was slower.
  const unaffected = rounds.filter(
    ({ outcome, candidacies }) =>
      outcome === 'won' && candidacies.length === 1 && candidacies[0]?.lastVote?.paused === undefined,
  );
  const gaps = quorumGaps.flatMap((gap) =>
    findUncoveredIntervals(unaffected, gap).map((part) => ({ ...gap, ...part })),
  );
  const hiddenMs = gaps.reduce((sum, gap) => sum + measureOutsideMs(gap, shown), 0);
  return hiddenMs > Math.max(sumRoundsMs(shown), ms * NOTABLE_SHARE) ? gaps : [];
}

function measureOutsideMs(interval: TimeInterval, others: readonly TimeInterval[]): number {
  return getTotalDurationNs(findUncoveredIntervals(others, interval)) / 1e6;
}

function describePhases({ election, missing }: ElectionRounds, { coverage }: RoundsWording): string {
  const phases: string[] = [];
  if (election && getMeasureCertainty('detection', coverage, election.detectionMs) !== 'unknown')
    phases.push(
      `the detection took ${formatMeasure('detection', coverage, election.detectionMs, formatMilliseconds)}`,
    );
  if (election && measureCampaign(election, coverage).certainty !== 'unknown')
    phases.push(`the campaign took ${formatCampaign(election.campaignMs, election, coverage)}`);
  if (missing === 'not-recorded') {
    const lack = hasServerClocks(coverage)
      ? 'the logs do not show the rounds'
      : 'the rounds are not recorded';
    return capitalize([phases.join(' and '), lack].filter(Boolean).join('; '));
  }
  return capitalize(
    phases.join(' and ') ||
      (election ? 'the logs show votes, but not how long the election took' : 'the logs show no winner'),
  );
}

/**
 * Counts the first rounds if they are those of a cut-off minority or refused PreVotes, while the nodes that later
 * voted were still waiting for their first timeout. Such rounds delayed nothing.
 */
function countIdleRounds(rounds: readonly ElectionRound[], totalMs: number): number {
  const count = rounds.findIndex((round) => !isFutile(round));
  const first = rounds[count];
  // A small correction is not worth numbers that differ from the table's.
  if (!first || sumRoundsMs(rounds.slice(0, count)) <= totalMs * NOTABLE_SHARE) return 0;
  // A PreVote changes no voter's term or timer.
  const listAffected = ({ outcome, candidates, candidacies }: ElectionRound): readonly NodeId[] =>
    outcome === 'refused'
      ? candidates
      : candidacies
          .flatMap(({ votes }) => votes)
          .filter(({ reasonCode, status }) => reasonCode !== 'link-cut' || status === 'reply-lost')
          .map(({ voter }) => voter);
  const affected = new Set(rounds.slice(0, count).flatMap(listAffected));
  const next = findLeadingCandidacy(first.candidacies);
  const isSeparate =
    rounds.slice(0, count).every(({ outcome }) => outcome === 'refused') ||
    isEnough(next, ({ voter }) => !affected.has(voter));
  return isSeparate && !affected.has(next.node) ? count : 0;
}

/** If a rival had already failed when the winner started in the same term, that time belongs to the rival's failure. */
function separateEarlyLoser(round: ElectionRound): ElectionRound[] {
  const winner = findLeadingCandidacy(round.candidacies);
  const candidacies = round.candidacies.filter(({ startedNs }) => startedNs < winner.startedNs);
  const ms = (winner.startedNs - round.fromNs) / 1e6;
  if (round.outcome !== 'won' || candidacies.length === 0 || ms <= round.ms / 2) return [round];
  const { outcome } = findLeadingCandidacy(candidacies);
  return [
    { ...round, toNs: winner.startedNs, outcome, candidacies },
    { ...round, fromNs: winner.startedNs, candidacies: [winner] },
  ];
}

function describeCommit(
  ms: number,
  { untilFirstEntryMs = 0 }: ElectionRounds,
  words: ProtocolVocabulary,
): string {
  const idle =
    untilFirstEntryMs > ms / 2 ? `, mostly before it ${words.created} its first ${words.value}` : '';
  return `the new leader took ${formatMilliseconds(ms)} to ${words.toCommit}${idle}`;
}

function describeVoting(rounds: readonly ElectionRound[], words: ProtocolVocabulary): string {
  const ms = sumRoundsMs(rounds);
  const text = `collecting the ${rounds.some(({ pre }) => pre) ? 'pre-votes and votes' : words.votes} took ${formatMilliseconds(ms)}`;
  const votes = rounds.flatMap(({ candidacies }) => findLeadingCandidacy(candidacies).lastVote ?? []);
  const paused = votes.find((vote) => vote.paused)?.paused;
  if (paused) return `${text}, and ${paused.node} was paused meanwhile`;
  const transitMs = votes.reduce((sum, vote) => sum + vote.transitMs, 0);
  const nodesMs = votes.reduce((sum, vote) => sum + vote.requestMs + vote.replyMs, 0);
  // Part of these times may be outside the rounds, if a candidacy began before the failover.
  const mostMs = ms / 2 + Math.max(0, transitMs + nodesMs - ms);
  if (transitMs > mostMs) return `${text}, mostly while messages were in transit or waiting to be read`;
  return nodesMs > mostMs ? `${text}, mostly for the nodes to store and send them` : text;
}
