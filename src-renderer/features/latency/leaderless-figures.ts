import type { Coverage, LeaderlessPeriodRow } from '../../../src-main/api/index.ts';
import { getMeasureCertainty, interpolateMedian } from '../../../src-main/api/index.ts';
import { formatKnownTime } from '../../../src-main/explain/summary/leaderless-time.ts';
import { formatCount } from '../../../src-main/explain/wording/format.ts';

/** A median of this many values or fewer says less than the values themselves. */
const LISTED_MAX = 3;

interface LeaderlessFigure {
  readonly name: string;
  readonly value: string;
  /** The period that the value was measured from. For a median between two periods, the shorter one. */
  readonly period: LeaderlessPeriodRow;
}

/**
 * Describes the periods without a working leader. A few are listed, and more are summarized by the median and
 * the longest. A period that is still open at `endNs` is always listed, as a lower bound. Unknown
 * lengths are left out.
 */
export function listLeaderlessFigures(
  periods: readonly LeaderlessPeriodRow[],
  { coverage, endNs, when }: { coverage: Coverage; endNs: number; when: (atNs: number) => string },
): LeaderlessFigure[] {
  const lengthOf = ({ fromNs, toNs }: LeaderlessPeriodRow): number => (toNs ?? endNs) - fromNs;
  const describe = (
    period: LeaderlessPeriodRow,
    name = `no working leader at ${when(period.fromNs)}`,
    ns = lengthOf(period),
  ): LeaderlessFigure[] => {
    const certainty = getMeasureCertainty('leaderless', coverage, ns / 1e6);
    const value = formatKnownTime({ ns, certainty, isOpen: period.toNs === null, unseenNs: 0 });
    return value === undefined ? [] : [{ name, value, period }];
  };
  const ended = periods.filter(({ toNs }) => toNs !== null);
  if (ended.length <= LISTED_MAX) return periods.flatMap((period) => describe(period));
  const scope = ended.length < periods.length ? ' that ended' : '';
  const middleNs = interpolateMedian(ended.map(lengthOf)) ?? 0;
  const longest = ended.reduce((most, period) => (lengthOf(period) > lengthOf(most) ? period : most));
  const middle =
    ended.toSorted((a, b) => lengthOf(b) - lengthOf(a)).find((period) => lengthOf(period) <= middleNs) ??
    longest;
  return [
    ...describe(middle, `no working leader, median of ${formatCount(ended.length)}${scope}`, middleNs),
    ...describe(longest, `no working leader, longest${scope}`),
    ...periods.filter(({ toNs }) => toNs === null).flatMap((period) => describe(period)),
  ];
}
