/** Helpers for active faults, shared by real and simulated clusters. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { EventPayload, FaultId } from '../events.ts';
import { isLinkFault, getFaultParameters, getFaultTargets, type InjectedFault, type Fault } from './fault.ts';
import { parseLinkName } from './links.ts';

/** Returns the active faults on the node itself, excluding those on its links. */
export function listFaultsOnNode<A extends InjectedFault>(active: Iterable<A>, node: NodeId): A[] {
  return [...active].filter(({ fault }) => !isLinkFault(fault) && fault.node === node);
}

/** Returns the nodes that a fault refers to: its target node, or both ends of each link. */
export function getAffectedNodes(fault: Fault): NodeId[] {
  if (!isLinkFault(fault)) return [fault.node];
  return fault.links.flatMap((link) => {
    const { from, to } = parseLinkName(link);
    return [from, to];
  });
}

/** Builds the `fault-started` event for a fault. `forMs` is its planned duration, if it has one. */
export function createFaultStartedEvent(
  fault: FaultId,
  what: Fault,
  forMs: number | undefined,
): Extract<EventPayload, { kind: 'fault-started' }> {
  const parameters = forMs === undefined ? getFaultParameters(what) : { ...getFaultParameters(what), forMs };
  return { kind: 'fault-started', fault, type: what.type, targets: getFaultTargets(what), parameters };
}
