/** The `cluster.zones` section of a scenario: its schema, its validation, and its conversion to {@link Zones}. */
import { z } from 'zod';
import type { NodeId } from '../../consensus/replica.ts';
import {
  getZoneOfClients,
  getZoneOfNode,
  ROUND_TRIP_MS_MAX,
  ZONES_MAX,
  type Zones,
} from '../../trace/model/zones.ts';
import { GROUP_NODES_MAX } from '../../trace/model/groups.ts';
import { durationSchema } from './durations.ts';
import { createInitialNodeIds, nodeNameSchema, type FirstNode } from './names.ts';
import { flattenSteps, type ScenarioStep } from './step.ts';
import type { StepValidationError } from './validate-steps.ts';
import { describeUnknownWord } from '../problems/flaw.ts';

const ZONE_NAME = /^[A-Za-z][\w.-]{0,31}$/;

const roundTripSchema = durationSchema.refine(
  (ms) => ms <= ROUND_TRIP_MS_MAX,
  `a round-trip time must be at most ${ROUND_TRIP_MS_MAX / 1000}s`,
);

export const zonesSchema = z.strictObject({
  /** For each zone, its number of nodes or their names. Numbers take the unlisted nodes in order. */
  nodes: z.record(
    z.string(),
    z.union([z.int().min(0).max(GROUP_NODES_MAX), z.array(nodeNameSchema).max(GROUP_NODES_MAX)], {
      error: `expected a number of nodes from 0 to ${GROUP_NODES_MAX}, or a list such as [n1, n2]`,
    }),
    'expected the nodes of each zone, as in { a: 2, b: 1 } or { a: [n1, n2], b: [n3] }',
  ),
  /** The round-trip time of each pair of zones, in either order. */
  roundTrips: z
    .record(
      z.string(),
      z.record(z.string(), roundTripSchema, 'expected the times to other zones, as in a: { b: 20ms }'),
      'expected the times between zones, as in { a: { b: 20ms } }',
    )
    .optional(),
  /** The round-trip time inside each zone for which `roundTrips` has none. Defaults to 0. */
  within: roundTripSchema.optional(),
  clients: z.string('expected the name of a zone').optional(),
});
type ZonesSection = z.infer<typeof zonesSchema>;

export interface ZonedCluster {
  readonly nodes: number;
  readonly firstNode?: FirstNode | undefined;
  readonly zones?: ZonesSection | undefined;
}

/** Returns the zones of a valid scenario's cluster, or undefined if it has none. */
export function resolveZones({ nodes, firstNode, zones }: ZonedCluster): Zones | undefined {
  if (zones === undefined) return undefined;
  const listed = listNamedNodes(zones);
  const unlisted = createInitialNodeIds(nodes, firstNode).filter((node) => !listed.includes(node));
  const names = Object.keys(zones.nodes);
  const all = Object.entries(zones.nodes).map(([name, given]) => ({
    name,
    nodes: typeof given === 'number' ? unlisted.splice(0, given) : given,
    roundTripsMs: names.map((other) => findRoundTripMs(zones, name, other) ?? zones.within ?? 0),
  }));
  return zones.clients === undefined ? { all } : { all, clients: zones.clients };
}

/** Returns the `cluster.zones` section that repeats the zones of a run with these nodes, to be written as YAML. */
export function toZonesSection(zones: Zones, nodes: readonly NodeId[]): object {
  const { all } = zones;
  const roundTrips = all.map(({ name, roundTripsMs }, at) => {
    const times = all.map((other, to) => [other.name, `${roundTripsMs[to] ?? 0}ms`] as const);
    return [name, Object.fromEntries(times.slice(at))] as const;
  });
  return {
    nodes: Object.fromEntries(
      all.map(({ name }) => [name, nodes.filter((node) => getZoneOfNode(zones, node) === name)]),
    ),
    roundTrips: Object.fromEntries(roundTrips),
    clients: getZoneOfClients(zones),
  };
}

/**
 * Returns the first error in a scenario's zones, with its path below `cluster.zones`.
 *
 * @param hasClients True if the scenario has a workload or makes client calls.
 */
export function validateZones(
  cluster: ZonedCluster,
  steps: readonly ScenarioStep[],
  hasClients: boolean,
): StepValidationError | undefined {
  const { zones } = cluster;
  if (zones === undefined) return undefined;
  const added = flattenSteps(steps).flatMap(({ add = [] }) => add.map(({ node }) => node));
  return (
    validateNames(zones) ??
    validateNodes(zones, createInitialNodeIds(cluster.nodes, cluster.firstNode), added) ??
    validateRoundTrips(zones) ??
    (hasClients && zones.clients === undefined
      ? { path: [], message: `the clients need a zone; add "clients: ${Object.keys(zones.nodes)[0]}"` }
      : undefined)
  );
}

