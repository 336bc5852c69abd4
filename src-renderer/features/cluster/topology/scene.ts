/** What the cluster's canvas shows. The Cluster view, exported images and Home's preview build it alike. */
import { getClusterConfiguration } from '../../../../src-main/api/index.ts';
import type { ClusterState, LinkName, NodeId, NodeState } from '../../../../src-main/api/index.ts';
import { isNonMember } from '../../../../src-main/explain/wording/membership.ts';
import { findPartitionSides } from '../../faults/sides-store.ts';
import { layoutHeldMessages, type HeldMarker } from './held-markers.ts';
import type { Size, TopologyLayout } from './layout.ts';
import { collectLinkFaults, layoutLinks, type LinkFaultState, type PositionedLink } from './links.ts';
import { layoutSharedLabels, type SharedLabel } from './shared-labels.ts';

/** The part of the picture that depends only on the cluster's state. */
export interface TopologyScene {
  size: Size;
  layout: TopologyLayout;
  nodes: readonly NodeState[];
  /** The nodes that are not members, because they have not been added yet or have been removed. */
  outsiders: ReadonlySet<NodeId>;
  links: readonly PositionedLink[];
  /** The faults on each link. */
  troubles: ReadonlyMap<LinkName, LinkFaultState>;
  /** The labels that are drawn if too many links have faults to label each. */
  sharedLabels: readonly SharedLabel[];
  held: readonly HeldMarker[];
  /** The sides of the current partition. Empty if every node can reach every other node. */
  sides: readonly (readonly NodeId[])[];
}

/** The links that the user is working with. */
export interface LinkFocus {
  chosen: readonly LinkName[];
  hovered: readonly LinkName[];
  /** The links that would be blocked if the dragged node were dropped now. */
  threatened: readonly LinkName[];
  /** Messages per second on each directed link. Null if the rates are not available. */
  rates: ReadonlyMap<LinkName, number> | null;
}

export function buildScene(
  { nodes, faults }: Pick<ClusterState, 'nodes' | 'faults'>,
  layout: TopologyLayout,
  size: Size,
  rem: number,
): TopologyScene {
  const configuration = getClusterConfiguration(nodes);
  const troubles = collectLinkFaults(faults, nodes);
  const links = layoutLinks(
    nodes.map(({ id }) => id),
    layout,
    rem,
    troubles,
  );
  return {
    size,
    layout,
    nodes,
    links,
    troubles,
    sharedLabels: layoutSharedLabels(faults, links),
    outsiders: new Set(nodes.filter((node) => isNonMember(node, configuration)).map(({ id }) => id)),
    held: layoutHeldMessages(links, nodes, rem),
    sides: findPartitionSides(nodes, faults),
  };
}

/** True if a process is running at both ends of the link. */
export function isLinkAlive({ nodes }: TopologyScene, { from, to }: { from: NodeId; to: NodeId }): boolean {
  const ends = nodes.filter(({ id }) => id === from || id === to);
  return ends.every(({ status }) => status === 'running' || status === 'starting');
}
