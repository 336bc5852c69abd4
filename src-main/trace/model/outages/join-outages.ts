/** Joins rows of the table `outage` into outages. Every length of an outage that the lab shows comes from here. */
import type { Nanoseconds } from '../events.ts';
import type { OutageRow } from '../queries/rows.ts';

/** A time in which the cluster could not commit, without a break. */
export interface Outage {
  readonly fromNs: Nanoseconds;
  /** Null if the outage never ended. `durationNs` is then a lower bound. */
  readonly toNs: Nanoseconds | null;
  readonly durationNs: Nanoseconds;
}

/**
 * Returns each maximal run of rows that touch, in time order. A stall and the failover that follows it are one outage.
 *
 * @param endNs The time until which an outage without an end is measured (see `getMeasuredEndNs`).
 */
export function joinOutages(
  rows: readonly Pick<OutageRow, 'fromNs' | 'toNs'>[],
  endNs: Nanoseconds,
): Outage[] {
  const joined: { fromNs: Nanoseconds; toNs: Nanoseconds | null }[] = [];
  for (const { fromNs, toNs } of rows.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const last = joined.at(-1);
    if (last === undefined || fromNs > (last.toNs ?? Infinity)) joined.push({ fromNs, toNs });
    else if (last.toNs !== null) last.toNs = toNs === null ? null : Math.max(last.toNs, toNs);
  }
  return joined.map(({ fromNs, toNs }) => ({
    fromNs,
    toNs,
    durationNs: Math.max((toNs ?? endNs) - fromNs, 0),
  }));
}

/** Returns the longest outage. Of equally long ones, it returns the first. */
export function findLongestOutage(outages: readonly Outage[]): Outage | undefined {
  return outages.reduce<Outage | undefined>(
    (longest, outage) => (longest === undefined || outage.durationNs > longest.durationNs ? outage : longest),
    undefined,
  );
}
