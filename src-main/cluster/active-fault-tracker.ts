/** Tracks the active faults and records the start and end of each. */
import type { NodeId } from '../consensus/replica.ts';
import type { EventId, EventPayload, FaultId } from '../trace/model/events.ts';
import { listFaultsOnNode, createFaultStartedEvent } from '../trace/model/faults/active-faults.ts';
import {
  isLinkFault,
  getLinkFaultReceivingNodes,
  type InjectedFault,
  type Fault,
} from '../trace/model/faults/fault.ts';

export interface TrackedFault extends InjectedFault {
  timer?: NodeJS.Timeout;
  /** Resolves once the fault has taken effect, which takes time if it stops a node. It never rejects. */
  begun?: Promise<unknown>;
  /**
   * Set while the node is being notified that the fault has ended. Until it acknowledges that, the fault can
   * still trigger.
   */
  ending?: true;
}

export class ActiveFaultTracker {
  readonly #record: (payload: EventPayload, cause?: EventId) => EventId;
  readonly #faults = new Map<FaultId, TrackedFault>();
  /** The id of the recorded fault for each node that crashed on its own or was stopped by another program. */
  readonly #outside = new Map<NodeId, FaultId>();
  #count = 0;

  constructor(record: (payload: EventPayload, cause?: EventId) => EventId) {
    this.#record = record;
  }

  /** All faults, including those that are being ended. */
  get all(): readonly TrackedFault[] {
    return [...this.#faults.values()];
  }

  get acting(): readonly InjectedFault[] {
    return this.all.flatMap(({ id, fault, ending }) => (ending ? [] : { id, fault }));
  }

  get(id: FaultId): TrackedFault | undefined {
    return this.#faults.get(id);
  }

  /** Returns the faults on the node itself, including those that are being ended. */
  on(node: NodeId): TrackedFault[] {
    return listFaultsOnNode(this.#faults.values(), node);
  }

  /** Returns the faults that a node must know about: those on the node itself and on its inbound links. */
  concerning(node: NodeId): InjectedFault[] {
    return this.acting.filter(({ fault }) =>
      isLinkFault(fault) ? getLinkFaultReceivingNodes(fault).includes(node) : fault.node === node,
    );
  }

  /**
   * Records the start of a fault and returns its id.
   *
   * @param confirmedBy The nodes that enforce the fault themselves. On each of them, the fault takes effect
   *   only once that node has been notified.
   * @param timeIsUp Called after `forMs`, if that is given and the fault is still active.
   */
  begin(
    fault: Fault,
    confirmedBy: readonly NodeId[],
    cause: EventId | undefined,
    forMs: number | undefined,
    timeIsUp: (id: FaultId) => void,
  ): FaultId {
    const id = this.#newId();
    this.#record({ ...createFaultStartedEvent(id, fault, forMs), confirmedBy }, cause);
    const begun: TrackedFault = { id, fault };
    if (forMs !== undefined) begun.timer = setTimeout(() => timeIsUp(id), forMs);
    this.#faults.set(id, begun);
    return id;
  }

  end(id: FaultId, cause?: EventId): void {
    clearTimeout(this.#faults.get(id)?.timer);
    if (this.#faults.delete(id)) this.#record({ kind: 'fault-ended', fault: id }, cause);
  }

  /**
   * Records a fault that the supervisor did not inject, such as an unexpected crash. `type` says what
   * happened to the node.
   */
  beginOutside(node: NodeId, type: string, parameters: object): void {
    const id = this.#newId();
    this.#outside.set(node, id);
    this.#record({ kind: 'fault-started', fault: id, type, targets: [node], parameters, confirmedBy: [] });
  }

  endOutside(node: NodeId, cause?: EventId): void {
    const fault = this.#outside.get(node);
    if (fault === undefined) return;
    this.#outside.delete(node);
    this.#record({ kind: 'fault-ended', fault }, cause);
  }

  /** Cancels all fault timers. */
  close(): void {
    for (const { timer } of this.#faults.values()) clearTimeout(timer);
  }

  #newId(): FaultId {
    return `f${++this.#count}`;
  }
}
