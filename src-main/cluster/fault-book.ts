/**
 * Starts and ends faults on real nodes. Some faults act on the process from outside, and others are sent to
 * the node to apply.
 */
import type { NodeId } from '../consensus/replica.ts';
import { reasonOf } from '../runtime/reason.ts';
import type { EventId, EventPayload, FaultId } from '../trace/model/events.ts';
import { nodesNamedBy } from '../trace/model/faults/acting.ts';
import { conflictOf } from '../trace/model/faults/conflicts.ts';
import {
  isDown,
  isLinkFault,
  receiversOf,
  targetsOf,
  type ActingFault,
  type Fault,
  type NodeFault,
} from '../trace/model/faults/fault.ts';
import { noSuchFault } from '../trace/model/faults/refusals.ts';
import type { ClusterNodes } from './cluster-nodes.ts';
import { demandPossible, drawn, effectOf, takeUnsynced } from './fault-effects.ts';
import { FaultsUnderWay, type FaultUnderWay } from './faults-under-way.ts';
import { HANGS, told, type Told } from './hearing.ts';
import type { Member } from './member.ts';
import { Refused } from './refused.ts';

/** The result of healing a cluster. */
export interface Healed {
  /** The nodes and links that were healed. */
  readonly mended: readonly string[];
  /**
   * The nodes that could not be started or are unresponsive, each with the reason. Their faults remain
   * active.
   */
  readonly refused: readonly { readonly node: NodeId; readonly reason: string }[];
}

export class FaultBook {
  readonly #nodes: ClusterNodes;
  readonly #record: (payload: EventPayload, cause?: EventId) => EventId;
  readonly #underWay: FaultsUnderWay;
  #closed = false;

  constructor(nodes: ClusterNodes, record: (payload: EventPayload, cause?: EventId) => EventId) {
    this.#nodes = nodes;
    this.#record = record;
    this.#underWay = new FaultsUnderWay(record);
  }

  get acting(): readonly ActingFault[] {
    return this.#underWay.acting;
  }

