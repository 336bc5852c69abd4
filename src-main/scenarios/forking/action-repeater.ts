/** Performs the recorded actions of an original run on its fork, in real or virtual time. */
import { isDeepStrictEqual } from 'node:util';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { allowForElection, CommandTimeoutError, TIMER_OFF_MS } from '../../control/command-deadline.ts';
import { CommandExecutor } from '../../control/command-executor.ts';
import { pause } from '../../control/control-clock.ts';
import type { ClusterObserver } from '../../control/live-state.ts';
import { toError } from '../../runtime/error-message.ts';
import { resolveFaultTargets } from '../../trace/model/faults/resolve-fault-targets.ts';
import type { Command, CommandResult } from '../../trace/model/commands/commands.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import type { FaultId } from '../../trace/model/events.ts';
import { blocksMessages, takesNodeDown } from '../../trace/model/faults/effects.ts';
import { getFaultTargets, isLinkFault, type Fault } from '../../trace/model/faults/fault.ts';
import { toFaultCommand } from '../performing/fault-step-runner.ts';
import { DEFAULT_STEP_TIMEOUT_MS } from '../performing/step-executor.ts';
import { listCommandNodes } from './plan-repetition.ts';
import type { RepeatedAction, Repetition } from './repetition.ts';

export const FORK_ORIGIN = 'fork';

/** How long an action waits for a leader: time for a few split votes, and for a busy machine. */
const LEADER_WAIT = { timeouts: 5, msMin: 2_000 };

const MEMBERSHIP_COMMANDS: readonly Command['kind'][] = [
  'change-membership',
  'leave-joint',
  'add-node',
  'remove-node',
  'promote',
  'demote',
  'replace-node',
];
/** These depend on the replicas, so they must not delay the actions that follow. */
const BACKGROUND_COMMANDS: readonly Command['kind'][] = [
  'put',
  'get',
  'delete',
  'cas',
  'snapshot',
  'forget-leader',
  'force-new-cluster',
];

export function getLeaderWaitMs({ options }: Pick<ControllableCluster, 'options'>): number {
  const { min, max } = options.electionTimeoutMs;
  return Math.max(LEADER_WAIT.msMin, min >= TIMER_OFF_MS ? 0 : LEADER_WAIT.timeouts * max);
}

export class ActionRepeater {
  readonly #cluster: ControllableCluster;
  readonly #live: ClusterObserver;
  readonly #signal: AbortSignal;
  readonly #executor: CommandExecutor;
  /** The fork's node for each node of the original that has swapped its part with another. */
  readonly #nodes = new Map<NodeId, NodeId>();
  /** The fork's id for each repeated fault of the original. */
  readonly #faults = new Map<FaultId, FaultId>();
  /** The latest transfer or campaign. */
  #choice: { readonly node: NodeId; readonly done: Promise<unknown> } | undefined;
  #membershipChange: Promise<unknown> = Promise.resolve();

  constructor(cluster: ControllableCluster, live: ClusterObserver, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#live = live;
    this.#signal = signal;
    this.#executor = new CommandExecutor(cluster, live);
  }

