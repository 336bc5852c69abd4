/** Resolves the targets `healthy-node` and `healthy-follower`, for steps and for the grader of exercises. */
import { listVoters } from '../../consensus/members.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { findPartitionGroups } from '../../trace/model/faults/links.ts';
import { getClusterVoters } from '../../trace/model/state/members.ts';
import { findRunningLeader, type ClusterState } from '../../trace/model/state/state.ts';
import type { HealthyTarget } from '../language/names.ts';
import { formsQuorum, getVoters, MAJORITY } from '../../trace/model/quorums.ts';

/** Returns the running voters that no partition cuts off from the majority. The leader comes last. */
export function listHealthyNodes(
  { nodes, faults }: Pick<ClusterState, 'nodes' | 'faults'>,
  target: HealthyTarget,
): NodeId[] {
  const links = listBlockedLinks(faults);
  const cutOff = findMinoritySides(links, listNonVoters(nodes))?.flat() ?? listEndpoints(links);
  const leader = findRunningLeader(nodes)?.id;
  const healthy = nodes
    .filter(({ id, status, role }) => status === 'running' && role !== 'learner' && !cutOff.includes(id))
    .map(({ id }) => id);
  return [
    ...healthy.filter((id) => id !== leader),
    ...healthy.filter((id) => id === leader && target === 'healthy-node'),
  ];
}

/** Returns the running nodes on the minority sides. It returns none if the cluster is not split into separate sides. */
export function listCutOffNodes({ nodes, faults }: Pick<ClusterState, 'nodes' | 'faults'>): NodeId[] {
  const links = listBlockedLinks(faults);
  const running = nodes.filter(({ status }) => status === 'running').map(({ id }) => id);
  const ends = listEndpoints(links);
  const sides = running.every((id) => ends.includes(id))
    ? findMinoritySides(links, listNonVoters(nodes))
    : undefined;
  return running.filter((id) => sides?.flat().includes(id));
}

export function listBlockedLinks(faults: ClusterState['faults']): string[] {
  return faults.flatMap(({ type, targets }) => (type === 'partition' ? targets : []));
}

function listNonVoters(nodes: ClusterState['nodes']): NodeId[] {
  const voters = listVoters(getClusterVoters(nodes));
  return nodes.map(({ id }) => id).filter((id) => !voters.includes(id));
}

/** Returns the sides of a partition without a majority of the voters, or undefined if the links do not form sides. */
export function findMinoritySides(
  links: readonly string[],
  nonVoters: readonly NodeId[] = [],
): NodeId[][] | undefined {
  const nodes = listEndpoints(links);
  const voters = getVoters(
    null,
    nodes.filter((node) => !nonVoters.includes(node)),
  );
  return findPartitionGroups([...new Set(links)], nodes)?.filter(
    (side) => !formsQuorum(voters, MAJORITY, (node) => side.includes(node)),
  );
}

/** Returns the nodes at either end of the links, sorted. */
export function listEndpoints(links: readonly string[]): NodeId[] {
  return [...new Set(links.flatMap((link) => link.split('>')))].sort();
}
