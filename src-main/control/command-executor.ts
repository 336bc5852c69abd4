/**
 * Executes commands on a real or simulated cluster. If a command is addressed to the replicas, such as a
 * membership change, the executor waits until it completes or is rejected.
 */
import type { HealResult } from '../trace/model/faults/active-faults.ts';
import type { ControllableCluster } from '../cluster/running-cluster.ts';
import type { MembershipChange, NodeId } from '../consensus/replica.ts';
import type { CallResult, ClientCall } from '../node/node-messages.ts';
import { toReadFields } from '../node/client/operation.ts';
import type { Command, CommandResult } from '../trace/model/commands/commands.ts';
import { describeFault } from '../trace/wording/describe-fault.ts';
import type { FaultId } from '../trace/model/events.ts';
import type { Fault } from '../trace/model/faults/fault.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
import type { WorkloadRequest } from '../trace/model/commands/workload.ts';
import type { CommandContext } from './command-deadline.ts';
import type { ClusterObserver } from './live-state.ts';
import { ClusterOperator, sentence, type MembershipRequest } from './operator.ts';
import { explainMissingFault, getAbilities } from '../trace/model/coverage/abilities.ts';

const KEYS = 100;
const VALUE_BYTES = 128;

type CallCommand = Extract<Command, { kind: 'put' | 'get' | 'delete' | 'cas' }>;
type ProcessCommand = Extract<
  Command,
  { kind: 'kill' | 'pause' | 'resume' | 'restart' | 'stop' | 'copy-disk' }
>;
type FaultCommand = Extract<Command, { kind: 'inject' | 'end-fault' | 'release' | 'stepping' | 'step' }>;
type ReplicaCommand = Exclude<
  Command,
  | CallCommand
  | ProcessCommand
  | FaultCommand
  | Extract<Command, { kind: 'heal' | 'workload' | 'stop-at-finding' }>
>;

/** Parameters that only scenario steps set. They are not part of a `Command`, so the trace does not record them. */
export interface CommandParametersOmittedFromTrace {
  /**
   * For a membership change, the new nodes whose processes must be started. If set, the processes of removed
   * nodes are also stopped. If absent, no process is started or stopped.
   */
  readonly starts?: readonly NodeId[];
  /** The workload to apply instead of the one in the recorded command. It is used to pause the clients. */
  readonly workload?: WorkloadRequest;
  /**
   * If set, the heal command fails unless it heals every node except the one named here, whose disk is being
   * replaced. Use `nobody` to require that all nodes are healed.
   */
  readonly requireHealedExcept?: NodeId | 'nobody';
}

/** The origin of a command and how long the caller waits for it. */
interface CommandCaller extends Omit<CommandContext, 'cause'> {
  /** The source of the command, as recorded in the trace: for example `window` (the UI) or `scenario`. */
  readonly origin: string;
  readonly unrecorded?: CommandParametersOmittedFromTrace;
}

/**
 * The function that scenario steps call to execute a command. `msMax` is the timeout for commands that the
 * replicas must accept.
 */
export type ExecuteCommand = (
  command: Command,
  unrecorded?: CommandParametersOmittedFromTrace,
  msMax?: number,
) => Promise<CommandResult>;

export class CommandExecutor {
  readonly #cluster: ControllableCluster;
  readonly #live: ClusterObserver;
  readonly #operator: ClusterOperator;
  readonly #recorded = new WeakSet<RequestRejectedError>();

  constructor(cluster: ControllableCluster, live: ClusterObserver) {
    this.#cluster = cluster;
    this.#live = live;
    this.#operator = new ClusterOperator(cluster, live);
  }

