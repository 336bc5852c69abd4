/** Checks whether nodes have working connections to each other. */
import { getAppliedIndex, type NodeState } from '../../trace/model/state/state.ts';
import { countToleratedFailures, type Quorums } from '../../trace/model/quorums.ts';

/**
 * True if a basic Paxos cluster is ready for writes: every active node is a proposer and is connected to the
 * others. Only a quorum of the nodes has to be active, because in a forked run some nodes may start out
 * down, paused, or as learners with an empty disk.
 */
export function canAllNodesPropose(nodes: readonly NodeState[], quorums: Quorums): boolean {
  const present = nodes.filter((node) => !startsInactive(node) && node.role !== 'learner');
  return (
    nodes.length - present.length <= countToleratedFailures(nodes.length, quorums) &&
    present.every((node) => node.role === 'proposer' && isConnectedToAllRunningNodes(node, nodes))
  );
}

/** True if every node that should be running at the start is up and connected. */
export function areAllNodesConnected(nodes: readonly NodeState[]): boolean {
  return nodes.every((node) => startsInactive(node) || isConnectedToAllRunningNodes(node, nodes));
}

/** True if the node is down or paused, which in a forked run can be the case from the start. */
function startsInactive({ status }: NodeState): boolean {
  return status === 'killed' || status === 'paused';
}

/**
 * True if the node has connections to and from every other running node. Messages sent without a connection
 * are lost, so a node that has just started briefly receives nothing. Simulated nodes have no port and need
 * no connections. The members of other systems, whose applied index is unknown, do not record theirs.
 */
export function isConnectedToAllRunningNodes(node: NodeState, nodes: readonly NodeState[]): boolean {
  if (node.status !== 'running') return false;
  return nodes.every(
    (other) =>
      other.id === node.id ||
      other.status !== 'running' ||
      other.port === null ||
      getAppliedIndex(other) === null ||
      (other.connectedTo.includes(node.id) && node.connectedTo.includes(other.id)),
  );
}
