/** Names what cost the most time in an election. */
import { formatMeasure, formatMilliseconds, getMeasureCertainty } from '../../api/index.ts';
import type { Coverage, ElectionRound, ElectionRounds, NodeId, ProtocolVocabulary } from '../../api/index.ts';
import { spellCount } from '../../text/words.ts';
import { findLeadingCandidacy } from '../../trace/model/rounds/group-rounds.ts';
import { hasStatus, isEnough } from '../../trace/model/rounds/judge-candidacies.ts';
import { capitalize } from '../wording/format.ts';
import { describeLastVote, describeOutcome } from './describe-round.ts';

export interface RoundsWording {
  readonly words: ProtocolVocabulary;
  readonly coverage: Coverage;
}

/** Failed rounds are named after the largest part if they took at least this share of the election. */
const NOTABLE_SHARE = 0.1;

export function sumRoundsMs(rounds: readonly ElectionRound[]): number {
  return rounds.reduce((sum, { ms }) => sum + ms, 0);
}

/** Returns one sentence without a full stop. */
export function describeSlowestPart(explained: ElectionRounds, wording: RoundsWording): string {
  const { election, ms, missing, unknownMs } = explained;
  const { words, coverage } = wording;
  if (missing === 'not-recorded') return describePhases(explained, wording);
  if (coverage.times === 'none')
    return 'The trace has no timestamps, so it shows only the order of the rounds';
  const format = (value: number): string => formatMeasure('detection', coverage, value, formatMilliseconds);
  if (explained.rounds.length === 0 && !missing) return `No node has ${words.stood} in ${format(ms)}`;

  const idle = countIdleRounds(explained.rounds);
  const rounds = explained.rounds.slice(idle).flatMap(separateEarlyLoser);
  const failed = rounds.filter(
    ({ outcome, ms: took }) => outcome !== 'won' && outcome !== 'pending' && took > 0,
  );
  const voting = rounds.filter(({ outcome }) => outcome === 'won' || outcome === 'pending');
  const waitMs = explained.waitMs + sumRoundsMs(explained.rounds.slice(0, idle));
  const commitMs = election?.firstCommitMs ?? 0;
  const failures = { ms: sumRoundsMs(failed), describe: () => describeFailures(failed, words) };
  const parts = [
    failures,
    { ms: waitMs, describe: () => `${nameWait(rounds[0], idle)} took ${format(waitMs)}` },
    { ms: sumRoundsMs(voting), describe: () => describeVoting(voting, words) },
    {
      ms: commitMs,
      describe: () =>
        `after its election, ${election?.leader} took ${formatMilliseconds(commitMs)} to ${words.toCommit}`,
    },
  ];
  const largest = parts.reduce((most, part) => (part.ms >= most.ms ? part : most));
  const clauses = [largest, ...(largest !== failures && failures.ms > ms * NOTABLE_SHARE ? [failures] : [])];
  const text = clauses.map(({ describe }) => describe()).join(', and ');
  if (missing) return `In the first ${formatMilliseconds(ms - unknownMs - commitMs)}, ${text}`;
  return election ? capitalize(text) : `No winner yet; ${text}`;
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
 * Counts the first rounds if they are those of a cut-off minority, while the nodes that later voted were still waiting
 * for their first timeout. Such rounds delayed nothing.
 */
function countIdleRounds(rounds: readonly ElectionRound[]): number {
  const count = rounds.findIndex(({ outcome }) => outcome !== 'no-quorum');
  if (count <= 0) return 0;
  const affected = new Set<NodeId>(
    rounds
      .slice(0, count)
      .flatMap(({ candidacies }) => candidacies.flatMap(({ votes }) => votes))
      .filter((vote) => vote.reasonCode !== 'link-cut' || hasStatus('reply-lost')(vote))
      .map(({ voter }) => voter),
  );
  const next = findLeadingCandidacy(rounds[count]!.candidacies);
  return !affected.has(next.node) && isEnough(next, ({ voter }) => !affected.has(voter)) ? count : 0;
}

/** If a rival had already failed when the winner started in the same term, that time belongs to the rival's failure. */
function separateEarlyLoser(round: ElectionRound): ElectionRound[] {
  const winner = findLeadingCandidacy(round.candidacies);
  const candidacies = round.candidacies.filter(({ startedNs }) => startedNs < winner.startedNs);
  const ms = (winner.startedNs - round.fromNs) / 1e6;
  if (round.outcome !== 'won' || candidacies.length === 0 || ms <= round.ms / 2) return [round];
  const { outcome } = findLeadingCandidacy(candidacies);
  return [
    { ...round, ms, outcome, candidacies },
    { ...round, ms: round.ms - ms },
  ];
}

function nameWait(first: ElectionRound | undefined, idle: number): string {
  if (first?.candidacies[0]?.trigger !== 'timeout') return 'waiting for a candidate';
  return `waiting for an election timeout${idle > 0 ? ' in the connected majority' : ''}`;
}

function describeVoting(rounds: readonly ElectionRound[], words: ProtocolVocabulary): string {
  const longest = rounds.reduce((most, round) => (round.ms > most.ms ? round : most));
  const candidacy = findLeadingCandidacy(longest.candidacies);
  const step = describeLastVote(candidacy, longest.ms);
  const what = rounds.some(({ pre }) => pre) ? 'pre-votes and votes' : words.votes;
  return `collecting the ${what} took ${formatMilliseconds(sumRoundsMs(rounds))}${step ? ` (${step})` : ''}`;
}

function describeFailures(rounds: readonly ElectionRound[], words: ProtocolVocabulary): string {
  const totalMs = sumRoundsMs(rounds);
  const start = `${spellCount(rounds.length, 'failed round')} added ${formatMilliseconds(totalMs)}`;
  const kinds = [...Map.groupBy(rounds, ({ outcome }) => outcome).values()];
  if (kinds.length === 1 || rounds.length === 2)
    return `${start}: ${kinds.map((kind) => describeOutcome(kind, words)).join(', and then ')}`;
  const largest = kinds
    .sort((a, b) => sumRoundsMs(b) - sumRoundsMs(a))
    .filter((kind, at) => at === 0 || (at === 1 && sumRoundsMs(kind) > totalMs * NOTABLE_SHARE))
    .map((kind) => `${formatMilliseconds(sumRoundsMs(kind))} because ${describeOutcome(kind, words)}`);
  return `${start}: ${largest.join(', and ')}`;
}
