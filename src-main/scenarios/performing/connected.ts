/** Whether messages find their way to a node, as far as connections go. */
import type { NodeState } from '../../trace/model/state.ts';

/**
 * Everybody proposes, and reaches the others: where nobody leads, a write can be served from then on. In a fork some may be down or paused from the
 * beginning, or only learn on a new disk, and a majority is enough.
 */
export function canAllPropose(nodes: readonly NodeState[]): boolean {
  const present = nodes.filter((node) => !startsInactive(node) && node.role !== 'learner');
  return (
    present.length > nodes.length / 2 &&
    present.every((node) => node.role === 'proposer' && isConnected(node, nodes))
  );
}

/** Whether every node that is meant to run at the start is up and connected. */
export function areAllConnected(nodes: readonly NodeState[]): boolean {
  return nodes.every((node) => startsInactive(node) || isConnected(node, nodes));
}

/** In a fork, a node may be down or paused from the start. */
function startsInactive({ status }: NodeState): boolean {
  return status === 'killed' || status === 'paused';
}

/**
 * Every other node that runs has a connection to it, and it has one to each of them. What is sent without one is lost, so who was just
 * started hears nothing for a moment. Simulated nodes have no port and need none.
 */
export function isConnected(node: NodeState, nodes: readonly NodeState[]): boolean {
  if (node.status !== 'running') return false;
  return nodes.every(
    (other) =>
      other.id === node.id ||
      other.status !== 'running' ||
      other.port === null ||
      (other.connectedTo.includes(node.id) && node.connectedTo.includes(other.id)),
  );
}