  /**
   * Records a command and executes it. Rejects with a user-facing error. If the command is not possible now,
   * the error is `RequestRejectedError` and is also recorded.
   */
  async execute(
    command: Command,
    { origin, unrecorded = {}, ...bounds }: CommandCaller,
  ): Promise<CommandResult> {
    const cause = this.#cluster.recordOperator(command, origin);
    try {
      return await this.#perform(command, unrecorded, { cause, ...bounds });
    } catch (error) {
      if (error instanceof RequestRejectedError) {
        this.#recorded.add(error);
        this.#cluster.recordOperator(command, origin, error);
      }
      throw error;
    }
  }

  /** True if the given rejection of a command has already been recorded in the trace. */
  hasRecorded(refusal: RequestRejectedError): boolean {
    return this.#recorded.has(refusal);
  }

  #setWorkload({ keys = KEYS, valueBytes = VALUE_BYTES, readRatio = 0, ...asked }: WorkloadRequest): void {
    this.#cluster.setWorkload({ ...asked, keys, valueBytes, readRatio });
  }

  async #perform(
    command: Command,
    unrecorded: CommandParametersOmittedFromTrace,
    order: CommandContext,
  ): Promise<CommandResult> {
    const { cause } = order;
    const { systemAbilities } = this.#cluster;
    const missing = getAbilities({ systemAbilities });
    const why =
      command.kind === 'inject' ? explainMissingFault(missing, command.fault) : missing[command.kind];
    if (why !== undefined) throw new RequestRejectedError('not-supported', sentence(why));
    if (command.kind === 'release' && command.how === 'twice' && missing.duplicate !== undefined)
      throw new RequestRejectedError('not-supported', sentence(missing.duplicate));
    switch (command.kind) {
      case 'kill':
      case 'pause':
      case 'resume':
      case 'restart':
      case 'stop':
      case 'copy-disk':
        return this.#toProcess(command, order);
      case 'inject':
      case 'end-fault':
      case 'release':
      case 'stepping':
      case 'step':
        return this.#toFaults(command, order);
      case 'heal':
        return toHealCommandResult(await this.#cluster.heal(cause), unrecorded.requireHealedExcept);
      case 'stop-at-finding':
        return this.#stopAtFinding(command.on);
      case 'workload': {
        const { kind: _, ...workload } = command;
        this.#setWorkload(unrecorded.workload ?? workload);
        const { clients, perSecond } = workload;
        const rate = perSecond === undefined ? '' : `, at a total of ${perSecond} operations per second`;
        return {
          text:
            clients === 0
              ? 'The workload is off.'
              : `${clients} ${clients === 1 ? 'client is' : 'clients are'} running${rate}.`,
        };
      }
      case 'put':
      case 'get':
      case 'delete':
      case 'cas': {
        const { node, only = false } = command;
        const call = clientCall(command);
        return answer(await this.#cluster.call(only ? { ...call, only } : call, cause, node));
      }
      default:
        return { text: await this.#toReplicas(command, unrecorded, order) };
    }
  }

  #stopAtFinding(on: boolean): CommandResult {
    if (this.#cluster.stopsAtFinding === undefined)
      throw new RequestRejectedError('not-supported', 'A simulated cluster cannot be frozen at a finding.');
    this.#cluster.stopsAtFinding = on;
    return {
      text: on
        ? 'The cluster will freeze at the next violation.'
        : 'The cluster will keep running after a violation.',
    };
  }

  /** Starts a fault. With `transferOnStop`, a leader that is stopped first transfers its leadership. */
  #inject(fault: Fault, order: CommandContext, forMs?: number): Promise<FaultId> {
    const { options } = this.#cluster;
    const handsOver =
      fault.type === 'stop' &&
      'transferOnStop' in options &&
      options.transferOnStop &&
      // A real etcd does this itself, and many groups have no command for it.
      this.#cluster.systemAbilities?.campaign === undefined &&
      this.#live.node(fault.node)?.role === 'leader';
    const beforeStop = handsOver ? () => this.#operator.handOver(fault.node, order) : undefined;
    return this.#cluster.inject(fault, order.cause, forMs, beforeStop);
  }

  async #toProcess({ kind, node }: ProcessCommand, order: CommandContext): Promise<CommandResult> {
    const { cause } = order;
    const began = async (fault: Fault, text: string): Promise<CommandResult> => ({
      fault: await this.#inject(fault, order),
      text,
    });
    switch (kind) {
      case 'kill':
        return began({ type: 'kill', node }, `${node} was killed.`);
      case 'pause':
        return began({ type: 'pause', node }, `${node} is paused.`);
      case 'stop':
        return began({ type: 'stop', node }, `${node} was stopped.`);
      case 'resume':
        await this.#cluster.resume(node, cause);
        return { text: `${node} was resumed.` };
      case 'restart':
        await this.#cluster.restart(node, cause);
        return { text: `${node} was restarted from its own disk.` };
      case 'copy-disk':
        await this.#cluster.copyDisk(node, cause);
        return { text: `The disk of ${node} was copied.` };
    }
  }

  async #toFaults(command: FaultCommand, order: CommandContext): Promise<CommandResult> {
    const { cause } = order;
    switch (command.kind) {
      case 'inject': {
        const fault = await this.#inject(command.fault, order, command.forMs);
        return { text: `Fault ${fault} is active: ${describeFault(command.fault)}.`, fault };
      }
      case 'end-fault':
        await this.#cluster.endFault(command.fault, cause);
        return { text: `Fault ${command.fault} has ended.` };
      case 'stepping':
        await this.#cluster.setStepping(command.on, cause);
        return {
          text: command.on
            ? 'All clocks are frozen and all messages are held.'
            : 'Clocks and message delivery have resumed.',
        };
      case 'step': {
        const receiver = await this.#cluster.step(cause);
        if (receiver === undefined)
          return { text: 'No message was held, so the clocks ran until the next timeout.' };
        return { text: `Delivered the oldest held message to ${receiver}.` };
      }
      case 'release': {
        const { node, which, how } = command;
        const messages = await this.#cluster.release(node, which, how, cause);
        if (typeof which !== 'string' && messages < which.length)
          throw new RequestRejectedError(
            'too-few-held-messages',
            `Only ${messages} of ${which.length} selected messages were released, because ${node} no longer holds the others.`,
          );
        const what = `${messages} held ${messages === 1 ? 'message' : 'messages'} to ${node}`;
        return { text: `${how === 'drop' ? 'Dropped' : 'Delivered'} ${what}.` };
      }
    }
  }

  async #toReplicas(
    command: ReplicaCommand,
    { starts }: CommandParametersOmittedFromTrace,
    order: CommandContext,
  ): Promise<string> {
    const operator = this.#operator;
    switch (command.kind) {
      case 'campaign':
        return (await operator.campaign(command.node, order))
          ? `${command.node} has started an election.`
          : `${command.node} is already the leader.`;
      case 'forget-leader':
        await operator.forgetLeader(command.node, order);
        return `${command.node} has forgotten its leader.`;
      case 'snapshot':
        await operator.snapshot(command.node, order);
        return `${command.node} has saved a snapshot.`;
      case 'transfer':
        await operator.transfer(command.node, order);
        return `${command.node} is now the leader.`;
      case 'leave-joint':
        if (command.awaited === false) {
          await operator.proposeLeaveJoint(order);
          return 'The change was sent to the leader.';
        }
        await operator.leaveJoint(order);
        return 'The cluster has left the joint configuration.';
      case 'replace-node':
        await operator.replace(command.node, order);
        return `${command.node} has rejoined as a learner with an empty disk.`;
      case 'force-new-cluster':
        await operator.forceNewCluster(command.node, order);
        return `${command.node} now leads a new cluster of one. All other nodes were removed.`;
      case 'set-options':
        await operator.setOptions(command.options, order);
        return 'All nodes now use the new options.';
      case 'change-membership':
        return this.#changeMembership(command, starts, order);
      case 'add-node':
        await operator.changeMembership({ add: [{ node: command.node, as: command.as }] }, order);
        return `${command.node} has joined as a ${command.as}.`;
      default:
        return this.#changeOne(command, order);
    }
  }

  async #changeMembership(
    command: Extract<Command, { kind: 'change-membership' }>,
    starts: readonly NodeId[] | undefined,
    order: CommandContext,
  ): Promise<string> {
    const { changes, transition = 'auto', awaited, unstarted = [] } = command;
    if (starts === undefined) {
      await this.#operator.change(this.#operator.withDisks(changes), transition, order);
      return 'The change is committed.';
    }
    const request = { ...toMembershipRequest(changes, starts), transition, unstarted };
    if (awaited === false) {
      await this.#operator.proposeChange(request, order);
      return 'The change was sent to the leader.';
    }
    await this.#operator.changeMembership(request, order);
    return 'The change is committed.';
  }

  async #changeOne(
    { kind, node }: { readonly kind: 'promote' | 'demote' | 'remove-node'; readonly node: NodeId },
    order: CommandContext,
  ): Promise<string> {
    const requests: Record<typeof kind, MembershipRequest> = {
      promote: { promote: [node] },
      demote: { demote: [node] },
      'remove-node': { remove: [node] },
    };
    this.#cluster.node(node);
    await this.#operator.changeMembership(requests[kind], order);
    const done = { promote: 'is now a voter', demote: 'is now a learner', 'remove-node': 'was removed' };
    return `${node} ${done[kind]}.`;
  }
}

