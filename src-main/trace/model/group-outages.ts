/** Computes when the ranges of a run with many Raft groups were unavailable. This module does no I/O. */
import type { Nanoseconds } from './events.ts';
import type { GroupChange, GroupOverview } from './groups.ts';
import type { OutageRow } from './queries/rows.ts';
import { formsQuorum, getVoters, MAJORITY } from './quorums.ts';

/** A period in which one range could not commit. */
interface GroupOutage {
  readonly group: number;
  readonly fromNs: Nanoseconds;
  /** Null if the range was still unavailable at the end of the run. */
  readonly toNs: Nanoseconds | null;
  /** For a range that did not recover, the time until the end of the run. */
  readonly durationNs: Nanoseconds;
}

/** The number of unavailable ranges from `atNs` until the next step. */
export interface UnavailableStep {
  readonly atNs: Nanoseconds;
  readonly count: number;
}

export interface GroupOutages extends Pick<GroupOverview, 'countsStalls'> {
  /** Ordered by start time, then by group. */
  readonly outages: readonly GroupOutage[];
  /** In time order, starting at time 0. */
  readonly steps: readonly UnavailableStep[];
  /** The first step with the largest count. */
  readonly peak: UnavailableStep;
  /** The largest share of the ranges that were in an outage at the same time, from 0 to 1. */
  readonly unavailableShareMax: number;
  /** The number of ranges with at least one outage. */
  readonly affected: number;
  /** The number of ranges that were in an outage at the end of the run. */
  readonly unrecovered: number;
  /** The ranges in which too many replicas were down or paused for a majority, at some time in an outage. */
  readonly withoutMajority: ReadonlySet<number>;
  /** Of equally long outages, the first. Null if there was no outage. */
  readonly longest: GroupOutage | null;
  /**
   * The time from the start of an outage until the slowest range had recovered. It is 0 if there was no
   * outage, and null if a range did not recover.
   */
  readonly lastRecoveryMs: number | null;
}

/**
 * Finds the outages of all ranges. The wait for a range's first leader is not an outage, unless the range
 * never gets a leader: then it is unavailable for the whole run.
 */
export function computeGroupOutages(overview: GroupOverview): GroupOutages {
  const outages = findOutages(overview);
  const steps = countUnavailable(outages);
  const peak = steps.reduce((best, step) => (step.count > best.count ? step : best));
  const longest = outages.reduce<GroupOutage | null>(
    (best, outage) => (best === null || outage.durationNs > best.durationNs ? outage : best),
    null,
  );
  const unrecovered = outages.filter(({ toNs }) => toNs === null).length;
  return {
    countsStalls: overview.countsStalls,
    outages,
    steps,
    peak,
    unavailableShareMax: peak.count / overview.groups.length,
    affected: new Set(outages.map(({ group }) => group)).size,
    unrecovered,
    withoutMajority: findGroupsWithoutMajority(overview, outages),
    longest,
    lastRecoveryMs: unrecovered > 0 ? null : (longest?.durationNs ?? 0) / 1e6,
  };
}

/**
 * Returns the changes with no leader during each outage. An outage is known only afterwards, because a stall or a
 * silence must last for some time before it counts.
 *
 * @param outages By group.
 */
export function markOutages(
  changes: readonly GroupChange[],
  outages: ReadonlyMap<number, readonly OutageRow[]>,
  endNs: Nanoseconds,
): GroupChange[] {
  return [...Map.groupBy(changes, ({ group }) => group)]
    .flatMap(([group, own]) => markGroupOutages(own, outages.get(group) ?? []))
    .filter(({ atNs }) => atNs <= endNs)
    .sort((a, b) => a.atNs - b.atNs);
}

function markGroupOutages(changes: readonly GroupChange[], outages: readonly OutageRow[]): GroupChange[] {
  const edgesNs = outages.flatMap(({ fromNs, toNs }) => [fromNs, toNs ?? fromNs]);
  const timesNs = [...changes.map(({ atNs }) => atNs), ...edgesNs].sort((a, b) => a - b);
  // The first leader ends the start-up, even if it is lost at once.
  const marked = changes.slice(0, 1);
  let [changeIndex, outageIndex] = [-1, 0];
  for (const atNs of timesNs) {
    while ((changes[changeIndex + 1]?.atNs ?? Infinity) <= atNs) changeIndex++;
    while ((outages[outageIndex]?.toNs ?? Infinity) <= atNs) outageIndex++;
    const [change, last] = [changes[changeIndex], marked.at(-1)];
    if (change === undefined || last === undefined) continue;
    const isOut = (outages[outageIndex]?.fromNs ?? Infinity) <= atNs;
    // Replies that are in flight still commit entries just after a fault has blocked the leader.
    if (!isOut && change.leader === null && outages.length > 0) continue;
    const state = isOut ? { ...change, leader: null, isAsleep: false } : change;
    if (state.leader !== last.leader || state.isAsleep !== last.isAsleep) marked.push({ ...state, atNs });
  }
  return marked;
}

function findOutages({ groups, changes, endNs }: GroupOverview): GroupOutage[] {
  const outages: GroupOutage[] = [];
  const everLed = new Set<number>();
  const lostNs = new Map<number, Nanoseconds>();
  for (const { group, atNs, leader } of changes) {
    const fromNs = lostNs.get(group);
    if (leader === null) {
      if (fromNs === undefined && everLed.has(group)) lostNs.set(group, atNs);
      continue;
    }
    everLed.add(group);
    lostNs.delete(group);
    if (fromNs !== undefined && atNs > fromNs)
      outages.push({ group, fromNs, toNs: atNs, durationNs: atNs - fromNs });
  }
  for (const { id: group } of groups) {
    const fromNs = everLed.has(group) ? lostNs.get(group) : 0;
    if (fromNs !== undefined)
      outages.push({ group, fromNs, toNs: null, durationNs: Math.max(0, endNs - fromNs) });
  }
  return outages.sort((one, other) => one.fromNs - other.fromNs || one.group - other.group);
}

function findGroupsWithoutMajority(
  { groups, nodeChanges }: GroupOverview,
  outages: readonly GroupOutage[],
): Set<number> {
  const found = new Set<number>();
  const absent = new Set<string>();
  const outagesByGroup = Map.groupBy(outages, ({ group }) => group);
  for (const [index, { node, status, atNs }] of nodeChanges.entries()) {
    if (status === 'up') absent.delete(node);
    else absent.add(node);
    const untilNs = nodeChanges[index + 1]?.atNs ?? Infinity;
    if (untilNs === atNs) continue;
    for (const { id, members } of groups) {
      if (found.has(id) || formsQuorum(getVoters(null, members), MAJORITY, (member) => !absent.has(member)))
        continue;
      if (outagesByGroup.get(id)?.some(({ fromNs, toNs }) => fromNs < untilNs && atNs < (toNs ?? Infinity)))
        found.add(id);
    }
  }
  return found;
}

function countUnavailable(outages: readonly GroupOutage[]): UnavailableStep[] {
  const deltas = new Map<Nanoseconds, number>([[0, 0]]);
  for (const { fromNs, toNs } of outages) {
    deltas.set(fromNs, (deltas.get(fromNs) ?? 0) + 1);
    if (toNs !== null) deltas.set(toNs, (deltas.get(toNs) ?? 0) - 1);
  }
  let count = 0;
  return [...deltas]
    .sort(([one], [other]) => one - other)
    .map(([atNs, delta]) => ({ atNs, count: (count += delta) }));
}
