import type { NodeId } from '../../consensus/replica.ts';
import type { RecordedCommand } from '../../trace/model/commands/commands.ts';
import type { EventId, EventPayload, FaultId } from '../../trace/model/events.ts';
import { isLinkFault, type Fault } from '../../trace/model/faults/fault.ts';
import { listAllLinks } from '../../trace/model/faults/links.ts';

/**
 * Reduces what the lab does to the whole cluster to the part that concerns one group, so that the group's trace
 * is that of an ordinary run on its members.
 */
export class LabProjection {
  readonly #members: readonly NodeId[];
  /** The members and the links between them. */
  readonly #targets: ReadonlySet<string>;
  readonly #hasKey: (key: string) => boolean;
  readonly #record: (payload: EventPayload, cause?: EventId) => EventId;
  readonly #ids = new Map<EventId, EventId>();
  readonly #faults = new Set<FaultId>();

  /** @param record Records an event of the lab in the group's trace. */
  constructor(
    members: readonly NodeId[],
    hasKey: (key: string) => boolean,
    record: (payload: EventPayload, cause?: EventId) => EventId,
  ) {
    this.#members = members;
    this.#targets = new Set([...members, ...listAllLinks(members)]);
    this.#hasKey = hasKey;
    this.#record = record;
  }

  /** Records the group's part of the cluster's event `id`, if it has one. */
  take(id: EventId, payload: EventPayload, cause: EventId | undefined): void {
    const narrowed = this.#narrow(payload);
    if (narrowed !== undefined) this.#ids.set(id, this.#record(narrowed, this.toGroupEvent(cause)));
  }

  /** Returns the id that an event of the cluster has in the group's trace, if it is there. */
  toGroupEvent(id: EventId | undefined): EventId | undefined {
    return id === undefined ? undefined : this.#ids.get(id);
  }

  /** Returns the part of a fault that affects the group, if there is one. */
  narrowFault(fault: Fault): Fault | undefined {
    if (!isLinkFault(fault)) return this.#targets.has(fault.node) ? fault : undefined;
    const links = fault.links.filter((link) => this.#targets.has(link));
    return links.length === 0 ? undefined : { ...fault, links };
  }

  #narrow(payload: EventPayload): EventPayload | undefined {
    switch (payload.kind) {
      case 'run-started': {
        const { zones } = payload;
        const all = zones?.all.map((zone) => ({
          ...zone,
          nodes: zone.nodes.filter((node) => this.#targets.has(node)),
          otherNodes: zone.nodes.filter((node) => !this.#targets.has(node)),
        }));
        return { ...payload, nodes: this.#members, ...(all && { zones: { ...zones, all } }) };
      }
      case 'fault-started': {
        const targets = payload.targets.filter((target) => this.#targets.has(target));
        if (targets.length === 0) return undefined;
        this.#faults.add(payload.fault);
        return { ...payload, targets };
      }
      case 'fault-ended':
        return this.#faults.has(payload.fault) ? payload : undefined;
      case 'operator': {
        const command = this.#narrowCommand(payload.command as RecordedCommand);
        return command && { ...payload, command };
      }
      case 'run-stopped':
        return payload;
      default:
        // Each replica records the start and the exit of its process itself.
        return undefined;
    }
  }

  #narrowCommand(command: RecordedCommand): RecordedCommand | undefined {
    if (command.kind === 'inject') {
      const fault = this.narrowFault(command.fault);
      return fault && { ...command, fault };
    }
    if (command.kind === 'end-fault') return this.#faults.has(command.fault) ? command : undefined;
    if ('key' in command) return this.#hasKey(command.key) ? command : undefined;
    return 'node' in command && !this.#targets.has(command.node) ? undefined : command;
  }
}
