/**
 * Runs the nemesis, a Jepsen-style random fault injector: a period of overlapping faults, followed by a
 * stable phase in which liveness can be checked.
 */
import { createVoterConfiguration } from '../../consensus/configuration.ts';
import { listVoters } from '../../consensus/members.ts';
import { allowForElection } from '../../control/command-deadline.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { FaultId } from '../../trace/model/events.ts';
import { listFaultsOnNode } from '../../trace/model/faults/active-faults.ts';
import { findFaultConflict, overlapsActiveBlockingFault } from '../../trace/model/faults/conflicts.ts';
import { isLinkFault, type Fault } from '../../trace/model/faults/fault.ts';
import { listLinksBetween } from '../../trace/model/faults/links.ts';
import type { NemesisPlan } from '../language/nemesis.ts';
import { findCommittedConfiguration } from '../../control/committed-configuration.ts';
import { findLeader, type ClusterObserver } from '../../control/live-state.ts';
import {
  NemesisActionGenerator,
  type NemesisAction,
  type NemesisClusterState,
} from './nemesis-action-generator.ts';
import { MembershipChurn, MEMBERSHIP_CHANGE_TIMEOUT_MS } from './membership-churn.ts';
import type { ExecuteCommand } from '../../control/command-executor.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import { pause } from '../../control/control-clock.ts';
import { getAbilities } from '../../trace/model/coverage/abilities.ts';
import { haltsNode } from '../../trace/model/faults/effects.ts';
import { formsBothQuorums, readQuorums } from '../../trace/model/quorums.ts';

interface InjectedFault {
  readonly id: FaultId;
  readonly fault: Fault;
  readonly endsMs: number;
}

/** The maximum number of attempts to generate an action that is currently possible. */
const DRAWS_MAX = 12;
/** How often the nemesis checks for faults to start or heal. */
const TICK_MS = 50;

export class Nemesis {
  readonly #cluster: ControllableCluster;
  readonly #live: ClusterObserver;
  readonly #options: ProtocolOptions;
  readonly #ask: ExecuteCommand;
  readonly #signal: AbortSignal | undefined;
  readonly #exchange: MembershipChurn;
  /** The time until which a node's clock may still be stalled by a fault that set it back. */
  #stalledUntilMs = 0;

  constructor(
    cluster: ControllableCluster,
    live: ClusterObserver,
    options: ProtocolOptions,
    ask: ExecuteCommand,
    signal: AbortSignal | undefined,
  ) {
    this.#cluster = cluster;
    this.#live = live;
    this.#options = options;
    this.#ask = ask;
    this.#signal = signal;
    this.#exchange = new MembershipChurn(cluster, live, ask);
  }

