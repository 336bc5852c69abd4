import type { NodeId } from '../../consensus/replica.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import { isDoorFault, type ActingFault } from '../../trace/model/faults/fault.ts';
import { endsOf } from '../../trace/model/faults/links.ts';
import type { Door, Envelope } from '../host/ports.ts';
import type { ReleaseHow, WhichHeld } from '../node-messages.ts';
import type { DoorWorld } from './door-world.ts';
import { LinkDoor, type ActingDoorFault, type Held } from './link-door.ts';

/**
 * The fault filters (doors) on all inbound links of a node. A message on a link without faults passes
 * immediately.
 */
export class Doors implements Door {
  readonly #to: NodeId;
  readonly #world: DoorWorld;
  readonly #doors = new Map<NodeId, LinkDoor>();
  /** The filters that have active faults or queued messages. Other links bypass their filter. */
  readonly #closed = new Map<NodeId, LinkDoor>();

  constructor(to: NodeId, world: DoorWorld) {
    this.#to = to;
    this.#world = world;
  }

  admit(envelope: Envelope, deliver: (envelope: Envelope) => void): void {
    const { from } = envelope.message;
    const door = this.#closed.size === 0 ? undefined : this.#closed.get(from);
    if (door === undefined) {
      deliver(envelope);
      return;
    }
    door.admit(envelope, deliver);
    if (door.idle) this.#closed.delete(from);
  }

  /** Replaces the active faults. Faults of other kinds or on other links are ignored. */
  set(faults: readonly ActingFault[]): void {
    const byFrom = new Map<NodeId, ActingDoorFault[]>();
    for (const { id, fault } of faults) {
      if (!isDoorFault(fault)) continue;
      for (const link of fault.links) {
        const { from, to } = endsOf(link);
        if (to !== this.#to) continue;
        const those = byFrom.get(from) ?? [];
        those.push({ id, fault });
        byFrom.set(from, those);
      }
    }
    for (const from of byFrom.keys())
      if (!this.#doors.has(from)) this.#doors.set(from, new LinkDoor(from, this.#to, this.#world));
    for (const [from, door] of this.#doors) {
      door.set(byFrom.get(from) ?? []);
      if (door.idle) this.#closed.delete(from);
      else this.#closed.set(from, door);
    }
  }

  /** Releases held messages and returns how many were released. */
  release(which: WhichHeld, how: ReleaseHow, cause?: EventId): number {
    let released = 0;
    for (const held of this.#chosen(which))
      for (const door of this.#doors.values()) if (door.release(held, how, cause)) released++;
    return released;
  }

  /** The arrival time of the oldest held message, or undefined if none is held. */
  get heldSinceNs(): Nanoseconds | undefined {
    return this.#held()[0]?.sinceNs;
  }

  #held(): Held[] {
    return [...this.#doors.values()].flatMap((door) => door.held).sort((a, b) => a.sinceNs - b.sinceNs);
  }

  #chosen(which: WhichHeld): readonly Held[] {
    const held = this.#held();
    if (which === 'all') return held;
    if (which === 'next') return held.slice(0, 1);
    return which.flatMap((id) => held.find((one) => one.id === id) ?? []);
  }
}
