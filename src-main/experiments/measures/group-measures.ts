/** Computes the measures of a trial with many Raft groups. They describe all groups, so they need no trace. */
import { quantile } from '../../runtime/quantile.ts';
import type { GroupMeasures } from '../../simulation/groups/summarize-groups.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { computeGroupOutages } from '../../trace/model/group-outages.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import { isOverload } from '../../trace/model/load/backlog.ts';
import { findWorstBacklog } from '../../trace/model/load/find-backlog.ts';
import type { OperationLog } from '../../trace/model/load/operation-log.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import type { GroupMeasureId } from './definitions.ts';
import { OPERATION_VALUES } from './latency-measures.ts';
import { toLoadValues } from './load-values.ts';
import type { MeasuredValue } from './metric-collector.ts';
import { ENDS_IN_OUTAGE } from '../model/results.ts';

export function computeGroupMeasures(
  overview: GroupOverview,
  { messages }: Pick<GroupMeasures, 'messages'>,
): Record<GroupMeasureId | 'unavailable' | 'clusterMessages' | typeof ENDS_IN_OUTAGE, MeasuredValue> {
  const { outages, steps, unavailableShareMax, affected } = computeGroupOutages(overview);
  const shortest = Float64Array.from(outages, ({ durationNs }) => durationNs / 1e6).sort();
  const longest = Float64Array.from(outages, ({ toNs, durationNs }) =>
    toNs === null ? Infinity : durationNs / 1e6,
  ).sort();
  // An outage that has not ended lasts at least until the end of the trial.
  const recovery = (share: number): MeasuredValue => {
    if (outages.length === 0) return null;
    const atLeast = quantile(shortest, share);
    return atLeast === quantile(longest, share) ? atLeast : { atLeast };
  };
  const withOutage = steps.flatMap(({ atNs, count }, index) =>
    count > 0 ? { fromNs: atNs, toNs: steps[index + 1]?.atNs ?? null } : [],
  );
  return {
    unavailable: sumDurationsNs(withOutage, overview.endNs) / 1e6,
    [ENDS_IN_OUTAGE]: Number(outages.some(({ toNs }) => toNs === null)),
    unavailableShare: 100 * unavailableShareMax,
    affectedRanges: affected,
    medianRecovery: recovery(0.5),
    lastRecovery: recovery(1),
    clusterMessages: overview.endNs > 0 ? (messages * 1e9) / overview.endNs : null,
  };
}

/** Returns the latencies of acknowledged operations from when they were sent, with the values that qualify them. */
export function computeGroupLatencies(
  log: OperationLog,
  endNs: Nanoseconds,
  { writeLatencyMs, readLatencyMs }: Pick<GroupMeasures, 'writeLatencyMs' | 'readLatencyMs'>,
): Record<string, MeasuredValue> {
  const backlog = findWorstBacklog(log, 0, endNs);
  const values = { ...toLoadValues(log, backlog, endNs) };
  for (const [kind, percentiles] of [
    ['write', writeLatencyMs],
    ['read', readLatencyMs],
  ] as const) {
    const operations = log.operations.filter(({ isRead }) => isRead === (kind === 'read'));
    const unanswered = operations.filter(({ isAnswered }) => !isAnswered);
    const { unansweredShare, absent } = OPERATION_VALUES[kind];
    const toValue = (ms: number | undefined): MeasuredValue =>
      ms !== undefined && isOverload(backlog) ? { atLeast: ms } : (ms ?? null);
    values[`${kind}Latency`] = toValue(percentiles?.p50);
    values[`${kind}LatencyP99`] = toValue(percentiles?.p99);
    if (operations.length === 0) values[absent] = 1;
    else values[unansweredShare] = unanswered.length / operations.length;
  }
  return values;
}
