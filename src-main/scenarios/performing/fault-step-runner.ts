/** Injects and heals the faults in a scenario's steps, resolving their targets when the step runs. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Command } from '../../trace/model/commands/commands.ts';
import type { FaultId } from '../../trace/model/events.ts';
import { findFaultConflict } from '../../trace/model/faults/conflicts.ts';
import type { Fault, LinkName } from '../../trace/model/faults/fault.ts';
import { PARTITION_SHAPE_LENGTH_MAX } from '../../trace/model/faults/fault-schema.ts';
import {
  listLinksCutByBridgePartition,
  formatIsolation,
  listLinksBetweenGroups,
  getSmallerHalfSize,
  listLinksCutByMajorityRing,
  formatLinkName,
  listLinksBetween,
} from '../../trace/model/faults/links.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import { listNodesInFault, type UnresolvedFault, type PartitionShape } from '../language/faults.ts';
import { listLinkEnds, resolveLinks, type LinkSelector } from '../language/links.ts';
import { parseFollowerCount, type NodeTarget } from '../language/names.ts';
import { getFaultName, type ReleaseMessagesSpec, type ScenarioStep } from '../language/step.ts';
import { isZeroFault } from '../language/zero-faults.ts';
import type { TargetResolver } from './target-resolver.ts';
import type { FaultNameRegistry } from './fault-names.ts';
import { untilCaughtUp } from './until-recorded.ts';
import type { ClusterObserver } from '../../control/live-state.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import type { ExecuteCommand } from '../../control/command-executor.ts';

export class FaultStepRunner {
  readonly #cluster: ControllableCluster;
  readonly #live: ClusterObserver;
  readonly #cast: TargetResolver;
  readonly #names: FaultNameRegistry;
  readonly #random: () => number;
  /** The time at which each fault with a duration expires. */
  readonly #expiryMs = new Map<FaultId, number>();
  /** A control row must run for as long as the rows with the fault. */
  #zeroExpiryMs = 0;

  constructor(
    cluster: ControllableCluster,
    live: ClusterObserver,
    cast: TargetResolver,
    names: FaultNameRegistry,
    random: () => number,
  ) {
    this.#cluster = cluster;
    this.#live = live;
    this.#cast = cast;
    this.#names = names;
    this.#random = random;
  }

  /** Injects the fault of a step. */
  async begin(draft: UnresolvedFault, step: ScenarioStep, ask: ExecuteCommand): Promise<FaultId[]> {
    const forMs = step.for;
    const name = getFaultName(step);
    const ids: FaultId[] = [];
    // A step that expects or allows a rejection may be about the conflict, so it does not avoid one.
    const canStart = (fault: Fault): boolean =>
      step.refused !== undefined ||
      isZeroFault(fault, forMs) ||
      findFaultConflict(fault, this.#cluster.faults) === undefined;
    // A fault of size zero resolves its targets too, so all grid points of a sweep draw the same random numbers.
    const faults = await this.#resolve(draft, canStart);
    const injected = faults.filter((fault) => !isZeroFault(fault, forMs));
    if (injected.length < faults.length || (faults.length === 0 && selectsNoFollowers(draft))) {
      this.#cluster.recordOperator({ kind: 'zero-fault' }, 'scenario');
      this.#zeroExpiryMs = Math.max(this.#zeroExpiryMs, this.#live.clock.nowMs() + (forMs ?? 0));
    }
    for (const fault of injected) {
      const { fault: id } = await ask(toFaultCommand(fault, forMs));
      if (id === undefined) continue;
      ids.push(id);
      if (forMs !== undefined) this.#expiryMs.set(id, this.#live.clock.nowMs() + forMs);
    }
    if (name !== undefined) this.#names.give(name, ids);
    return ids;
  }

  /** The time until the last active fault with a duration expires, or 0 if there is none. */
  get remainingMs(): number {
    const nowMs = this.#live.clock.nowMs();
    return (
      Math.max(
        nowMs,
        this.#zeroExpiryMs,
        ...this.#cluster.faults.map(({ id }) => this.#expiryMs.get(id) ?? nowMs),
      ) - nowMs
    );
  }

  /** Heals the named faults, or all faults if `names` includes `all`. */
  async heal(names: readonly string[], ask: ExecuteCommand): Promise<void> {
    if (names.includes('all')) {
      await ask({ kind: 'heal' }, { requireHealedExcept: 'nobody' });
      return;
    }
    for (const name of names)
      for (const fault of this.#names.acting(name)) await ask({ kind: 'end-fault', fault });
  }

  /**
   * Delivers, drops or duplicates held messages. Throws {@link RequestRejectedError} if too few matching messages are
   * held.
   */
  async release(
    { on, from, messages, count, skip = 0, newest, how }: ReleaseMessagesSpec,
    ask: ExecuteCommand,
    signal?: AbortSignal,
  ): Promise<void> {
    const node = await this.#cast.one(on);
    const sender = from === undefined ? undefined : await this.#cast.one(from);
    if (sender === undefined && messages === undefined && count === undefined && skip === 0) {
      await ask({ kind: 'release', node, which: 'all', how });
      return;
    }
    // On real processes, the observed state can still list messages that were released, and lack newly held ones.
    if (!this.#cluster.isSimulated) {
      await untilCaughtUp(this.#live, this.#cluster, signal);
      if (signal?.aborted === true) return;
    }
    const held = (this.#live.node(node)?.held ?? []).filter(
      (message) =>
        (sender === undefined || message.from === sender) &&
        (messages === undefined || messages.some((type) => type === message.type)),
    );
    const chosen =
      newest === true && count !== undefined
        ? held.slice(-count)
        : held.slice(skip, skip + (count ?? held.length));
    const which = chosen.map(({ id }) => id);
    if (which.length < (count ?? 1))
      throw new RequestRejectedError(
        'too-few-held-messages',
        `Too few matching messages are held for ${node}: found ${which.length}${skip === 0 ? '' : ` after skipping ${skip}`}, need ${count ?? 'at least 1'}.`,
      );
    // The copies of a duplicated message share an id, and one command releases only one of them.
    const isSplit = new Set(which).size < which.length;
    for (const ids of isSplit ? which.map((id) => [id]) : [which])
      await ask({ kind: 'release', node, which: ids, how });
  }

  async setStepping(on: boolean, ask: ExecuteCommand): Promise<void> {
    await ask({ kind: 'stepping', on });
  }

  /**
   * Delivers `count` held messages one at a time. Before each delivery, waits until some node has a held
   * message. If the system's timers cannot be fired on request, a step with nothing held runs its clocks instead.
   */
  async step(count: number, msMax: number, ask: ExecuteCommand, signal?: AbortSignal): Promise<void> {
    const runsClocks = this.#cluster.systemAbilities?.campaign !== undefined;
    for (let done = 0; done < count; done++) {
      await this.#live.until(
        ({ state }) => runsClocks || state.nodes.some(({ held }) => held.length > 0) || undefined,
        msMax,
        signal,
      );
      if (signal?.aborted === true) return;
      await ask({ kind: 'step' });
    }
  }

  /** Resolves a step's fault into concrete faults for the current state of the cluster. */
  async #resolve(draft: UnresolvedFault, canStart: (fault: Fault) => boolean): Promise<Fault[]> {
    switch (draft.kind) {
      case 'whole':
        return [draft.fault];
      case 'node': {
        const toFault = (node: NodeId): Fault => ({ ...draft.fault, node }) as Fault;
        const nodes = await this.#cast.resolveAvailable(draft.node, (node) => canStart(toFault(node)));
        return nodes.map(toFault);
      }
      case 'links': {
        const toFault = (links: LinkName[]): Fault => ({ ...draft.fault, links }) as Fault;
        const links = await this.#selectLinks(draft.on, (some) => canStart(toFault(some)));
        if (links.length > 0) return [toFault(links)];
        if (selectsNoFollowers(draft)) return [];
        throw new RequestRejectedError('no-matching-link', 'No links currently match this selector.');
      }
      case 'partition': {
        const [label, links] = await this.#cuts(draft.shape, this.#present);
        if (links.length > 0) return [{ type: 'partition', links, shape: shortenLabel(label) }];
        if (selectsNoFollowers(draft)) return [];
        throw new RequestRejectedError('no-matching-link', 'This partition does not separate any nodes.');
      }
      case 'regions':
        return this.#between(draft.regions);
    }
  }

  async #cuts(shape: PartitionShape, nodes: readonly NodeId[]): Promise<[shape: string, links: string[]]> {
    if ('groups' in shape) {
      const groups: NodeId[][] = [];
      for (const group of shape.groups)
        groups.push(await this.#cast.resolveAll(group.filter((one) => one !== 'rest' && !isCounted(one))));
      for (const [at, group] of shape.groups.entries())
        for (const target of group.filter(isCounted))
          groups[at]?.push(...(await this.#cast.resolve(target, groups.flat())));
      const rest = nodes.filter((node) => !groups.some((group) => group.includes(node)));
      for (const [at, group] of shape.groups.entries()) if (group.includes('rest')) groups[at]?.push(...rest);
      return [
        `groups ${groups.map((group) => group.join(' ')).join(' | ')}`,
        listLinksBetweenGroups(groups, nodes),
      ];
    }
    if ('isolate' in shape) {
      const alone = await (shape.skipsIsolated
        ? this.#cast.resolveConnected(shape.isolate, () => this.#isolated)
        : this.#cast.resolve(shape.isolate));
      const rest = nodes.filter((node) => !alone.includes(node));
      return [formatIsolation(alone), listLinksBetweenGroups([...alone.map((node) => [node]), rest], nodes)];
    }
    if ('halves' in shape) {
      const drawn = toShuffled(nodes, this.#random);
      const some = drawn.slice(0, getSmallerHalfSize(nodes));
      return ['halves', listLinksBetweenGroups([some, nodes.filter((node) => !some.includes(node))], nodes)];
    }
    if ('ring' in shape) return ['majority ring', listLinksCutByMajorityRing(nodes)];
    if ('oneWay' in shape) {
      const from = await this.#cast.resolve(shape.oneWay.from);
      const to = await this.#cast.resolve(shape.oneWay.to, isCounted(shape.oneWay.to) ? from : []);
      return ['one way', listLinksBetween(from, to)];
    }
    if ('bridge' in shape) {
      const bridge = await this.#cast.one(shape.bridge);
      return [`bridge ${bridge}`, listLinksCutByBridgePartition(bridge, nodes)];
    }
    return ['links', await this.#selectLinks(shape.links, () => true)];
  }

  /**
   * Simulates geographic latency: returns one delay fault for each ordered pair of regions that contain
   * nodes.
   */
  #between(regions: Readonly<Record<NodeId, string>>): Fault[] {
    const links = new Map<string, Fault & { type: 'delay' }>();
    for (const [from, fromRegion] of Object.entries(regions))
      for (const [to, toRegion] of Object.entries(regions)) {
        if (from === to || fromRegion === toRegion) continue;
        const key = `${fromRegion} ${toRegion}`;
        const known = links.get(key);
        if (known !== undefined) known.links.push(formatLinkName(from, to));
        else
          links.set(key, {
            type: 'delay',
            links: [formatLinkName(from, to)],
            delay: { kind: 'wan', from: fromRegion, to: toRegion },
          } as Fault & { type: 'delay' });
      }
    return [...links.values()];
  }

  /** Resolves link selectors. `follower` and `2 followers` select followers whose links are available. */
  async #selectLinks(
    selectors: readonly LinkSelector[],
    areAvailable: (links: LinkName[]) => boolean,
  ): Promise<LinkName[]> {
    const chosen = new Map<NodeTarget, readonly NodeId[]>();
    const lookUp = (end: NodeTarget): readonly NodeId[] => chosen.get(end) ?? this.#cast.now(end);
    const ends = listLinkEnds(selectors);
    // This waits for a leader, and rejects a reference that matches no node.
    for (const target of ends) await this.#cast.resolve(target);
    for (const target of ends.filter((end) => end === 'follower' || isCounted(end))) {
      const own = selectors.filter(({ from, to }) => from === target || to === target);
      const isAvailable = (node: NodeId): boolean =>
        areAvailable(resolveLinks(own, this.#present, (end) => (end === target ? [node] : lookUp(end))));
      chosen.set(target, await this.#cast.resolveAvailable(target, isAvailable));
    }
    return resolveLinks(selectors, this.#present, lookUp);
  }

  /** The nodes whose links to all other nodes are cut. */
  get #isolated(): NodeId[] {
    const cut = new Set(
      this.#cluster.faults.flatMap(({ fault }) => (fault.type === 'partition' ? fault.links : [])),
    );
    if (cut.size === 0) return [];
    const nodes = this.#present;
    return nodes.filter((node) => listLinksBetween([node], nodes).every((link) => cut.has(link)));
  }

  get #present(): NodeId[] {
    return this.#cluster.nodes.map(({ id }) => id);
  }
}

function isCounted(target: NodeTarget): boolean {
  return parseFollowerCount(target) !== undefined;
}

function selectsNoFollowers(draft: UnresolvedFault): boolean {
  return listNodesInFault(draft).some((target) => parseFollowerCount(target) === 0);
}

/** With many nodes, the list of their names is longer than the label of a partition may be. */
function shortenLabel(label: string): string {
  if (label.length <= PARTITION_SHAPE_LENGTH_MAX) return label;
  return `${label.slice(0, label.lastIndexOf(' ', PARTITION_SHAPE_LENGTH_MAX - 2))} …`;
}

/**
 * Converts a fault into a command. A kill, stop or pause without a duration has its own command; all other
 * faults use `inject`.
 */
export function toFaultCommand(fault: Fault, forMs: number | undefined): Command {
  const { type } = fault;
  const isPlain = type === 'stop' || type === 'pause' || (type === 'kill' && fault.point === undefined);
  if (isPlain && forMs === undefined) return { kind: type, node: fault.node };
  return { kind: 'inject', fault, ...(forMs === undefined ? {} : { forMs }) };
}

/** Returns a copy of the items in random order. */
export function toShuffled<T>(items: readonly T[], random: () => number): T[] {
  const drawn = [...items];
  for (let at = drawn.length - 1; at > 0; at--) {
    const other = Math.floor(random() * (at + 1));
    const held = drawn[at] as T;
    drawn[at] = drawn[other] as T;
    drawn[other] = held;
  }
  return drawn;
}
