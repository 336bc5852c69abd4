/**
 * Determines whether a set of nodes can make progress. To do so, the set must contain a quorum of every
 * configuration that may be active. Nodes whose disk was replaced do not count.
 */
import { isMember } from '../../consensus/members.ts';
import type { Configuration, NodeId } from '../../consensus/replica.ts';
import type { SimNode } from './sim-node.ts';
import { formsBothQuorums, type Quorums } from '../../trace/model/quorums.ts';

type Nodes = ReadonlyMap<NodeId, SimNode>;

/**
 * Returns the configurations that may be active: the last committed one, and any uncommitted ones after it.
 * Older configurations on lagging or diverged nodes are ignored.
 */
export function findActiveConfigurations(nodes: Nodes): Configuration[] {
  const known = [...nodes.values()].map((node) => ({
    ...node.configuration,
    commitIndex: node.status?.commitIndex ?? 0,
  }));
  const commitIndex = Math.max(...known.map((one) => one.commitIndex));
  const committed = known.find((one) => one.commitIndex === commitIndex && one.index <= commitIndex);
  const inForce = known.filter(
    (one) =>
      one.configuration.voters.length > 0 &&
      (committed === undefined || one === committed || one.index > commitIndex),
  );
  const distinct = new Map(
    inForce.map(({ index, configuration }) => [`${index} ${JSON.stringify(configuration)}`, configuration]),
  );
  return [...distinct.values()];
}

/**
 * True if the cluster would still have a quorum of intact disks after the given node (`lost`) has its disk
 * wiped.
 */
export function canQuorumSurviveDiskLoss(nodes: Nodes, lost: SimNode, quorums: Quorums): boolean {
  const left = new Set([...nodes.keys()].filter((id) => id !== lost.id));
  return hasQuorumInAllConfigurations(nodes, findActiveConfigurations(nodes), left, quorums);
}

/**
 * True if the given nodes form a quorum in each configuration. For a joint configuration, that means a quorum
 * of both the old and the new voters. Nodes whose disk was replaced do not count.
 */
export function hasQuorumInAllConfigurations(
  nodes: Nodes,
  configurations: readonly Configuration[],
  some: ReadonlySet<NodeId>,
  quorums: Quorums,
): boolean {
  return configurations.every((configuration) =>
    formsBothQuorums(configuration, quorums, (id) => some.has(id) && hasOwnDisk(nodes, configuration, id)),
  );
}

/** Returns the nodes that are members of some or of every active configuration, with the disk that it records. */
export function listIntactMembers(nodes: Nodes, of: 'some' | 'every'): NodeId[] {
  const configurations = findActiveConfigurations(nodes);
  return [...nodes.keys()].filter((id) =>
    configurations[of](
      (configuration) => isMember(configuration, id) && hasOwnDisk(nodes, configuration, id),
    ),
  );
}

function hasOwnDisk(nodes: Nodes, { storage }: Configuration, id: NodeId): boolean {
  const disk = nodes.get(id)?.storageId;
  return disk === (storage[id] ?? disk);
}
