/**
 * Manages all faults of a simulated run. They are started, ended, recorded and rejected in the same way as on
 * real processes.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { HeldMessageAction, HeldMessageSelector } from '../../node/node-messages.ts';
import type { EventId, EventPayload, FaultId, Nanoseconds } from '../../trace/model/events.ts';
import {
  listFaultsOnNode,
  getAffectedNodes,
  createFaultStartedEvent,
} from '../../trace/model/faults/active-faults.ts';
import { findFaultConflict } from '../../trace/model/faults/conflicts.ts';
import {
  takesNodeDown,
  isLinkFault,
  getFaultTargets,
  type InjectedFault,
  type Fault,
  type LinkName,
  type LinkFault,
  type NodeFault,
} from '../../trace/model/faults/fault.ts';
import { parseLinkName } from '../../trace/model/faults/links.ts';
import {
  formatUnknownFaultError,
  formatUnknownNodeError,
  checkFaultPrecondition,
} from '../../trace/model/faults/preconditions.ts';
import { RequestRejectedError } from '../../trace/model/rejected-error.ts';
import type { ScheduleVersion } from '../schedule/schedule.ts';
import { applyNodeFault, toMessageLevelFault, type UndoFault } from './fault-effects.ts';
import type { SimulatedLinks } from './links.ts';
import type { SimNode } from './sim-node.ts';
import type { VirtualTimeline } from './timeline.ts';
import { getAbilities } from '../../trace/model/abilities.ts';

export interface SimulatedFaultsContext {
  readonly timeline: VirtualTimeline;
  readonly links: SimulatedLinks;
  readonly nodes: ReadonlyMap<NodeId, SimNode>;
  readonly record: (payload: EventPayload, cause?: EventId) => EventId;
  readonly newId: () => FaultId;
  readonly version: ScheduleVersion;
}

interface Acting extends InjectedFault {
  /** How long the node stays down, if specified. */
  readonly downNs: Nanoseconds | undefined;
  /** For a link fault, maps each receiving node to the part of the fault that affects its inbound links. */
  readonly inbound: ReadonlyMap<NodeId, InjectedFault> | undefined;
  /**
   * Undoes the fault's direct effect. It does not update the nodes' inbound message filters or clocks, which
   * are updated separately.
   */
  effect: UndoFault | undefined;
}

export class SimulatedFaults {
  readonly #world: SimulatedFaultsContext;
  readonly #acting = new Map<FaultId, Acting>();

  constructor(world: SimulatedFaultsContext) {
    this.#world = world;
  }

