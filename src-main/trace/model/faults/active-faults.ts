/**
 * The rules of faults, for both real and simulated clusters: which faults are active, whether another can
 * start, and what a restart, a resume or a heal ends. Timers and effects belong to each engine.
 */
import type { NodeId } from '../../../consensus/replica.ts';
import type { EventId, EventPayload, FaultId } from '../events.ts';
import { assertNodeAllowsFault, type NodeProcessStatus } from '../commands/node-preconditions.ts';
import { RequestRejectedError } from '../commands/rejected-error.ts';
import { findFaultConflict } from './conflicts.ts';
import {
  isLinkFault,
  getFaultParameters,
  getFaultTargets,
  type InjectedFault,
  type Fault,
  type NodeFault,
} from './fault.ts';
import { parseLinkName } from './links.ts';
import { haltsNode, takesNodeDown } from './effects.ts';

/** A fault whose start is recorded and whose end is not. `Extra` holds what the engine keeps about it. */
export type TrackedFault<Extra> = InjectedFault &
  Extra & {
    /** Cancels the engine's timers and effects. It is called at most once, when the fault is deactivated. */
    undo?: (() => void) | undefined;
    /** Set while the nodes are being notified of the end. Until they acknowledge it, the fault can trigger. */
    ending?: true;
  };

/** The cluster that the faults act on. */
interface FaultTarget {
  /** Returns a node. Throws {@link RequestRejectedError} if it is unknown or was removed. */
  readonly node: (id: NodeId) => NodeProcessStatus;
  /** Throws {@link RequestRejectedError} if the engine cannot apply the fault. */
  readonly assertSupported: (fault: NodeFault) => void;
  readonly record: (payload: EventPayload, cause?: EventId) => EventId;
}

interface FaultStart {
  readonly cause?: EventId | undefined;
  /** The planned duration. */
  readonly forMs?: number | undefined;
  /** The nodes on which the fault takes effect only once they have been notified. */
  readonly confirmedBy?: readonly NodeId[];
}

/** How an engine ends a fault: by resuming or restarting its node, or by lifting it from the nodes. */
type FaultEnding = { readonly by: 'resume' | 'restart'; readonly node: NodeId } | { readonly by: 'lift' };

/** The result of healing a cluster. */
export interface HealResult {
  /** The nodes and links that were healed. */
  readonly healed: readonly string[];
  /**
   * The nodes that could not be started or are unresponsive, each with the reason. Their faults remain
   * active.
   */
  readonly refused: readonly { readonly node: NodeId; readonly reason: string }[];
}

interface HealPlan<Extra> {
  readonly onLinks: readonly TrackedFault<Extra>[];
  /** Returns the result, given the reason for each node that could not be healed. */
  readonly finish: (failures: ReadonlyMap<NodeId, string>) => HealResult;
}

export class ActiveFaults<Extra extends object> {
  readonly #target: FaultTarget;
  readonly #faults = new Map<FaultId, TrackedFault<Extra>>();
  /** The id of the recorded fault for each node that crashed on its own or was stopped by another program. */
  readonly #outside = new Map<NodeId, FaultId>();
  #count = 0;

  constructor(target: FaultTarget) {
    this.#target = target;
  }

