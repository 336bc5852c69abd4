/** The faults under way, each on record from its start to its end. */
import type { NodeId } from '../consensus/replica.ts';
import type { EventId, EventPayload, FaultId } from '../trace/model/events.ts';
import { faultsOn, startOf } from '../trace/model/faults/acting.ts';
import { isLinkFault, receiversOf, type ActingFault, type Fault } from '../trace/model/faults/fault.ts';

export interface FaultUnderWay extends ActingFault {
  timer?: NodeJS.Timeout;
  /** It has begun to act: a node that it stops takes its time to go. Never rejects. */
  begun?: Promise<unknown>;
  /** Its node is being told that it is over; until it has heard, the fault may still strike. */
  ending?: true;
}

export class FaultsUnderWay {
  readonly #record: (payload: EventPayload, cause?: EventId) => EventId;
  readonly #faults = new Map<FaultId, FaultUnderWay>();
  /** Faults of nodes that went down without anybody here having asked. */
  readonly #outside = new Map<NodeId, FaultId>();
  #count = 0;

  constructor(record: (payload: EventPayload, cause?: EventId) => EventId) {
    this.#record = record;
  }

  /** All faults, those that are about to be over included. */
  get all(): readonly FaultUnderWay[] {
    return [...this.#faults.values()];
  }

  get acting(): readonly ActingFault[] {
    return this.all.flatMap(({ id, fault, ending }) => (ending ? [] : { id, fault }));
  }

  get(id: FaultId): FaultUnderWay | undefined {
    return this.#faults.get(id);
  }

  /** Faults of the node itself, those that are about to be over included. */
  on(node: NodeId): FaultUnderWay[] {
    return faultsOn(this.#faults.values(), node);
  }

  /** What a node is to know: faults on its inbound links and on itself. */
  concerning(node: NodeId): ActingFault[] {
    return this.acting.filter(({ fault }) =>
      isLinkFault(fault) ? receiversOf(fault).includes(node) : fault.node === node,
    );
  }

  /**
   * @param confirmedBy the nodes at which the fault starts only when they have received it
   * @param timeIsUp called after `forMs`, if that is given and the fault has not ended before
   */
  begin(
    fault: Fault,
    confirmedBy: readonly NodeId[],
    cause: EventId | undefined,
    forMs: number | undefined,
    timeIsUp: (id: FaultId) => void,
  ): FaultId {
    const id = this.#newId();
    this.#record({ ...startOf(id, fault, forMs), confirmedBy }, cause);
    const begun: FaultUnderWay = { id, fault };
    if (forMs !== undefined) begun.timer = setTimeout(() => timeIsUp(id), forMs);
    this.#faults.set(id, begun);
    return id;
  }

  over(id: FaultId, cause?: EventId): void {
    clearTimeout(this.#faults.get(id)?.timer);
    if (this.#faults.delete(id)) this.#record({ kind: 'fault-ended', fault: id }, cause);
  }

  /** A fault that the lab did not begin: `type` is what became of the node. */
  beginOutside(node: NodeId, type: string, parameters: object): void {
    const id = this.#newId();
    this.#outside.set(node, id);
    this.#record({ kind: 'fault-started', fault: id, type, targets: [node], parameters, confirmedBy: [] });
  }

  overOutside(node: NodeId, cause?: EventId): void {
    const fault = this.#outside.get(node);
    if (fault === undefined) return;
    this.#outside.delete(node);
    this.#record({ kind: 'fault-ended', fault }, cause);
  }

  /** Nothing's time is up any more. */
  close(): void {
    for (const { timer } of this.#faults.values()) clearTimeout(timer);
  }

  #newId(): FaultId {
    return `f${++this.#count}`;
  }
}
