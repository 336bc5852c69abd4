/**
 * Generates random actions for the nemesis (the fault injector), limited to faults that the protocol is
 * supposed to tolerate.
 */
import { withDefaultReplicationOptions } from '../../consensus/log-options.ts';
import type { ProtocolId, ProtocolOptions } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { listCrashPoints } from '../../node/faults/crash-points.ts';
import type { FailpointName } from '../../trace/model/faults/failpoint-names.ts';
import type { DelayDistribution, Fault } from '../../trace/model/faults/fault.ts';
import {
  listAllLinks,
  listLinksCutByBridgePartition,
  listLinksBetweenGroups,
  listLinksCutByMajorityRing,
  listLinksBetween,
} from '../../trace/model/faults/links.ts';
import { DEFAULT_NEMESIS_WEIGHTS, type NemesisActionKind, type NemesisPlan } from '../language/nemesis.ts';
import { explainUnsupportedNemesisAction } from '../language/unsupported-features.ts';
import { toShuffled } from './fault-step-runner.ts';
import { sentence } from '../../control/operator.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import { getAbilities } from '../../trace/model/coverage/abilities.ts';

/** The cluster state that the choice of an action depends on. */
export interface NemesisClusterState {
  readonly nodes: readonly NodeId[];
  readonly leader: NodeId | undefined;
  /** Nodes that can be taken down while a majority keeps running. */
  readonly expendable: readonly NodeId[];
  /** Voters that can be demoted temporarily or replaced. */
  readonly exchangeable: readonly NodeId[];
  /** Unused names for a new node. */
  readonly free: readonly NodeId[];
  readonly options: ProtocolOptions;
}

/** A generated action: a fault or an operator command. */
export type NemesisAction =
  | { readonly kind: 'fault'; readonly fault: Fault }
  | { readonly kind: 'transfer' | 'snapshot' | 'campaign'; readonly node: NodeId }
  /** A voter's disk is corrupted or wiped, and must be replaced. */
  | { readonly kind: 'lost-disk'; readonly node: NodeId; readonly fault: Fault }
  /** Replaces a voter with `successor`. Without a successor, the voter is demoted and promoted again. */
  | { readonly kind: 'membership'; readonly node: NodeId; readonly successor?: NodeId };

export class NemesisActionGenerator {
  readonly #random: () => number;
  readonly #weights: readonly (readonly [NemesisActionKind, number])[];
  readonly #sum: number;
  readonly #points: readonly FailpointName[];
  readonly #canFlipBits: boolean;

  /** Throws {@link RequestRejectedError} if the cluster supports none of the actions that have a weight. */
  constructor(
    random: () => number,
    weights: NemesisPlan['weights'],
    protocol: ProtocolId,
    missing = getAbilities({ protocol }),
  ) {
    this.#random = random;
    this.#points = listCrashPoints(protocol);
    this.#canFlipBits = missing['bit-rot'] === undefined;
    const given = weights === undefined ? DEFAULT_NEMESIS_WEIGHTS : weights;
    this.#weights = (Object.entries(given) as [NemesisActionKind, number | undefined][]).flatMap(
      ([kind, weight = 0]) =>
        weight === 0 || explainUnsupportedNemesisAction(missing, kind) !== undefined
          ? []
          : [[kind, weight] as const],
    );
    this.#sum = this.#weights.reduce((sum, [, weight]) => sum + weight, 0);
    if (this.#sum > 0) return;
    const reasons = (Object.keys(given) as NemesisActionKind[]).flatMap(
      (kind) => explainUnsupportedNemesisAction(missing, kind) ?? [],
    );
    throw new RequestRejectedError(
      'not-supported',
      `The nemesis has no action to take. ${reasons.map(sentence).join(' ')}`,
    );
  }