  /** All faults in the order of their start, including those that are being ended. */
  get all(): TrackedFault<Extra>[] {
    return [...this.#faults.values()];
  }

  /** The faults that are not being ended. */
  get acting(): InjectedFault[] {
    return this.all.flatMap(({ id, fault, ending }) => (ending ? [] : { id, fault }));
  }

  get(id: FaultId): TrackedFault<Extra> | undefined {
    return this.#faults.get(id);
  }

  /** Returns a fault. Throws {@link RequestRejectedError} if it is not active. */
  require(id: FaultId): TrackedFault<Extra> {
    const tracked = this.#faults.get(id);
    if (tracked !== undefined) return tracked;
    const active = [...this.#faults.keys()].join(', ') || 'none';
    throw new RequestRejectedError('unknown-fault', `Fault ${id} is not active. Active faults: ${active}.`);
  }

  /** Returns those of the given faults that have not ended. */
  select(ids: readonly FaultId[]): TrackedFault<Extra>[] {
    return ids.flatMap((id) => this.#faults.get(id) ?? []);
  }

  /** Returns the faults on the node itself, including those that are being ended. */
  on(node: NodeId): TrackedFault<Extra>[] {
    return listFaultsOnNode(this.#faults.values(), node);
  }

  /** Throws {@link RequestRejectedError} if the fault cannot start now. */
  assertCanStart(fault: Fault): void {
    for (const id of getAffectedNodes(fault)) this.#target.node(id);
    if (!isLinkFault(fault)) {
      assertNodeAllowsFault(this.#target.node(fault.node), fault);
      this.#target.assertSupported(fault);
    }
    this.assertNoConflict([fault]);
  }

  /** Throws {@link RequestRejectedError} if any of the faults conflicts with an active fault. */
  assertNoConflict(faults: readonly Fault[]): void {
    for (const fault of faults) {
      const conflict = findFaultConflict(fault, this.acting);
      if (conflict !== undefined) throw new RequestRejectedError('fault-conflict', conflict);
    }
  }

  /** Records the start of a fault. `createExtra` receives its id. */
  start(
    fault: Fault,
    { cause, forMs, confirmedBy }: FaultStart,
    createExtra: (id: FaultId) => Extra,
  ): TrackedFault<Extra> {
    if (!isLinkFault(fault) && haltsNode(fault)) this.#endOutside(fault.node);
    const id = this.#newId();
    this.#target.record(
      {
        kind: 'fault-started',
        fault: id,
        type: fault.type,
        targets: getFaultTargets(fault),
        parameters: { ...getFaultParameters(fault), ...(forMs !== undefined && { forMs }) },
        ...(confirmedBy !== undefined && { confirmedBy }),
      },
      cause,
    );
    const tracked = { ...createExtra(id), id, fault };
    this.#faults.set(id, tracked);
    return tracked;
  }

  /**
   * Records a fault that the lab did not inject, such as an unexpected crash, unless an injected fault explains
   * why the node is down. `type` says what happened to the node.
   */
  startOutside(node: NodeId, type: string, parameters: object): void {
    if (this.on(node).some(({ fault }) => takesNodeDown(fault))) return;
    this.#endOutside(node);
    const id = this.#newId();
    this.#outside.set(node, id);
    this.#target.record({
      kind: 'fault-started',
      fault: id,
      type,
      targets: [node],
      parameters,
      confirmedBy: [],
    });
  }

  /** Decides how to end a fault. A node that the fault has taken down is restarted. */
  planEnd(fault: Fault): FaultEnding {
    if (isLinkFault(fault)) return { by: 'lift' };
    const { node } = fault;
    if (fault.type === 'pause') return { by: 'resume', node };
    return takesNodeDown(fault) && !this.#target.node(node).alive ? { by: 'restart', node } : { by: 'lift' };
  }

  /**
   * Decides what healing the given nodes does. The engine lifts `onLinks` at once, because a message that one
   * fault releases could otherwise be dropped by another. It then resumes or restarts each node, and lifts the
   * node's remaining faults.
   */
  planHeal(nodes: readonly NodeProcessStatus[]): HealPlan<Extra> {
    const onLinks = this.all.filter(({ fault }) => isLinkFault(fault));
    const faulty = nodes.filter(({ id, alive, paused }) => paused || !alive || this.on(id).length > 0);
    const targets = [
      ...onLinks.flatMap(({ fault }) => getFaultTargets(fault)),
      ...faulty.map(({ id }) => id),
    ];
    return {
      onLinks,
      finish: (failures) => ({
        healed: [...new Set(targets)].filter((target) => !failures.has(target.split('>').at(-1) ?? target)),
        refused: [...failures].map(([node, reason]) => ({ node, reason })),
      }),
    };
  }

  /** Returns the faults that a restart of the node ends. Pass them to `restarted` once the node is up. */
  planRestart(node: NodeId): TrackedFault<Extra>[] {
    return this.on(node).filter(({ fault }) => haltsNode(fault));
  }

  restarted(node: NodeId, ended: readonly InjectedFault[], cause?: EventId): void {
    for (const { id } of ended) this.end(id, cause);
    this.#endOutside(node, cause);
  }

  /** Ends the `pause` fault of a node that is resumed or goes down. */
  endPause(node: NodeId, cause?: EventId): void {
    for (const { id, fault } of this.on(node)) if (fault.type === 'pause') this.end(id, cause);
  }

  /** Ends all faults on a node that was removed. Faults on its links remain. */
  forget(node: NodeId, cause?: EventId): void {
    for (const { id } of this.on(node)) this.end(id, cause);
    this.#endOutside(node, cause);
  }

  /** Removes faults from `acting` without recording their end, so that the nodes can be notified first. */
  deactivate(faults: readonly TrackedFault<Extra>[]): void {
    for (const tracked of faults) {
      tracked.undo?.();
      tracked.undo = undefined;
      tracked.ending = true;
    }
  }

  /** Records the end of a fault, unless it has already ended. */
  end(id: FaultId, cause?: EventId): void {
    this.deactivate(this.select([id]));
    if (this.#faults.delete(id)) this.#target.record({ kind: 'fault-ended', fault: id }, cause);
  }

  #newId(): FaultId {
    return `f${++this.#count}`;
  }

  #endOutside(node: NodeId, cause?: EventId): void {
    const fault = this.#outside.get(node);
    if (fault === undefined) return;
    this.#outside.delete(node);
    this.#target.record({ kind: 'fault-ended', fault }, cause);
  }
}

/** Returns the active faults on the node itself, excluding those on its links. */
export function listFaultsOnNode<A extends InjectedFault>(active: Iterable<A>, node: NodeId): A[] {
  return [...active].filter(({ fault }) => !isLinkFault(fault) && fault.node === node);
}

/** Returns the nodes that a fault refers to: its target node, or both ends of each link. */
function getAffectedNodes(fault: Fault): NodeId[] {
  if (!isLinkFault(fault)) return [fault.node];
  return fault.links.flatMap((link) => {
    const { from, to } = parseLinkName(link);
    return [from, to];
  });
}
