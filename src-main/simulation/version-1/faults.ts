/**
 * Applies the faults of version 1 schedules exactly as that version did, so that saved failures still
 * reproduce. `SimulatedFaults` handles all other faults.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { SimulatedLink, SimulatedLinks } from '../engine/links.ts';
import type { SimNode } from '../engine/sim-node.ts';
import type { VirtualTimeline } from '../engine/timeline.ts';
import type { NodeRef } from '../schedule/schedule.ts';
import type { EventId, EventPayload, FaultId, Nanoseconds } from '../../trace/model/events.ts';
import type { LegacyFault } from './actions.ts';

interface LegacyFaultEnvironment {
  readonly timeline: VirtualTimeline;
  readonly links: SimulatedLinks;
  readonly nodes: ReadonlyMap<NodeId, SimNode>;
  readonly resolve: (node: NodeRef) => NodeId;
  /** True if the cluster would still have a quorum of intact disks after losing this node's disk. */
  readonly mayLose: (node: SimNode) => boolean;
  readonly record: (payload: EventPayload, cause?: EventId) => EventId;
  readonly newId: () => FaultId;
}

type Of<K extends LegacyFault['kind']> = Extract<LegacyFault, { readonly kind: K }>;

export class LegacyFaults {
  readonly #world: LegacyFaultEnvironment;
  /** The function that ends each active fault. */
  readonly #acting = new Map<FaultId, () => void>();

  constructor(world: LegacyFaultEnvironment) {
    this.#world = world;
  }

  endAll(): void {
    for (const fault of [...this.#acting.keys()]) this.#end(fault);
    for (const node of this.#world.nodes.values()) node.disarmLegacyCrashPoints();
  }

  begin(fault: LegacyFault): void {
    switch (fault.kind) {
      case 'partition':
        this.#partition(fault);
        return;
      case 'links':
        this.#worsen(fault);
        return;
      case 'kill':
        this.#kill(fault);
        return;
      case 'wipe':
        this.#wipe(fault);
        return;
      case 'pause':
        this.#pause(fault);
        return;
      case 'slow-apply':
        this.#onNode(fault, {}, (node) => {
          node.holdApply();
          return () => node.releaseApply();
        });
        return;
      case 'slow-disk':
        this.#onNode(fault, { writeNs: fault.writeNs }, (node) => {
          node.slowDisk(fault.writeNs);
          return () => node.endSlowDisk(fault.writeNs);
        });
        return;
      case 'clock':
        this.#onNode(fault, { rate: fault.rate, stepMs: fault.stepMs }, (node) => {
          node.drift(fault.rate, fault.stepMs);
          return () => node.drift(1, 0);
        });
    }
  }

  #partition({ shape, cuts, forNs }: Of<'partition'>): void {
    const links = this.#links(cuts);
    for (const [, link] of links) link.cut();
    this.#act('partition', names(links), { shape }, forNs, () => {
      for (const [, link] of links) link.heal();
    });
  }

  #worsen({ links: pairs, quality, forNs }: Of<'links'>): void {
    const links = this.#links(pairs);
    for (const [, link] of links) link.worsen(quality);
    this.#act('links', names(links), quality, forNs, () => {
      for (const [, link] of links) link.recover(quality);
    });
  }

  #kill({ node: ref, power, point, nth = 1, downNs }: Of<'kill'>): void {
    const node = this.#node(ref);
    if (node === undefined || !node.alive) return;
    const cause = this.#ask({ kind: 'kill', node: node.id, power, ...(point && { point, nth }) });
    const died = (): void => this.#down(node, power ? 'power-loss' : 'kill', downNs, cause);
    if (point === undefined) {
      node.kill(power, cause);
      died();
    } else node.killAt(point, nth, power, died);
  }

  #wipe({ node: ref, downNs }: Of<'wipe'>): void {
    const node = this.#node(ref);
    if (node === undefined || !this.#world.mayLose(node)) return;
    const cause = this.#ask({ kind: 'wipe', node: node.id });
    node.kill(true, cause);
    node.wipe();
    this.#down(node, 'wiped-disk', downNs, cause);
  }

  #down(node: SimNode, type: string, downNs: Nanoseconds, cause: EventId): void {
    this.#act(type, [node.id], {}, downNs, () => {
      if (!node.alive) node.start(cause);
    });
  }

  #pause({ node: ref, forNs }: { readonly node: NodeRef; readonly forNs: Nanoseconds }): void {
    const node = this.#node(ref);
    if (node === undefined || !node.running) return;
    const cause = this.#ask({ kind: 'pause', node: node.id });
    node.pause(cause);
    this.#act('pause', [node.id], {}, forNs, () => {
      if (node.paused) node.resume(cause);
    });
  }

  #onNode(
    {
      kind,
      node: ref,
      forNs,
    }: { readonly kind: string; readonly node: NodeRef; readonly forNs: Nanoseconds },
    parameters: object,
    act: (node: SimNode) => () => void,
  ): void {
    const node = this.#node(ref);
    if (node !== undefined) this.#act(kind, [node.id], parameters, forNs, act(node));
  }

  #act(
    type: string,
    targets: readonly string[],
    parameters: object,
    forNs: Nanoseconds,
    end: () => void,
  ): void {
    const fault = this.#world.newId();
    this.#acting.set(fault, end);
    this.#world.record({ kind: 'fault-started', fault, type, targets, parameters });
    this.#world.timeline.after(forNs, () => this.#end(fault));
  }

  #end(fault: FaultId): void {
    const end = this.#acting.get(fault);
    if (end === undefined) return;
    this.#acting.delete(fault);
    end();
    this.#world.record({ kind: 'fault-ended', fault });
  }

  #ask(command: object): EventId {
    return this.#world.record({ kind: 'operator', command, origin: 'schedule' });
  }

  #node(ref: NodeRef): SimNode | undefined {
    return this.#world.nodes.get(this.#world.resolve(ref));
  }

  #links(pairs: readonly (readonly [NodeRef, NodeRef])[]): (readonly [string, SimulatedLink])[] {
    return pairs.map(([fromRef, toRef]) => {
      const from = this.#world.resolve(fromRef);
      const to = this.#world.resolve(toRef);
      return [`${from}>${to}`, this.#world.links.between(from, to)] as const;
    });
  }
}

function names(links: readonly (readonly [string, SimulatedLink])[]): string[] {
  return links.map(([name]) => name);
}
