/** Divides the keys into ranges, and places the replicas of each range on the nodes. */
import type { NodeId } from '../../consensus/replica.ts';
import { countLeading } from '../../runtime/quantile.ts';
import type { GroupPlan, RaftGroup } from '../../trace/model/groups.ts';
import { getZoneOfNode, type Zones } from '../../trace/model/zones.ts';
import type { RandomStream } from '../engine/streams.ts';

export interface PlacedGroup extends RaftGroup {
  /** The members in the zone that leaders prefer, best first. Empty if there is no such zone. */
  readonly preferredLeaders: readonly NodeId[];
}

/**
 * Places each replica in the zone that its group uses least, and there on a random one of the nodes with the
 * fewest replicas. A group's first replica is in the leaders' zone, if the plan has one.
 */
export function placeGroups(
  nodes: readonly NodeId[],
  { count, replicas, leaderZone }: GroupPlan,
  zones: Zones | undefined,
  random: RandomStream,
): PlacedGroup[] {
  const sites = nodes.map((id) => ({ id, zone: zones ? getZoneOfNode(zones, id) : '', load: 0 }));
  return Array.from({ length: count }, (_, id) => {
    const chosen: typeof sites = [];
    while (chosen.length < replicas) {
      const isLeaderSite = chosen.length === 0 && leaderZone !== undefined;
      const free = sites.filter((site) => (isLeaderSite ? site.zone === leaderZone : !chosen.includes(site)));
      const apart = keepLowest(free, (site) => chosen.filter(({ zone }) => zone === site.zone).length);
      const emptiest = keepLowest(apart, ({ load }) => load);
      const site = emptiest[Math.floor(random() * emptiest.length)];
      if (site === undefined) throw new RangeError(`There are too few nodes for ${replicas} replicas.`);
      site.load++;
      chosen.push(site);
    }
    return {
      id,
      startKey: id === 0 ? '' : formatKeyPrefix(id),
      members: sites.filter((site) => chosen.includes(site)).map((site) => site.id),
      preferredLeaders: chosen.filter(({ zone }) => zone === leaderZone).map((site) => site.id),
    };
  });
}

function keepLowest<T>(items: readonly T[], measure: (item: T) => number): T[] {
  const values = items.map(measure);
  const lowest = Math.min(...values);
  return items.filter((_, at) => values[at] === lowest);
}

function formatKeyPrefix(group: number): string {
  return `k${String(group).padStart(3, '0')}`;
}

/** Returns the number of the group whose range contains the key. */
export function findGroupOfKey(groups: readonly RaftGroup[], key: string): number {
  return countLeading(groups.length - 1, (at) => (groups[at + 1]?.startKey ?? '') <= key);
}

/** Draws a key for the workload. `keys` is rounded up, so that all ranges have the same number of keys. */
export function drawWorkloadKey(groups: number, keys: number, random: RandomStream): string {
  const number = Math.floor(random() * groups * Math.ceil(keys / groups));
  return `${formatKeyPrefix(number % groups)}-${Math.floor(number / groups)}`;
}