function validateNames({ nodes, roundTrips = {}, clients }: ZonesSection): StepValidationError | undefined {
  const names = Object.keys(nodes);
  if (names.length === 0 || names.length > ZONES_MAX)
    return { path: ['nodes'], message: `a cluster has 1 to ${ZONES_MAX} zones` };
  const invalid = names.find((name) => !ZONE_NAME.test(name));
  if (invalid !== undefined)
    return {
      path: ['nodes', invalid],
      message:
        'a zone name must start with a letter, and may have up to 32 letters, digits, "-", "_" and "."',
    };
  const references = Object.entries(roundTrips).flatMap(([from, times]) => [
    { name: from, path: ['roundTrips', from] },
    ...Object.keys(times).map((to) => ({ name: to, path: ['roundTrips', from, to] })),
  ]);
  if (clients !== undefined) references.push({ name: clients, path: ['clients'] });
  const unknown = references.find(({ name }) => !names.includes(name));
  if (unknown === undefined) return undefined;
  return {
    path: unknown.path,
    ...describeUnknownWord('zone', unknown.name, names),
    isKey: unknown.path[0] === 'roundTrips',
    details: `The zones under "nodes" are ${names.join(', ')}. Give a zone without nodes the number 0.`,
  };
}

function validateNodes(
  zones: ZonesSection,
  initial: readonly NodeId[],
  added: readonly NodeId[],
): StepValidationError | undefined {
  const path = ['nodes'];
  const listed = listNamedNodes(zones);
  const repeated = listed.find((node, at) => listed.indexOf(node) !== at);
  if (repeated !== undefined) return { path, message: `${repeated} is listed twice; a node has one zone` };
  const unlisted = initial.filter((node) => !listed.includes(node));
  let counted = 0;
  for (const given of Object.values(zones.nodes)) if (typeof given === 'number') counted += given;
  if (counted === 0 && unlisted.length > 0)
    return { path, message: `no zone has ${unlisted.join(', ')}; every node needs a zone` };
  if (counted !== unlisted.length)
    return {
      path,
      message: `the zones have ${initial.length - unlisted.length + counted} nodes, but the cluster has ${initial.length}; make the numbers agree`,
    };
  const stranger = listed.find((node) => !initial.includes(node) && !added.includes(node));
  if (stranger !== undefined)
    return {
      path,
      message: `${stranger} is not among the ${initial.length} nodes of the cluster, and no step adds it`,
    };
  const unplaced = added.find((node) => !listed.includes(node) && !initial.includes(node));
  if (unplaced === undefined) return undefined;
  return {
    path,
    message: `a step adds ${unplaced}, which has no zone; list it by name, as in a: [${initial[0]}, ${unplaced}]`,
  };
}

function validateRoundTrips(zones: ZonesSection): StepValidationError | undefined {
  const names = Object.keys(zones.nodes);
  for (const [at, from] of names.entries())
    for (const to of names.slice(at + 1)) {
      const there = findRoundTripMs(zones, from, to);
      if (there === undefined)
        return {
          path: zones.roundTrips === undefined ? [] : ['roundTrips'],
          message: `the round-trip time between ${from} and ${to} is missing; add it to roundTrips, as in ${from}: { ${to}: 20ms }`,
        };
      if (there !== findRoundTripMs(zones, to, from))
        return {
          path: ['roundTrips', to, from],
          message: `${from} and ${to} have two different round-trip times; give each pair once`,
        };
    }
  return undefined;
}

function listNamedNodes({ nodes }: ZonesSection): NodeId[] {
  return Object.values(nodes).flatMap((given) => (typeof given === 'number' ? [] : given));
}

/** Looks up a pair in the given order first, and then in the other. */
function findRoundTripMs({ roundTrips = {} }: ZonesSection, from: string, to: string): number | undefined {
  // A zone may be named like a property that every object inherits, such as `constructor`.
  const own = <T>(record: Readonly<Record<string, T>> | undefined, key: string): T | undefined =>
    record !== undefined && Object.hasOwn(record, key) ? record[key] : undefined;
  return own(own(roundTrips, from), to) ?? own(own(roundTrips, to), from);
}
