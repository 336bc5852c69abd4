/**
 * Applies faults to simulated nodes, and approximates connection faults, because the simulation has no real
 * connections.
 */
import type { EventId } from '../../trace/model/events.ts';
import type { MessageFault, LinkFault, NodeFault } from '../../trace/model/faults/fault.ts';
import type { SimNode } from './sim-node.ts';
import type { VirtualTimeline } from './timeline.ts';

/**
 * Undoes a fault's direct effect on a node. It does not update the node's inbound message filter or its
 * clock; the caller does that separately.
 */
export type UndoFault = () => void;

/** A node that faults can act on, whether it runs one replica or many. */
export type FaultableNode = Pick<
  SimNode,
  | 'id'
  | 'alive'
  | 'ready'
  | 'paused'
  | 'start'
  | 'refuseToStart'
  | 'kill'
  | 'stop'
  | 'pause'
  | 'resume'
  | 'stall'
  | 'wipe'
  | 'cancelDrift'
  | 'holdApply'
  | 'releaseApply'
  | 'setFaults'
  | 'setLinkFaults'
>;

/** Applies a fault to a node. Returns a function that undoes it, if one is needed. */
export function applyNodeFault(
  fault: NodeFault,
  node: FaultableNode,
  timeline: VirtualTimeline,
  cause: EventId | undefined,
): UndoFault | undefined {
  switch (fault.type) {
    case 'kill':
      // Kill the node now, unless the fault names a crash point (a place in the node's code). In that case,
      // the node kills itself when it reaches that point.
      if (fault.point === undefined) node.kill(false, cause);
      return undefined;
    case 'stop':
      node.stop(cause);
      return undefined;
    case 'pause':
      node.pause(cause);
      return undefined;
    case 'wiped-disk':
      node.kill(true, cause);
      node.wipe();
      return undefined;
    case 'slow-apply':
      node.holdApply();
      return () => node.releaseApply();
    case 'clock-drift':
      // A `clock-drift` fault gives its rate relative to real time, so cancel the simulated machine's own
      // background drift.
      node.cancelDrift();
      return undefined;
    case 'cpu-stall':
      return repeatEvery(timeline, fault.everyMs * 1e6, () => node.stall(fault.busyMs * 1e6));
    default:
      // The node handles the other fault types itself, when it receives them through `setFaults`.
      return undefined;
  }
}

/**
 * Converts a connection-level fault to a message-level fault with the same effect on the protocol, because
 * the simulation has no real connections. Corruption becomes message loss, a half-open connection delivers
 * nothing, and a `slice` fault (data sent in small pieces) becomes a bandwidth limit.
 */
export function toMessageLevelFault(fault: LinkFault): MessageFault | undefined {
  switch (fault.type) {
    case 'corrupt':
      return { type: 'loss', links: fault.links, share: fault.share };
    case 'half-open':
      return { type: 'partition', links: fault.links };
    case 'slice':
      return {
        type: 'rate',
        links: fault.links,
        bytesPerSecond: (fault.bytes * 1_000) / Math.max(fault.gapMs, 0.001),
      };
    case 'reset':
    case 'slow-close':
      return undefined;
    default:
      return fault;
  }
}

function repeatEvery(timeline: VirtualTimeline, everyNs: number, task: () => void): UndoFault {
  let over = false;
  const next = (): void => {
    if (over) return;
    task();
    timeline.after(everyNs, next);
  };
  timeline.after(everyNs, next);
  return () => {
    over = true;
  };
}