  async perform(plan: NemesisPlan, random: () => number): Promise<void> {
    const { protocol, systemAbilities, isSimulated } = this.#cluster;
    const engine = isSimulated ? 'simulation' : undefined;
    const missing = getAbilities({ protocol, systemAbilities, engine });
    const generator = new NemesisActionGenerator(random, plan.weights, protocol, missing);
    const { clock } = this.#live;
    const endsMs = clock.nowMs() + plan.for;
    let active: readonly InjectedFault[] = [];
    let nextMs = clock.nowMs();
    while (clock.nowMs() < endsMs && !this.#ended) {
      active = await this.#endOverdue(active);
      if (clock.nowMs() >= nextMs) {
        nextMs = clock.nowMs() + generator.between(plan.every);
        if (active.length < plan.atOnce) {
          const begun = await this.#begin(generator, plan, active);
          if (begun !== undefined) active = [...active, begun];
        }
      }
      await pause(clock, TICK_MS, this.#signal);
    }
    if (this.#ended) return;
    await this.#ask({ kind: 'heal' }, { requireHealedExcept: this.#exchange.replaced ?? 'nobody' });
    await this.#exchange.settled();
    await pause(clock, this.#stalledUntilMs - clock.nowMs(), this.#signal);
    if (this.#ended) return;
    // The liveness rule needs new commits, which an idle group among many does not have.
    if (plan.stable !== 'healed' && this.#cluster.groupMembers === undefined)
      await this.#stablePhase(generator, plan.stable);
  }

  get #ended(): boolean {
    return this.#signal?.aborted === true;
  }

  async #endOverdue(active: readonly InjectedFault[]): Promise<readonly InjectedFault[]> {
    const left: InjectedFault[] = [];
    for (const one of active) {
      if (one.endsMs > this.#live.clock.nowMs()) {
        left.push(one);
        continue;
      }
      // The fault may already have ended because its node was restarted for another reason.
      if (this.#cluster.faults.some(({ id }) => id === one.id)) await this.#end(one);
    }
    return left;
  }

  async #end({ id, fault }: InjectedFault): Promise<void> {
    try {
      await this.#ask({ kind: 'end-fault', fault: id });
    } catch (error) {
      // A node that has been removed in the meantime is not restarted.
      const isGone = !isLinkFault(fault) && !this.#cluster.nodes.some((node) => node.id === fault.node);
      if (!isGone) throw error;
    }
  }

  async #begin(
    generator: NemesisActionGenerator,
    plan: NemesisPlan,
    active: readonly InjectedFault[],
  ): Promise<InjectedFault | undefined> {
    for (let draw = 1; draw <= DRAWS_MAX; draw++) {
      const drawn = generator.draw(generator.kind(), this.#view(active));
      if (drawn === undefined || !this.#canBegin(drawn)) continue;
      const lastsMs = generator.between(plan.lasting);
      try {
        const timeout = {
          msMax: plan.for + allowForElection(MEMBERSHIP_CHANGE_TIMEOUT_MS, this.#options),
        };
        if (drawn.kind === 'membership') {
          this.#exchange.begin(drawn.node, drawn.successor, timeout);
          return undefined;
        }
        if (drawn.kind === 'lost-disk') {
          const lost = await this.#inject(drawn.fault);
          if (lost !== undefined) this.#exchange.replaceDisk(drawn.node, timeout);
          return undefined;
        }
        if (drawn.kind !== 'fault') {
          this.#suggest(drawn);
          return undefined;
        }
        const { fault } = drawn;
        const id = await this.#inject(fault);
        if (fault.type === 'clock-step') {
          this.#noteStep(fault.byMs);
          return undefined;
        }
        if (id !== undefined) return { id, fault, endsMs: this.#live.clock.nowMs() + lastsMs };
      } catch (error) {
        // A node went down just as the action was issued. Try another action.
        if (!(error instanceof RequestRejectedError)) throw error;
      }
    }
    return undefined;
  }

  /**
   * Injects a fault and returns its id. Returns undefined if the fault is rejected, for example because its
   * node has just gone down. The rejection is recorded.
   */
  async #inject(fault: Fault): Promise<FaultId | undefined> {
    try {
      return (await this.#ask({ kind: 'inject', fault })).fault;
    } catch (error) {
      if (!(error instanceof RequestRejectedError)) throw error;
      return undefined;
    }
  }

  /**
   * Updates `#stalledUntilMs` after a clock jump. A clock that is set back stalls until it catches up. To be
   * safe, this assumes that all backward jumps hit the same clock, so their durations add up.
   */
  #noteStep(byMs: number): void {
    if (byMs < 0) this.#stalledUntilMs = Math.max(this.#stalledUntilMs, this.#live.clock.nowMs()) - byMs;
  }

  #canBegin(drawn: NemesisAction): boolean {
    if (drawn.kind === 'membership') return true;
    // Do not destroy the disk of a node that has another active fault. Healing that fault would restart the
    // node, which is impossible without its disk.
    if (drawn.kind === 'lost-disk' && listFaultsOnNode(this.#cluster.faults, drawn.node).length > 0)
      return false;
    if (drawn.kind !== 'fault') return this.#isUp(drawn.node);
    const { fault } = drawn;
    const { faults } = this.#cluster;
    // Blocking a link that is already blocked would have no effect.
    if (findFaultConflict(fault, faults) !== undefined || overlapsActiveBlockingFault(fault, faults))
      return false;
    return isLinkFault(fault) || this.#isUp(fault.node);
  }

  #suggest(drawn: Exclude<NemesisAction, { kind: 'fault' | 'membership' | 'lost-disk' }>): void {
    const { kind, node } = drawn;
    const target = kind === 'transfer' ? findLeader(this.#live.latest) : node;
    if (target === undefined || !this.#isUp(target)) return;
    const cause = this.#cluster.recordOperator({ kind, node }, 'scenario');
    this.#cluster.operate(
      target,
      kind === 'transfer' ? { kind: 'transfer-leadership', to: node } : { kind },
      cause,
    );
  }

  /**
   * Returns the cluster state from which the next action is chosen. A node is listed as `expendable` only if
   * a quorum of every group keeps running without it.
   */
  #view(active: readonly InjectedFault[]): NemesisClusterState {
    const nodes = this.#cluster.nodes.map(({ id }) => id);
    const out = new Set([
      ...nodes.filter((id) => !this.#isUp(id)),
      ...active.flatMap(({ fault }) => (isLinkFault(fault) || !takesOut(fault) ? [] : [fault.node])),
    ]);
    // A system that cannot change its membership need not report one.
    const isFixed = this.#cluster.systemAbilities?.['change-membership'] !== undefined;
    const configuration =
      findCommittedConfiguration(this.#live.latest) ??
      (isFixed ? createVoterConfiguration(nodes) : undefined);
    const groups = this.#cluster.groupMembers?.map((members) => createVoterConfiguration(members));
    const expendable = nodes.filter(
      (id) =>
        !out.has(id) &&
        (groups ?? [configuration]).every(
          (one) =>
            one !== undefined &&
            formsBothQuorums(one, readQuorums(this.#options), (voter) => voter !== id && !out.has(voter)),
        ),
    );
    const { exchangeable, free } = this.#exchange;
    const leader = findLeader(this.#live.latest);
    return {
      nodes,
      leader,
      expendable,
      exchangeable,
      free,
      options: this.#options,
    };
  }

  /** True if the node is ready and not paused. A node that is still starting would reject commands. */
  #isUp(id: NodeId): boolean {
    return this.#cluster.nodes.some((node) => node.id === id && node.ready && !node.paused);
  }

  /**
   * Starts the stable phase, in which a random quorum of the nodes is healthy and connected. The other
   * nodes are crashed, isolated, or connected to only part of that quorum.
   */
  async #stablePhase(
    generator: NemesisActionGenerator,
    rest: 'random' | 'crash' | 'cut' | 'bridge',
  ): Promise<void> {
    const configuration = findCommittedConfiguration(this.#live.latest);
    const voters = configuration === undefined ? [] : listVoters(configuration);
    const healthy = new Set(voters);
    for (const id of generator.sample(voters, voters.length)) {
      healthy.delete(id);
      if (
        configuration === undefined ||
        !formsBothQuorums(configuration, readQuorums(this.#options), (voter) => healthy.has(voter))
      )
        healthy.add(id);
    }
    const others = this.#cluster.nodes.map(({ id }) => id).filter((id) => !healthy.has(id));
    this.#cluster.recordOperator({ kind: 'stable-phase', healthy: [...healthy], rest: others }, 'scenario');
    for (const id of others) {
      const how = rest === 'random' ? (generator.pick(['crash', 'cut', 'bridge'] as const) ?? 'cut') : rest;
      const reached =
        how === 'bridge'
          ? generator.sample([...healthy], generator.between({ min: 1, max: healthy.size - 1 }))
          : [];
      const fault = how === 'crash' ? ({ type: 'kill', node: id } as const) : this.#cutOff(id, reached);
      await this.#ask({ kind: 'inject', fault });
    }
  }

  #cutOff(id: NodeId, reached: readonly NodeId[]): Fault {
    const peers = this.#cluster.nodes
      .map((node) => node.id)
      .filter((peer) => peer !== id && !reached.includes(peer));
    const shape = reached.length === 0 ? `${id} isolated` : `${id} reaches ${reached.join(' ')}`;
    return {
      type: 'partition',
      links: [...listLinksBetween([id], peers), ...listLinksBetween(peers, [id])],
      shape,
    };
  }
}

/** True if the fault may keep its node down or unresponsive while it is active. */
function takesOut(fault: Fault): boolean {
  return haltsNode(fault) || fault.type === 'clock-freeze';
}
