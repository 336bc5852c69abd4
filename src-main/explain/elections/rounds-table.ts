/** Lays out an election as a table with one row per candidate and one column per voter. */
import type { NodeId } from '../../consensus/replica.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatCampaign, formatMeasure, type RunMetricName } from '../../trace/model/coverage/certainty.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import type {
  Candidacy,
  ElectionRound,
  ElectionRounds,
  RoundOutcome,
} from '../../trace/model/rounds/election-rounds.ts';
import { findLeadingCandidacy } from '../../trace/model/rounds/group-rounds.ts';
import { formatCount, pluralize } from '../wording/format.ts';
import { describeRoundDetail, formatRoundResult, sortNodes } from './describe-round.ts';
import { describeVote, type VoteCell } from './describe-vote.ts';
import { sumRoundsMs } from './describe-failed-rounds.ts';
import { describeSlowestPart, type RoundsWording } from './slowest-part.ts';

/** A time outside the rounds, such as the wait before the first one. */
export interface PhaseRow {
  readonly kind: 'phase';
  readonly fromNs: Nanoseconds;
  readonly text: string;
  readonly time: string;
}

export interface RoundRow {
  readonly kind: 'round';
  readonly fromNs: Nanoseconds;
  /** Such as `5`, `5.n2` or, for folded rounds, `4–15`. */
  readonly term: string;
  readonly isPreVote: boolean;
  readonly outcome: RoundOutcome;
  /** The cells are in the order of the table's voters. Folded rounds show those of their longest round. */
  readonly candidates: readonly { readonly node: NodeId; readonly cells: readonly VoteCell[] }[];
  readonly result: string;
  /** A sentence that supports the result, or an empty string. */
  readonly detail: string;
  readonly time: string;
  /** The repeated rounds that this row stands for. Empty for a single round. */
  readonly folded: readonly RoundRow[];
}

export interface RoundsTable {
  /** Names what cost the most time. It has no full stop. */
  readonly sentence: string;
  readonly voters: readonly NodeId[];
  /** Such as `Result (3 votes needed)`. */
  readonly resultHeading: string;
  readonly rows: readonly (PhaseRow | RoundRow)[];
}

/** This many rounds in a row with one outcome are folded. */
const FOLDED_MIN = 3;
/** If more rows than this remain, the rounds of one outcome are folded even if others lie between them. */
const ROWS_MAX = 12;
const NO_VOTER: VoteCell = {
  text: '',
  tone: 'quiet',
  title: 'This node was not a voter for this candidate.',
};

/** @param loss A sentence that says how the previous leader was lost. */
export function layOutRounds(explained: ElectionRounds, wording: RoundsWording, loss?: string): RoundsTable {
  const { election, rounds, startedNs, waitMs, unknownMs, missing } = explained;
  const { words, coverage } = wording;
  const candidacies = rounds.flatMap((round) => round.candidacies);
  const voters = sortNodes(candidacies.flatMap(({ votes }) => votes.map(({ voter }) => voter)));
  // If the cluster may have further members, the size of its quorum is unknown.
  const needs = new Set(coverage.clusterSize ? [] : candidacies.map((one) => formatNeeded(one, wording)));
  const phase = (measure: RunMetricName, fromNs: Nanoseconds, ms: number | null, text: string): PhaseRow => ({
    kind: 'phase',
    fromNs,
    text,
    time: ms === null ? '' : formatMeasure(measure, coverage, ms, formatMilliseconds),
  });
  const toRow = (round: ElectionRound): RoundRow => {
    const row = toRoundRow(round, voters, election, wording);
    return needs.size <= 1
      ? row
      : {
          ...row,
          result: `${row.result}; ${formatNeeded(findLeadingCandidacy(round.candidacies), wording)}`,
        };
  };
  const asleep =
    explained.wasAsleep && 'The range was asleep, so no election timer ran until a follower woke.';
  const start = [loss, asleep, describeStart(explained, wording)].filter(Boolean).join(' ');
  const rows = [
    phase('detection', startedNs, !election && missing === 'not-recorded' ? null : waitMs, start),
    ...foldRounds(rounds).flatMap((group) =>
      group.length === 1 ? group.map(toRow) : toFoldedRow(group, toRow, wording),
    ),
  ];
  if (missing) {
    const won = election
      ? `Campaign: ${election.leader} won ${words.named(election.term)}.`
      : 'No winner is recorded.';
    const why = missing === 'too-many' ? ' The later rounds are too many to list.' : '';
    rows.push({
      kind: 'phase',
      fromNs: rounds.at(-1)?.toNs ?? startedNs + Math.round(waitMs * 1e6),
      text: `${won}${why}`,
      time: formatCampaign(unknownMs, election, coverage),
    });
  }
  if (election && coverage.commits !== 'none') {
    const { leader, electedNs, firstCommitNs, firstCommitMs } = election;
    const none =
      firstCommitNs === null
        ? `No ${words.committed} ${words.value} of ${leader} is recorded.`
        : `${leader} was ready at once: ${words.nothingToCommit}.`;
    const text = firstCommitMs === null ? none : `${leader} ${words.learned} its first ${words.value}.`;
    rows.push(phase('firstCommit', electedNs, firstCommitMs, text));
  }
  return {
    sentence: describeSlowestPart(explained, wording),
    voters,
    resultHeading: needs.size === 1 ? `Result (${[...needs][0]})` : 'Result',
    rows,
  };
}

