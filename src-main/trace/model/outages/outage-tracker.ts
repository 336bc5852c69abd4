/** Lists the outages of a group: its leaderless periods and its stalls. This module does no I/O. */
import type { Nanoseconds } from '../events.ts';
import type { TraceInfo } from '../queries/queries.ts';
import type { LeaderlessPeriodRow, OutageRow } from '../queries/rows.ts';
import { findUncoveredIntervals, type TimeInterval } from '../time-intervals.ts';
import type { WriteWait, WriteWaitTracker } from './write-waits.ts';

/** A write that was in flight for less than this when the leader was lost had not stalled. */
const IN_FLIGHT_NS_MAX = 100e6;

/** Returns the total length of some intervals. One that is still open ends at `endNs`. */
export function sumDurationsNs(
  intervals: readonly Pick<OutageRow, 'fromNs' | 'toNs'>[],
  endNs: Nanoseconds,
): Nanoseconds {
  return intervals.reduce((sum, { fromNs, toNs }) => sum + Math.max((toNs ?? endNs) - fromNs, 0), 0);
}

/** Returns the time until which an outage that never ended is measured. The shutdown does not count, as in a trial. */
export function getMeasuredEndNs({
  lastStepNs,
  durationNs,
}: Pick<TraceInfo, 'lastStepNs' | 'durationNs'>): Nanoseconds {
  return lastStepNs ?? durationNs;
}

export class OutageTracker {
  readonly #waits: WriteWaitTracker;
  readonly #stored: readonly OutageRow[];
  readonly #beforeNs: Nanoseconds;
  #inputs: readonly unknown[] = [];
  #rows: OutageRow[] = [];

  /** @param stored Outages that were already computed. The events before `beforeNs` may have been discarded. */
  constructor(waits: WriteWaitTracker, stored: readonly OutageRow[], beforeNs: Nanoseconds) {
    this.#waits = waits;
    this.#stored = stored.filter(({ kind, fromNs }) => kind === 'stall' && fromNs < beforeNs);
    this.#beforeNs = beforeNs;
  }

  /** Returns the outages in order. While no write waits, the same array is returned until something changes. */
  rows(periods: readonly LeaderlessPeriodRow[]): OutageRow[] {
    const { ended, current, normal } = this.#waits;
    const { limitNs } = normal;
    const inputs = [periods, ended.length, current, limitNs];
    if (inputs.every((input, index) => input === this.#inputs[index])) return this.#rows;
    this.#inputs = inputs;
    const leaderless = removeOverlaps(
      periods.map(({ fromNs, toNs }) => ({ kind: 'leaderless', fromNs, toNs })),
    );
    const covered = leaderless.map(toInterval);
    const stalls = [...ended, ...(current ? [current] : [])].flatMap((wait) =>
      this.#findStalls(wait, covered, limitNs + wait.allowanceNs),
    );
    this.#rows = removeOverlaps([...leaderless, ...this.#resumeStored(covered), ...stalls]);
    return this.#rows;
  }

  /** Returns the parts of a wait in which there was a leader, if they add up to more than the limit. */
  #findStalls(wait: WriteWait, leaderless: readonly TimeInterval[], limitNs: Nanoseconds): OutageRow[] {
    if (wait.waitedNs <= limitNs) return [];
    const stalls = findUncoveredIntervals(leaderless, toInterval(wait))
      .filter(({ fromNs, toNs }) => fromNs > wait.fromNs || toNs - fromNs > IN_FLIGHT_NS_MAX)
      .map(toStall);
    return sumDurationsNs(stalls, this.#waits.nowNs) > limitNs ? stalls : [];
  }

  /** A stored stall that was still open lasts until the first commit that the remaining events show. */
  #resumeStored(leaderless: readonly TimeInterval[]): OutageRow[] {
    const resumedNs = Math.max(this.#waits.resumedNs, this.#beforeNs);
    return this.#stored
      .flatMap(({ fromNs, toNs }) => findUncoveredIntervals(leaderless, { fromNs, toNs: toNs ?? resumedNs }))
      .map(toStall);
  }
}

function toInterval({ fromNs, toNs }: Pick<OutageRow, 'fromNs' | 'toNs'>): TimeInterval {
  return { fromNs, toNs: toNs ?? Infinity };
}

function toStall({ fromNs, toNs }: TimeInterval): OutageRow {
  return { kind: 'stall', fromNs, toNs: toNs === Infinity ? null : toNs };
}

/** Sorts the rows, cuts off the part of each that an earlier one covers, and drops the empty ones. */
function removeOverlaps(rows: readonly OutageRow[]): OutageRow[] {
  const disjoint: OutageRow[] = [];
  let coveredNs = 0;
  for (const row of rows.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const fromNs = Math.max(row.fromNs, coveredNs);
    if ((row.toNs ?? Infinity) <= fromNs) continue;
    disjoint.push({ ...row, fromNs });
    coveredNs = row.toNs ?? Infinity;
  }
  return disjoint;
}
