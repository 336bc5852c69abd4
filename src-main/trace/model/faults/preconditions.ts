/** Checks whether a node's state allows a fault to be injected. */
import type { NodeFault } from './fault.ts';

export interface NodeProcessStatus {
  readonly alive: boolean;
  /** True once the node has finished starting. */
  readonly ready: boolean;
  readonly paused: boolean;
}

/**
 * Returns a sentence that explains why the fault cannot be injected in the node's current state, or undefined
 * if it can.
 */
export function checkFaultPrecondition(
  { node: id, type }: NodeFault,
  node: NodeProcessStatus,
): string | undefined {
  if (!node.alive)
    return type === 'kill' || type === 'stop'
      ? `${id} is already down.`
      : `${id} is down, and ${type} needs a running node. Restart it first.`;
  if (type !== 'pause') return undefined;
  if (!node.ready) return `${id} is still starting; pause it once it is up.`;
  return node.paused ? `${id} is already paused.` : undefined;
}

export function formatUnknownFaultError(fault: string, active: readonly string[]): string {
  return `Fault ${fault} is not active. Active faults: ${active.join(', ') || 'none'}.`;
}

export function formatUnknownNodeError(id: string, nodes: readonly string[]): string {
  return `There is no node ${id} in this cluster. Its nodes are ${nodes.join(', ')}.`;
}
