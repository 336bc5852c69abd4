/** What the book of faults of a cluster and that of a simulated one say of faults alike. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { EventPayload, FaultId } from '../events.ts';
import { isLinkFault, parametersOf, targetsOf, type ActingFault, type Fault } from './fault.ts';
import { endsOf } from './links.ts';

/** Faults of the node itself, not of its links. */
export function faultsOn<A extends ActingFault>(acting: Iterable<A>, node: NodeId): A[] {
  return [...acting].filter(({ fault }) => !isLinkFault(fault) && fault.node === node);
}

/** Every node that a fault names: itself, or both ends of each link. */
export function nodesNamedBy(fault: Fault): NodeId[] {
  if (!isLinkFault(fault)) return [fault.node];
  return fault.links.flatMap((link) => {
    const { from, to } = endsOf(link);
    return [from, to];
  });
}

/** How the beginning of a fault is recorded; `forMs`: how long it is to last, if that is said. */
export function startOf(
  fault: FaultId,
  what: Fault,
  forMs: number | undefined,
): Extract<EventPayload, { kind: 'fault-started' }> {
  const parameters = forMs === undefined ? parametersOf(what) : { ...parametersOf(what), forMs };
  return { kind: 'fault-started', fault, type: what.type, targets: targetsOf(what), parameters };
}
