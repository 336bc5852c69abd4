/** Lists the failovers of a run, and chooses those that a chart shows. */
import type { Incident } from '../../formats/model/incidents.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import {
  formatWithCertainty,
  getMeasureCertainty,
  getRounding,
  type MeasureCertainty,
} from '../../trace/model/coverage/certainty.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { findOpenPeriod, isFirstElection } from '../../trace/model/elections/find-failover.ts';
import { getLeaderlessTimeMs } from '../../trace/model/elections/leaderless-periods.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import type { RunRows } from '../summary/find-incidents.ts';

export interface Failover {
  /** Identifies the failover, both before and after a node wins it. */
  readonly startedNs: Nanoseconds;
  /** The last of its elections, or null if no leader has ended it. */
  readonly election: ElectionRow | null;
  /** True for the first election of a run. It replaces no leader, so it does not count as a failover. */
  readonly isFirst: boolean;
  /** Set by `markTransfers` if the leader handed its leadership over, as an operator or a graceful shutdown asks it to. */
  readonly isTransfer?: true;
  readonly ms: number;
  readonly certainty: MeasureCertainty;
}

/** With more failovers than this, only the slowest get a bar, because each bar reads its election's messages. */
export const ALL_BARS_MAX = 8;
export const SLOWEST_BARS = 5;

/** Returns the first election and every failover, in time order. */
export function listFailovers({
  info,
  elections,
  periods,
}: Pick<RunRows, 'info' | 'elections' | 'periods'>): Failover[] {
  const { coverage, lastStepNs = Infinity } = info;
  const byStart = new Map<Nanoseconds, Failover>();
  function add(startedNs: Nanoseconds, election: ElectionRow | null, isFirst: boolean): void {
    const ms = election
      ? getLeaderlessTimeMs(election)
      : Math.max(0, getMeasuredEndNs(info) - startedNs) / 1e6;
    const covered = getMeasureCertainty('leaderless', coverage, ms);
    byStart.set(startedNs, {
      startedNs,
      election,
      isFirst: byStart.get(startedNs)?.isFirst ?? isFirst,
      ms,
      certainty: covered === 'exact' && election === null ? 'at-least' : covered,
    });
  }
  for (const row of elections)
    if (isFirstElection(row) || row.startedNs <= lastStepNs) add(row.startedNs, row, isFirstElection(row));
  const open = findOpenPeriod(periods);
  if (open) add(open.fromNs, null, false);
  // A trace that lacks some roles cannot show that there never was a leader.
  if (byStart.size === 0 && coverage.roles === 'full' && !hasServerClocks(coverage))
    add(info.givenLogs?.builtNs ?? 0, null, true);
  return [...byStart.values()];
}

/** Returns the failovers without the first election, slowest first. */
export function sortSlowestFirst(all: readonly Failover[]): Failover[] {
  return all.filter(({ isFirst }) => !isFirst).sort((a, b) => b.ms - a.ms);
}

/** Returns the slowest failover of an incident, if it had any. */
export function findFailoverOfIncident(
  { atNs, toNs, leaderless }: Incident,
  run: RunRows,
): Failover | undefined {
  if (leaderless === null) return undefined;
  return sortSlowestFirst(listFailovers(run)).find(
    ({ startedNs }) => startedNs >= atNs && startedNs <= (toNs ?? Infinity),
  );
}

/** Returns the failovers that get a bar, in time order. The selected one and an open one always do. */
export function chooseBars(all: readonly Failover[], selected: Failover | undefined): Failover[] {
  const slowest = sortSlowestFirst(all);
  const chosen = new Set(slowest.length > ALL_BARS_MAX ? slowest.slice(0, SLOWEST_BARS) : slowest);
  return all.filter(
    (failover) => failover === selected || failover.election === null || chosen.has(failover),
  );
}

/** Returns `1.72 s`, `at least 1.72 s` or `unknown`. */
export function formatFailoverTime({ ms, certainty }: Pick<Failover, 'ms' | 'certainty'>): string {
  return formatWithCertainty(formatMilliseconds(ms, getRounding(certainty)), certainty);
}
