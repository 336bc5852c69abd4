/** Turns the summary of one range into the summary of a run with many ranges. */
import type { IncidentSummary, Recovered } from '../../../formats/model/incidents.ts';
import type { DescribedSlowdown } from '../../../formats/model/slowdowns.ts';
import { computeGroupOutages, type GroupOutages } from '../../../trace/model/group-outages.ts';
import type { GroupOverview, GroupTally } from '../../../trace/model/groups.ts';
import {
  describeOtherRangeProblems,
  describeOtherRanges,
  describeOutages,
  formatOutageHeadline,
  formatViolationHeadline,
} from '../../ranges/describe-ranges.ts';
import { listSlowdownCaveats } from '../../slowdowns/describe-slowdowns.ts';
import { formatList, pluralize } from '../../wording/format.ts';
import { toOutcome } from './outcome.ts';

/**
 * Opens the summary with the result of all ranges, so that a calm range is never taken for a calm run. The
 * incidents remain those of the selected range.
 *
 * @param violated The rules that the selected range violated.
 * @param slowdown The slowdown that the headline of the selected range is about.
 */
export function widenToAllRanges(
  summary: IncidentSummary,
  overview: GroupOverview,
  tally: GroupTally,
  violated: readonly string[],
  slowdown: DescribedSlowdown | undefined,
): IncidentSummary {
  const { selected, nodes, groups } = overview;
  const outages = computeGroupOutages(overview);
  const late = summary.incidents.find(({ kind, toNs }) => kind === 'no-leader' && toNs !== null);
  const start = late ? `, after range ${selected} had waited ${late.row.noLeader} for its first leader` : '';
  const ofOutages = `${formatOutageHeadline(outages, tally.count)}${start}`;
  const isOnlyViolated = violated.length > 0 && tally.violated.every((id) => id === selected);
  const ofSlowdown =
    slowdown && outages.affected === 0 ? `${slowdown.title} in range ${selected}` : undefined;
  const headline = isOnlyViolated
    ? summary.headline
    : (formatViolationHeadline(tally) ?? ofSlowdown ?? ofOutages);
  const scope = `range ${selected}, which has replicas on ${formatList(groups[selected]?.members ?? [])}`;
  const isClean = summary.checks?.ok === true && violated.length === 0;
  return {
    ...summary,
    headline,
    ...toOutcome([
      ...(slowdown && headline === ofSlowdown ? [summary.outcome, ...listSlowdownCaveats(slowdown)] : []),
      ...(headline === ofOutages ? [] : [`${ofOutages}.`]),
      ...describeOutages(outages),
      ...(isClean ? ['The checks found no violation in any range.'] : []),
      `The details below are about ${scope}.`,
    ]),
    alerts: [
      ...summary.alerts.map((text) => `Range ${selected}: ${text}`),
      ...describeOtherRangeProblems(tally),
    ],
    recovered: judgeRangeRecovery(outages) ?? summary.recovered,
    summary: [
      `This run had ${pluralize(tally.count, 'range')} on ${pluralize(nodes.length, 'node')}, each with its own Raft group.`,
      `${ofOutages}.`,
      ...describeOtherRanges(tally),
      `The trace holds only ${scope}. The rest of this description treats that range as the cluster.`,
      ...summary.summary,
    ],
  };
}

function judgeRangeRecovery({ unrecovered, affected, countsStalls }: GroupOutages): Recovered | undefined {
  if (unrecovered > 0) return 'no';
  if (!countsStalls) return 'unknown';
  return affected > 0 ? 'yes' : undefined;
}
