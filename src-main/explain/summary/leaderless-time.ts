/** Adds up and formats the time without a leader or without commits. */
import { formatDuration, getMeasuredEndNs, getMeasureCertainty, selectClaims } from '../../api/index.ts';
import type { IncidentClaim, MeasureCertainty, TraceInfo } from '../../api/index.ts';
import { sumDurationsNs } from '../../trace/model/outages/outage-tracker.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import type { RunRows } from './find-incidents.ts';

interface LeaderlessTime {
  /** The time in which no leader could commit. */
  readonly ns: number;
  readonly certainty: MeasureCertainty;
  /** The further time in which the trace merely shows no leader. */
  readonly unseenNs: number;
}

/** Returns the time in the outages of a run or an incident. It includes transfers, but not the first election. */
export function sumOutageRowsNs(
  { periods, stalls }: Pick<RunRows, 'periods' | 'stalls'>,
  info: TraceInfo,
): number {
  return sumDurationsNs([...periods, ...stalls], getMeasuredEndNs(info));
}

export function sumLeaderlessTime(claims: readonly IncidentClaim[], info: TraceInfo): LeaderlessTime {
  const ns = sumDurationsNs(selectClaims(claims, 'leaderless'), getMeasuredEndNs(info));
  const unseen = info.coverage.times === 'none' ? [] : selectClaims(claims, 'no-leader-seen');
  const certainty = getMeasureCertainty('leaderless', info.coverage, ns / 1e6);
  return { ns, certainty, unseenNs: sumDurationsNs(unseen, getMeasuredEndNs(info)) };
}

/** Like `sumLeaderlessTime`, but includes the time in which writes stalled. */
export function sumOutageTime(claims: readonly IncidentClaim[], info: TraceInfo): LeaderlessTime {
  const time = sumLeaderlessTime(claims, info);
  const stalledNs = sumDurationsNs(selectClaims(claims, 'writes-stalled'), getMeasuredEndNs(info));
  // Only the lab's own clients show a stall, and their times are exact.
  return stalledNs === 0 ? time : { ...time, ns: time.ns + stalledNs, certainty: 'exact' };
}

/** Returns the whole time for which no leader is seen, if most of it is not known to be leaderless. */
export function formatUnseenTime({ ns, unseenNs }: LeaderlessTime): string | undefined {
  return unseenNs > Math.max(ns, WINDOW_NS.usefulBound) ? formatDuration(ns + unseenNs, 'down') : undefined;
}

/** Returns `493 ms` or `at least 8.2 s`, or undefined if the time is unknown. */
export function formatKnownTime({ ns, certainty }: LeaderlessTime): string | undefined {
  if (certainty === 'unknown' || (certainty === 'at-least' && ns < WINDOW_NS.usefulBound)) return undefined;
  return certainty === 'exact' ? formatDuration(ns) : `at least ${formatDuration(ns, 'down')}`;
}