function formatNeeded({ quorums: [first, incoming] }: Candidacy, { words }: RoundsWording): string {
  const needed = first?.needed ?? 0;
  return incoming
    ? `${incoming.needed} new and ${needed} old ${words.voters} needed`
    : `${pluralize(needed, words.vote)} needed`;
}

function describeStart(
  { rounds, startedNs, missing, election }: ElectionRounds,
  { words, coverage }: RoundsWording,
): string {
  const [round] = rounds;
  if (!round && missing) return election ? `Detection: the time until a node ${words.stood}.` : '';
  if (!round) return `No node has ${words.stood}.`;
  const first =
    round.candidacies.find((one) => one.startedNs === round.fromNs) ??
    findLeadingCandidacy(round.candidacies);
  const { node, trigger } = first;
  if (hasServerClocks(coverage)) return `${node} is the first candidate in the logs.`;
  if (trigger === 'transfer') return `The leader asked ${node} to take over.`;
  if (trigger === 'operator') return `${node} was asked to start an election.`;
  if (first.startedNs < startedNs) return `${node} had already ${words.stood}.`;
  return trigger === 'timeout'
    ? `The timer of ${node} was the first to run out.`
    : `${node} ${words.stood} first.`;
}

function toRoundRow(
  round: ElectionRound,
  voters: readonly NodeId[],
  election: ElectionRow | null,
  { words, coverage }: RoundsWording,
): RoundRow {
  const isFromLogs = hasServerClocks(coverage);
  return {
    kind: 'round',
    fromNs: round.fromNs,
    term: words.number(round.term),
    isPreVote: round.pre === true,
    outcome: round.outcome,
    candidates: round.candidacies.map(({ node, votes }) => ({
      node,
      cells: voters.map((voter) => {
        const vote = votes.find((one) => one.voter === voter);
        return vote ? describeVote(vote, node, words) : NO_VOTER;
      }),
    })),
    result: formatRoundResult(round, words),
    detail: describeRoundDetail(round, words, coverage),
    time:
      !isFromLogs && round.ms === 0 && (round.pre || round.outcome !== 'won')
        ? 'in parallel'
        : formatCampaign(round.ms, election, coverage),
    folded: [],
  };
}

function foldRounds(rounds: readonly ElectionRound[]): ElectionRound[][] {
  const inOrder = foldRepeats(rounds);
  if (inOrder.length <= ROWS_MAX) return inOrder;
  const byOutcome = Map.groupBy(rounds.slice(0, -1), ({ outcome, pre }) => `${outcome} ${pre}`);
  return [...byOutcome.values(), rounds.slice(-1)];
}

/** Groups the repeats of a failure. A passed PreVote, or a round that took no time, does not interrupt them. */
function foldRepeats(rounds: readonly ElectionRound[]): ElectionRound[][] {
  const groups: ElectionRound[][] = [];
  let next = 0;
  for (const [first, { outcome, ms }] of rounds.entries()) {
    if (first < next) continue;
    const repeats: number[] = [];
    for (const [at, round] of rounds.slice(first).entries()) {
      if (round.outcome === outcome && (ms > 0 || round.ms === 0)) repeats.push(at);
      else if (ms === 0 || (round.outcome === 'won' ? !round.pre : round.ms > 0)) break;
    }
    next = first + 1 + (outcome === 'won' || repeats.length < FOLDED_MIN ? 0 : Math.max(...repeats));
    groups.push(rounds.slice(first, next));
  }
  return groups;
}

const FOLDED_NOUNS: Partial<Record<ElectionRound['outcome'], string>> = {
  split: 'split vote',
  won: 'passed round',
  pending: 'open round',
};

function toFoldedRow(
  rounds: readonly ElectionRound[],
  toRow: (round: ElectionRound) => RoundRow,
  { words, coverage }: RoundsWording,
): RoundRow {
  const [{ outcome, fromNs }] = rounds as [ElectionRound];
  const ms = sumRoundsMs(rounds);
  const alike = rounds.filter((round) => round.outcome === outcome && (round.ms > 0 || ms === 0));
  const parallel = rounds.filter((round) => ms > 0 && round.ms === 0).length;
  const others =
    parallel > 0
      ? `, and ${formatCount(parallel)} ${hasServerClocks(coverage) ? 'more' : 'in parallel'}`
      : '';
  const longest = alike.reduce((most, round) => (round.ms > most.ms ? round : most));
  const terms = rounds.map(({ term }) => term);
  return {
    ...toRow({ ...longest, ms }),
    fromNs,
    term: [...new Set([Math.min(...terms), Math.max(...terms)])].map(words.number).join('–'),
    isPreVote: alike.every(({ pre }) => pre),
    result: `${pluralize(alike.length, FOLDED_NOUNS[outcome] ?? 'failed round')}${others} (longest shown)`,
    folded: rounds.map(toRow),
  };
}
