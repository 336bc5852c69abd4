/** Tracks the faults that block messages, and the links on which they are in effect. This module does no I/O. */
import type { FaultId, TraceEvent } from '../events.ts';
import { blocksMessages, type AnyFault } from '../faults/effects.ts';
import { parseLinkName } from '../faults/links.ts';

/** A fault that blocks messages. */
interface Cut extends AnyFault {
  readonly links: readonly string[];
  /**
   * The links on which the fault is currently in effect. The receiving node of each link starts and stops
   * enforcing the fault independently.
   */
  targets: readonly string[];
}

type FaultEvent = Extract<
  TraceEvent,
  { kind: 'fault-started' | 'fault-ended' | 'fault-applied' | 'fault-lifted' }
>;

export class LinkCuts {
  readonly #cuts = new Map<FaultId, Cut>();

  get active(): readonly Cut[] {
    return [...this.#cuts.values()];
  }

  feed(event: FaultEvent): void {
    if (event.kind === 'fault-started') {
      if (!blocksMessages(event)) return;
      const { fault, type, targets, parameters, confirmedBy = [] } = event;
      const atOnce = targets.filter((link) => !confirmedBy.includes(parseLinkName(link).to));
      this.#cuts.set(fault, { type, parameters, links: targets, targets: atOnce });
      return;
    }
    if (event.kind === 'fault-ended') this.#cuts.delete(event.fault);
    const cut = this.#cuts.get(event.fault);
    if (cut === undefined) return;
    cut.targets = cut.links.filter((link) =>
      parseLinkName(link).to === event.source ? event.kind === 'fault-applied' : cut.targets.includes(link),
    );
  }
}
