/** Resolves a scenario's node references, such as `leader` or `$old`, while it runs. */
import { allowForElection } from '../../control/command-deadline.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { isHealthyTarget, isRoleTarget, parseFollowerCount, type NodeTarget } from '../language/names.ts';
import { pluralize } from '../../text/words.ts';
import { listHealthyNodes } from './healthy-nodes.ts';
import { findLeader, type ClusterObserver } from '../../control/live-state.ts';
import type { ClusterOperator } from '../../control/operator.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';

/** How long a step that refers to the leader waits for one to be elected, with usual timers. */
const LEADER_MS_MAX = 60_000;

export class TargetResolver {
  readonly #cluster: ControllableCluster;
  readonly #live: ClusterObserver;
  readonly #operator: ClusterOperator;
  readonly #random: () => number;
  readonly #signal: AbortSignal | undefined;
  /** The aliases defined by `let` steps. */
  readonly #bound = new Map<string, NodeId>();
  /** True after a step has selected `0 followers`. A later step may then find no node to restart or resume. */
  #hasSelectedNone = false;

  constructor(
    cluster: ControllableCluster,
    live: ClusterObserver,
    operator: ClusterOperator,
    random: () => number,
    signal: AbortSignal | undefined,
  ) {
    this.#cluster = cluster;
    this.#live = live;
    this.#operator = operator;
    this.#random = random;
    this.#signal = signal;
  }

  /** Defines the aliases of a `let` step. A healthy target never selects a node that the step has already named. */
  async bind(aliases: Readonly<Record<string, NodeTarget>>): Promise<void> {
    const taken: NodeId[] = [];
    for (const [name, target] of Object.entries(aliases)) {
      const node = await this.one(target, isHealthyTarget(target) ? taken : []);
      this.#bound.set(name, node);
      taken.push(node);
    }
  }

  /** The node of each alias that has been defined so far. */
  get aliases(): Record<string, NodeId> {
    return Object.fromEntries(this.#bound);
  }

  /** The nodes that are running and not paused. */
  get up(): NodeId[] {
    return this.#cluster.nodes.filter(({ alive, paused }) => alive && !paused).map(({ id }) => id);
  }

  /**
   * Resolves a target, waiting for a leader if the target depends on one. Rejects with
   * {@link RequestRejectedError} if too few nodes match.
   */
  async resolve(target: NodeTarget, except: readonly NodeId[] = []): Promise<NodeId[]> {
    if (parseFollowerCount(target) !== undefined)
      return this.resolveAvailable(target, (node) => !except.includes(node));
    const found = (await this.#find(target)).filter((node) => !except.includes(node));
    const mayBeEmpty = this.#hasSelectedNone && (target === 'killed' || target === 'paused');
    if (found.length === 0 && !mayBeEmpty)
      throw new RequestRejectedError('no-matching-node', `No node currently matches "${target}".`);
    return found;
  }

  /**
   * Like {@link resolve}, but `2 followers` selects only available followers. `follower` prefers one, and otherwise
   * leaves it to the command to say what is wrong with the first follower.
   */
  async resolveAvailable(target: NodeTarget, isAvailable: (node: NodeId) => boolean): Promise<NodeId[]> {
    const count = parseFollowerCount(target);
    if (count === undefined) {
      const found = await this.resolve(target);
      const free = target === 'follower' ? this.now('followers').find(isAvailable) : undefined;
      return free === undefined ? found : [free];
    }
    const running = await this.#find('followers');
    const available = running.filter(isAvailable);
    if (available.length < count) {
      const taken = running.length - available.length;
      const affected =
        taken === 0 ? '' : `, of which ${taken} already ${taken === 1 ? 'has' : 'have'} this fault`;
      throw new RequestRejectedError(
        'no-matching-node',
        `Cannot choose ${target}: the cluster has ${pluralize(running.length, 'running follower')}${affected}.`,
      );
    }
    this.#hasSelectedNone ||= count === 0;
    return available.slice(0, count);
  }

  /** Like {@link resolve}, but a role selects none of the `isolated` nodes. `leader` waits for a successor. */
  async resolveConnected(target: NodeTarget, isolated: () => readonly NodeId[]): Promise<NodeId[]> {
    if (target !== 'leader' && target !== 'follower' && target !== 'random')
      return this.resolveAvailable(target, (node) => !isolated().includes(node));
    const list = (): NodeId[] =>
      (target === 'random' ? this.up : this.now(target === 'leader' ? target : 'followers')).filter(
        (node) => this.up.includes(node) && !isolated().includes(node),
      );
    if (target === 'leader') await this.#live.until(() => list()[0], this.#leaderMsMax, this.#signal);
    if (target === 'follower') await this.#find('leader');
    const nodes = list();
    const node = nodes[target === 'random' ? Math.floor(this.#random() * nodes.length) : 0];
    if (node === undefined)
      throw new RequestRejectedError('no-matching-node', `No connected node matches "${target}".`);
    return [node];
  }

  async resolveAll(targets: readonly NodeTarget[]): Promise<NodeId[]> {
    const found: NodeId[] = [];
    for (const target of targets) found.push(...(await this.resolve(target)));
    return found;
  }

  async one(target: NodeTarget, except?: readonly NodeId[]): Promise<NodeId> {
    const [first = ''] = await this.resolve(target, except);
    return first;
  }

  /** Returns the nodes that match the target right now, without waiting for a leader. */
  now(target: NodeTarget): NodeId[] {
    const { nodes } = this.#cluster;
    if (target === 'all') return nodes.filter(({ alive }) => alive).map(({ id }) => id);
    if (target === 'killed') return nodes.filter(({ alive }) => !alive).map(({ id }) => id);
    if (target === 'paused') return nodes.filter(({ paused }) => paused).map(({ id }) => id);
    if (target === 'random') {
      const { up } = this;
      return up.length === 0 ? [] : [up[Math.floor(this.#random() * up.length)] ?? ''];
    }
    if (isHealthyTarget(target))
      return this.#live.latest ? listHealthyNodes(this.#live.latest.state, target) : [];
    if (target === 'other')
      return this.up.filter((id) => ![...this.#bound.values()].includes(id)).slice(0, 1);
    if (target.startsWith('$')) return [this.#bound.get(target)].filter((node) => node !== undefined);
    if (!isRoleTarget(target)) return [target];
    const leader = findLeader(this.#live.latest);
    if (target === 'leader') return leader === undefined ? [] : [leader];
    // With many groups, roles refer to group 0.
    const members = this.#cluster.groupMembers?.[0];
    const followers = this.up.filter(
      (id) => id !== leader && this.#live.node(id)?.role !== 'learner' && members?.includes(id) !== false,
    );
    return followers.slice(0, target === 'follower' ? 1 : parseFollowerCount(target));
  }

  get #leaderMsMax(): number {
    return allowForElection(LEADER_MS_MAX, this.#cluster.options);
  }

  async #find(target: NodeTarget): Promise<NodeId[]> {
    if (!isRoleTarget(target)) return this.now(target);
    const ending = this.#signal === undefined ? {} : { signal: this.#signal };
    const leader = await this.#operator.leader({ cause: '', msMax: this.#leaderMsMax, ...ending });
    return target === 'leader' ? [leader] : this.now(target);
  }
}
