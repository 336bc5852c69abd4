/**
 * Step mode, in which the user delivers messages one at a time, for a simulated run. `cluster/step-mode.ts`
 * does the same for a real run.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { Simulation } from '../../simulation/engine/simulation.ts';
import type { EventId, FaultId } from '../../trace/model/events.ts';
import { excludeLinksWithHoldFault } from '../../trace/model/faults/conflicts.ts';
import { listAllLinks } from '../../trace/model/faults/links.ts';
import { RequestRejectedError } from '../../trace/model/rejected-error.ts';

export class SimulatedStepMode {
  readonly #simulation: Simulation;
  /** The `clock-freeze` and `hold` faults that implement step mode. */
  #ids: FaultId[] = [];

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  begin(cause?: EventId): void {
    if (this.#isOn) throw new RequestRejectedError('The cluster is already in step mode.');
    const { nodes, book } = this.#simulation;
    const links = excludeLinksWithHoldFault(listAllLinks([...nodes.keys()]), book.acting);
    this.#ids = [...nodes.values()].flatMap(({ id: node, alive }) => {
      const isFrozen = book.acting.some(({ fault }) => fault.type === 'clock-freeze' && fault.node === node);
      return alive && !isFrozen ? [book.inject({ type: 'clock-freeze', node }, cause)] : [];
    });
    if (links.length > 0) this.#ids.push(book.inject({ type: 'hold', links }, cause));
  }

  end(cause?: EventId): void {
    if (!this.#isOn) throw new RequestRejectedError('The cluster is not in step mode.');
    const { book } = this.#simulation;
    for (const { id } of book.acting) if (this.#ids.includes(id)) book.end(id, cause);
    this.#ids = [];
  }

  /** Delivers the oldest held message and returns its receiver. */
  step(cause: EventId): NodeId {
    const { nodes, book } = this.#simulation;
    let next: { readonly id: NodeId; readonly sinceNs: number } | undefined;
    for (const { id, heldSinceNs: sinceNs } of nodes.values())
      if (sinceNs !== undefined && (next === undefined || sinceNs < next.sinceNs)) next = { id, sinceNs };
    if (next === undefined) throw new RequestRejectedError('There are no held messages.');
    book.release(next.id, 'next', 'deliver', cause);
    return next.id;
  }

  get #isOn(): boolean {
    return this.#simulation.book.acting.some(({ id }) => this.#ids.includes(id));
  }
}
