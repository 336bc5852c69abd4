/**
 * Starts and ends faults on real nodes. Some faults act on the process from outside, and others are sent to
 * the node to apply.
 */
import type { NodeId } from '../consensus/replica.ts';
import { getErrorMessage, toError } from '../runtime/error-message.ts';
import type { EventId, EventPayload, FaultId } from '../trace/model/events.ts';
import { ActiveFaults, type HealResult, type TrackedFault } from '../trace/model/faults/active-faults.ts';
import {
  isLinkFault,
  getLinkFaultReceivingNodes,
  type InjectedFault,
  type Fault,
  type NodeFault,
} from '../trace/model/faults/fault.ts';
import { assertPaused } from '../trace/model/commands/node-preconditions.ts';
import type { ClusterNodes } from './cluster-nodes.ts';
import {
  assertFaultApplicable,
  fillRandomParameters,
  getOutOfProcessFaultHandler,
  discardUnsyncedData,
} from './fault-effects.ts';
import {
  UNRESPONSIVE_NODE_MESSAGE,
  awaitAcknowledgements,
  type NodeAcknowledgements,
} from './acknowledgements.ts';
import type { ClusterMember } from '../systems/member.ts';
import { createOperatorEvent, RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';
import { takesNodeDown } from '../trace/model/faults/effects.ts';

interface FaultProgress {
  /** Resolves once the fault has taken effect, which takes time if it stops a node. It never rejects. */
  begun?: Promise<unknown>;
}

export class FaultManager {
  /** If false, healing all faults leaves a node down that exited by itself. */
  healsCrashes = true;
  readonly #nodes: ClusterNodes;
  readonly #record: (payload: EventPayload, cause?: EventId) => EventId;
  readonly #active: ActiveFaults<FaultProgress>;
  #closed = false;

  constructor(nodes: ClusterNodes, record: (payload: EventPayload, cause?: EventId) => EventId) {
    this.#nodes = nodes;
    this.#record = record;
    this.#active = new ActiveFaults({
      node: (id) => nodes.get(id),
      assertSupported: (fault) => assertFaultApplicable(fault, nodes.get(fault.node)),
      record,
    });
  }

  get acting(): readonly InjectedFault[] {
    return this.#active.acting;
  }

  async inject(
    asked: Fault,
    cause?: EventId,
    forMs?: number,
    beforeStop?: () => Promise<void>,
  ): Promise<FaultId> {
    const fault = fillRandomParameters(asked);
    this.#active.assertCanStart(fault);
    const tracked = this.#begin(fault, cause, forMs);
    const acts = isLinkFault(fault)
      ? this.#notifyNodes(nodesOf([tracked])).unresponsive
      : this.#actOn(fault, tracked, cause, beforeStop);
    tracked.begun = acts.catch(() => undefined);
    this.#assertAcknowledged(await acts, [tracked.id], cause);
    return tracked.id;
  }

  /**
   * Starts several faults at once. A fault on a node that is down takes effect when the node starts. If any
   * of them conflicts with an active fault, this throws {@link RequestRejectedError} and starts none.
   */
  async injectAll(faults: readonly Fault[], cause?: EventId): Promise<FaultId[]> {
    this.#active.assertNoConflict(faults);
    const begun = faults.map((fault) => this.#begin(fault, cause, undefined));
    const ids = begun.map(({ id }) => id);
    this.#assertAcknowledged(await this.#notifyNodes(nodesOf(begun)).unresponsive, ids, cause);
    return ids;
  }

  /** Ends all of the given faults that are still active, at the same time. */
  async endThose(ids: readonly FaultId[], cause?: EventId): Promise<void> {
    assertAllResponded(await this.#lift(this.#active.select(ids), cause));
  }

  /** Ends a fault, restarting or resuming its node if necessary. */
  async end(id: FaultId, cause?: EventId): Promise<void> {
    const { fault, begun } = this.#active.require(id);
    // If the fault is still taking the node down, wait for that to finish. Otherwise, the node could go down
    // after the fault has ended, and would never be restarted.
    if (takesNodeDown(fault)) await begun;
    if (this.#active.get(id) === undefined) return;
    const ending = this.#active.planEnd(fault);
    return ending.by === 'lift' ? this.endThose([id], cause) : this[ending.by](ending.node, cause);
  }

  /**
   * Ends all faults. A node that is unresponsive or fails to start does not prevent the others from being
   * healed.
   */
  async endAll(cause?: EventId): Promise<HealResult> {
    // Wait for nodes that are going down, so that they are restarted instead of staying down with no active
    // fault.
    await Promise.all(this.#active.all.map(({ fault, begun }) => takesNodeDown(fault) && begun));
    const nodes = this.#nodes.present.filter(({ hasCrashed }) => this.healsCrashes || !hasCrashed);
    const { onLinks, finish } = this.#active.planHeal(nodes);
    const refused = new Map<NodeId, string>();
    await Promise.all([
      this.#lift(onLinks, cause).then((unresponsive) => {
        for (const node of unresponsive) refused.set(node, UNRESPONSIVE_NODE_MESSAGE);
      }),
      ...nodes.map((node) =>
        this.#healNode(node, cause).catch((error: unknown) => {
          // A node that was removed in the meantime does not need to be healed.
          if (!node.removed) refused.set(node.id, getErrorMessage(error));
        }),
      ),
    ]);
    return finish(refused);
  }

  async #healNode(node: ClusterMember, cause?: EventId): Promise<void> {
    if (node.paused) await this.resume(node.id, cause);
    else if (!node.alive) await this.restart(node.id, cause);
    assertAllResponded(await this.#lift(this.#active.on(node.id), cause));
  }

  async resume(id: NodeId, cause?: EventId): Promise<void> {
    const node = this.#node(id);
    assertPaused(node);
    // Record the end of the pause before resuming the node, so that the trace shows none of its next events
    // inside the pause.
    this.#active.endPause(id, cause);
    node.resume(cause);
    return Promise.resolve();
  }

  /**
   * Starts a node that is down, and ends any fault that killed or paused it. If the node cannot start from
   * its disk, this rejects with the node's error and ends no faults.
   */
  async restart(id: NodeId, cause?: EventId): Promise<void> {
    const ended = this.#active.planRestart(id);
    const others = this.#concerning(id).filter((acting) => !ended.some((one) => one.id === acting.id));
    this.#takeUnsynced(id);
    await this.#node(id).links.setFaults(others);
    await this.#node(id).start(cause);
    this.#active.restarted(id, ended, cause);
  }

  /** Called when a node goes down unexpectedly, or kills itself because of a fault such as a crash point. */
  wentDown(node: NodeId, type: string, parameters: object): void {
    this.#takeUnsynced(node);
    this.#active.endPause(node);
    this.#active.startOutside(node, type, parameters);
  }

  /**
   * Gives a newly added node its list of faults before it starts. Faults may already apply to it if it reuses
   * the name of a removed node.
   */
  async joined(node: NodeId): Promise<void> {
    await this.#notifyNodes([node]).allAcknowledged;
  }

  /** Ends all faults on a node that was removed. */
  forget(node: NodeId, cause?: EventId): void {
    this.#active.forget(node, cause);
  }

  /** Cancels all timers that would end faults. */
  close(): void {
    this.#closed = true;
    for (const { undo } of this.#active.all) undo?.();
  }

  #begin(fault: Fault, cause: EventId | undefined, forMs: number | undefined): TrackedFault<FaultProgress> {
    const concerned =
      isLinkFault(fault) || getOutOfProcessFaultHandler(fault) === undefined ? nodesOf([{ fault }]) : [];
    const confirmedBy = this.#nodes.present
      .filter(({ id, alive, paused }) => concerned.includes(id) && alive && !paused)
      .map(({ id }) => id);
    const tracked = this.#active.start(fault, { cause, forMs, confirmedBy }, () => ({}));
    if (forMs === undefined) return tracked;
    const { id } = tracked;
    const timer = new AwakeTimer(() => {
      this.end(id).catch((error: unknown) => this.#couldNotEnd(id, error));
    }, forMs);
    tracked.undo = () => timer.cancel();
    return tracked;
  }

  /**
   * Applies a node fault. Returns the node if it is unresponsive, in which case it is unknown whether the
   * fault is in effect.
   */
  async #actOn(
    fault: NodeFault,
    { id }: InjectedFault,
    cause?: EventId,
    beforeStop?: () => Promise<void>,
  ): Promise<readonly NodeId[]> {
    if (beforeStop !== undefined) {
      await beforeStop();
      // Another command may have restarted or removed the node in the meantime.
      if (this.#closed || this.#active.get(id) === undefined) return [];
    }
    const effect = getOutOfProcessFaultHandler(fault);
    if (effect !== undefined) {
      // Killing or stopping a paused process also ends its `pause` fault.
      if (fault.type !== 'pause') this.#active.endPause(fault.node, cause);
      await effect(this.#node(fault.node), cause);
      return [];
    }
    const unresponsive = await this.#notifyNodes([fault.node]).unresponsive;
    if (fault.type !== 'clock-step' || unresponsive.length > 0) return unresponsive;
    // A clock step is a one-off jump, so end the fault right away. That allows another clock step to be
    // injected.
    return this.#lift(this.#active.select([id]), cause);
  }

  /** Discards the node's unsynced data if it died of a power loss. */
  #takeUnsynced(id: NodeId): void {
    const loss = this.#active.on(id).find(({ fault }) => fault.type === 'power-loss')?.fault;
    if (loss?.type === 'power-loss') discardUnsyncedData(this.#node(id), loss);
  }

  /** If any node did not acknowledge the new faults, withdraws them and throws {@link RequestRejectedError}. */
  #assertAcknowledged(unresponsive: readonly NodeId[], ids: readonly FaultId[], cause?: EventId): void {
    if (unresponsive.length === 0) return;
    this.#recall(this.#active.select(ids), cause);
    assertAllResponded(unresponsive);
  }

  /**
   * Deactivates faults on the nodes, and only then records that they have ended. Returns the nodes that did
   * not respond. On those nodes, the faults end once they respond again.
   */
  async #lift(faults: readonly TrackedFault<FaultProgress>[], cause?: EventId): Promise<readonly NodeId[]> {
    const { unresponsive, over } = this.#recall(faults, cause);
    const hanging = await unresponsive;
    if (hanging.length === 0) await over;
    return hanging;
  }

  #recall(
    recalled: readonly TrackedFault<FaultProgress>[],
    cause?: EventId,
  ): Pick<NodeAcknowledgements, 'unresponsive'> & { readonly over: Promise<void> } {
    this.#active.deactivate(recalled);
    const { unresponsive, allAcknowledged } = this.#notifyNodes(nodesOf(recalled));
    const over = allAcknowledged.then(() => this.#recalled(recalled, cause));
    // Normally the caller receives this error. If a node was unresponsive, the caller has already stopped
    // waiting, so record the error in the trace instead.
    over.catch(async (error: unknown) => {
      if ((await unresponsive).length > 0) for (const { id } of recalled) this.#couldNotEnd(id, error);
    });
    return { unresponsive, over };
  }

  /**
   * Finishes ending faults once all nodes have acknowledged that they are deactivated. If one of the faults
   * killed its node in the meantime, the node is restarted.
   */
  async #recalled(recalled: readonly TrackedFault<FaultProgress>[], cause?: EventId): Promise<void> {
    if (this.#closed) return;
    const struck = new Set<NodeId>();
    for (const { id, fault } of recalled) {
      if (!isLinkFault(fault) && takesNodeDown(fault) && this.#isDead(fault.node)) struck.add(fault.node);
      else this.#active.end(id, cause);
    }
    try {
      for (const node of struck) await this.restart(node, cause);
    } finally {
      // If a node fails to start, the fault that took it down remains active.
      for (const acting of recalled) delete acting.ending;
    }
  }

  #isDead(id: NodeId): boolean {
    return this.#nodes.present.some((node) => node.id === id && !node.alive);
  }

  /**
   * Records that a timed fault could not be ended when its time was up. It appears in the trace as a rejected
   * `end-fault` command.
   */
  #couldNotEnd(fault: FaultId, error: unknown): void {
    if (this.#closed) return;
    this.#record(createOperatorEvent({ kind: 'end-fault', fault }, 'lab', toError(error)));
  }

  /** Returns the faults that a node must know about: those on the node itself and on its inbound links. */
  #concerning(node: NodeId): InjectedFault[] {
    return this.acting.filter((acting) => nodesOf([acting]).includes(node));
  }

  #notifyNodes(nodes: readonly NodeId[]): NodeAcknowledgements {
    const present = this.#nodes.present.filter(({ id }) => nodes.includes(id));
    return awaitAcknowledgements(
      new Map(present.map((node) => [node.id, node.links.setFaults(this.#concerning(node.id))])),
    );
  }

  #node(id: NodeId): ClusterMember {
    return this.#nodes.get(id);
  }
}

/** Throws {@link RequestRejectedError} if any node is unresponsive. */
function assertAllResponded(unresponsive: readonly NodeId[]): void {
  if (unresponsive.length > 0)
    throw new RequestRejectedError(
      'node-unresponsive',
      `${unresponsive.join(' and ')} did not acknowledge the change: ${UNRESPONSIVE_NODE_MESSAGE}.`,
    );
}

/** Returns the nodes that apply the faults. */
function nodesOf(faults: readonly Pick<InjectedFault, 'fault'>[]): NodeId[] {
  return [
    ...new Set(
      faults.flatMap(({ fault }) => (isLinkFault(fault) ? getLinkFaultReceivingNodes(fault) : [fault.node])),
    ),
  ];
}
