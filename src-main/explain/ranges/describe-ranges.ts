/** Words the result of a run with many Raft groups, for the Ranges view, the summary and `quorum-lab check`. */
import { formatInteger, formatPercent } from '../../text/amounts.ts';
import { formatDuration, formatTimestamp } from '../../text/time-format.ts';
import { formatList, pluralize } from '../../text/words.ts';
import type { GroupOutages } from '../../trace/model/group-outages.ts';
import { listOtherGroups, type GroupTally } from '../../trace/model/groups.ts';

const NAMED_MAX = 5;

/** Returns a text such as `range 7` or `ranges 1, 2, 3, 4, 5 and 12 more`. */
function formatRanges(ids: readonly number[]): string {
  const more = ids.length - NAMED_MAX;
  const names = [
    ...ids.slice(0, NAMED_MAX).map(String),
    ...(more > 0 ? [`${formatInteger(more)} more`] : []),
  ];
  return `${ids.length === 1 ? 'range' : 'ranges'} ${formatList(names)}`;
}

function formatPart(part: number, count: number): string {
  return `${formatInteger(part)} of ${pluralize(count, 'range')}`;
}

/** Says in one line, without a full stop, how many ranges had an outage and for how long. */
export function formatOutageHeadline(
  { outages, affected, unrecovered, longest, countsStalls, withoutMajority }: GroupOutages,
  count: number,
): string {
  if (longest === null && !countsStalls) return 'No range lost its leader';
  if (longest === null)
    return count === 1 ? 'The range stayed available' : `All ${formatInteger(count)} ranges stayed available`;
  const subject = `${countsStalls || affected === count ? '' : 'At least '}${formatPart(affected, count)}`;
  if (unrecovered > 0)
    return `${subject} had an outage${unrecovered === affected ? ' and' : `, and ${formatInteger(unrecovered)}`} did not recover`;
  if (!countsStalls)
    return `${subject} had an outage, one of them for at least ${formatDuration(longest.durationNs, 'down')}`;
  const describe = (lostMajority: boolean): string => {
    const own = outages.filter(({ group }) => withoutMajority.has(group) === lostMajority);
    const longestNs = own.reduce((ns, { durationNs }) => Math.max(ns, durationNs), 0);
    return `had ${own.length === 1 ? 'an outage of' : 'outages of up to'} ${formatDuration(longestNs)}`;
  };
  const lost = withoutMajority.size;
  if (lost === 0) return `${subject} ${describe(false)}`;
  const others = affected > lost ? `, and ${pluralize(affected - lost, 'other')} ${describe(false)}` : '';
  return `${formatPart(lost, count)} lost ${lost === 1 ? 'its' : 'their'} majority and ${describe(true)}${others}`;
}

/** Returns the headline for violations in any range, or undefined if there are none. */
export function formatViolationHeadline({ count, violated }: GroupTally): string | undefined {
  return violated.length === 0 ? undefined : `${formatPart(violated.length, count)} violated a rule`;
}

/** Returns the sentences that follow the headline: the peak and the longest outage. */
export function describeOutages(outages: GroupOutages): string[] {
  const { longest, peak, unavailableShareMax, unrecovered, countsStalls, withoutMajority } = outages;
  if (!countsStalls)
    return [
      'An earlier version recorded this run, and missed the outages of slow leaders in other ranges. Run its scenario again to count them.',
    ];
  if (longest === null) return ['No range had an outage after its first election.'];
  const duration = formatDuration(longest.durationNs);
  return [
    // If every range recovered, the headline has this count.
    ...(unrecovered > 0 && withoutMajority.size > 0
      ? [`In ${pluralize(withoutMajority.size, 'range')}, too few replicas were running to elect a leader.`]
      : []),
    `The peak was ${pluralize(peak.count, 'range')} (${formatPercent(unavailableShareMax)}) at ${formatTimestamp(peak.atNs)}.`,
    longest.toNs === null
      ? `Range ${longest.group} had been in an outage for ${duration} when the run ended.`
      : `Range ${longest.group} had the longest outage, ${duration}.`,
    ...(unrecovered === 0 ? ['Every range recovered.'] : []),
  ];
}

/** Names the ranges that have violations or were not checked. */
export function describeViolatedRanges(
  { violated, unchecked }: Pick<GroupTally, 'violated' | 'unchecked'>,
  also = '',
): string[] {
  return [
    ...(violated.length > 0 ? [`The run ${also}found violations in ${formatRanges(violated)}.`] : []),
    ...(unchecked.length > 0
      ? [`The run could not check ${formatRanges(unchecked)}, so the result there is unknown.`]
      : []),
  ];
}

/** Returns the reasons, if any, why the ranges outside the trace keep the run from passing. */
export function describeOtherRangeProblems(tally: GroupTally | undefined): string[] {
  return describeViolatedRanges(
    listOtherGroups(tally),
    tally?.violated.includes(tally.selected) ? 'also ' : '',
  );
}

/** Says what the run's checks found in the ranges outside the trace, even if they found nothing. */
export function describeOtherRanges(tally: GroupTally | undefined): string[] {
  const problems = describeOtherRangeProblems(tally);
  if (tally === undefined || tally.count === 1 || problems.length > 0) return problems;
  return [
    `The run found no violation in the other ${tally.count === 2 ? 'range' : `${formatInteger(tally.count - 1)} ranges`}.`,
  ];
}

/** Returns a text such as `range 417 (one of 1,000)`. Ranges are numbered from 0, so `417 of 1,000` would mislead. */
export function formatSelectedRange({ selected, count }: Pick<GroupTally, 'selected' | 'count'>): string {
  return `range ${selected} (one of ${formatInteger(count)})`;
}
