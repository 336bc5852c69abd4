/** Computes the measures of a trial with many Raft groups. They describe all groups, so they need no trace. */
import { quantile } from '../../runtime/quantile.ts';
import type { GroupMeasures } from '../../simulation/groups/summarize-groups.ts';
import { computeGroupOutages } from '../../trace/model/group-outages.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import type { GroupMeasureId } from './definitions.ts';
import type { MeasuredValue } from './measured-value.ts';
import { ENDS_IN_OUTAGE } from '../model/results.ts';
import { cutToWindow, type MeasuredWindow } from '../../trace/model/load/measured-window.ts';
import { toOutageTime } from './elections.ts';

export function computeGroupMeasures(
  overview: GroupOverview,
  { messages }: Pick<GroupMeasures, 'messages'>,
  window: MeasuredWindow,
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
    unavailable: toOutageTime(cutToWindow(withOutage, window), window),
    [ENDS_IN_OUTAGE]: Number(outages.some(({ toNs }) => toNs === null)),
    unavailableShare: 100 * unavailableShareMax,
    affectedRanges: affected,
    medianRecovery: recovery(0.5),
    lastRecovery: recovery(1),
    clusterMessages: overview.endNs > 0 ? (messages * 1e9) / overview.endNs : null,
  };
}
