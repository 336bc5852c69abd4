/**
 * Sends operator commands to the replicas of a running cluster and waits for the commands to complete. It
 * watches the recorded events to find the leader and to detect commits and rejections. If the leader changes
 * before a command completes, the command is retried on the new leader.
 */
import { isJointConfiguration, isMember, isVoter } from '../consensus/members.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
import { assertRunning } from '../trace/model/commands/node-preconditions.ts';
import { changeConfiguration, isChangeRejected } from '../consensus/configuration.ts';
import { getProtocol, type AnyProtocolOptionChanges } from '../consensus/protocols.ts';
import type { Configuration, MembershipChange, NodeId, OperatorInput } from '../consensus/replica.ts';
import type { EventId } from '../trace/model/events.ts';
import { formatLinkName } from '../trace/model/faults/links.ts';
import { STOP_GRACE_MS } from '../systems/member.ts';
import { hasRunningQuorum } from '../trace/model/state/members.ts';
import type { NodeState } from '../trace/model/state/state.ts';
import { CommandDeadline, CommandTimeoutError, type CommandContext } from './command-deadline.ts';
import {
  findCommittedConfiguration,
  includesMembershipChanges,
  type MembershipTransition,
} from './committed-configuration.ts';
import {
  findCommitIndex,
  findLeader,
  getCaughtUpIndex,
  getRecordedNs,
  type CommandReceipt,
  type ClusterObserver,
  type ObservedClusterState,
} from './live-state.ts';
import type { ControllableCluster } from '../cluster/running-cluster.ts';
import { getAbilities } from '../trace/model/coverage/abilities.ts';

/** A set of membership changes that are made together. */
export interface MembershipRequest {
  readonly add?: readonly { readonly node: NodeId; readonly as: 'learner' | 'voter' }[];
  /** The nodes in `add` whose processes are not started. */
  readonly unstarted?: readonly NodeId[];
  readonly promote?: readonly NodeId[];
  readonly demote?: readonly NodeId[];
  readonly remove?: readonly NodeId[];
  /** Defaults to `auto`. */
  readonly transition?: MembershipTransition;
}

/** How long to wait for a node to record that it received a command. */
const RECEIPT_TIMEOUT_MS = 5_000;
const NOT_RECEIVED = 'the trace does not show that it received the command';

export class ClusterOperator {
  readonly #cluster: ControllableCluster;
  readonly #live: ClusterObserver;

  constructor(cluster: ControllableCluster, live: ClusterObserver) {
    this.#cluster = cluster;
    this.#live = live;
  }

