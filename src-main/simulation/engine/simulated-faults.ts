/** Applies the faults of a simulated run. `ActiveFaults` makes the decisions, as it does on real processes. */
import type { NodeId } from '../../consensus/replica.ts';
import type { HeldMessageAction, HeldMessageSelector } from '../../node/node-messages.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { getAbilities } from '../../trace/model/coverage/abilities.ts';
import type { EventId, EventPayload, FaultId, Nanoseconds } from '../../trace/model/events.ts';
import { ActiveFaults, type HealResult, type TrackedFault } from '../../trace/model/faults/active-faults.ts';
import {
  isLinkFault,
  type InjectedFault,
  type Fault,
  type FaultOf,
  type LinkName,
  type LinkFault,
  type NodeFault,
} from '../../trace/model/faults/fault.ts';
import { parseLinkName } from '../../trace/model/faults/links.ts';
import { EXTERNAL_FAULT_ORIGIN } from '../../trace/model/faults/recorded-fault.ts';
import { assertPaused, assertRunning } from '../../trace/model/commands/node-preconditions.ts';
import { createOperatorEvent, RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import { takesNodeDown } from '../../trace/model/faults/effects.ts';
import { applyNodeFault, toMessageLevelFault, type FaultableNode, type UndoFault } from './fault-effects.ts';
import type { SimulatedLinks } from './links.ts';
import type { SimNode } from './sim-node.ts';
import type { VirtualTimeline } from './timeline.ts';

interface SimulatedFaultsContext<Node extends FaultableNode = SimNode> {
  readonly timeline: VirtualTimeline;
  readonly links: SimulatedLinks;
  readonly nodes: ReadonlyMap<NodeId, Node>;
  /** Returns a node. Throws {@link RequestRejectedError} if it is unknown or was removed. */
  readonly node: (id: NodeId) => Node;
  readonly record: (payload: EventPayload, cause?: EventId) => EventId;
}

interface FaultPlan {
  /** How long the node stays down, if specified. */
  readonly downNs: Nanoseconds | undefined;
  /** For a link fault, maps each receiving node to the part of the fault that affects its inbound links. */
  readonly inbound: ReadonlyMap<NodeId, InjectedFault> | undefined;
}

type Acting = TrackedFault<FaultPlan>;

export class SimulatedFaults<Node extends FaultableNode = SimNode> {
  /**
   * If true, a node refuses to start after `wiped-disk`, as a real node does. Otherwise it starts with a new
   * storage id, as if its disk had been replaced.
   */
  refusesWipedDisk = false;
  readonly #world: SimulatedFaultsContext<Node>;
  readonly #active: ActiveFaults<FaultPlan>;
  /** The nodes that have failed since they were last started. */
  readonly #crashed = new Set<NodeId>();

  constructor(world: SimulatedFaultsContext<Node>) {
    this.#world = world;
    this.#active = new ActiveFaults({ node: world.node, assertSupported, record: world.record });
  }

  get acting(): readonly InjectedFault[] {
    return this.#active.acting;
  }

  /**
   * Starts a fault, which lasts for `forNs` if that is given. Throws {@link RequestRejectedError}.
   *
   * @param from Whether the duration counts from the start of the fault, or from the death of the node if the
   *   fault kills it.
   * @returns The id under which the fault is recorded.
   */
  inject(fault: Fault, cause?: EventId, forNs?: Nanoseconds, from: 'start' | 'death' = 'start'): FaultId {
    this.#active.assertCanStart(fault);
    const acting = this.#begin(fault, cause, forNs, from === 'death' && takesNodeDown(fault));
    this.#notifyNodes([acting]);
    // A clock step is instantaneous.
    if (fault.type === 'clock-step') this.#lift([acting], cause);
    return acting.id;
  }

  /** Starts a `stop` fault now, and stops its node once `prepare` has finished. `forNs` counts from that shutdown. */
  async stopAfter(
    prepare: () => Promise<void>,
    fault: FaultOf<'stop'>,
    cause?: EventId,
    forNs?: Nanoseconds,
  ): Promise<FaultId> {
    this.#active.assertCanStart(fault);
    const node = this.#world.node(fault.node);
    const forMs = forNs === undefined ? undefined : forNs / 1e6;
    const { id } = this.#active.start(fault, { cause, forMs }, () => ({ downNs: forNs, inbound: undefined }));
    await prepare();
    // Another command may have killed, restarted or removed the node in the meantime.
    if (node.alive && this.#active.get(id) !== undefined) node.stop(cause);
    return id;
  }

  /**
   * Starts several faults at once. A fault on a node that is down takes effect when the node starts. If any
   * of them conflicts with an active fault, this throws {@link RequestRejectedError} and starts none.
   */
  injectAll(faults: readonly Fault[], cause?: EventId): FaultId[] {
    this.#active.assertNoConflict(faults);
    const begun = faults.map((fault) => this.#begin(fault, cause, undefined, false));
    this.#notifyNodes(begun);
    return begun.map(({ id }) => id);
  }

  /** Returns the reason why the fault cannot start now, or undefined if it can. */
  findRejection(fault: Fault): RequestRejectedError | undefined {
    return catchRejection(() => this.#active.assertCanStart(fault));
  }

  /** Ends a fault, restarting or resuming its node if necessary. Throws {@link RequestRejectedError}. */
  end(id: FaultId, cause?: EventId): void {
    const ending = this.#active.planEnd(this.#active.require(id).fault);
    if (ending.by === 'lift') this.endThose([id], cause);
    else this[ending.by](ending.node, cause);
  }

  /** Ends all of the given faults that are still active, at the same time. */
  endThose(ids: readonly FaultId[], cause?: EventId): void {
    this.#lift(this.#active.select(ids), cause);
  }

  /** Ends all faults. A node that fails to start does not prevent the others from being healed. */
  endAll(cause?: EventId): HealResult {
    const nodes = [...this.#world.nodes.values()];
    const { onLinks, finish } = this.#active.planHeal(nodes);
    const failures = new Map<NodeId, string>();
    this.#lift(onLinks, cause);
    for (const node of nodes) {
      if (node.paused) this.resume(node.id, cause);
      const rejection = node.alive ? undefined : catchRejection(() => this.restart(node.id, cause));
      if (rejection === undefined) this.#lift(this.#on(node.id), cause);
      else failures.set(node.id, rejection.message);
    }
    return finish(failures);
  }

  /** Delivers, drops or duplicates a node's held messages, and returns how many were released. */
  release(
    this: SimulatedFaults,
    id: NodeId,
    which: HeldMessageSelector,
    how: HeldMessageAction,
    cause?: EventId,
  ): number {
    const node = this.#world.node(id);
    assertRunning(node, 'release held messages');
    return node.release(which, how, cause);
  }

  resume(id: NodeId, cause?: EventId): void {
    const node = this.#world.node(id);
    assertPaused(node);
    node.resume(cause);
    this.#active.endPause(id, cause);
  }

  /** Restarts a node from its own disk. A running node is killed first. Throws {@link RequestRejectedError}. */
  restart(id: NodeId, cause?: EventId): void {
    const node = this.#world.node(id);
    if (node.alive) this.inject({ type: 'kill', node: id }, cause);
    if (this.refusesWipedDisk && this.#on(id).some(({ fault }) => fault.type === 'wiped-disk'))
      throw new RequestRejectedError('start-failed', node.refuseToStart(cause));
    this.#start(node, cause);
  }

  /** Restarts a node with an empty disk and a new storage id. A running node is stopped first. */
  replaceDisk(id: NodeId, cause?: EventId): void {
    const node = this.#world.node(id);
    if (node.alive) node.stop(cause);
    node.wipe();
    this.#start(node, cause);
  }

  #start(node: Node, cause: EventId | undefined): void {
    const { id } = node;
    const ended = this.#active.planRestart(id);
    node.setFaults(this.#on(id).filter((one) => !ended.includes(one)));
    this.#crashed.delete(id);
    node.start(cause);
    // As on real processes, a start that fails ends no fault.
    if (!this.#crashed.has(id)) this.#active.restarted(id, ended, cause);
  }

  /** Records that a node has exited by itself, as the supervisor of a real process does. */
  crashed(node: NodeId, error: unknown): void {
    this.#crashed.add(node);
    this.#active.startOutside(node, 'crash', {
      origin: EXTERNAL_FAULT_ORIGIN,
      error: getErrorMessage(error),
    });
  }

  /**
   * Called when a node goes down for any reason. It ends any pause fault, and starts the timer of each fault
   * that keeps the node down for a set time.
   */
  wentDown(node: NodeId, cause?: EventId): void {
    this.#active.endPause(node, cause);
    for (const { id, downNs } of this.#on(node)) if (downNs !== undefined) this.#endAfter(downNs, id);
  }

  /** Ends all faults on a node that was removed. */
  forget(node: NodeId, cause?: EventId): void {
    this.#active.forget(node, cause);
  }

  /** Applies the active faults that affect a newly added node, before the node starts. */
  joined(node: Node): void {
    node.setFaults(this.#on(node.id));
    node.setLinkFaults(this.#inboundFaults(node.id));
  }

  #begin(
    fault: Fault,
    cause: EventId | undefined,
    forNs: Nanoseconds | undefined,
    countsDown: boolean,
  ): Acting {
    const forMs = forNs === undefined ? undefined : forNs / 1e6;
    const acting = this.#active.start(fault, { cause, forMs }, (id) => ({
      downNs: countsDown ? forNs : undefined,
      inbound: isLinkFault(fault) ? inboundOf(id, fault) : undefined,
    }));
    acting.undo = isLinkFault(fault)
      ? this.#disturb(acting.id, fault)
      : applyNodeFault(fault, this.#world.node(fault.node), this.#world.timeline, cause);
    if (forNs !== undefined && !countsDown) this.#endAfter(forNs, acting.id);
    return acting;
  }

  #endAfter(ns: Nanoseconds, id: FaultId): void {
    this.#world.timeline.after(ns, () => {
      const rejection = this.#active.get(id) && catchRejection(() => this.end(id));
      if (rejection !== undefined)
        this.#world.record(createOperatorEvent({ kind: 'end-fault', fault: id }, 'lab', rejection));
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
    this.#active.deactivate(faults);
    this.#notifyNodes(faults);
    for (const { id } of faults) this.#active.end(id, cause);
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
    return this.#active.all.flatMap(({ inbound, ending }) => (ending ? [] : (inbound?.get(node) ?? [])));
  }

  #on(node: NodeId): Acting[] {
    return this.#active.on(node).filter(({ ending }) => !ending);
  }
}

function catchRejection(act: () => void): RequestRejectedError | undefined {
  try {
    act();
    return undefined;
  } catch (error) {
    if (error instanceof RequestRejectedError) return error;
    throw error;
  }
}

function assertSupported({ type }: NodeFault): void {
  const missing = getAbilities({ engine: 'simulation' })[type];
  if (missing !== undefined) throw new RequestRejectedError('not-supported', `${missing}.`);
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