  async inject(asked: Fault, cause?: EventId, forMs?: number): Promise<FaultId> {
    const fault = drawn(asked);
    if (isLinkFault(fault)) for (const node of nodesNamedBy(fault)) this.#node(node);
    else demandPossible(fault, this.#node(fault.node));
    const conflict = conflictOf(fault, this.acting);
    if (conflict !== undefined) throw new Refused(conflict);
    const id = this.#begin(fault, cause, forMs);
    const acts = isLinkFault(fault) ? this.#tell(receiversOf(fault)).silent : this.#actOn(fault, cause);
    const acting = this.#underWay.get(id);
    if (acting !== undefined) acting.begun = acts.catch(() => undefined);
    this.#demandHeard(await acts, [id], cause);
    return id;
  }

  /**
   * Starts several faults at once. On a node that is down, they take effect when it starts. If one conflicts,
   * it throws {@link Refused} before starting any.
   */
  async injectAll(faults: readonly Fault[], cause?: EventId): Promise<FaultId[]> {
    for (const fault of faults) {
      const conflict = conflictOf(fault, this.acting);
      if (conflict !== undefined) throw new Refused(conflict);
    }
    const ids = faults.map((fault) => this.#begin(fault, cause, undefined));
    this.#demandHeard(await this.#tell(nodesOf(faults)).silent, ids, cause);
    return ids;
  }

  /** Ends all of the given faults that are still active, at the same time. */
  async endThose(ids: readonly FaultId[], cause?: EventId): Promise<void> {
    const faults = ids.flatMap((id) => this.#underWay.get(id)?.fault ?? []);
    if (faults.length > 0) demandNone(await this.#lift(ids, nodesOf(faults), cause));
  }

  /** Ends a fault, restarting or resuming its node if necessary. */
  async end(id: FaultId, cause?: EventId): Promise<void> {
    const acting = this.#underWay.get(id);
    if (acting === undefined)
      throw new Refused(
        noSuchFault(
          id,
          this.#underWay.all.map((one) => one.id),
        ),
      );
    const { fault } = acting;
    // Wait until the node is down. Otherwise, it would stay down with no active fault.
    if (isDown(fault)) await acting.begun;
    if (this.#underWay.get(id) === undefined) return;
    if (isLinkFault(fault)) return demandNone(await this.#lift([id], receiversOf(fault), cause));
    if (fault.type === 'pause') return this.resume(fault.node, cause);
    if (isDown(fault) && !this.#node(fault.node).alive) return this.restart(fault.node, cause);
    demandNone(await this.#lift([id], [fault.node], cause));
  }

  /**
   * Ends all faults. A node that is unresponsive or fails to start does not prevent the others from being
   * healed.
   */
  async endAll(cause?: EventId): Promise<Healed> {
    // Wait for nodes that are going down, so that they are restarted instead of staying down with no active
    // fault.
    await Promise.all(this.#underWay.all.map(({ fault, begun }) => isDown(fault) && begun));
    const mended = new Set<string>();
    const refused = new Map<NodeId, string>();
    const steps: Promise<void>[] = [];
    const links = this.#underWay.all.filter(({ fault }) => isLinkFault(fault));
    for (const { fault } of links) for (const target of targetsOf(fault)) mended.add(target);
    const receivers = links.flatMap(({ fault }) => (isLinkFault(fault) ? receiversOf(fault) : []));
    if (links.length > 0) {
      const ids = links.map(({ id }) => id);
      steps.push(
        this.#lift(ids, [...new Set(receivers)], cause).then((silent) => {
          for (const node of silent) refused.set(node, HANGS);
        }),
      );
    }
    for (const node of this.#nodes.present) {
      if (node.paused || !node.alive || this.#underWay.on(node.id).length > 0) mended.add(node.id);
      steps.push(
        this.#mend(node, cause).catch((error: unknown) => {
          // A node that was removed in the meantime does not need to be healed.
          if (!node.removed) refused.set(node.id, reasonOf(error));
        }),
      );
    }
    await Promise.all(steps);
    return {
      mended: [...mended].filter((target) => !refused.has(target.split('>').at(-1) ?? target)),
      refused: [...refused].map(([node, reason]) => ({ node, reason })),
    };
  }

  async #mend(node: Member, cause?: EventId): Promise<void> {
    if (node.paused) await this.resume(node.id, cause);
    else if (!node.alive) await this.restart(node.id, cause);
    await this.#liftFrom(node.id, cause);
  }

  async resume(id: NodeId, cause?: EventId): Promise<void> {
    const node = this.#node(id);
    // Record the end first, so that none of the node's next events falls within the pause.
    this.#endPause(id, cause);
    node.resume(cause);
    return Promise.resolve();
  }

  /**
   * Starts a node that is down, and ends any fault that killed or paused it. If the node cannot start from
   * its disk, this rejects with the node's error and ends no faults.
   */
  async restart(id: NodeId, cause?: EventId): Promise<void> {
    const over = this.#underWay.on(id).filter(({ fault }) => isDown(fault) || fault.type === 'pause');
    const others = this.#underWay
      .concerning(id)
      .filter((acting) => !over.some((one) => one.id === acting.id));
    this.#takeUnsynced(id);
    await this.#node(id).tellFaults(others);
    await this.#node(id).start(cause);
    for (const fault of over) this.#underWay.over(fault.id, cause);
    this.#underWay.overOutside(id, cause);
  }

  /** Called when a node goes down unexpectedly, or because of an armed fault such as a crash point. */
  wentDown(node: NodeId, type: string, parameters: object): void {
    this.#takeUnsynced(node);
    this.#endPause(node);
    if (this.#underWay.on(node).some(({ fault }) => isDown(fault))) return;
    this.#underWay.overOutside(node);
    this.#underWay.beginOutside(node, type, parameters);
  }

  /** Sends a new node its faults before it starts. It may have the name of a removed node. */
  async joined(node: NodeId): Promise<void> {
    await this.#tell([node]).everybody;
  }

  /** Ends all faults on a node that was removed. */
  async forget(node: NodeId, cause?: EventId): Promise<void> {
    for (const { id } of this.#underWay.on(node)) this.#underWay.over(id, cause);
    this.#underWay.overOutside(node, cause);
    return Promise.resolve();
  }

  /** Cancels all timers that would end faults. */
  close(): void {
    this.#closed = true;
    this.#underWay.close();
  }

  #begin(fault: Fault, cause: EventId | undefined, forMs: number | undefined): FaultId {
    if (!isLinkFault(fault) && (isDown(fault) || fault.type === 'pause'))
      this.#underWay.overOutside(fault.node);
    const concerned = isLinkFault(fault) || effectOf(fault) === undefined ? nodesOf([fault]) : [];
    const running = this.#nodes.present.filter(
      ({ id, alive, paused }) => concerned.includes(id) && alive && !paused,
    );
    const confirmedBy = running.map(({ id }) => id);
    return this.#underWay.begin(fault, confirmedBy, cause, forMs, (id) => {
      this.end(id).catch((error: unknown) => this.#couldNotEnd(id, error));
    });
  }

  /**
   * Applies a node fault. Returns the node if it is unresponsive, in which case it is unknown whether the
   * fault is in effect.
   */
  async #actOn(fault: NodeFault, cause?: EventId): Promise<readonly NodeId[]> {
    const effect = effectOf(fault);
    if (effect !== undefined) {
      // The fault also ends a paused process, and with it the pause.
      if (fault.type !== 'pause') this.#endPause(fault.node, cause);
      await effect(this.#node(fault.node), cause);
      return [];
    }
    const silent = await this.#tell([fault.node]).silent;
    if (fault.type !== 'clock-step' || silent.length > 0) return silent;
    // A clock step is instantaneous, so end it right away. It can then be applied again.
    const step = this.#underWay.on(fault.node).filter((one) => one.fault === fault);
    return this.#lift(
      step.map(({ id }) => id),
      [fault.node],
      cause,
    );
  }

  /** Discards the node's unsynced data if it died of a power loss. */
  #takeUnsynced(id: NodeId): void {
    const loss = this.#underWay.on(id).find(({ fault }) => fault.type === 'power-loss')?.fault;
    if (loss?.type === 'power-loss') takeUnsynced(this.#node(id), loss);
  }

  #endPause(node: NodeId, cause?: EventId): void {
    for (const { id, fault } of this.#underWay.on(node))
      if (fault.type === 'pause') this.#underWay.over(id, cause);
  }

  async #liftFrom(node: NodeId, cause?: EventId): Promise<void> {
    const ids = this.#underWay.on(node).map(({ id }) => id);
    if (ids.length > 0) demandNone(await this.#lift(ids, [node], cause));
  }

  /** If any node did not acknowledge the new faults, withdraws them and throws {@link Refused}. */
  #demandHeard(silent: readonly NodeId[], ids: readonly FaultId[], cause?: EventId): void {
    if (silent.length === 0) return;
    const faults = ids.flatMap((id) => this.#underWay.get(id)?.fault ?? []);
    this.#recall(ids, nodesOf(faults), cause);
    demandNone(silent);
  }

  /**
   * Deactivates faults, and only then records that they have ended. Returns the unresponsive nodes. For
   * those, the faults end when they respond again.
   */
  async #lift(
    ids: readonly FaultId[],
    nodes: readonly NodeId[],
    cause?: EventId,
  ): Promise<readonly NodeId[]> {
    const { silent, over } = this.#recall(ids, nodes, cause);
    const hanging = await silent;
    if (hanging.length === 0) await over;
    return hanging;
  }

  #recall(
    ids: readonly FaultId[],
    nodes: readonly NodeId[],
    cause?: EventId,
  ): Pick<Told, 'silent'> & { readonly over: Promise<void> } {
    const recalled = ids.flatMap((id) => this.#underWay.get(id) ?? []);
    for (const acting of recalled) {
      clearTimeout(acting.timer);
      acting.ending = true;
    }
    const { silent, everybody } = this.#tell(nodes);
    const over = everybody.then(() => this.#recalled(recalled, cause));
    // A waiting caller gets the error. If a node was unresponsive, the caller has stopped waiting, so record
    // the error instead.
    over.catch(async (error: unknown) => {
      if ((await silent).length > 0) for (const id of ids) this.#couldNotEnd(id, error);
    });
    return { silent, over };
  }

  /**
   * Finishes ending faults once all nodes have acknowledged it. If a fault killed its node in the meantime,
   * the node is restarted.
   */
  async #recalled(recalled: readonly FaultUnderWay[], cause?: EventId): Promise<void> {
    if (this.#closed) return;
    const struck = new Set<NodeId>();
    for (const { id, fault } of recalled) {
      if (!isLinkFault(fault) && isDown(fault) && this.#isDead(fault.node)) struck.add(fault.node);
      else this.#underWay.over(id, cause);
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

  /** Records that a fault could not be ended on time, as a rejected `end-fault` command. */
  #couldNotEnd(fault: FaultId, error: unknown): void {
    if (this.#closed) return;
    const refused = reasonOf(error);
    this.#record({ kind: 'operator', command: { kind: 'end-fault', fault }, origin: 'lab', refused });
  }

  #tell(nodes: readonly NodeId[]): Told {
    const present = this.#nodes.present.filter(({ id }) => nodes.includes(id));
    return told(
      new Map(present.map((node) => [node.id, node.tellFaults(this.#underWay.concerning(node.id))])),
    );
  }

  #node(id: NodeId): Member {
    return this.#nodes.get(id);
  }
}

/** Throws {@link Refused} if any node is unresponsive. */
function demandNone(silent: readonly NodeId[]): void {
  if (silent.length > 0)
    throw new Refused(`${silent.join(' and ')} did not acknowledge the change: ${HANGS}.`);
}

function nodesOf(faults: readonly Fault[]): NodeId[] {
  return [...new Set(faults.flatMap((fault) => (isLinkFault(fault) ? receiversOf(fault) : [fault.node])))];
}
