import type { NodeId } from '../../../consensus/replica.ts';
import { isLinkFault, type Fault, type LinkName } from './fault.ts';
import { parseLinkName, formatLinkName } from './links.ts';

/**
 * Resolves the node references in a fault to node ids. Two references may resolve to the same node, so links
 * from a node to itself are removed.
 */
export function resolveFaultTargets(fault: Fault, resolve: (node: string) => NodeId): Fault {
  if (!isLinkFault(fault)) return { ...fault, node: resolve(fault.node) };
  const found = new Map<string, NodeId>();
  const nodeAt = (ref: string): NodeId => {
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
