/** Partition presets, and helpers that compute the links a partition blocks and the groups that remain. */
import {
  describeLinkCount,
  formatIsolation,
  formsQuorum,
  listLinksBetween,
  listLinksBetweenGroups,
  getSmallerHalfSize,
  listLinksCutByBridgePartition,
  listLinksCutByMajorityRing,
} from '../../../src-main/api/index.ts';
import type {
  ActiveFault,
  LinkName,
  NodeId,
  QuorumRule,
  Quorums,
  Voters,
} from '../../../src-main/api/index.ts';

export type NodeGroups = readonly (readonly NodeId[])[];

/** A partition: the links to block and a description of its shape. */
export interface PartitionPlan {
  links: LinkName[];
  /** A human-readable description that is stored in the trace, such as `n1 n2 | n3 n4 n5`. */
  shape: string;
}

export const PARTITION_PRESETS = [
  'groups',
  'halves',
  'majority-ring',
  'bridge',
  'isolate-leader',
  'one-way',
] as const;
export type PartitionPreset = (typeof PARTITION_PRESETS)[number];

export const PARTITION_PRESET_TEXTS: Record<PartitionPreset, { title: string; does: string }> = {
  groups: { title: 'Groups', does: 'Nodes can communicate only within their own group.' },
  halves: {
    title: 'Halves',
    does: 'Splits the cluster into a minority and a majority. The leader, if there is one, is in the minority.',
  },
  'majority-ring': {
    title: 'Majority ring',
    does: 'Every node can reach a majority, but no two nodes reach the same majority.',
  },
  bridge: {
    title: 'Bridge',
    does: 'Two halves are connected only through one node, which can reach all others.',
  },
  'isolate-leader': { title: 'Isolate', does: 'One node can neither send nor receive messages.' },
  'one-way': { title: 'One way', does: 'One node receives messages, but everything it sends is blocked.' },
};

/**
 * Returns the partition for a preset. `chosen` is the node that the preset applies to, usually the leader.
 */
export function createPartitionFromPreset(
  preset: Exclude<PartitionPreset, 'groups'>,
  nodes: readonly NodeId[],
  chosen: NodeId,
): PartitionPlan {
  const others = nodes.filter((node) => node !== chosen);
  switch (preset) {
    case 'halves':
      return createPartitionFromGroups(halves(nodes, chosen), nodes);
    case 'majority-ring':
      return { links: listLinksCutByMajorityRing(nodes), shape: 'majority ring' };
    case 'bridge':
      return { links: listLinksCutByBridgePartition(chosen, nodes), shape: `bridge ${chosen}` };
    case 'isolate-leader':
      return createPartitionFromGroups([[chosen], others], nodes);
    case 'one-way':
      return { links: listLinksBetween([chosen], others), shape: `one-way from ${chosen}` };
  }
}

export function createPartitionFromGroups(groups: NodeGroups, nodes: readonly NodeId[]): PartitionPlan {
  return { links: listLinksBetweenGroups(groups, nodes), shape: formatPartitionGroups(groups) };
}

/** Returns a partition that cuts off one node. Its shape names no sides, so it stays true beside other partitions. */
export function createIsolation(node: NodeId, nodes: readonly NodeId[]): PartitionPlan {
  return { ...createPartitionFromPreset('isolate-leader', nodes, node), shape: formatIsolation([node]) };
}

/** Returns the active fault that was injected to isolate this node, if any. */
export function findIsolation(node: NodeId, faults: readonly ActiveFault[]): ActiveFault | undefined {
  return faults.find(
    ({ type, parameters }) =>
      type === 'partition' && 'shape' in parameters && parameters.shape === formatIsolation([node]),
  );
}

/**
 * Splits the nodes into a minority that contains `chosen`, and the rest. The minority takes the nodes that are down
 * first. As far as that allows, it consists of neighbours in the picture's ring, so that the sides do not cross.
 */
function halves(nodes: readonly NodeId[], chosen: NodeId, down: readonly NodeId[] = []): NodeGroups {
  const size = getSmallerHalfSize(nodes);
  const ring = [...nodes, ...nodes];
  const countDown = (arc: readonly NodeId[]): number => arc.filter((node) => down.includes(node)).length;
  const [arc = []] = nodes
    .map((_, at) => ring.slice(at, at + size))
    .filter((one) => one.includes(chosen))
    .sort((a, b) => countDown(b) - countDown(a));
  const minority = [
    ...new Set([chosen, ...arc.filter((node) => down.includes(node)), ...down, ...arc]),
  ].slice(0, size);
  const kept = nodes.filter((node) => minority.includes(node));
  return [kept, nodes.filter((node) => !kept.includes(node))];
}

