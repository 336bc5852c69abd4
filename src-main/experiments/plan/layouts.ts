/** Places members in zones, and counts which failures a layout survives. */
import type { PlanZone, ZoneRoundTrip } from '../model/plan-request.ts';
import { findRoundTripMs } from './network.ts';
import { countToleratedFailures as countTolerated, MAJORITY_QUORUMS } from '../../trace/model/quorums.ts';

/** The zones that have members. */
export type Layout = readonly PlanZone[];

export function countMembers(layout: Layout): number {
  return layout.reduce((sum, { members }) => sum + members, 0);
}

/** Returns the number of members that can fail while the others still form a majority. */
export function countToleratedFailures(layout: Layout): number {
  return countTolerated(countMembers(layout), MAJORITY_QUORUMS);
}

export function getZoneMembers(layout: Layout, zone: string): number {
  return layout.find(({ name }) => name === zone)?.members ?? 0;
}

/** Returns how many more members can fail after the loss of these zones. It is negative if no majority remains. */
export function countSpareMembers(layout: Layout, lostZones: readonly string[]): number {
  return countToleratedFailures(layout) - countMembers(layout.filter(({ name }) => lostZones.includes(name)));
}

/** Returns the zones whose loss leaves no majority. */
export function listFatalZones(layout: Layout): string[] {
  return layout.map(({ name }) => name).filter((name) => countSpareMembers(layout, [name]) < 0);
}

/** Returns the longest round-trip time between two members, or 0 for a single member. */
export function getLongestRoundTripMs(layout: Layout, roundTrips: readonly ZoneRoundTrip[]): number {
  const times = layout.flatMap((one) =>
    layout
      .filter((other) => other !== one || one.members > 1)
      .map((other) => findRoundTripMs(roundTrips, one.name, other.name) ?? 0),
  );
  return Math.max(0, ...times);
}

/** True if `layout` survives at least as many failed members as `given`, and fixes one of its weaknesses. */
export function isBetterLayout(layout: Layout, given: Layout): boolean {
  if (countToleratedFailures(layout) < countToleratedFailures(given)) return false;
  return (
    countToleratedFailures(given) === 0 ||
    countMembers(layout) < countMembers(given) ||
    listFatalZones(layout).length < listFatalZones(given).length
  );
}

/**
 * Returns a better layout in the same zones. If there is none, it returns one for comparison: the next smaller odd
 * size, or five members in place of three.
 */
export function findAlternativeLayout(
  given: Layout,
  roundTrips: readonly ZoneRoundTrip[],
  clientsIn: string | undefined,
): Layout {
  const findBest = (size: number): Layout =>
    chooseLayout(listPlacements(given, size), given, roundTrips, clientsIn);
  const size = Math.max(3, 2 * countToleratedFailures(given) + 1);
  const best = findBest(size);
  return isBetterLayout(best, given) ? best : findBest(size === 3 ? 5 : size - 2);
}

/** Returns the best layout of a larger size in which no member moves and, if possible, no other zone becomes fatal. */
export function growLayout(
  given: Layout,
  size: number,
  roundTrips: readonly ZoneRoundTrip[],
  clientsIn: string | undefined,
): Layout {
  const layouts = listPlacements(given, size).filter((layout) =>
    given.every(({ name, members }) => getZoneMembers(layout, name) >= members),
  );
  const safe = layouts.filter((layout) =>
    listFatalZones(layout).every((name) => listFatalZones(given).includes(name)),
  );
  return chooseLayout(safe.length > 0 ? safe : layouts, given, roundTrips, clientsIn);
}

function chooseLayout(
  candidates: readonly Layout[],
  given: Layout,
  roundTrips: readonly ZoneRoundTrip[],
  clientsIn: string | undefined,
): Layout {
  const sum = (layout: Layout, weigh: (zone: PlanZone) => number): number =>
    layout.reduce((total, zone) => total + weigh(zone), 0);
  const costs: readonly ((layout: Layout) => number)[] = [
    (layout) => listFatalZones(layout).length,
    // The members to add.
    (layout) => sum(layout, ({ name, members }) => Math.max(0, members - getZoneMembers(given, name))),
    // The imbalance.
    (layout) => sum(layout, ({ members }) => members ** 2),
    (layout) => sum(layout, ({ name, members }) => (name === clientsIn ? -members : 0)),
    (layout) => sumRoundTripsUs(layout, roundTrips),
  ];
  let layouts = candidates;
  for (const getCost of costs) {
    const byCost = Map.groupBy(layouts, getCost);
    layouts = byCost.get(Math.min(...byCost.keys())) ?? [];
  }
  return layouts[0] ?? given;
}

/** Adds up the round trips between all members, in whole microseconds so that equal layouts tie exactly. */
function sumRoundTripsUs(layout: Layout, roundTrips: readonly ZoneRoundTrip[]): number {
  let totalUs = 0;
  for (const from of layout)
    for (const to of layout) {
      const us = Math.round(1000 * (findRoundTripMs(roundTrips, from.name, to.name) ?? 0));
      totalUs += from.members * to.members * us;
    }
  return totalUs;
}

/** Returns every way to place `size` members in the zones. Those with more members in earlier zones come first. */
function listPlacements([zone, ...others]: Layout, size: number): Layout[] {
  if (size === 0) return [[]];
  if (zone === undefined) return [];
  return Array.from({ length: size + 1 }, (_, rest) =>
    listPlacements(others, rest).map((layout) =>
      rest === size ? layout : [{ name: zone.name, members: size - rest }, ...layout],
    ),
  ).flat();
}
