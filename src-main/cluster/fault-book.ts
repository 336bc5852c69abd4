/** Begins and ends faults on real nodes: what acts on them from outside, and what they are told. */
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

/** What came of healing. */
export interface Healed {
  /** Nodes and links. */
  readonly mended: readonly string[];
  /** Nodes that could not be started, and those that hang, each with its reason: what acts on them goes on. */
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

  /** Begins several at once, also on nodes that are down: there they act from the start. Throws {@link Refused} before any has begun. */
  async injectAll(faults: readonly Fault[], cause?: EventId): Promise<FaultId[]> {
    for (const fault of faults) {
      const conflict = conflictOf(fault, this.acting);
      if (conflict !== undefined) throw new Refused(conflict);
    }
    const ids = faults.map((fault) => this.#begin(fault, cause, undefined));
    this.#demandHeard(await this.#tell(nodesOf(faults)).silent, ids, cause);
    return ids;
  }

  /** Ends those that still act, all at once. */
  async endThose(ids: readonly FaultId[], cause?: EventId): Promise<void> {
    const faults = ids.flatMap((id) => this.#underWay.get(id)?.fault ?? []);
    if (faults.length > 0) demandNone(await this.#lift(ids, nodesOf(faults), cause));
  }

  /** Ends it, and starts or resumes its node where that is what it takes. */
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
    // Ended while its node is still going down, it would leave a node that nothing keeps down.
    if (isDown(fault)) await acting.begun;
    if (this.#underWay.get(id) === undefined) return;
    if (isLinkFault(fault)) return demandNone(await this.#lift([id], receiversOf(fault), cause));
    if (fault.type === 'pause') return this.resume(fault.node, cause);
    if (isDown(fault) && !this.#node(fault.node).alive) return this.restart(fault.node, cause);
    demandNone(await this.#lift([id], [fault.node], cause));
  }

  /** One node that cannot be started, or hangs, does not keep the others from being mended. */
  async endAll(cause?: EventId): Promise<Healed> {
    // Nodes that are just going down are started again, not left without the fault that took them down.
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
          // A node that was removed meanwhile needs no mending.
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
    // Recorded first, so that nothing that the node does next falls within the pause.
    this.#endPause(id, cause);
    node.resume(cause);
    return Promise.resolve();
  }

  /**
   * Starts a node that is down; what took it down is over, and what else acted on the process that died. Rejects with the node's own
   * sentence when it refuses to run on its disk: then nothing is over.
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

  /** A node went down and nobody here had asked for it, unless a fault was waiting to do so. */
  wentDown(node: NodeId, type: string, parameters: object): void {
    this.#takeUnsynced(node);
    this.#endPause(node);
    if (this.#underWay.on(node).some(({ fault }) => isDown(fault))) return;
    this.#underWay.overOutside(node);
    this.#underWay.beginOutside(node, type, parameters);
  }

  /** A node has joined, perhaps under the name of one that was removed: it is told what concerns it before it starts. */
  async joined(node: NodeId): Promise<void> {
    await this.#tell([node]).everybody;
  }

  /** The node was removed: nothing acts on it any more. */
  async forget(node: NodeId, cause?: EventId): Promise<void> {
    for (const { id } of this.#underWay.on(node)) this.#underWay.over(id, cause);
    this.#underWay.overOutside(node, cause);
    return Promise.resolve();
  }

  /** Nothing ends by itself any more. */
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

  /** @returns its node if it hangs, so that nobody knows whether the fault acts */
  async #actOn(fault: NodeFault, cause?: EventId): Promise<readonly NodeId[]> {
    const effect = effectOf(fault);
    if (effect !== undefined) {
      // A paused process is ended all the same, and its pause with it.
      if (fault.type !== 'pause') this.#endPause(fault.node, cause);
      await effect(this.#node(fault.node), cause);
      return [];
    }
    const silent = await this.#tell([fault.node]).silent;
    if (fault.type !== 'clock-step' || silent.length > 0) return silent;
    // Over as soon as it has been made: there is nothing to lift, and it may be made again.
    const step = this.#underWay.on(fault.node).filter((one) => one.fault === fault);
    return this.#lift(
      step.map(({ id }) => id),
      [fault.node],
      cause,
    );
  }

  /** If it died of a power loss, what its disk had not synced is gone. */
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

  /** A fault of which a node that hangs has not heard has not begun: it is taken back. */
  #demandHeard(silent: readonly NodeId[], ids: readonly FaultId[], cause?: EventId): void {
    if (silent.length === 0) return;
    const faults = ids.flatMap((id) => this.#underWay.get(id)?.fault ?? []);
    this.#recall(ids, nodesOf(faults), cause);
    demandNone(silent);
  }

  /** They stop acting, and only then are on record as over. @returns the nodes that hang: they hear of it when they go on, and then it is over */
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
    // Whoever waits for it is told; of a node that hung, nobody does any more.
    over.catch(async (error: unknown) => {
      if ((await silent).length > 0) for (const id of ids) this.#couldNotEnd(id, error);
    });
    return { silent, over };
  }

  /** Nobody goes by them any more. One that struck while word of its end was on the way is mended like any other. */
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
      // A node that refuses to start is still taken down by what was to be over.
      for (const acting of recalled) delete acting.ending;
    }
  }

  #isDead(id: NodeId): boolean {
    return this.#nodes.present.some((node) => node.id === id && !node.alive);
  }

  /** Its time is over and it goes on: that is on record as if somebody had asked in vain. */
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

/** Throws {@link Refused} where a node hangs. */
function demandNone(silent: readonly NodeId[]): void {
  if (silent.length > 0) throw new Refused(`${silent.join(' and ')} did not hear of it: ${HANGS}.`);
}

function nodesOf(faults: readonly Fault[]): NodeId[] {
  return [...new Set(faults.flatMap((fault) => (isLinkFault(fault) ? receiversOf(fault) : [fault.node])))];
}
