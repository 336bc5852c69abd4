import type { NodeId } from '../../consensus/replica.ts';
import { isLinkFault, type Fault, type LinkName } from '../../trace/model/faults/fault.ts';
import { parseLinkName, formatLinkName } from '../../trace/model/faults/links.ts';
import type { NodeRef } from '../schedule/schedule.ts';

/**
 * Resolves the node references in a fault to node ids. Two references may resolve to the same node, so links
 * from a node to itself are removed.
 */
export function resolveFaultTargets(fault: Fault, resolve: (node: NodeRef) => NodeId): Fault {
  if (!isLinkFault(fault)) return { ...fault, node: resolve(fault.node) };
  const found = new Map<NodeRef, NodeId>();
  const nodeAt = (ref: NodeRef): NodeId => {
    let node = found.get(ref);
    if (node === undefined) found.set(ref, (node = resolve(ref)));
    return node;
  };
  const links = new Set<LinkName>();
  for (const link of fault.links) {
    const { from, to } = parseLinkName(link);
    const [sender, receiver] = [nodeAt(from), nodeAt(to)];
    if (sender !== receiver) links.add(formatLinkName(sender, receiver));
  }
  return { ...fault, links: [...links] };
}