/** Sorts membership changes into additions of new nodes, promotions, demotions and removals. */
function toMembershipRequest(
  changes: readonly MembershipChange[],
  starts: readonly NodeId[],
): MembershipRequest {
  const present = (wanted: MembershipChange['kind']): NodeId[] =>
    changes.filter(({ kind, node }) => kind === wanted && !starts.includes(node)).map(({ node }) => node);
  return {
    add: changes
      .filter(({ node }) => starts.includes(node))
      .map(({ kind, node }) => ({ node, as: kind === 'add-voter' ? 'voter' : 'learner' })),
    promote: present('add-voter'),
    demote: present('add-learner'),
    remove: present('remove'),
  };
}

/**
 * Builds the result of a heal command. Throws {@link RequestRejectedError} with the reasons if a required node was
 * not healed. The remaining nodes stay healed.
 */
function toHealCommandResult(
  done: HealResult,
  but: CommandParametersOmittedFromTrace['requireHealedExcept'],
): CommandResult {
  const out = but === undefined ? [] : done.refused.filter(({ node }) => node !== but);
  if (out.length > 0)
    throw new RequestRejectedError(
      'heal-incomplete',
      out.map(({ node, reason }) => `${node} could not be healed: ${reason}`).join(' '),
    );
  return { text: describeHealResult(done) };
}

function describeHealResult({ healed, refused }: HealResult): string {
  const words = refused.map(({ node, reason }) => `${node} could not be healed: ${reason}`);
  if (healed.length > 0) words.unshift(`${refused.length > 0 ? 'Some' : 'All'} faults were healed.`);
  return words.length === 0 ? 'There was nothing to heal.' : words.join(' ');
}

function clientCall(command: CallCommand): ClientCall {
  switch (command.kind) {
    case 'put':
      return { call: 'put', key: command.key, value: command.value };
    case 'get':
      return {
        call: 'get',
        key: command.key,
        ...toReadFields(command.stale === true ? 'stale' : command.read),
      };
    case 'delete':
      return { call: 'delete', key: command.key };
    case 'cas':
      return { call: 'cas', key: command.key, expected: command.expected, value: command.value };
  }
}

function answer(result: CallResult): CommandResult {
  const { operation: id, ...rest } = result;
  const where = result.index === null ? '' : ` · index ${result.index}`;
  const text = result.outcome === 'ok' ? `ok${where}` : (result.error ?? result.outcome);
  return { text, operation: { id, ...rest } };
}
