/** The layout of a run's network: which nodes share a zone, and how far apart the zones are. */
import type { NodeId } from '../../consensus/replica.ts';
import { isRecord } from '../../text/records.ts';
import { GROUP_NODES_MAX } from './node-names.ts';

export const ZONES_MAX = 10;
export const ROUND_TRIP_MS_MAX = 10_000;
/** Longer than the names in scenarios, because redaction replaces a name by its hash. */
const NAME_LENGTH_MAX = 80;

interface Zone {
  readonly name: string;
  /** The zone's nodes, including those that join later. A zone for the clients may have none. */
  readonly nodes: readonly NodeId[];
  /** In the trace of one of many Raft groups, the zone's nodes outside that group. An older trace may lack it. */
  readonly otherNodes?: readonly NodeId[];
  /** The round-trip time to each zone, including this one, in the order of `all`. */
  readonly roundTripsMs: readonly number[];
}

/** Zones are a property of the network, not a fault. They stay the same for the whole run. */
export interface Zones {
  readonly all: readonly Zone[];
  /** The name of the clients' zone. */
  readonly clients?: string | undefined;
}

/** Returns the name of a node's zone. A node that no zone lists, such as one added by hand, is in the first. */
export function getZoneOfNode({ all }: Zones, node: NodeId): string {
  return (all.find(({ nodes }) => nodes.includes(node)) ?? all[0])?.name ?? '';
}

/** Returns the name of the clients' zone, which is the first zone by default. */
export function getZoneOfClients({ all, clients }: Zones): string {
  return clients ?? all[0]?.name ?? '';
}

/** Returns the round-trip time between two zones, or within one. */
export function getRoundTripMs({ all }: Zones, from: string, to: string): number {
  return all.find(({ name }) => name === from)?.roundTripsMs[all.findIndex(({ name }) => name === to)] ?? 0;
}

/** Returns the one-way latency between two nodes. It is 0 in a run without zones. */
export function getNodeLatencyMs(zones: Zones | undefined, from: NodeId, to: NodeId): number {
  if (zones === undefined) return 0;
  return getRoundTripMs(zones, getZoneOfNode(zones, from), getZoneOfNode(zones, to)) / 2;
}

/** Returns the one-way latency between the clients and a node. It is 0 in a run without zones. */
export function getClientLatencyMs(zones: Zones | undefined, node: NodeId): number {
  if (zones === undefined) return 0;
  return getRoundTripMs(zones, getZoneOfClients(zones), getZoneOfNode(zones, node)) / 2;
}

/** True if a value from a trace, which may be untrusted, has the form of {@link Zones}. */
export function isZones(value: unknown): value is Zones {
  const isName = (name: unknown): boolean => typeof name === 'string' && name.length <= NAME_LENGTH_MAX;
  const isListOf = (list: unknown, isItem: (item: unknown) => boolean, max = ZONES_MAX): boolean =>
    Array.isArray(list) && list.length <= max && list.every(isItem);
  const isZone = (zone: unknown): boolean =>
    isRecord(zone) &&
    isName(zone['name']) &&
    isListOf(zone['nodes'], isName, GROUP_NODES_MAX) &&
    isListOf(zone['otherNodes'] ?? [], isName, GROUP_NODES_MAX) &&
    isListOf(zone['roundTripsMs'], (ms) => typeof ms === 'number' && ms >= 0 && ms <= ROUND_TRIP_MS_MAX);
  return isRecord(value) && isListOf(value['all'], isZone) && isName(value['clients'] ?? '');
}