  between({ min, max }: { readonly min: number; readonly max: number }): number {
    return Math.round(min + this.#random() * (max - min));
  }

  pick<T>(items: readonly T[]): T | undefined {
    return items[Math.floor(this.#random() * items.length)];
  }

  sample<T>(items: readonly T[], count: number): T[] {
    return toShuffled(items, this.#random).slice(0, count);
  }

  chance(share: number): boolean {
    return this.#random() < share;
  }

  kind(): NemesisActionKind {
    let left = this.#random() * this.#sum;
    for (const [kind, weight] of this.#weights) {
      left -= weight;
      if (left < 0) return kind;
    }
    return this.#weights.at(-1)?.[0] ?? 'partition';
  }

  /** Generates an action of this kind, or returns undefined if none is currently possible. */
  draw(kind: NemesisActionKind, view: NemesisClusterState): NemesisAction | undefined {
    const fault = this.#onNode(kind, view) ?? this.#onLinks(kind, view);
    if (fault !== undefined) return { kind: 'fault', fault };
    if (kind === 'membership') return this.#exchange(view);
    if (kind === 'lost-disk') return this.#lostDisk(view);
    if (kind !== 'transfer' && kind !== 'snapshot' && kind !== 'campaign') return undefined;
    const others = kind === 'transfer' ? view.nodes.filter((id) => id !== view.leader) : view.nodes;
    const node = this.pick(others);
    return node === undefined ? undefined : { kind, node };
  }

  #exchange({ exchangeable, free }: NemesisClusterState): NemesisAction | undefined {
    const node = this.pick(exchangeable);
    if (node === undefined) return undefined;
    const successor = this.chance(0.5) ? this.pick(free) : undefined;
    return { kind: 'membership', node, ...(successor === undefined ? {} : { successor }) };
  }

  #lostDisk({ exchangeable, expendable }: NemesisClusterState): NemesisAction | undefined {
    const node = this.pick(exchangeable.filter((id) => expendable.includes(id)));
    if (node === undefined) return undefined;
    const fault: Fault =
      !this.#canFlipBits || this.chance(0.5)
        ? { type: 'wiped-disk', node }
        : { type: 'bit-rot', node, seed: this.between({ min: 0, max: 2 ** 31 }) };
    return { kind: 'lost-disk', node, fault };
  }

  /**
   * Generates a clock fault. Leases rely on bounded clock drift, so with lease reads only drift within that
   * bound is allowed.
   */
  #onClock(kind: NemesisActionKind, { nodes, expendable, options }: NemesisClusterState): Fault | undefined {
    const node = this.pick(nodes);
    if (node === undefined) return undefined;
    if (kind === 'clock-drift') {
      const share = withDefaultReplicationOptions(options).clockDriftBound * (2 * this.#random() - 1) * 0.9;
      return { type: 'clock-drift', node, rate: 1 + share };
    }
    if (withDefaultReplicationOptions(options).reads === 'lease') return undefined;
    const { max } = options.electionTimeoutMs;
    switch (kind) {
      case 'clock-step': {
        // A clock that is set back stalls until it reaches its previous time again.
        const byMs = this.chance(0.5)
          ? this.between({ min: 50, max: 3 * max })
          : -this.between({ min: 50, max });
        return { type: 'clock-step', node, byMs };
      }
      case 'clock-strobe': {
        const byMs = this.between({ min: 50, max: 2 * max });
        return { type: 'clock-strobe', node, byMs, everyMs: this.between({ min: 50, max: 500 }) };
      }
      case 'clock-freeze': {
        const frozen = this.pick(expendable);
        return frozen === undefined ? undefined : { type: 'clock-freeze', node: frozen };
      }
      default:
        return undefined;
    }
  }

  #onNode(kind: NemesisActionKind, view: NemesisClusterState): Fault | undefined {
    if (kind.startsWith('clock-')) return this.#onClock(kind, view);
    const { nodes, leader, expendable } = view;
    const node = this.pick(expendable);
    switch (kind) {
      case 'slow-disk': {
        const slowed = this.pick(nodes);
        return slowed === undefined
          ? undefined
          : { type: 'slow-disk', node: slowed, write: this.#shortTime() };
      }
      case 'cpu-stall': {
        const stalled = this.pick(nodes);
        const busyMs = this.between({ min: 20, max: 120 });
        return stalled === undefined
          ? undefined
          : { type: 'cpu-stall', node: stalled, busyMs, everyMs: busyMs * 3 };
      }
      case 'slow-apply': {
        const slowed = this.pick(nodes);
        return slowed === undefined ? undefined : { type: 'slow-apply', node: slowed };
      }
      case 'kill-leader':
        return leader !== undefined && expendable.includes(leader)
          ? { type: 'kill', node: leader }
          : undefined;
      default:
    }
    if (node === undefined) return undefined;
    switch (kind) {
      case 'kill':
      case 'stop':
      case 'pause':
        return { type: kind, node };
      case 'kill-at-point': {
        const point = this.pick(this.#points);
        return point === undefined
          ? undefined
          : { type: 'kill', node, point, nth: this.between({ min: 1, max: 5 }) };
      }
      case 'power-loss':
        return { type: 'power-loss', node, kept: this.#random() };
      case 'failing-sync':
        return { type: 'failing-sync', node, nth: this.between({ min: 1, max: 5 }) };
      case 'full-disk':
        return { type: 'full-disk', node, bytesLeft: this.between({ min: 0, max: 200_000 }) };
      default:
        return undefined;
    }
  }

  #onLinks(kind: NemesisActionKind, { nodes, leader }: NemesisClusterState): Fault | undefined {
    if (nodes.length < 2) return undefined;
    const some = (): string[] => {
      const links = listAllLinks(nodes);
      return this.sample(links, this.between({ min: 1, max: links.length }));
    };
    const share = (): number => Math.round((0.02 + 0.28 * this.#random()) * 1_000) / 1_000;
    const ms = (min: number, max: number): number => this.between({ min, max });
    switch (kind) {
      case 'partition':
        return this.#partition(nodes);
      case 'isolate-leader': {
        if (leader === undefined) return undefined;
        const rest = nodes.filter((id) => id !== leader);
        return {
          type: 'partition',
          links: listLinksBetweenGroups([[leader], rest], [leader, ...rest]),
          shape: `${leader} isolated`,
        };
      }
      case 'one-way': {
        const some = this.sample(nodes, ms(1, nodes.length - 1));
        const others = nodes.filter((id) => !some.includes(id));
        return { type: 'partition', links: listLinksBetween(some, others), shape: 'one way' };
      }
      case 'bridge': {
        const drawn = this.sample(nodes, nodes.length);
        const links = listLinksCutByBridgePartition(drawn[0] ?? '', drawn);
        return links.length === 0
          ? undefined
          : { type: 'partition', links, shape: `bridge ${drawn[0] ?? ''}` };
      }
      case 'delay':
        return { type: 'delay', links: some(), delay: this.#shortTime() };
      case 'loss':
      case 'duplicate':
        return { type: kind, links: some(), share: share() };
      case 'reorder':
        return { type: 'reorder', links: some(), share: share(), byMs: ms(5, 60) };
      case 'replay':
        return { type: 'replay', links: some(), share: share(), afterMs: ms(50, 1_000) };
      case 'rate':
        return { type: 'rate', links: some(), bytesPerSecond: ms(20_000, 200_000) };
      case 'clog':
        return { type: 'clog', links: some() };
      case 'corrupt':
        return { type: 'corrupt', links: some(), share: share() / 10 };
      case 'reset':
        return { type: 'reset', links: some(), everyMs: ms(200, 1_000) };
      case 'half-open':
        return { type: 'half-open', links: some() };
      case 'slice':
        return { type: 'slice', links: some(), bytes: ms(16, 512), gapMs: ms(0, 3) };
      case 'slow-close':
        return { type: 'slow-close', links: some(), ms: ms(50, 500) };
      default:
        return undefined;
    }
  }

  #partition(nodes: readonly NodeId[]): Fault {
    const drawn = this.sample(nodes, nodes.length);
    if (nodes.length > 3 && this.chance(0.2))
      return { type: 'partition', links: listLinksCutByMajorityRing(drawn), shape: 'majority ring' };
    const size = this.between({ min: 1, max: nodes.length - 1 });
    const groups = [drawn.slice(0, size), drawn.slice(size)];
    return { type: 'partition', links: listLinksBetweenGroups(groups, nodes), shape: 'halves' };
  }

  #shortTime(): DelayDistribution {
    const mean = this.between({ min: 2, max: 40 });
    if (this.chance(0.3)) return { kind: 'pareto', minMs: mean / 2, shape: 2 };
    return { kind: 'normal', meanMs: mean, deviationMs: mean / 3 };
  }
}
