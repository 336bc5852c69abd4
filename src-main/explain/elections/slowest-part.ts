/** Names what cost the most time in an election. */
import { formatMeasure, formatMilliseconds, getMeasureCertainty } from '../../api/index.ts';
import type { Coverage, ElectionRound, ElectionRounds, NodeId, ProtocolVocabulary } from '../../api/index.ts';
import { spellCount } from '../../text/words.ts';
import { findLeadingCandidacy } from '../../trace/model/rounds/group-rounds.ts';
import { isEnough } from '../../trace/model/rounds/judge-candidacies.ts';
import { capitalize, formatList } from '../wording/format.ts';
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

/** Failed rounds are named after the largest part if they took at least this share of the election. */
const NOTABLE_SHARE = 0.1;

export function sumRoundsMs(rounds: readonly ElectionRound[]): number {
  return rounds.reduce((sum, { ms }) => sum + ms, 0);
}

/** A share of an election's time with one explanation. */
export interface ElectionPart {
  readonly kind: 'failures' | 'timeout' | 'wait' | 'voting' | 'commit' | 'no-quorum';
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
  const parts = listNotableParts(explained, wording);
  const hasList = parts.length > 2 || parts[0]?.kind === 'failures';
  const text = parts.map((part) => part.text).join(hasList ? '; ' : ', and ') || 'no time has passed';
  if (missing)
    return `In the first ${formatMilliseconds(ms - unknownMs - (election?.firstCommitMs ?? 0))}, ${text}`;
  return election ? capitalize(text) : `No node has won; ${text}`;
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
      ? ms > totalMs * NOTABLE_SHARE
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
  const isVoting = ({ outcome }: ElectionRound): boolean => outcome === 'won' || outcome === 'pending';
  const [failed, voting] = [rounds.filter((round) => !isVoting(round)), rounds.filter(isVoting)];
  const first = all[idle];
  const waitMs = measureOutsideMs(
    { fromNs: startedNs, toNs: first?.fromNs ?? startedNs + Math.round(explained.waitMs * 1e6) },
    gaps,
  );
  const wait = formatMeasure('detection', coverage, waitMs, formatMilliseconds);
  const where = idle > 0 ? ' that could win' : '';
  const timeout = idle > 0 ? `the election timeout of ${first?.candidacies[0]?.node}` : 'an election timeout';
  const commitMs = election?.firstCommitMs ?? 0;
  const gapMs = getTotalDurationNs(gaps) / 1e6;
  const absent = sortNodes(gaps.flatMap(({ nodes }) => nodes));
  return [
    { kind: 'failures', ms: sumRoundsMs(failed), text: describeFailures(failed, words) },
    first?.candidacies[0]?.trigger === 'timeout' && !explained.wasAsleep
      ? { kind: 'timeout', ms: waitMs, text: `waiting for ${timeout} took ${wait}` }
      : { kind: 'wait', ms: waitMs, text: `no node${where} ${words.stood} for ${wait}` },
    { kind: 'voting', ms: sumRoundsMs(voting), text: describeVoting(voting, words) },
    {
      kind: 'commit',
      ms: commitMs,
      text: `the new leader took ${formatMilliseconds(commitMs)} to ${words.toCommit}${(explained.untilFirstEntryMs ?? 0) > commitMs / 2 ? `, mostly before it ${words.created} its first ${words.value}` : ''}`,
    },
    {
      kind: 'no-quorum',
      ms: gapMs,
      text: `too few ${words.voters} were running for ${formatMilliseconds(gapMs)} (down or paused: ${formatList(absent)})`,
    },
  ];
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

function describePhases(
  { election, waitMs, unknownMs }: ElectionRounds,
  { coverage }: RoundsWording,
): string {
  const phases = (
    [
      ['detection', waitMs],
      ['campaign', unknownMs],
    ] as const
  )
    .filter(([name, ms]) => election && getMeasureCertainty(name, coverage, ms) !== 'unknown')
    .map(([name, ms]) => `the ${name} took ${formatMeasure(name, coverage, ms, formatMilliseconds)}`);
  return capitalize([phases.join(' and '), 'the rounds are not recorded'].filter(Boolean).join('; '));
}

/**
 * Counts the first rounds if they are those of a cut-off minority or refused PreVotes, while the nodes that later
 * voted were still waiting for their first timeout. Such rounds delayed nothing.
 */
function countIdleRounds(rounds: readonly ElectionRound[], totalMs: number): number {
  const count = rounds.findIndex(
    ({ outcome, pre }) => outcome !== 'no-quorum' && !(pre && outcome === 'refused'),
  );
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

function describeFailures(rounds: readonly ElectionRound[], words: ProtocolVocabulary): string {
  const totalMs = sumRoundsMs(rounds);
  const start = `${spellCount(rounds.length, 'failed round')} added ${formatMilliseconds(totalMs)}`;
  const kinds = [...Map.groupBy(rounds, ({ outcome }) => outcome).values()];
  if (kinds.length === 1 || rounds.length === 2)
    return `${start}: ${kinds.map((kind) => describeOutcome(kind, words)).join(', and then ')}`;
  const largest = kinds
    .sort((a, b) => sumRoundsMs(b) - sumRoundsMs(a))
    .filter((kind, at) => at === 0 || (at === 1 && sumRoundsMs(kind) > totalMs * NOTABLE_SHARE));
  if (largest.length === 1) return `${start}, mostly because ${describeOutcome(largest.flat(), words)}`;
  const reasons = largest.map(
    (kind) => `${formatMilliseconds(sumRoundsMs(kind))} because ${describeOutcome(kind, words)}`,
  );
  return `${start}: ${reasons.join(', and ')}`;
}