  get acting(): readonly InjectedFault[] {
    return [...this.#acting.values()].map(({ id, fault }) => ({ id, fault }));
  }

  /**
   * Starts a fault, which lasts for `forNs` if that is given. Throws {@link RequestRejectedError}.
   *
   * @param from Whether the duration counts from the start of the fault, or from the death of the node if the
   *   fault kills it.
   * @returns The id under which the fault is recorded.
   */
  inject(fault: Fault, cause?: EventId, forNs?: Nanoseconds, from: 'start' | 'death' = 'start'): FaultId {
    const refusal = this.refusalOf(fault);
    if (refusal !== undefined) throw new RequestRejectedError(refusal);
    const acting = this.#begin(fault, cause, forNs, from === 'death' && takesNodeDown(fault));
    this.#notifyNodes([acting]);
    // A clock step is instantaneous.
    if (fault.type === 'clock-step') this.#lift([acting], cause);
    return acting.id;
  }

  /** Returns the reason why the fault cannot start now, or undefined if it can. */
  refusalOf(fault: Fault): string | undefined {
    const { nodes } = this.#world;
    const missing = getAffectedNodes(fault).find((id) => !nodes.has(id));
    if (missing !== undefined) return formatUnknownNodeError(missing, [...nodes.keys()]);
    return (isLinkFault(fault) ? undefined : this.#refusalOn(fault)) ?? findFaultConflict(fault, this.acting);
  }

  /** Ends a fault, restarting or resuming its node if necessary. Throws {@link RequestRejectedError}. */
  end(id: FaultId, cause?: EventId): void {
    const acting = this.#acting.get(id);
    if (acting === undefined)
      throw new RequestRejectedError(formatUnknownFaultError(id, [...this.#acting.keys()]));
    const { fault } = acting;
    if (fault.type === 'pause') this.resume(fault.node, cause);
    else if (!isLinkFault(fault) && takesNodeDown(fault) && !this.#node(fault.node).alive)
      this.restart(fault.node, cause);
    else this.#lift([acting], cause);
  }

  /** Ends all faults and returns the nodes and links that were healed. */
  endAll(cause?: EventId): string[] {
    const healed = new Set<string>();
    const onLinks = [...this.#acting.values()].filter(({ fault }) => isLinkFault(fault));
    for (const { fault } of onLinks) for (const link of getFaultTargets(fault)) healed.add(link);
    // End all link faults at once, as on real nodes. Otherwise, messages released by the end of one fault
    // could be dropped by a partition that is still active.
    this.#lift(onLinks, cause);
    for (const node of this.#world.nodes.values()) {
      if (node.paused || !node.alive || this.#on(node.id).length > 0) healed.add(node.id);
      if (node.paused) this.resume(node.id, cause);
      if (!node.alive) this.restart(node.id, cause);
      this.#lift(this.#on(node.id), cause);
    }
    return [...healed];
  }

  /** Delivers, drops or duplicates a node's held messages, and returns how many were released. */
  release(id: NodeId, which: HeldMessageSelector, how: HeldMessageAction, cause?: EventId): number {
    const node = this.#node(id);
    if (!node.running)
      throw new RequestRejectedError(
        `${id} is ${node.alive ? 'paused' : 'down'} and cannot release held messages.`,
      );
    return node.release(which, how, cause);
  }

  resume(id: NodeId, cause?: EventId): void {
    const node = this.#node(id);
    if (!node.paused) throw new RequestRejectedError(`${id} is not paused.`);
    node.resume(cause);
    for (const {
      id: fault,
      fault: { type },
    } of this.#on(id))
      if (type === 'pause') this.#over(fault, cause);
  }

  /** Restarts a node from its own disk. A running node is killed first. */
  restart(id: NodeId, cause?: EventId): void {
    const node = this.#node(id);
    if (node.alive) this.inject({ type: 'kill', node: id }, cause);
    const isOver = ({ fault }: Acting): boolean => takesNodeDown(fault) || fault.type === 'pause';
    const acting = this.#on(id);
    node.setFaults(acting.filter((one) => !isOver(one)));
    node.start(cause);
    for (const one of acting) if (isOver(one)) this.#over(one.id, cause);
  }

  /**
   * Called when a node goes down for any reason. It ends any pause fault, and starts the timer of each fault
   * that keeps the node down for a set time.
   */
  wentDown(node: NodeId, cause?: EventId): void {
    for (const { id, fault, downNs } of this.#on(node))
      if (fault.type === 'pause') this.#over(id, cause);
      else if (downNs !== undefined) this.#endAfter(downNs, id);
  }

  /** Ends all faults on a node that was removed. */
  forget(node: NodeId, cause?: EventId): void {
    for (const { id } of this.#on(node)) this.#over(id, cause);
  }

  /** Applies the active faults that affect a newly added node, before the node starts. */
  joined(node: SimNode): void {
    node.setFaults(this.#on(node.id));
    node.setLinkFaults(this.#inboundFaults(node.id));
  }

  #begin(
    fault: Fault,
    cause: EventId | undefined,
    forNs: Nanoseconds | undefined,
    countsDown: boolean,
  ): Acting {
    const id = this.#world.newId();
    this.#world.record(
      createFaultStartedEvent(id, fault, forNs === undefined ? undefined : forNs / 1e6),
      cause,
    );
    const acting: Acting = {
      id,
      fault,
      downNs: countsDown ? forNs : undefined,
      inbound: isLinkFault(fault) ? inboundOf(id, fault) : undefined,
      effect: undefined,
    };
    this.#acting.set(id, acting);
    acting.effect = isLinkFault(fault)
      ? this.#disturb(id, fault)
      : applyNodeFault(fault, this.#node(fault.node), this.#world, cause);
    if (forNs !== undefined && !countsDown) this.#endAfter(forNs, id);
    return acting;
  }

  #endAfter(ns: Nanoseconds, id: FaultId): void {
    this.#world.timeline.after(ns, () => {
      if (this.#acting.has(id)) this.end(id);
    });
  }

  /** Starts a `reset` fault, which periodically drops all messages in flight. */
  #disturb(id: FaultId, fault: LinkFault): UndoFault | undefined {
    if (fault.type !== 'reset') return undefined;
    const { timeline, links } = this.#world;
    let over = false;
    const reset = (): void => {
      if (over) return;
      for (const link of fault.links) {
        const { from, to } = parseLinkName(link);
        links.between(from, to).reset(`reset (${id})`);
      }
      timeline.after(fault.everyMs * 1e6, reset);
    };
    reset();
    return () => {
      over = true;
    };
  }

  /** Deactivates the faults, and only then records that they have ended. */
  #lift(faults: readonly Acting[], cause?: EventId): void {
    for (const { id, effect } of faults) {
      effect?.();
      this.#acting.delete(id);
    }
    this.#notifyNodes(faults);
    for (const { id } of faults) this.#world.record({ kind: 'fault-ended', fault: id }, cause);
  }

  #over(id: FaultId, cause?: EventId): void {
    this.#acting.get(id)?.effect?.();
    if (this.#acting.delete(id)) this.#world.record({ kind: 'fault-ended', fault: id }, cause);
  }

  /**
   * Called after the faults in `changed` have started or ended. Sends each affected node a single update with
   * its current faults.
   */
  #notifyNodes(changed: readonly Acting[]): void {
    const { nodes } = this.#world;
    const themselves = new Set<NodeId>();
    const receivers = new Set<NodeId>();
    for (const { fault, inbound } of changed)
      if (!isLinkFault(fault)) themselves.add(fault.node);
      else for (const receiver of inbound?.keys() ?? []) receivers.add(receiver);
    for (const id of receivers) nodes.get(id)?.setLinkFaults(this.#inboundFaults(id));
    for (const id of themselves) nodes.get(id)?.setFaults(this.#on(id));
  }

  /** Returns the faults on a node's inbound links. */
  #inboundFaults(node: NodeId): InjectedFault[] {
    const faults: InjectedFault[] = [];
    for (const { inbound } of this.#acting.values()) {
      const fault = inbound?.get(node);
      if (fault !== undefined) faults.push(fault);
    }
    return faults;
  }

  #on(node: NodeId): Acting[] {
    return listFaultsOnNode(this.#acting.values(), node);
  }

  #refusalOn(fault: NodeFault): string | undefined {
    const { alive, paused } = this.#node(fault.node);
    const missing = getAbilities({ engine: 'simulation' })[fault.type];
    return checkFaultPrecondition(fault, { alive, paused, ready: alive }) ?? (missing && `${missing}.`);
  }

  #node(id: NodeId): SimNode {
    const node = this.#world.nodes.get(id);
    if (node === undefined)
      throw new RequestRejectedError(formatUnknownNodeError(id, [...this.#world.nodes.keys()]));
    return node;
  }
}

/**
 * Splits a link fault into one fault per receiving node, because faults are applied by each receiver's
 * inbound message filter.
 */
function inboundOf(id: FaultId, fault: LinkFault): ReadonlyMap<NodeId, InjectedFault> {
  const atDoor = toMessageLevelFault(fault);
  if (atDoor === undefined) return new Map();
  const byReceiver = new Map<NodeId, LinkName[]>();
  for (const link of atDoor.links) {
    const { to } = parseLinkName(link);
    const links = byReceiver.get(to);
    if (links === undefined) byReceiver.set(to, [link]);
    else links.push(link);
  }
  return new Map([...byReceiver].map(([to, links]) => [to, { id, fault: { ...atDoor, links } }]));
}
