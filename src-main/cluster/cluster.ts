/**
 * A running cluster and all operator actions on it. Each action is recorded in the trace, with `lab` as the
 * event's source.
 */
import type { WorkloadSettings } from '../node/client/workload.ts';
import type { RecordedCommand } from '../trace/model/commands/commands.ts';
import { randomUUID } from 'node:crypto';
import {
  parseProtocolId,
  type AnyProtocolOptionChanges,
  type ProtocolId,
  type ProtocolOptions,
} from '../consensus/protocols.ts';
import type { NodeId, OperatorInput } from '../consensus/replica.ts';
import { assertCrashPointReachable } from '../node/faults/validate-crash-point.ts';
import type {
  CallResult,
  ClientCall,
  WorkloadMetrics,
  HeldMessageAction,
  HeldMessageSelector,
} from '../node/node-messages.ts';
import type { EventId, FaultId, Nanoseconds } from '../trace/model/events.ts';
import type { InjectedFault, Fault } from '../trace/model/faults/fault.ts';
import type { BookmarkChange } from '../trace/model/queries/rows.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { HealResult } from '../trace/model/faults/active-faults.ts';
import { LoadGeneratorUnavailableError } from './load-supervisor.ts';
import type { ProcessNamesAndPids } from './memory-log.ts';
import { STOP_GRACE_MS, adminOf, diskOf, type ClusterMember } from '../systems/member.ts';
import type { System } from '../systems/system.ts';
import { assertRunning } from '../trace/model/commands/node-preconditions.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
import type { RunningCluster } from './running-cluster.ts';
import { ClusterRun, type ClusterRunResult, type ClusterEvents } from './run.ts';
import { NodeLifecycle } from './node-lifecycle.ts';
import type { Abilities } from '../trace/model/coverage/abilities.ts';
import { readAwakeNs } from '../runtime/sleep/awake-clock.ts';

