import type { NodeId } from '../../consensus/replica.ts';
import { isTransportFault, type InjectedFault, type TransportFault } from '../../trace/model/faults/fault.ts';
import { parseLinkName } from '../../trace/model/faults/links.ts';
import type { ConnectionFaultEffects } from '../transport/connection-fault-effects.ts';
import type { LinkFilterEnvironment } from './link-filter-environment.ts';

/** Controls a node's inbound connections. */
export interface InboundConnections {
  /**
   * Applies fault effects to the current and future connections from a node. Passing undefined removes them.
   */
  disturb(from: NodeId, disturbance: ConnectionFaultEffects | undefined): void;
  /** Resets the connection from that node, if there is one. */
  reset(from: NodeId, reason: string): void;
}

interface ActingTransportFault {
  readonly id: string;
  readonly fault: TransportFault;
}

/**
 * Applies the faults that affect inbound connections and their bytes: `corrupt`, `reset`, `half-open`,
 * `slice` and `slow-close`.
 */
export class ConnectionFaultInjector {
  readonly #to: NodeId;
  readonly #wire: InboundConnections;
  readonly #world: Omit<LinkFilterEnvironment, 'record'>;
  /** The ids of the active faults on each inbound link. */
  #ids = new Map<NodeId, string>();
  #resets = new Set<string>();

  constructor(to: NodeId, wire: InboundConnections, world: Omit<LinkFilterEnvironment, 'record'>) {
    this.#to = to;
    this.#wire = wire;
    this.#world = world;
  }

  /** Replaces the active faults. Faults of other kinds or on other links are ignored. */
  set(faults: readonly InjectedFault[]): void {
    const byFrom = this.#byFrom(faults);
    const ids = new Map<NodeId, string>();
    for (const [from, acting] of byFrom) ids.set(from, acting.map(({ id }) => id).join(' '));
    const before = this.#ids;
    this.#ids = ids;
    for (const from of new Set([...before.keys(), ...ids.keys()]))
      if (before.get(from) !== ids.get(from))
        this.#wire.disturb(from, this.#disturbance(from, byFrom.get(from) ?? []));
    this.#beginResets(faults);
  }

  #byFrom(faults: readonly InjectedFault[]): Map<NodeId, ActingTransportFault[]> {
    const byFrom = new Map<NodeId, ActingTransportFault[]>();
    for (const { id, fault } of faults) {
      if (!isTransportFault(fault) || fault.type === 'reset') continue;
      for (const from of this.#sendersOf(fault)) {
        const acting = byFrom.get(from) ?? [];
        acting.push({ id, fault });
        byFrom.set(from, acting);
      }
    }
    return byFrom;
  }

  #disturbance(from: NodeId, acting: readonly ActingTransportFault[]): ConnectionFaultEffects | undefined {
    if (acting.length === 0) return undefined;
    const note = acting.map(({ id, fault }) => `${fault.type} (${id})`).join(', ');
    return Object.assign(
      { note },
      ...acting.map(({ fault }) => this.#part(from, fault)),
    ) as ConnectionFaultEffects;
  }

  #part(from: NodeId, fault: TransportFault): Partial<ConnectionFaultEffects> {
    const { nowNs, at, random } = this.#world;
    switch (fault.type) {
      case 'corrupt': {
        const stream = random(`corrupt ${from}>${this.#to}`);
        return { damage: (payload) => stream() < fault.share && flipBit(payload, stream()) };
      }
      case 'half-open':
        return { deaf: true };
      case 'slice':
        return { slices: { bytes: fault.bytes, gapNs: fault.gapMs * 1e6, nowNs, at } };
      case 'slow-close':
        return { slowCloseMs: fault.ms };
      case 'reset':
        return {};
    }
  }

  #beginResets(faults: readonly InjectedFault[]): void {
    const before = this.#resets;
    this.#resets = new Set();
    for (const { id, fault } of faults) {
      if (fault.type !== 'reset') continue;
      const senders = this.#sendersOf(fault);
      if (senders.length === 0) continue;
      this.#resets.add(id);
      if (!before.has(id)) this.#reset(id, senders, fault.everyMs * 1e6);
    }
  }

  #reset(id: string, senders: readonly NodeId[], everyNs: number): void {
    if (!this.#resets.has(id)) return;
    for (const from of senders) this.#wire.reset(from, `reset (${id})`);
    this.#world.at(this.#world.nowNs() + everyNs, () => this.#reset(id, senders, everyNs));
  }

  #sendersOf({ links }: TransportFault): NodeId[] {
    return links.flatMap((link) => (parseLinkName(link).to === this.#to ? [parseLinkName(link).from] : []));
  }
}

/** Flips one bit of the payload. `place` is its position as a fraction of the length. */
function flipBit(payload: Buffer, place: number): true {
  const bit = Math.floor(place * payload.length * 8);
  const at = bit >> 3;
  payload[at] = (payload[at] ?? 0) ^ (1 << (bit & 7));
  return true;
}