  /**
   * Performs each action at its time. A wait for a leader postpones all later actions, so that faults keep their
   * lengths. An action that fails is recorded as refused, and the others continue.
   */
  async perform({ active, actions, endMs = 0 }: Repetition): Promise<void> {
    const { clock } = this.#live;
    let startMs = clock.nowMs();
    const endings: Promise<void>[] = [];
    for (const action of actions) {
      await pause(clock, startMs + action.afterMs - clock.nowMs(), this.#signal);
      if (this.#signal.aborted) return;
      const { command } = action;
      if (command.kind === 'end-fault') {
        // A restart takes time, and must not prolong the other faults that end now.
        endings.push(this.#end(command.fault, active));
        continue;
      }
      await Promise.all(endings.splice(0));
      if (command.kind === 'inject') {
        const waitedFromMs = clock.nowMs();
        if (action.leader !== undefined) await this.#awaitLeader(action.leader);
        startMs += clock.nowMs() - waitedFromMs;
        if (!this.#signal.aborted) await this.#inject(command, action);
      } else await this.#send(command, action);
    }
    await Promise.all(endings);
    await pause(clock, startMs + endMs - clock.nowMs(), this.#signal);
  }

  /** Executes a command. Resolves with undefined if it fails, which the trace then records. */
  async execute(command: Command): Promise<CommandResult | undefined> {
    const { nodes, options } = this.#cluster;
    const choosesLeader = command.kind === 'transfer' || command.kind === 'campaign';
    const msMax = choosesLeader
      ? getLeaderWaitMs(this.#cluster)
      : allowForElection(DEFAULT_STEP_TIMEOUT_MS, options);
    const starts = listCommandNodes(command).filter((node) => !nodes.some(({ id }) => id === node));
    const caller = { origin: FORK_ORIGIN, unrecorded: { starts }, msMax, signal: this.#signal };
    try {
      return await this.#executor.execute(command, caller);
    } catch (error) {
      // A command that timed out was issued, and may have timed out in the original too.
      const isRecorded = error instanceof RequestRejectedError || error instanceof CommandTimeoutError;
      if (!isRecorded && !this.#signal.aborted)
        this.#cluster.recordOperator(command, FORK_ORIGIN, toError(error));
      return undefined;
    }
  }

  /** Waits until the fork has a leader, other than one that is cut off and that the original had replaced by now. */
  async #awaitLeader(original: NodeId): Promise<void> {
    const expected = this.#toForkNode(original);
    if (this.#choice?.node === expected) await this.#choice.done;
    const isCutOff = (node: NodeId): boolean =>
      this.#cluster.faults.some(
        ({ fault }) =>
          isLinkFault(fault) &&
          blocksMessages({ type: fault.type, parameters: fault }) &&
          fault.links.some((link) => link.startsWith(`${node}>`)),
      );
    const findSettled = (): NodeId | undefined => {
      const leader = this.#leader;
      return leader === undefined || (leader !== expected && isCutOff(leader)) ? undefined : leader;
    };
    await this.#live.until(findSettled, getLeaderWaitMs(this.#cluster), this.#signal);
  }

  async #inject(
    { fault: original, forMs }: Extract<Command, { kind: 'inject' }>,
    action: RepeatedAction,
  ): Promise<void> {
    const targets = getFaultTargets(original);
    this.#assignNodes(action, isLinkFault(original) ? [] : targets);
    const command = toFaultCommand(action.isByName ? original : this.#toForkFault(original), forMs);
    if (targets.length === 1 && targets[0] === action.leader && this.#leader === undefined) {
      const refusal = new RequestRejectedError('no-matching-node', 'The fork has no leader.');
      this.#cluster.recordOperator(command, FORK_ORIGIN, refusal);
      return;
    }
    const id = (await this.execute(command))?.fault;
    if (id !== undefined && action.fault !== undefined) this.#faults.set(action.fault, id);
  }

  /** Ends a fault unless it is already over. */
  async #end(original: FaultId, active: Repetition['active']): Promise<void> {
    const kept = active.find(({ id }) => id === original)?.fault;
    const { id } =
      this.#cluster.faults.find((one) =>
        kept === undefined ? one.id === this.#faults.get(original) : isDeepStrictEqual(one.fault, kept),
      ) ?? {};
    if (id !== undefined) await this.execute({ kind: 'end-fault', fault: id });
    else if (kept !== undefined && !isLinkFault(kept) && takesNodeDown(kept)) {
      const isDown = this.#cluster.nodes.some((node) => node.id === kept.node && !node.alive);
      if (isDown) await this.execute({ kind: 'restart', node: kept.node });
    }
  }

  async #send(original: Command, action: RepeatedAction): Promise<void> {
    // A restart or a resume follows its fault, wherever that went.
    if (original.kind !== 'restart' && original.kind !== 'resume')
      this.#assignNodes(action, listCommandNodes(original));
    const command = this.#toForkCommand(original);
    if (command.kind === 'transfer' || command.kind === 'campaign') {
      if (command.node !== this.#leader) this.#choice = { node: command.node, done: this.execute(command) };
    } else if (MEMBERSHIP_COMMANDS.includes(command.kind)) this.#changeMembership(command);
    else if (BACKGROUND_COMMANDS.includes(command.kind)) void this.execute(command);
    else await this.execute(command);
  }

  /** A change usually builds on the previous one, but that one may never commit. */
  #changeMembership(command: Command): void {
    const limit = new AbortController();
    const signal = AbortSignal.any([limit.signal, this.#signal]);
    void this.#membershipChange.then(() => limit.abort());
    this.#membershipChange = pause(this.#live.clock, getLeaderWaitMs(this.#cluster), signal).then(() =>
      this.#signal.aborted ? undefined : this.execute(command),
    );
  }

  /** Gives the part of the original's leader to the fork's leader, or each named node its own part. */
  #assignNodes({ leader, isByName }: RepeatedAction, named: readonly NodeId[]): void {
    const current = this.#leader;
    if (isByName) for (const node of named) this.#assign(node, node);
    else if (leader !== undefined && current !== undefined) this.#assign(leader, current);
  }

  /** The node that had the part gets the other node's part, so that no two nodes ever share one. */
  #assign(original: NodeId, node: NodeId): void {
    const displaced = this.#nodes.entries().find(([, one]) => one === node)?.[0] ?? node;
    this.#nodes.set(displaced, this.#toForkNode(original));
    this.#nodes.set(original, node);
  }

  /** On real processes, the observed leader may have just been killed or paused. */
  get #leader(): NodeId | undefined {
    const leader = this.#live.leader();
    return this.#cluster.nodes.find(({ id, alive, paused }) => id === leader && alive && !paused)?.id;
  }

  #toForkNode(node: NodeId): NodeId {
    return this.#nodes.get(node) ?? node;
  }

  #toForkFault(original: Fault): Fault {
    const fault = resolveFaultTargets(original, (node) => this.#toForkNode(node));
    if (fault.type !== 'partition' || fault.shape === undefined) return fault;
    return { ...fault, shape: fault.shape.replace(/\bn\d+\b/g, (node) => this.#toForkNode(node)) };
  }

  #toForkCommand(command: Command): Command {
    if (command.kind === 'change-membership') {
      const changes = command.changes.map((change) => ({ ...change, node: this.#toForkNode(change.node) }));
      return { ...command, changes };
    }
    if (!('node' in command) || command.node === undefined) return command;
    return { ...command, node: this.#toForkNode(command.node) };
  }
}