export { NODES_MAX, NODES_MIN, type ClusterConfig } from './cluster-config.ts';
export { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
export type { ClusterRunResult, ClusterEvents } from './run.ts';

/** A cluster of real processes, of the system that the run's header names. */
export class Cluster implements RunningCluster {
  readonly #run: ClusterRun;
  readonly #lifecycle: NodeLifecycle;

  private constructor(run: ClusterRun) {
    this.#run = run;
    this.#lifecycle = new NodeLifecycle(run.nodes, run.load, run.faults, run.stepping);
  }

  /**
   * Starts the recorder, the nodes and the load generator, and resolves when all are ready. If one fails to
   * start, all are stopped, the files created for the run are removed, and the promise rejects with the
   * reason.
   */
  static async start(config: ClusterConfig, events: ClusterEvents = {}): Promise<Cluster> {
    return new Cluster(await ClusterRun.start(config, events));
  }

  get protocol(): ProtocolId {
    return parseProtocolId(this.#run.config.header.protocol);
  }

  get options(): ProtocolOptions {
    return this.#run.nodes.options;
  }

  get system(): System {
    return this.#run.system;
  }

  get systemAbilities(): Abilities {
    return this.#run.system.abilities;
  }

  get sameCommitted(): readonly NodeId[] {
    return this.#run.sameCommitted;
  }

  get nodes(): readonly ClusterMember[] {
    return this.#run.nodes.present;
  }

  get addresses(): RunningCluster['addresses'] {
    return this.#run.nodes.addresses;
  }

  get runId(): string {
    return this.#run.config.header.runId;
  }

  get nowNs(): Nanoseconds {
    return Number(readAwakeNs() - this.#run.originNs);
  }

  get workload(): WorkloadSettings {
    return this.#run.load.workload;
  }

  get recorderPid(): number | undefined {
    return this.#run.recording?.pid;
  }

  get loadPid(): number | undefined {
    return this.#run.load.pid;
  }

  get checkerPid(): number | undefined {
    return this.#run.checking?.pid;
  }

  get processes(): ProcessNamesAndPids {
    return [
      ...this.nodes.map(({ id, pid }) => [id, pid] as const),
      ['load', this.loadPid],
      ['recorder', this.recorderPid],
      ['checker', this.checkerPid],
      ['lab', process.pid],
    ];
  }

  /** Returns a node by name. Throws {@link RequestRejectedError} if it is not in this cluster. */
  node(id: NodeId): ClusterMember {
    return this.#run.nodes.get(id);
  }

  wasRemoved(id: NodeId): boolean {
    return this.#run.nodes.every.some((node) => node.id === id && node.removed);
  }

  watch(hz: number): void {
    this.#run.recording?.watch(hz);
  }

  bookmark(change: BookmarkChange): Promise<void> {
    if (!this.#run.recording) return Promise.reject(new Error('This run is not being recorded.'));
    return this.#run.recording.bookmark(change);
  }

  /**
   * Records an operator command in the trace and returns the event's id. Events that result from the command
   * cite this id as their cause.
   */
  recordOperator(command: RecordedCommand, origin: string, failure?: Error): EventId {
    return this.#run.spool.recordOperator(command, origin, failure);
  }

  /**
   * Starts a fault and resolves with its id once it is in effect. It lasts for `forMs` if that is given.
   * Throws {@link RequestRejectedError} if the target is unknown or down, or if the fault conflicts with an active one.
   */
  async inject(
    fault: Fault,
    cause?: EventId,
    forMs?: number,
    beforeStop?: () => Promise<void>,
  ): Promise<FaultId> {
    this.#assertRunning();
    assertCrashPointReachable(this.protocol, fault);
    return this.#run.faults.inject(fault, cause, forMs, beforeStop);
  }

  /**
   * Ends a fault, and restarts its node if the fault took it down. Throws {@link RequestRejectedError} if the fault is not
   * active.
   */
  async endFault(id: FaultId, cause?: EventId): Promise<void> {
    this.#assertRunning();
    await this.#run.faults.end(id, cause);
  }

  get faults(): readonly InjectedFault[] {
    return this.#run.faults.acting;
  }

  /**
   * Delivers, drops or duplicates messages that a fault is holding back for a node, and returns their number.
   */
  async release(
    node: NodeId,
    which: HeldMessageSelector,
    how: HeldMessageAction,
    cause: EventId,
  ): Promise<number> {
    this.#assertRunning();
    const receiver = this.node(node);
    assertRunning(receiver, 'release held messages');
    const released = await receiver.links.release(which, how, cause);
    if (released === undefined)
      throw new RequestRejectedError(
        'node-unresponsive',
        `${node} did not confirm that it released its held messages.`,
      );
    return released;
  }

  get stepping(): boolean {
    return this.#run.stepping.on;
  }

  /**
   * Turns step mode on or off. In step mode, all clocks are frozen and messages are delivered only on
   * request. Throws {@link RequestRejectedError} if the cluster is already in the requested mode.
   */
  async setStepping(on: boolean, cause?: EventId): Promise<void> {
    this.#assertRunning();
    await (on ? this.#run.stepping.begin(cause) : this.#run.stepping.end(cause));
    this.#run.freeze.forget();
  }

  get stopsAtFinding(): boolean {
    return this.#run.freeze.on;
  }

  set stopsAtFinding(on: boolean) {
    this.#run.freeze.on = on;
  }

  /**
   * Delivers the oldest held message and returns its receiver. Throws {@link RequestRejectedError} if no message
   * is held. In a system whose timers cannot be fired on request, it instead lets the clocks run until a
   * message is held, and returns undefined.
   */
  async step(cause: EventId): Promise<NodeId | undefined> {
    this.#assertRunning();
    const { stepping, system, config } = this.#run;
    const msMax = 2 * config.options.electionTimeoutMs.max;
    if (system.abilities.campaign !== undefined && (await stepping.runUntilMessage(msMax, cause)))
      return undefined;
    return stepping.step(cause);
  }

  async kill(id: NodeId, cause?: EventId): Promise<void> {
    await this.inject({ type: 'kill', node: id }, cause);
  }

  async pause(id: NodeId, cause?: EventId): Promise<void> {
    await this.inject({ type: 'pause', node: id }, cause);
  }

  async resume(id: NodeId, cause?: EventId): Promise<void> {
    this.#assertRunning();
    await this.#run.faults.resume(id, cause);
  }

  /** Restarts a node from its own disk. A running node is killed first. */
  async restart(id: NodeId, cause?: EventId): Promise<void> {
    this.#assertRunning();
    if (this.node(id).alive) await this.kill(id, cause);
    await this.#run.faults.restart(id, cause);
  }

  operate(id: NodeId, command: OperatorInput, cause: EventId): void {
    this.#assertRunning();
    const node = this.node(id);
    assertRunning(node, 'receive commands');
    adminOf(node).operate(command, cause);
  }

  /**
   * Starts a new or previously removed node with an empty disk and no configuration, and sends its address to
   * the other nodes. The node becomes a member once the cluster configuration lists it and the id of its
   * disk. Rejects if the node cannot start.
   */
  async addNode(id: NodeId, cause?: EventId, staysDown = false): Promise<ClusterMember> {
    this.#assertRunning();
    return this.#lifecycle.join(id, cause, staysDown);
  }

  /** Gracefully stops a node that is no longer in the configuration, and removes its address. */
  async retireNode(id: NodeId, cause?: EventId): Promise<void> {
    this.#assertRunning();
    await this.#lifecycle.leave(this.node(id), cause);
  }

  /**
   * Restarts a node with an empty disk and a new storage id, as if its disk had been replaced. A running node
   * is stopped first.
   */
  async replaceDisk(id: NodeId, cause?: EventId): Promise<void> {
    this.#assertRunning();
    const node = this.node(id);
    const disk = diskOf(node);
    if (node.alive) await node.stop(STOP_GRACE_MS, cause);
    disk.reset(randomUUID());
    await this.#run.faults.restart(id, cause);
  }

  /** Copies a node's disk, replacing any earlier copy. The `stale-disk` fault restores this copy. */
  async copyDisk(id: NodeId, cause?: EventId): Promise<void> {
    this.#assertRunning();
    const node = this.node(id);
    if (node.alive && !node.ready)
      throw new RequestRejectedError(
        'node-starting',
        `${id} is still starting. Copy its disk once it is up.`,
      );
    await diskOf(node).copy(cause);
  }

  /**
   * Ends all faults, resumes paused nodes and restarts nodes that are down. A node that fails to start does
   * not affect the others.
   */
  async heal(cause?: EventId): Promise<HealResult> {
    this.#assertRunning();
    return this.#run.faults.endAll(cause);
  }

  /**
   * Changes the options of all nodes. The changes stay in effect across restarts. If a node rejects them,
   * that appears in the trace.
   */
  setOptions(changes: AnyProtocolOptionChanges, cause: EventId): void {
    this.#assertRunning();
    this.#run.nodes.setOptions(changes, cause);
  }

  setWorkload(workload: WorkloadSettings): void {
    this.#run.load.setWorkload(workload);
  }

  measure(ms: number): Promise<WorkloadMetrics> {
    this.#assertRunning();
    return this.#run.load.measure(ms);
  }

  /**
   * Runs a single key-value operation for a user or scenario. The promise also resolves if the operation
   * fails or has an unknown outcome.
   */
  async call(call: ClientCall, cause: EventId, node?: NodeId): Promise<CallResult> {
    this.#assertRunning();
    const isNodeReady = this.nodes.some(({ id, ready, paused }) => id === node && ready && !paused);
    try {
      return await this.#run.load.call(call, cause, node, isNodeReady);
    } catch (error) {
      throw error instanceof LoadGeneratorUnavailableError
        ? new RequestRejectedError('clients-unavailable', error.message, { cause: error })
        : error;
    }
  }

  async checked(): Promise<void> {
    if (!this.stopsAtFinding || this.#run.isEnding) return;
    await this.#run.checking?.waitUntilChecked(this.nowNs);
  }

  stop(reason: string): Promise<ClusterRunResult> {
    return this.#run.stop(reason);
  }

  #assertRunning(): void {
    if (this.#run.isEnding) throw new RequestRejectedError('run-stopping', 'This run is being stopped.');
  }
}