/**
 * Proposes a partition that is worth watching: the leader in a minority, so that the other side elects a new
 * one. Nodes that are down fill the minority first, so that the other side keeps its quorum if it can.
 */
export function proposePartition(
  nodes: readonly NodeId[],
  leader: NodeId,
  down: readonly NodeId[],
): NodeGroups {
  return nonEmptySorted(halves(nodes, leader, down));
}

/** Formats groups as `n1 n2 | n3 n4 n5`. */
export function formatPartitionGroups(groups: NodeGroups): string {
  return groups.map((group) => group.join(' ')).join(' | ');
}

/**
 * Returns the connected groups of nodes, in node order. Two nodes are connected unless the link between them
 * is blocked in both directions.
 */
export function findConnectedGroups(nodes: readonly NodeId[], cut: ReadonlySet<LinkName>): NodeGroups {
  const left = new Set(nodes);
  const groups: NodeId[][] = [];
  for (const first of nodes) {
    if (!left.delete(first)) continue;
    const group = [first];
    for (const node of group) {
      for (const other of left) {
        if (cut.has(`${node}>${other}`) && cut.has(`${other}>${node}`)) continue;
        left.delete(other);
        group.push(other);
      }
    }
    groups.push(nodes.filter((node) => group.includes(node)));
  }
  return groups;
}

/** Returns the links that the active partitions block. */
export function getLinksCutByPartitions(
  faults: readonly Pick<ActiveFault, 'type' | 'targets'>[],
): Set<LinkName> {
  return new Set(faults.filter(({ type }) => type === 'partition').flatMap(({ targets }) => targets));
}

/**
 * The target on which a dragged node is dropped. `group` joins another node's group, `apart` forms a new
 * group with another node, and `alone` isolates the dragged node.
 */
export type DropTarget = { kind: 'group' | 'apart'; with: NodeId } | { kind: 'alone' };

export function moveNodeToGroup(groups: NodeGroups, node: NodeId, to: DropTarget): NodeGroups {
  const without = groups.map((group) => group.filter((one) => one !== node));
  const beside = to.kind === 'alone' ? undefined : to.with;
  if (beside === undefined) return nonEmptySorted([...without, [node]]);
  const together = groups.some((group) => group.includes(node) && group.includes(beside));
  if (to.kind === 'apart' && together)
    return nonEmptySorted([
      ...without.map((group) => group.filter((one) => one !== beside)),
      [beside, node].sort(),
    ]);
  return nonEmptySorted(without.map((group) => (group.includes(beside) ? [...group, node].sort() : group)));
}

/** Removes empty groups and sorts the rest by their first node. */
function nonEmptySorted(groups: NodeGroups): NodeGroups {
  return groups.filter((group) => group.length > 0).sort((a, b) => (a[0] ?? '').localeCompare(b[0] ?? ''));
}

export function isSingleGroup(groups: NodeGroups): boolean {
  return groups.length < 2;
}

/** The state of the cluster that decides what a partition does to it. */
export interface PartitionedCluster {
  readonly nodes: readonly NodeId[];
  readonly voters: Voters;
  readonly down: readonly NodeId[];
  readonly leader: NodeId | undefined;
  readonly quorums: Quorums;
}

/** Describes the effect of a partition: how many links it blocks and which side keeps a quorum. */
export function describePartition(cut: PartitionPlan, cluster: PartitionedCluster): string {
  if (cut.links.length === 0) return 'No links are blocked.';
  const sides = findConnectedGroups(cluster.nodes, new Set(cut.links));
  const outcome =
    sides.length === 1 ? 'all nodes are still connected indirectly' : describeSides(sides, cluster);
  return `Blocks ${describeLinkCount(cut.links)}; ${outcome}.`;
}

function describeSides(sides: NodeGroups, { voters, down, leader, quorums }: PartitionedCluster): string {
  const reaches = (side: readonly NodeId[], quorum: QuorumRule): boolean =>
    formsQuorum(voters, quorum, (node) => side.includes(node));
  const committing = sides
    .map((side) => side.filter((node) => !down.includes(node)))
    .filter((side) => reaches(side, quorums.commit));
  const able = committing.find((side) => reaches(side, quorums.elect));
  if (able) return `${able.join(', ')} ${able.length === 1 ? 'keeps' : 'keep'} a quorum`;
  // With flexible quorums, a commit can need fewer nodes than an election.
  return leader !== undefined && committing.some((side) => side.includes(leader))
    ? `${leader} can still commit, but no side can elect a leader`
    : 'no side has a quorum';
}