  /**
   * Starts any new nodes, waits for the nodes being promoted to catch up (dissertation §4.2.1), commits the
   * change, and then stops the removed nodes. Rejects with {@link RequestRejectedError} or {@link CommandTimeoutError}.
   */
  async changeMembership(request: MembershipRequest, order: CommandContext): Promise<void> {
    this.#assertSupported('change-membership');
    const { promote = [], remove = [], transition = 'auto' } = request;
    const deadline = this.#deadline(order);
    await this.#withAddedNodes(request, order, async () => {
      for (const node of promote) await this.#caughtUp(node, deadline);
      await this.change(this.#changesOf(request), transition, order);
    });
    if (transition !== 'joint-explicit') await this.#retire(remove, order.cause);
  }

  /** Starts the nodes that the request adds, and then calls `send`. */
  async #withAddedNodes(
    request: MembershipRequest,
    order: CommandContext,
    send: () => Promise<void>,
  ): Promise<void> {
    const { add = [] } = request;
    const back = add.find(({ node, as }) => as === 'voter' && this.#cluster.wasRemoved(node));
    if (back !== undefined) throw new RequestRejectedError('must-rejoin-as-learner', comesBackAs(back.node));
    const joined: NodeId[] = [];
    try {
      for (const { node } of add) {
        await this.#cluster.addNode(node, order.cause, request.unstarted?.includes(node));
        joined.push(node);
      }
      await send();
    } catch (error) {
      // The change was rejected, so stop the nodes that were started for it.
      if (error instanceof RequestRejectedError) await this.#retire(joined, order.cause);
      throw error;
    }
  }

  /**
   * Sends a membership change to the leader once, without waiting for it to commit. The leader's response is
   * recorded. Added nodes are started first, but removed nodes are not stopped.
   */
  async proposeChange(request: MembershipRequest, order: CommandContext): Promise<void> {
    const deadline = this.#deadline(order);
    const { transition = 'auto' } = request;
    await this.#withAddedNodes(request, order, async () => {
      const command = { kind: 'change-membership', changes: this.#changesOf(request), transition } as const;
      await this.#sendCommand(await this.#leader(deadline), command, deadline);
    });
  }

  /** Changes the configuration and waits for it to commit. No process is started or stopped. */
  async change(
    changes: readonly MembershipChange[],
    transition: MembershipTransition,
    order: CommandContext,
  ): Promise<Configuration> {
    this.#assertSupported('change-membership');
    const deadline = this.#deadline(order);
    let asked = false;
    // A change can undo an earlier one, so an older configuration on a lagging node may look like its result.
    let fromIndex = -1;
    for (;;) {
      const leader = await this.#leader(deadline);
      const { latest } = this.#live;
      const committed = findCommittedConfiguration(latest, fromIndex);
      if (asked && committed !== undefined && includesMembershipChanges(committed, changes, transition))
        return committed;
      const inForce = this.#live.node(leader)?.configuration;
      if (inForce === undefined || inForce === null) {
        await deadline.pause(`${leader} has not reported its configuration`);
        continue;
      }
      const { configuration } = inForce;
      const changed = changeConfiguration(configuration, changes, transition);
      if (isChangeRejected(changed)) {
        // The requested membership change is not valid for the current configuration. Wait instead of failing
        // if the cause is temporary: another change is still in progress, or the requested change has been
        // made but is not yet reported as committed.
        const isThere = asked && includesMembershipChanges(configuration, changes, transition);
        const settling =
          isThere ||
          inForce.committed === false ||
          (isJointConfiguration(configuration) && configuration.autoLeave);
        if (!settling) throw new RequestRejectedError('invalid-membership-change', sentence(changed.refusal));
        await deadline.pause(changed.refusal);
        continue;
      }
      asked = true;
      fromIndex = inForce.index ?? -1;
      const command = { kind: 'change-membership', changes, transition } as const;
      if (!(await this.#ask(leader, command, deadline))) continue;
      await this.#until(deadline, `the change on ${leader} is not committed`, (snapshot) => {
        const now = findCommittedConfiguration(snapshot, fromIndex);
        if (now !== undefined && includesMembershipChanges(now, changes, transition)) return true;
        return findLeader(snapshot) === leader ? undefined : true;
      });
    }
  }

  /** Like {@link proposeChange}, for leaving a joint configuration. */
  async proposeLeaveJoint(order: CommandContext): Promise<void> {
    this.#assertSupported('leave-joint');
    const deadline = this.#deadline(order);
    await this.#sendCommand(await this.#leader(deadline), { kind: 'leave-joint' }, deadline);
  }

  /**
   * Leaves a joint configuration that was entered with the `joint-explicit` transition, and waits for the
   * final configuration to commit.
   */
  async leaveJoint(order: CommandContext): Promise<void> {
    this.#assertSupported('leave-joint');
    const deadline = this.#deadline(order);
    let before: Configuration | undefined;
    for (;;) {
      const leader = await this.#leader(deadline);
      const committed = findCommittedConfiguration(this.#live.latest);
      if (committed !== undefined && !isJointConfiguration(committed)) {
        if (before === undefined)
          throw new RequestRejectedError('not-joint', 'The cluster is not in a joint configuration.');
        const { voters, learners, learnersNext } = before;
        const gone = before.outgoing.filter(
          (node) => ![...voters, ...learners, ...learnersNext].includes(node),
        );
        await this.#retire(gone, order.cause);
        return;
      }
      before ??= committed;
      if (!(await this.#ask(leader, { kind: 'leave-joint' }, deadline))) continue;
      await this.#until(deadline, `the change on ${leader} is not committed`, (snapshot) => {
        const now = findCommittedConfiguration(snapshot);
        return (now !== undefined && !isJointConfiguration(now)) || findLeader(snapshot) !== leader
          ? true
          : undefined;
      });
    }
  }

  /**
   * Removes a node, gives it an empty disk with a new id and adds it back as a learner, because a node that
   * lost its votes and entries must not return as a voter. If the protocol has no membership changes, the
   * node stays in the configuration, but it cannot vote because its disk id no longer matches.
   */
  async replace(node: NodeId, order: CommandContext): Promise<void> {
    const known = findCommittedConfiguration(this.#live.latest);
    this.#cluster.node(node);
    if (known === undefined || !isMember(known, node))
      throw new RequestRejectedError('not-a-member', `${node} is not a member.`);
    const isSettled = getAbilities(this.#cluster)['change-membership'] !== undefined;
    if (isSettled) return this.#cluster.replaceDisk(node, order.cause);
    await this.change([{ kind: 'remove', node }], 'auto', order);
    await this.#cluster.replaceDisk(node, order.cause);
    await this.change([this.#addition(node, 'learner')], 'auto', order);
  }

  /**
   * Stops and removes all other nodes, and resolves once the survivor leads a new cluster of one. Rejects, and changes
   * nothing, if the survivor is not running or a quorum is.
   */
  async forceNewCluster(survivor: NodeId, order: CommandContext): Promise<void> {
    this.#assertSupported('force-new-cluster');
    assertRunning(this.#cluster.node(survivor), 'form a new cluster');
    const deadline = this.#deadline(order);
    if (hasRunningQuorum(await this.#currentNodes(deadline), this.#cluster.options, (id) => this.#isUp(id)))
      throw new RequestRejectedError(
        'quorum-running',
        'A quorum of the voters is still running. Change the membership instead, or stop the nodes that you want to give up.',
      );
    const others = this.#cluster.nodes.map(({ id }) => id).filter((id) => id !== survivor);
    await this.#retire(others, order.cause);
    // Skip one term, because the survivor may be starting an election right now.
    const term = Math.max(...(await this.#currentNodes(deadline)).map((node) => node.term)) + 2;
    await this.#sendOrThrow(survivor, { kind: 'force-new-cluster', term }, order);
    await this.#until(deadline, `${survivor} has not become the leader`, (snapshot) => {
      const node = nodeIn(snapshot, survivor);
      return node?.role === 'leader' && node.term >= term ? true : undefined;
    });
  }

  /** Transfers leadership and resolves once `to` is the leader. */
  async transfer(to: NodeId, order: CommandContext): Promise<void> {
    this.#assertSupported('transfer-leadership');
    const deadline = this.#deadline(order);
    let asked = false;
    for (;;) {
      const leader = await this.#leader(deadline);
      if (leader === to) {
        if (asked) return;
        throw new RequestRejectedError('already-leader', `${to} is already the leader.`);
      }
      const configuration = this.#live.node(leader)?.configuration?.configuration;
      if (configuration !== undefined && !isVoter(configuration, to))
        throw new RequestRejectedError(
          'not-a-voter',
          `${to} is not a voter, so it cannot become the leader.`,
        );
      asked = true;
      if (!(await this.#ask(leader, { kind: 'transfer-leadership', to }, deadline))) continue;
      await this.#until(deadline, `${to} has not taken over from ${leader}`, (snapshot) => {
        if (findLeader(snapshot) !== leader) return findLeader(snapshot) === undefined ? undefined : true;
        // The leader has aborted the transfer.
        return nodeIn(snapshot, leader)?.transfer === null ? true : undefined;
      });
    }
  }

  /**
   * Requests a snapshot and resolves once it covers everything that the node had applied at the time of the
   * request.
   */
  async snapshot(node: NodeId, order: CommandContext): Promise<void> {
    const deadline = this.#deadline(order);
    const upTo = this.#live.node(node)?.applied ?? 0;
    for (;;) {
      if (hasSnapshot(this.#live.node(node), upTo)) return;
      const refusal = await this.#sendCommand(node, { kind: 'snapshot' }, deadline);
      if (refusal !== undefined) await deadline.pause(`${node} rejected the command: ${refusal}`);
      await this.#until(deadline, `${node} has not saved a snapshot`, (snapshot) =>
        hasSnapshot(nodeIn(snapshot, node), upTo) || refusal !== undefined ? true : undefined,
      );
    }
  }

  /**
   * Makes the node start an election immediately, and returns true. Returns false if it is already the leader. Rejects
   * with the node's reason if it can do neither.
   */
  async campaign(node: NodeId, order: CommandContext): Promise<boolean> {
    const leads = (): boolean => this.#live.leader() === node && this.#isUp(node);
    // On real processes, the observed leader may have been deposed since.
    if (leads()) await this.#currentNodes(this.#deadline(order));
    if (leads()) return false;
    if (this.#cluster.protocol === 'paxos') await this.#awaitLeadersBallot(node, order);
    try {
      await this.#sendOrThrow(node, { kind: 'campaign' }, order);
      return true;
    } catch (error) {
      // The node was elected while the command was in flight.
      if (error instanceof RequestRejectedError && leads()) return false;
      throw error;
    }
  }

  /**
   * Waits for the ballot of a leader that was just elected to reach the node, which would otherwise choose a lower one
   * and lose. It does not wait during a fault, which may keep the node ignorant on purpose.
   */
  async #awaitLeadersBallot(node: NodeId, { msMax, signal }: CommandContext): Promise<void> {
    const ballot = this.#live.node(this.#live.leader() ?? node)?.term ?? 0;
    const knows = (): true | undefined => (this.#live.node(node)?.term ?? ballot) >= ballot || undefined;
    if (this.#cluster.faults.length === 0 && !knows())
      await this.#live.until(knows, Math.min(msMax, this.#cluster.options.electionTimeoutMs.min), signal);
  }

  /**
   * Does what etcd does before it shuts down: asks the leader once to transfer its leadership to the most up-to-date
   * voter that it can reach. Resolves when another node leads or the attempt has failed, and never rejects for that.
   */
  async handOver(leader: NodeId, order: CommandContext): Promise<void> {
    const { configuration, progress = {} } = this.#live.node(leader) ?? {};
    const cut = this.#cluster.faults.flatMap(({ fault }) => (fault.type === 'partition' ? fault.links : []));
    const [to] = (configuration?.configuration.voters ?? [])
      .filter((id) => id !== leader && this.#isUp(id))
      .filter((id) => !cut.includes(formatLinkName(leader, id)) && !cut.includes(formatLinkName(id, leader)))
      .sort((a, b) => (progress[b]?.match ?? 0) - (progress[a]?.match ?? 0));
    if (to === undefined || !this.#isUp(leader)) return;
    this.#cluster.operate(leader, { kind: 'transfer-leadership', to }, order.cause);
    await this.#live.until(
      (snapshot) => (findLeader(snapshot) ?? leader) !== leader || !this.#isUp(leader) || undefined,
      // The leader aborts a transfer after the minimum election timeout.
      Math.min(this.#cluster.options.electionTimeoutMs.min, STOP_GRACE_MS),
      order.signal,
    );
  }

  /** Makes the leader append entries that have no command. Rejects if the node is not the leader. */
  async appendNoOps(node: NodeId, count: number, order: CommandContext): Promise<void> {
    await this.#sendOrThrow(node, { kind: 'append-no-ops', count }, order);
  }

  /** Makes the node forget its leader. Rejects with the node's reason if it cannot. */
  async forgetLeader(node: NodeId, order: CommandContext): Promise<void> {
    await this.#sendOrThrow(node, { kind: 'forget-leader' }, order);
  }

  /**
   * Changes the options and resolves once every running node has received them. Rejects, and changes
   * nothing, if the changes are invalid.
   */
  async setOptions(options: AnyProtocolOptionChanges, order: CommandContext): Promise<void> {
    const { protocol, options: current } = this.#cluster;
    const flaw = getProtocol(protocol).options.validateChanges(current, options);
    if (flaw !== undefined) throw new RequestRejectedError('invalid-options', `The option ${flaw}.`);
    const deadline = this.#deadline(order);
    const { cause } = order;
    const running = this.#cluster.nodes.filter(({ id }) => this.#isUp(id)).map(({ id }) => id);
    this.#cluster.setOptions(options, cause);
    await this.#until(deadline, 'not every node has received the command', () => {
      const answers = this.#live.receipts(cause);
      return running.every((id) => answers.some(({ node }) => node === id)) ? answers : undefined;
    });
  }

  /** Resolves once the node has applied everything that was committed at the time of the call. */
  async caughtUp(node: NodeId, order: CommandContext): Promise<void> {
    await this.#caughtUp(node, this.#deadline(order));
  }

  /** Waits for a running leader and returns it. */
  async leader(order: CommandContext): Promise<NodeId> {
    return this.#leader(this.#deadline(order));
  }

  /**
   * Adds each node's current storage id (the id of its disk) to the membership changes. Throws {@link
   * RejectedError} for an unknown node.
   */
  withDisks(changes: readonly MembershipChange[]): MembershipChange[] {
    return changes.map((change) =>
      change.kind === 'remove' ? change : { ...change, storage: this.#cluster.node(change.node).storageId },
    );
  }

  /** Throws if the cluster does not support the command, because retrying it would never succeed. */
  #assertSupported(kind: OperatorInput['kind']): void {
    const why = getAbilities(this.#cluster)[kind];
    if (why !== undefined) throw new RequestRejectedError('not-supported', sentence(why));
  }

  #changesOf({ add = [], promote = [], demote = [], remove = [] }: MembershipRequest): MembershipChange[] {
    return [
      ...add.map(({ node, as }) => this.#addition(node, as)),
      ...promote.map((node) => this.#addition(node, 'voter')),
      ...demote.map((node) => this.#addition(node, 'learner')),
      ...remove.map((node) => ({ kind: 'remove', node }) as const),
    ];
  }

  #addition(node: NodeId, as: 'learner' | 'voter'): MembershipChange {
    const kind = as === 'voter' ? 'add-voter' : 'add-learner';
    return { kind, node, storage: this.#cluster.node(node).storageId };
  }

  async #retire(nodes: readonly NodeId[], cause: EventId): Promise<void> {
    const present = nodes.filter((id) => this.#cluster.nodes.some((node) => node.id === id));
    for (const node of present) await this.#cluster.retireNode(node, cause);
  }

  async #caughtUp(node: NodeId, deadline: CommandDeadline): Promise<void> {
    const upTo = await this.#until(deadline, 'no leader is known', findCommitIndex);
    await this.#until(deadline, `${node} has not caught up to entry ${upTo}`, (snapshot) => {
      const state = nodeIn(snapshot, node);
      return state !== undefined && getCaughtUpIndex(state) >= upTo ? true : undefined;
    });
  }

  async #leader(deadline: CommandDeadline): Promise<NodeId> {
    return this.#until(deadline, 'no leader is known', (snapshot) => {
      const leader = findLeader(snapshot);
      return leader !== undefined && this.#isUp(leader) ? leader : undefined;
    });
  }

  /** Returns the nodes' states once every event up to now has been recorded. */
  async #currentNodes(deadline: CommandDeadline): Promise<readonly NodeState[]> {
    const { nowNs } = this.#cluster;
    return this.#until(deadline, 'the latest events have not been recorded', (snapshot) =>
      getRecordedNs(snapshot) >= nowNs ? snapshot.state.nodes : undefined,
    );
  }

  #deadline(order: CommandContext): CommandDeadline {
    return new CommandDeadline(order, this.#live.clock);
  }

  #isUp(id: NodeId): boolean {
    return this.#cluster.nodes.some((node) => node.id === id && node.alive && !node.paused);
  }

  /**
   * Sends a command to the leader and returns true if it was accepted. Otherwise, saves the reason for a
   * later timeout error, pauses briefly and returns false.
   */
  async #ask(leader: NodeId, command: OperatorInput, deadline: CommandDeadline): Promise<boolean> {
    let refusal: string | undefined;
    try {
      refusal = await this.#sendCommand(leader, command, deadline);
    } catch (error) {
      // The leader has gone down in the meantime, so retry with the next one.
      if (!(error instanceof RequestRejectedError)) throw error;
      refusal = error.message;
    }
    if (refusal !== undefined) await deadline.pause(`${leader} rejected the command: ${refusal}`);
    return refusal === undefined;
  }

  async #sendOrThrow(node: NodeId, command: OperatorInput, order: CommandContext): Promise<void> {
    const refusal = await this.#sendCommand(node, command, this.#deadline(order));
    if (refusal === NOT_RECEIVED) throw new CommandTimeoutError(`${node}: ${NOT_RECEIVED}.`);
    if (refusal !== undefined)
      throw new RequestRejectedError(
        'rejected-by-node',
        sentence(`${node} rejected the command: ${refusal}`),
      );
  }

  /**
   * Sends a command, waits for the node to acknowledge it, and returns the reason if the node rejected it.
   * Throws {@link RequestRejectedError} if the node cannot receive commands.
   */
  async #sendCommand(
    node: NodeId,
    command: OperatorInput,
    deadline: CommandDeadline,
  ): Promise<string | undefined> {
    const { cause } = deadline.order;
    const before = this.#live.receipts(cause).length;
    const sentNs = this.#cluster.nowNs;
    this.#cluster.operate(node, command, cause);
    const heard = await this.#live.until<CommandReceipt>(
      () => this.#live.receipts(cause)[before],
      Math.min(RECEIPT_TIMEOUT_MS, deadline.leftMs),
      deadline.order.signal,
    );
    deadline.assertTimeLeft(`${node} has not accepted the command`);
    if (heard === undefined) return NOT_RECEIVED;
    if (heard.refusal === undefined) deadline.order.onAccepted?.(sentNs);
    return heard.refusal;
  }

  async #until<T>(
    deadline: CommandDeadline,
    missing: string,
    look: (snapshot: ObservedClusterState) => T | undefined,
  ): Promise<T> {
    const found = await this.#live.until(look, deadline.leftMs, deadline.order.signal);
    if (found === undefined) throw deadline.createError(missing);
    return found;
  }
}

function hasSnapshot(state: NodeState | undefined, upTo: number): boolean {
  return (state?.snapshot?.index ?? -1) >= upTo;
}

function nodeIn(snapshot: ObservedClusterState, id: NodeId): NodeState | undefined {
  return snapshot.state.nodes.find((node) => node.id === id);
}

function comesBackAs(node: NodeId): string {
  return `${node} was removed and would return with a new disk, without its earlier votes and entries. Add it as a learner and then promote it.`;
}

/** Turns a reason into a sentence, without capitalizing a leading node name. */
export function sentence(reason: string): string {
  const first = /^n\d/.test(reason) ? reason.charAt(0) : reason.charAt(0).toUpperCase();
  return `${first}${reason.slice(1)}.`;
}
