/** Builds the sets of directed links that faults apply to. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { LinkName } from './fault.ts';
import { getQuorumSize, MAJORITY } from '../quorums.ts';

export function formatLinkName(from: NodeId, to: NodeId): LinkName {
  return `${from}>${to}`;
}

export function parseLinkName(link: LinkName): { from: NodeId; to: NodeId } {
  const at = link.indexOf('>');
  return { from: link.slice(0, at), to: link.slice(at + 1) };
}

/** Returns every link from a node in `from` to a node in `to`. */
export function listLinksBetween(from: readonly NodeId[], to: readonly NodeId[]): LinkName[] {
  return from.flatMap((a) => to.filter((b) => b !== a).map((b) => formatLinkName(a, b)));
}

export function listAllLinks(nodes: readonly NodeId[]): LinkName[] {
  return listLinksBetween(nodes, nodes);
}

/**
 * Returns the links in both directions between every pair of groups. A node that is in no group is isolated.
 */
export function listLinksBetweenGroups(
  groups: readonly (readonly NodeId[])[],
  nodes: readonly NodeId[],
): LinkName[] {
  const alone = nodes.filter((node) => !groups.some((group) => group.includes(node))).map((node) => [node]);
  const every = [...groups, ...alone];
  return every.flatMap((group, at) =>
    every.flatMap((other, otherAt) => (at === otherAt ? [] : listLinksBetween(group, other))),
  );
}

/** True for a partition into `groups` that cuts off a node because no group lists it. */
export function omitsNode({
  targets,
  parameters = {},
}: {
  readonly targets: readonly string[];
  readonly parameters?: object | undefined;
}): boolean {
  const [kind, ...listed] = ('shape' in parameters ? String(parameters.shape) : '').split(' ');
  // A shortened label does not list every node.
  return (
    kind === 'groups' &&
    !listed.includes('…') &&
    targets.some((link) => !listed.includes(parseLinkName(link).to))
  );
}

/**
 * Returns the links to block so that two halves of the cluster can communicate only through the node `bridge`.
 */
export function listLinksCutByBridgePartition(bridge: NodeId, nodes: readonly NodeId[]): LinkName[] {
  const others = nodes.filter((node) => node !== bridge);
  const half = getSmallerHalfSize(others);
  return [
    ...listLinksBetween(others.slice(0, half), others.slice(half)),
    ...listLinksBetween(others.slice(half), others.slice(0, half)),
  ];
}

/**
 * Returns the links to block so that each node hears only its neighbours in a ring. Every node then sees a
 * different majority (Jepsen's majorities-ring).
 */
export function listLinksCutByMajorityRing(nodes: readonly NodeId[]): LinkName[] {
  const size = nodes.length;
  const reach = Math.floor(getQuorumSize(size, MAJORITY) / 2);
  return nodes.flatMap((node, at) =>
    nodes.flatMap((other, otherAt) => {
      const apart = Math.min(Math.abs(at - otherAt), size - Math.abs(at - otherAt));
      return apart > reach ? [formatLinkName(other, node)] : [];
    }),
  );
}

/** Returns the recorded shape of a partition that isolates the nodes. */
export function formatIsolation(nodes: readonly NodeId[]): string {
  return `${nodes.join(' ')} isolated`;
}

/**
 * Returns the groups that the blocked links divide the nodes into, or undefined if the links do not form a
 * clean partition.
 */
export function findPartitionGroups(
  links: readonly string[],
  nodes: readonly NodeId[],
): NodeId[][] | undefined {
  const groups = new Map<string, NodeId[]>();
  for (const node of nodes) {
    const cutFrom = nodes.filter((other) => links.includes(formatLinkName(node, other))).join(' ');
    groups.set(cutFrom, [...(groups.get(cutFrom) ?? []), node]);
  }
  const found = [...groups.values()];
  const cuts = listLinksBetweenGroups(found, nodes);
  const isSame = cuts.length === links.length && cuts.every((cut) => links.includes(cut));
  return isSame ? found : undefined;
}

/** Returns the size of the smaller side when the nodes are split into halves. */
export function getSmallerHalfSize({ length }: readonly unknown[]): number {
  return Math.floor(length / 2);
}
