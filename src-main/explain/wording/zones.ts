/** Describes where a node is in a run with zones. */
import type { NodeId } from '../../consensus/replica.ts';
import { getRoundTripMs, getZoneOfNode, type Zones } from '../../trace/model/zones.ts';
import { replaceUnprintable } from '../../text/replace-unprintable.ts';

/** Returns the name of a node's zone, safe to display, or undefined if the run has no zones. */
export function formatNodeZone(zones: Zones | undefined, node: NodeId): string | undefined {
  return zones && replaceUnprintable(getZoneOfNode(zones, node));
}

/** Returns the rows of the node inspector for a node's zone and its round-trip times to the others. */
export function listZoneDetails(zones: Zones | undefined, node: NodeId): [name: string, value: string][] {
  if (zones === undefined) return [];
  const own = getZoneOfNode(zones, node);
  const roundTrips = zones.all.map(({ name }) => {
    const clients = name === zones.clients ? ' (clients)' : '';
    return `${getRoundTripMs(zones, own, name)} ms ${name === own ? 'within' : 'to'} ${name}${clients}`;
  });
  return [
    ['zone', replaceUnprintable(own)],
    ['round trips', replaceUnprintable(roundTrips.join(', '))],
  ];
}

/** Returns the zone of each node in a run with many ranges. The map is empty unless the trace records all of them. */
export function mapNodesToZones(zones: Zones | undefined, nodes: readonly NodeId[]): Map<NodeId, string> {
  const names = new Map(
    zones?.all.flatMap(({ name, nodes: own, otherNodes = [] }) =>
      [...own, ...otherNodes].map((node) => [node, replaceUnprintable(name)] as const),
    ),
  );
  return nodes.every((node) => names.has(node)) ? names : new Map();
}
