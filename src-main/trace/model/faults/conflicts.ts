/** Detects faults that cannot be active at the same time. */
import type { InjectedFault, Fault, FaultType, LinkFault, LinkName, NodeFault } from './fault.ts';
import { isLinkFault } from './fault.ts';
import { affectsMessages, blocksMessages, getFaultEffect, isMessageHoldingFault } from './effects.ts';

const CLOCK_FAULTS: readonly FaultType[] = ['clock-drift', 'clock-strobe', 'clock-freeze'];

/**
 * Returns a sentence that explains why `fault` conflicts with an active fault, or undefined if there is no
 * conflict.
 */
export function findFaultConflict(fault: Fault, active: readonly InjectedFault[]): string | undefined {
  for (const { id, fault: other } of active) {
    if (isLinkFault(fault)) {
      if (!isLinkFault(other) || !contradict(fault, other)) continue;
      const shared = fault.links.find((link) => other.links.includes(link));
      if (shared !== undefined && messageTypesOverlap(fault, other))
        return `Cannot inject ${fault.type} on ${shared}: it conflicts with fault ${id} (${other.type}) on the same link. Heal that fault first.`;
    } else if (!isLinkFault(other) && other.node === fault.node && contradictOnNode(fault, other))
      return `Cannot inject ${fault.type} on ${fault.node}: it conflicts with fault ${id} (${other.type}) on the same node. Heal that fault first.`;
  }
  return undefined;
}

/** True if `fault` would block messages that an active fault of another type already blocks. */
export function overlapsActiveBlockingFault(fault: Fault, active: readonly InjectedFault[]): boolean {
  if (!isLinkFault(fault) || !blocksMessages(fault)) return false;
  return active.some(
    ({ fault: other }) =>
      isLinkFault(other) &&
      other.type !== fault.type &&
      blocksMessages(other) &&
      fault.links.some((link) => other.links.includes(link)) &&
      messageTypesOverlap(fault, other),
  );
}

/** Returns the `links` on which no active fault is holding back messages. */
export function excludeLinksWithHoldFault(
  links: readonly LinkName[],
  active: readonly InjectedFault[],
): LinkName[] {
  const kept = new Set(
    active.flatMap(({ fault }) =>
      isLinkFault(fault) && isMessageHoldingFault(fault.type) ? fault.links : [],
    ),
  );
  return links.filter((link) => !kept.has(link));
}

function contradict(one: LinkFault, other: LinkFault): boolean {
  if (one.type === other.type) return one.type !== 'partition';
  if (one.type === 'partition' || other.type === 'partition')
    return one.type === 'half-open' || other.type === 'half-open';
  return isMessageHoldingFault(one.type) && isMessageHoldingFault(other.type);
}

/**
 * True if two faults on the same node conflict. Two kills conflict only if they are set for the same
 * failpoint.
 */
function contradictOnNode(one: NodeFault, other: NodeFault): boolean {
  if (one.type === 'kill' && other.type === 'kill') return one.point === other.point;
  return one.type === other.type || (CLOCK_FAULTS.includes(one.type) && CLOCK_FAULTS.includes(other.type));
}

function messageTypesOverlap(one: LinkFault, other: LinkFault): boolean {
  const { messages } = getFaultEffect(one);
  return messages === undefined || affectsMessages(getFaultEffect(other), messages);
}
