/** The two sentences above the chart of a run's failovers. */
import { interpolateMedian } from '../../runtime/quantile.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { spellCount, spellNumber } from '../../text/words.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import type { LeaderlessPeriodRow } from '../../trace/model/queries/rows.ts';
import { capitalize } from '../wording/format.ts';
import { ALL_BARS_MAX, formatFailoverTime, sortSlowestFirst, type Failover } from './failovers.ts';
import type { LoadedFailover } from './load-failovers.ts';

/** The share of a failover that counts as nearly all of it. */
const NEARLY_ALL = 0.9;
const TRANSFER = 'leadership transfer';

/** Returns a headline such as `Four failovers took 1.58 s to 3.91 s`. */
export function formatFailoverHeadline(
  all: readonly Failover[],
  coverage: Coverage,
  isLive: boolean,
): string {
  const failovers = sortSlowestFirst(all);
  const won = failovers.filter(isWonFailover);
  const transfers = failovers.filter(({ isTransfer }) => isTransfer);
  const open = all.find(({ election }) => election === null);
  if (open?.isFirst) return isLive ? 'No leader has been elected yet' : 'No leader was elected';
  if (failovers.length === 0) {
    if (coverage.roles !== 'full') return 'No failover is recorded';
    return isLive ? 'No failover yet' : 'This run had no failover';
  }
  if (open === undefined)
    return capitalize(won.length > 0 ? describeDurations(won) : describeDurations(transfers, TRANSFER));
  const unfinished = isLive ? 'has not ended yet' : 'had not ended';
  if (won.length > 0) return `${capitalize(describeDurations(won))}, and another ${unfinished}`;
  if (isLive || open.certainty === 'unknown') return `One failover ${unfinished}`;
  return `One failover ${unfinished} after ${formatMilliseconds(open.ms, 'down')}`;
}

function describeDurations(slowestFirst: readonly Failover[], noun = 'failover'): string {
  const subject = spellCount(slowestFirst.length, noun);
  const [slowest, fastest] = [slowestFirst[0], slowestFirst.at(-1)];
  if (!slowest || !fastest || slowest.certainty === 'unknown') return `${subject} took an unknown time`;
  const [least, most] = [formatFailoverTime(fastest), formatFailoverTime(slowest)];
  if (slowest === fastest) return `${subject} took ${most}`;
  // Lower bounds do not give a range.
  if (slowestFirst.some(({ certainty }) => certainty !== 'exact'))
    return `the slowest of ${subject} took ${formatFailoverTime({ ...slowest, certainty: 'at-least' })}`;
  return least === most ? `${subject} took ${most} each` : `${subject} took ${least} to ${most}`;
}

/**
 * Describes what the failovers have in common or, if the trace does not show that, what a failover is.
 *
 * @param loaded The failovers that have a bar.
 */
export function formatFailoverSubline(
  all: readonly Failover[],
  loaded: readonly LoadedFailover[],
  leaderless: readonly LeaderlessPeriodRow[],
  isLive: boolean,
): string {
  const failovers = all.filter(({ isFirst }) => !isFirst);
  const starts = new Set(all.map(({ startedNs }) => startedNs));
  const others = leaderless.filter(({ fromNs, toNs }) => toNs !== fromNs && !starts.has(fromNs)).length;
  const transfers = sortSlowestFirst(failovers.filter(({ isTransfer }) => isTransfer));
  return [
    failovers.length > ALL_BARS_MAX
      ? describeMedian(failovers)
      : describeRoundCounts(loaded.filter(isWonFailover)),
    transfers.length > 0 &&
      (transfers.length < failovers.length
        ? `${capitalize(describeDurations(transfers, TRANSFER))}.`
        : 'No leader was lost unexpectedly.'),
    others > 0 &&
      `No election is recorded for ${spellCount(others, failovers.length > 0 ? 'other period' : 'period')} without a working leader.`,
    isLive &&
      failovers.length === 0 &&
      all[0]?.election &&
      'Kill the leader in the Cluster view, and its failover appears here.',
  ]
    .filter(Boolean)
    .join(' ');
}

const isWonFailover = ({ isFirst, isTransfer, election }: Failover): boolean =>
  !isFirst && !isTransfer && election !== null;

function describeMedian(failovers: readonly Failover[]): string {
  const won = failovers.filter(isWonFailover);
  if (won.length === 0 || won.some(({ certainty }) => certainty === 'unknown')) return '';
  const certainty = won.every((one) => one.certainty === 'exact') ? 'exact' : 'at-least';
  return `The median is ${formatFailoverTime({ ms: interpolateMedian(won.map(({ ms }) => ms)) ?? 0, certainty })}.`;
}

function describeRoundCounts(won: readonly LoadedFailover[]): string {
  const isKnown = ({ rounds, certainty }: LoadedFailover): boolean =>
    certainty === 'exact' && rounds !== null && rounds.missing === undefined && rounds.rounds.length > 0;
  // The heading of its rounds already describes a single failover.
  if (won.length < 2 || !won.every(isKnown)) return '';
  const quick = won.filter(({ rounds }) =>
    rounds?.rounds.every(({ outcome, ms }) => outcome === 'won' || ms === 0),
  );
  const everyOne = won.length === 2 ? 'Both' : `All ${spellNumber(won.length)}`;
  if (quick.length === 0) return `${everyOne} needed more than one round.`;
  if (quick.length < won.length / 2)
    return `${capitalize(spellNumber(won.length - quick.length))} needed more than one round.`;
  const subject = quick.length === won.length ? everyOne : capitalize(spellNumber(quick.length));
  const hasPreVote = quick.some(({ rounds }) => rounds?.rounds.some(({ pre }) => pre));
  const needed = `${subject} ${hasPreVote ? 'succeeded at the first attempt' : 'needed one round'}`;
  const onlyWaited = quick.every(
    ({ rounds, ms, waitedForTimeout }) => waitedForTimeout && (rounds?.waitMs ?? 0) >= NEARLY_ALL * ms,
  );
  if (!onlyWaited) return `${needed}.`;
  return `${needed}, and spent nearly all ${quick.length === 1 ? 'its' : 'their'} time waiting for an election timeout.`;
}
