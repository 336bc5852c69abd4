/** Lists, adds up and formats the time without a leader or without commits. */
import { selectClaims, type IncidentClaim } from '../../formats/model/diagnosis.ts';
import { formatDuration } from '../../text/time-format.ts';
import { getMeasureCertainty, type MeasureCertainty } from '../../trace/model/coverage/certainty.ts';
import { joinOutages, type Outage } from '../../trace/model/outages/join-outages.ts';
import { sumDurationsNs, getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { OutageRow } from '../../trace/model/queries/rows.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import type { RunRows } from './find-incidents.ts';

type Span = Pick<OutageRow, 'fromNs' | 'toNs'>;
type OutageRows = Pick<RunRows, 'periods' | 'stalls'>;

interface LeaderlessTime {
  /** The time in which no leader could commit. */
  readonly ns: number;
  /** What the trace can show. It is `exact` for a run that the lab recorded, even if `isOpen` is true. */
  readonly certainty: MeasureCertainty;
  /** True if an outage has not ended, which makes the time a lower bound. */
  readonly isOpen: boolean;
  /** The further time in which the trace merely shows no leader. */
  readonly unseenNs: number;
}

/** Returns the outages that some claims describe. A leader that was lost for no time at all caused none. */
export function listClaimedOutages(claims: readonly IncidentClaim[], info: TraceInfo): Outage[] {
  return joinSpans(selectClaims(claims, 'leaderless', 'writes-stalled'), info);
}

/** Returns the outages of a run or an incident. They include transfers, but not the first election. */
export function listRowOutages({ periods, stalls }: OutageRows, info: TraceInfo): Outage[] {
  return joinSpans([...periods, ...stalls], info);
}

export function listOutagesDuring({ fromNs, toNs }: TimeInterval, run: RunRows): Outage[] {
  return listRowOutages(run, run.info).filter((one) => one.fromNs < toNs && (one.toNs ?? Infinity) > fromNs);
}

function joinSpans(spans: readonly Span[], info: TraceInfo): Outage[] {
  return joinOutages(spans, getMeasuredEndNs(info)).filter(({ fromNs, toNs }) => toNs !== fromNs);
}

export function sumOutageRowsNs(rows: OutageRows, info: TraceInfo): number {
  return sumDurationsNs(listRowOutages(rows, info), getMeasuredEndNs(info));
}

export function sumLeaderlessTime(claims: readonly IncidentClaim[], info: TraceInfo): LeaderlessTime {
  const periods = selectClaims(claims, 'leaderless');
  const ns = sumDurationsNs(periods, getMeasuredEndNs(info));
  const unseen = info.coverage.times === 'none' ? [] : selectClaims(claims, 'no-leader-seen');
  return {
    ns,
    certainty: getMeasureCertainty('leaderless', info.coverage, ns / 1e6),
    isOpen: hasOpenSpan(periods),
    unseenNs: sumDurationsNs(unseen, getMeasuredEndNs(info)),
  };
}

/** Like `sumLeaderlessTime`, but includes the time in which writes stalled. */
export function sumOutageTime(claims: readonly IncidentClaim[], info: TraceInfo): LeaderlessTime {
  const time = sumLeaderlessTime(claims, info);
  if (selectClaims(claims, 'writes-stalled').length === 0) return time;
  const outages = listClaimedOutages(claims, info);
  // Only the lab's own clients show a stall, and their times are exact.
  return {
    ...time,
    ns: sumDurationsNs(outages, getMeasuredEndNs(info)),
    certainty: 'exact',
    isOpen: hasOpenSpan(outages),
  };
}

function hasOpenSpan(spans: readonly Span[]): boolean {
  return spans.some(({ toNs }) => toNs === null);
}

/** Returns the whole time for which no leader is seen, if most of it is not known to be leaderless. */
export function formatUnseenTime({ ns, unseenNs }: LeaderlessTime): string | undefined {
  return unseenNs > Math.max(ns, WINDOW_NS.usefulBound) ? formatDuration(ns + unseenNs, 'down') : undefined;
}

/** Returns `493 ms` or `at least 8.2 s`, or undefined if the time is unknown. */
export function formatKnownTime({ ns, certainty, isOpen }: LeaderlessTime): string | undefined {
  if (certainty === 'unknown' || (certainty === 'at-least' && ns < WINDOW_NS.usefulBound)) return undefined;
  return formatLength(ns, certainty === 'at-least' || isOpen);
}

/** Like `formatKnownTime` for the outages of some claims. It says so if the time is the sum of several. */
export function formatClaimedTime(claims: readonly IncidentClaim[], info: TraceInfo): string | undefined {
  const time = formatKnownTime(sumOutageTime(claims, info));
  return time && listClaimedOutages(claims, info).length > 1 ? `${time} in total` : time;
}

/** Returns the total length of some periods, stalls or outages, as a lower bound if one of them has not ended. */
export function formatTotalTime(spans: readonly Span[], info: TraceInfo): string {
  const isBound = hasOpenSpan(spans) || info.coverage.times !== 'exact';
  return formatLength(sumDurationsNs(spans, getMeasuredEndNs(info)), isBound);
}

function formatLength(ns: number, isBound: boolean): string {
  return isBound ? `at least ${formatDuration(ns, 'down')}` : formatDuration(ns);
}
