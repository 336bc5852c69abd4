import type { NodeId } from '../../consensus/replica.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import { isMessageFault, type InjectedFault } from '../../trace/model/faults/fault.ts';
import { parseLinkName } from '../../trace/model/faults/links.ts';
import type { InboundFilter, MessageEnvelope } from '../host/ports.ts';
import type { HeldMessageAction, HeldMessageSelector } from '../node-messages.ts';
import type { LinkFilterEnvironment } from './link-filter-environment.ts';
import { LinkFaultFilter, type ActiveLinkFault, type HeldEnvelope } from './link-filter.ts';

/**
 * Applies network faults to a node's incoming messages, with one filter per inbound link. A message on a link
 * without faults passes immediately.
 */
export class InboundFaultFilters implements InboundFilter {
  readonly #to: NodeId;
  readonly #world: LinkFilterEnvironment;
  readonly #doors = new Map<NodeId, LinkFaultFilter>();
  /** The filters that have active faults or queued messages. Messages on all other links skip filtering. */
  readonly #active = new Map<NodeId, LinkFaultFilter>();

  constructor(to: NodeId, world: LinkFilterEnvironment) {
    this.#to = to;
    this.#world = world;
  }

  admit(envelope: MessageEnvelope, deliver: (envelope: MessageEnvelope) => void): void {
    const { from } = envelope.message;
    const door = this.#active.size === 0 ? undefined : this.#active.get(from);
    if (door === undefined) {
      deliver(envelope);
      return;
    }
    door.admit(envelope, deliver);
    if (door.idle) this.#active.delete(from);
  }

  /** Replaces the active faults. Faults of other kinds or on other links are ignored. */
  set(faults: readonly InjectedFault[]): void {
    const byFrom = new Map<NodeId, ActiveLinkFault[]>();
    for (const { id, fault } of faults) {
      if (!isMessageFault(fault)) continue;
      for (const link of fault.links) {
        const { from, to } = parseLinkName(link);
        if (to !== this.#to) continue;
        const linkFaults = byFrom.get(from) ?? [];
        linkFaults.push({ id, fault });
        byFrom.set(from, linkFaults);
      }
    }
    for (const from of byFrom.keys())
      if (!this.#doors.has(from)) this.#doors.set(from, new LinkFaultFilter(from, this.#to, this.#world));
    for (const [from, door] of this.#doors) {
      door.set(byFrom.get(from) ?? []);
      if (door.idle) this.#active.delete(from);
      else this.#active.set(from, door);
    }
  }

  /** Delivers or drops messages that a fault is holding back, and returns their number. */
  release(which: HeldMessageSelector, how: HeldMessageAction, cause?: EventId): number {
    let released = 0;
    for (const held of this.#chosen(which))
      for (const door of this.#doors.values()) if (door.release(held, how, cause)) released++;
    return released;
  }

  /** The arrival time of the oldest message that a fault is holding back, or undefined if there is none. */
  get heldSinceNs(): Nanoseconds | undefined {
    return this.#held()[0]?.sinceNs;
  }

  #held(): HeldEnvelope[] {
    return [...this.#doors.values()].flatMap((door) => door.held).sort((a, b) => a.sinceNs - b.sinceNs);
  }

  #chosen(which: HeldMessageSelector): readonly HeldEnvelope[] {
    const held = this.#held();
    if (which === 'all') return held;
    if (which === 'next') return held.slice(0, 1);
    return which.flatMap((id) => held.find((one) => one.id === id) ?? []);
  }
}
