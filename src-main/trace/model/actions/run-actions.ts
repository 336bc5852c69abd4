/** Collects what the lab did to the cluster of a recorded run: its commands and faults, each with the leader of its time. */
import type { NodeId } from '../../../consensus/replica.ts';
import { isRecord } from '../../../text/records.ts';
import { listAcceptedCommands, sortRoleChangesFirst } from '../commands/accepted-commands.ts';
import { formatEventId, type EventId, type EventOf, type Nanoseconds, type TraceEvent } from '../events.ts';
import { loadEventsOfKinds } from '../queries/load-events.ts';
import type { TraceQueryFunction } from '../queries/query-function.ts';
import type { FaultRow } from '../queries/rows.ts';

export interface RunCommand {
  readonly atNs: Nanoseconds;
  /** It may come from an external trace, so no field can be relied on. */
  readonly command: Readonly<Record<string, unknown>>;
  readonly origin: string;
  /** The running leader with the highest term, if there was one. */
  readonly leader: NodeId | undefined;
}

export interface RunFault extends Pick<FaultRow, 'id' | 'type' | 'targets' | 'parameters' | 'fromNs'> {
  /** Null if the fault was still active at the last step. */
  toNs: Nanoseconds | null;
  /** The running leader with the highest term at the start of the fault, if there was one. */
  readonly leader: NodeId | undefined;
  readonly startedBy: RunCommand | undefined;
  endedBy?: RunCommand | undefined;
}

/** The actions up to the last step of a run, in time order. The shutdown that follows is left out. */
export interface RunActions {
  /** The commands that were accepted. */
  readonly commands: readonly RunCommand[];
  readonly refused: readonly EventOf<'operator'>[];
  readonly faults: readonly RunFault[];
}

export async function loadRunActions(ask: TraceQueryFunction): Promise<RunActions> {
  const events = await loadEventsOfKinds(ask, [
    'operator',
    'fault-started',
    'fault-ended',
    'role',
    'process-exited',
    'process-paused',
    'process-resumed',
  ]);
  const accepted = new Set<TraceEvent>(listAcceptedCommands(events));
  const leaders = new LeaderTracker();
  const commands = new Map<EventId | undefined, RunCommand>();
  const refused: EventOf<'operator'>[] = [];
  const faults = new Map<string, RunFault>();
  for (const event of sortRoleChangesFirst(events)) {
    leaders.feed(event);
    const { atNs, cause } = event;
    const { leader } = leaders;
    if (event.kind === 'fault-started') {
      const { fault: id, type, targets, parameters } = event;
      const fault = { id, type, targets: [...targets], parameters, fromNs: atNs, toNs: null };
      faults.set(id, { ...fault, leader, startedBy: commands.get(cause) });
    } else if (event.kind === 'fault-ended')
      Object.assign(faults.get(event.fault) ?? {}, { toNs: atNs, endedBy: commands.get(cause) });
    else if (event.kind === 'operator' && event.source === 'lab' && isRecord(event.command)) {
      const { command, origin } = event;
      if (command['kind'] === 'end') break;
      if (event.refused !== undefined) refused.push(event);
      else if (accepted.has(event)) commands.set(formatEventId(event), { atNs, command, origin, leader });
    }
  }
  return { commands: [...commands.values()], refused, faults: [...faults.values()] };
}

/** True if the fault had begun by that time, and had not ended. */
export function isActiveAt({ fromNs, toNs }: RunFault, atNs: Nanoseconds): boolean {
  return fromNs <= atNs && atNs < (toNs ?? Infinity);
}

/** True if the lab froze the cluster because of a violation. That is a result of the run, and no action. */
export function isReaction(command: RunCommand | undefined): boolean {
  return command?.origin === 'checker';
}

/** Returns the nodes that a fault names: its node, or both ends of its links. */
export function listFaultNodes({ targets }: Pick<RunFault, 'targets'>): NodeId[] {
  return [...new Set(targets.flatMap((target) => target.split('>')))];
}

class LeaderTracker {
  /** The term of each node that believes that it is the leader. */
  readonly #terms = new Map<NodeId, number>();
  readonly #paused = new Set<NodeId>();

  get leader(): NodeId | undefined {
    const running = [...this.#terms].filter(([node]) => !this.#paused.has(node));
    return running.sort(([, a], [, b]) => b - a)[0]?.[0];
  }

  feed(event: TraceEvent): void {
    if (event.kind === 'role' && event.to === 'leader') this.#terms.set(event.source, event.term);
    else if (event.kind === 'role') this.#terms.delete(event.source);
    else if (event.kind === 'process-paused') this.#paused.add(event.node);
    else if (event.kind === 'process-resumed') this.#paused.delete(event.node);
    else if (event.kind === 'process-exited') {
      this.#terms.delete(event.node);
      this.#paused.delete(event.node);
    }
  }
}
