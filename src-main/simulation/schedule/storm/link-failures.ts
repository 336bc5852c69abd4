import type { Nanoseconds } from '../../../trace/model/events.ts';
import type { Fault, LinkName } from '../../../trace/model/faults/fault.ts';
import { getSmallerHalfSize, listLinksBetween } from '../../../trace/model/faults/links.ts';
import { createFaultAction, toRoundedMs } from '../generate-faults.ts';
import type { NodeRef, ScheduleAction } from '../schedule.ts';
import type { StormContext } from './storm-context.ts';

/** How the links between a node and its peers fail. */
export interface LinkFailure {
  /** Unlike a partition, a `cut` loses only new messages, and lets the replays of older ones through. */
  readonly kind: 'partition' | 'cut' | 'lossy' | 'late' | 'clog';
  readonly direction: 'both' | 'in' | 'out';
  /** The links to all peers fail at once or one after another, or only those to one peer fail. */
  readonly spread: 'all' | 'gradual' | 'one';
}

/** Separates a node, and perhaps a minority with it, from the others. */
export function generateLinkFailure(
  storm: StormContext,
  { kind, direction, spread }: LinkFailure,
  node: NodeRef,
  atNs: Nanoseconds,
  forNs: Nanoseconds,
): ScheduleAction[] {
  const { dice, nodeRefs } = storm;
  const peers = dice.sample(
    nodeRefs.filter((other) => other !== node),
    nodeRefs.length,
  );
  const side = [node, ...peers.splice(0, dice.integer(0, Math.max(0, getSmallerHalfSize(peers) - 1)))];
  const groups =
    spread === 'all' ? [peers] : peers.slice(0, spread === 'one' ? 1 : undefined).map((peer) => [peer]);
  const createFault = chooseFault(storm, kind, forNs);
  // The replies may fail before the requests do.
  const skewNs = direction === 'both' && dice.chance(0.4) ? Math.round(forNs * dice.between(0, 0.4)) : 0;
  return groups.flatMap((group, earlier) => {
    const startNs = atNs + (earlier === 0 ? 0 : Math.round(forNs * dice.between(0, 0.8)));
    const inbound = direction === 'out' ? [] : listLinksBetween(group, side);
    const outbound = direction === 'in' ? [] : listLinksBetween(side, group);
    return (skewNs === 0 ? [[...inbound, ...outbound]] : [inbound, outbound])
      .filter((links) => links.length > 0)
      .map((links, at) => createFaultAction(startNs + at * skewNs, createFault(links), forNs));
  });
}

function chooseFault(
  { dice }: StormContext,
  kind: LinkFailure['kind'],
  forNs: Nanoseconds,
): (links: LinkName[]) => Fault {
  switch (kind) {
    case 'cut':
    case 'lossy': {
      const share = kind === 'cut' ? 1 : dice.between(0.4, 0.8);
      return (links) => ({ type: 'loss', links, share });
    }
    case 'late': {
      const byMs = toRoundedMs(forNs * dice.between(0.15, 1.2));
      return (links) => ({ type: 'reorder', links, share: 1, byMs });
    }
    case 'clog':
    case 'partition':
      return (links) => ({ type: kind, links });
  }
}
