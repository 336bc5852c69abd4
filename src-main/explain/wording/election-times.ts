/**
 * Formats the durations of an election. Every view uses these functions, so that they all show the same
 * numbers.
 */
import { formatDuration, formatMilliseconds } from '../../text/time-format.ts';
import {
  getMeasureCertainty,
  getRounding,
  formatMeasure,
  formatWithCertainty,
} from '../../trace/model/coverage/certainty.ts';
import { FULL_COVERAGE, type Coverage } from '../../trace/model/coverage/coverage.ts';
import { getLeaderlessTimeMs } from '../../trace/model/elections/leaderless-periods.ts';
import { RAFT_VOCABULARY, type ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { ElectionRow, LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import { formatEntryTerm } from '../../trace/model/state/state.ts';
import { pluralize } from './format.ts';

/** Formats a leaderless time: `493 ms`, `at least 59.3 s` or `unknown`. A lower bound is never rounded up. */
function formatLeaderlessMs(ms: number, coverage: Coverage): string {
  return formatMeasure('leaderless', coverage, ms, formatMilliseconds);
}

export function formatLeaderlessTime(election: ElectionRow, coverage: Coverage = FULL_COVERAGE): string {
  return formatLeaderlessMs(getLeaderlessTimeMs(election), coverage);
}

/** Returns `493 ms without a working leader`. A node may still call itself the leader, but it cannot commit. */
export function describeLeaderlessTime(ms: number, coverage: Coverage): string {
  if (getMeasureCertainty('leaderless', coverage, ms) === 'unknown')
    return 'an unknown time without a working leader';
  return `${formatLeaderlessMs(ms, coverage)} without a working leader`;
}

export function formatElectionHeadline(election: ElectionRow, coverage: Coverage = FULL_COVERAGE): string {
  const endsFailover = election.previousLeader !== null && election.firstCommitNs !== null;
  return endsFailover && getMeasureCertainty('leaderless', coverage) === 'exact'
    ? `the failover took ${formatLeaderlessTime(election, coverage)}`
    : describeLeaderlessTime(getLeaderlessTimeMs(election), coverage);
}

/**
 * Formats the three phases of an election (failure detection, campaign and first commit). If the
 * leaderless time is shown in milliseconds, they are rounded so that they add up to it.
 */
export function formatElectionPhases(election: ElectionRow): {
  detection: string;
  campaign: string;
  commit: string;
} {
  const parts = [election.detectionMs, election.campaignMs, election.firstCommitMs ?? 0];
  const [total = '', unit] = formatLeaderlessTime(election).split(' ');
  const decimals = total.split('.')[1]?.length ?? 0;
  const [detection = '', campaign = '', commit = ''] =
    unit === 'ms'
      ? roundPreservingSum(parts, decimals).map((ms) => `${ms.toFixed(decimals)} ms`)
      : parts.map((ms) => formatMilliseconds(ms));
  return { detection, campaign, commit };
}

/**
 * Formats the leaderless time as a sum: `493 ms = 231 detect + 255 campaign + 7 commit`. If the
 * total is not exact, returns only the headline.
 */
export function formatElectionBreakdown(
  election: ElectionRow,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
  coverage: Coverage = FULL_COVERAGE,
): string {
  if (getMeasureCertainty('leaderless', coverage) !== 'exact')
    return formatElectionHeadline(election, coverage);
  const total = formatLeaderlessTime(election);
  const { detection, campaign, commit } = formatElectionPhases(election);
  const short = (part: string): string => (total.endsWith(' ms') ? part.replace(' ms', '') : part);
  const split = election.splitVotes > 0 ? ` (${formatSplitVotes(election.splitVotes, words)})` : '';
  const none = election.firstCommitNs === null ? `, ${words.noCommit}` : `, ${words.nothingToCommit}`;
  const tail = election.firstCommitMs === null ? none : ` + ${short(commit)} ${words.commitShort}`;
  return `${total} = ${short(detection)} detection + ${short(campaign)} campaign${split}${tail}`;
}

/**
 * Returns the text for the time between a leader's election and its first commit. If that time is
 * unavailable, the text says why, such as `never` or `unknown`.
 *
 * @param time The duration, already formatted. It is returned unchanged if the duration is available.
 */
export function formatTimeToFirstCommit(
  election: ElectionRow,
  time: string,
  words: ProtocolVocabulary,
  coverage: Coverage,
): string {
  if (getMeasureCertainty('firstCommit', coverage) === 'unknown') return 'unknown';
  if (election.firstCommitMs !== null) return time;
  return election.firstCommitNs === null ? 'never' : words.nothingToCommit;
}

/**
 * Formats an election's term. In a trace imported from server logs, term 0 means that the logs do not state
 * the term, so it is shown as `unknown`.
 */
export function formatElectionTerm({ term }: ElectionRow, words: ProtocolVocabulary): string {
  return term === 0 ? 'unknown' : words.number(term);
}

/** Formats an election's term together with the protocol's word for it: `term 5` or `an unknown term`. */
export function formatLabelledElectionTerm({ term }: ElectionRow, words: ProtocolVocabulary): string {
  return term === 0 ? formatEntryTerm(term) : words.named(term);
}

/** Formats a number of terms with two or more candidates and no winner. */
export function formatSplitVotes(count: number, words: ProtocolVocabulary = RAFT_VOCABULARY): string {
  return pluralize(count, words.splitVote, words.splitVotes);
}

/** Lists the nodes that voted for the leader, as far as the trace records them. */
export function formatVoters({ voters }: ElectionRow, coverage: Coverage): string {
  return formatMeasure('voters', coverage, voters.length, () => voters.join(', '));
}

/** Formats a leaderless period that ended without an election: `812 ms, no election`. */
export function formatQuorumLossDuration(
  { fromNs, toNs, endedBy }: LeaderlessPeriodRow,
  words: ProtocolVocabulary = RAFT_VOCABULARY,
  coverage: Coverage = FULL_COVERAGE,
): string {
  const certainty = getMeasureCertainty('leaderless', coverage);
  const time = formatWithCertainty(
    formatDuration((toNs ?? fromNs) - fromNs, getRounding(certainty)),
    certainty,
  );
  return `${time}, no election${endedBy === 'quorum' ? `, ${words.nothingToCommit}` : ''}`;
}

/** Rounds numbers so that they add up to their rounded total (the largest remainder method). */
export function roundPreservingSum(parts: readonly number[], decimals: number): number[] {
  const unit = 10 ** decimals;
  const scaled = parts.map((part) => part * unit);
  const floors = scaled.map(Math.floor);
  let missing =
    Math.round(scaled.reduce((sum, part) => sum + part, 0)) - floors.reduce((sum, part) => sum + part, 0);
  const byRemainder = scaled
    .map((part, position) => ({ position, remainder: part - Math.floor(part) }))
    .sort((a, b) => b.remainder - a.remainder);
  for (const { position } of byRemainder) {
    if (missing <= 0) break;
    floors[position] = (floors[position] ?? 0) + 1;
    missing -= 1;
  }
  return floors.map((part) => part / unit);
}
