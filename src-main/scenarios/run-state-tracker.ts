/**
 * Tracks the current leader and the messages held back by faults while the events of a recorded run are
 * replayed.
 */
import type { NodeId } from '../consensus/replica.ts';
import type { EventKind, FaultId, TraceEvent } from '../trace/model/events.ts';
import { findPartitionGroups, parseLinkName } from '../trace/model/faults/links.ts';
import { blocksMessages } from '../trace/model/faults/effects.ts';

/** The event kinds that {@link RunStateTracker} needs. */
export const TRACKED_EVENT_KINDS = [
  'role',
  'process-exited',
  'process-paused',
  'hold',
  'release',
  'fault-started',
  'fault-ended',
] as const satisfies readonly EventKind[];

type Hold = Extract<TraceEvent, { kind: 'hold' }>;

/**
 * True if the fault can prevent a leadership transfer. A partition into disjoint groups does not, because the
 * leader on the majority side still reaches every node on that side. A partial partition (a bridge or ring
 * topology) can prevent it.
 */
function blocksTransfer(fault: Extract<TraceEvent, { kind: 'fault-started' }>): boolean {
  const { type, targets } = fault;
  if (type !== 'partition') return type === 'clock-freeze' || blocksMessages(fault);
  const nodes = targets.flatMap((link) => Object.values(parseLinkName(link)) as NodeId[]);
  return findPartitionGroups(targets, [...new Set(nodes)]) === undefined;
}

export class RunStateTracker {
  #leader: { readonly node: NodeId; readonly term: number } | undefined;
  /** The leader, even if it was paused, and the latest fault on it or its links since its election. */
  #tenure: { readonly node: NodeId; fault?: FaultId; hasRecovered?: boolean } | undefined;
  readonly #held = new Map<NodeId, Hold[]>();
  readonly #stopping = new Set<FaultId>();

  /** The most recently elected leader, unless it has since stepped down, exited or been paused. */
  get leader(): { readonly node: NodeId; readonly term: number } | undefined {
    return this.#leader;
  }

  /** The leader, if it has had a fault since its election, and the latest one has ended. */
  get recoveredLeader(): NodeId | undefined {
    return this.#tenure?.hasRecovered ? this.#tenure.node : undefined;
  }

  get canTransfer(): boolean {
    return this.#stopping.size === 0;
  }

  /** Returns the messages held for this node, oldest first. */
  heldBy(node: NodeId): readonly Hold[] {
    return this.#held.get(node) ?? [];
  }

  /** Updates the tracked state with an event. Events must be passed in time order. */
  take(event: TraceEvent): void {
    this.#trackTenure(event);
    switch (event.kind) {
      case 'role':
        if (event.to === 'leader') this.#leader = { node: event.source, term: event.term };
        else this.#leaves(event.source);
        return;
      case 'process-exited':
        this.#held.delete(event.node);
        this.#leaves(event.node);
        return;
      case 'process-paused':
        this.#leaves(event.node);
        return;
      case 'hold':
        this.#held.set(event.source, [...this.heldBy(event.source), event]);
        return;
      case 'release':
        if (event.how !== 'twice')
          this.#held.set(
            event.source,
            this.heldBy(event.source).filter(({ message }) => message !== event.message),
          );
        return;
      case 'fault-started':
        if (blocksTransfer(event)) this.#stopping.add(event.fault);
        return;
      case 'fault-ended':
        this.#stopping.delete(event.fault);
        return;
      default:
    }
  }

  #trackTenure(event: TraceEvent): void {
    if (event.kind === 'role' && event.to === 'leader') {
      this.#tenure = { node: event.source };
      return;
    }
    if (this.#tenure === undefined) return;
    const { node, fault } = this.#tenure;
    if (
      event.kind === 'role' ? event.source === node : event.kind === 'process-exited' && event.node === node
    )
      this.#tenure = undefined;
    else if (event.kind === 'fault-started' && event.targets.some((one) => one.split('>').includes(node)))
      this.#tenure = { node, fault: event.fault };
    else if (event.kind === 'fault-ended' && event.fault === fault) this.#tenure.hasRecovered = true;
  }

  #leaves(node: NodeId): void {
    if (this.#leader?.node === node) this.#leader = undefined;
  }
}
