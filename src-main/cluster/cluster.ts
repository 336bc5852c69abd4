/** A running cluster, and everything an operator can do to it. What is done goes into the trace as the source `lab`. */
import type { RecordedCommand } from '../trace/model/commands.ts';
import { randomUUID } from 'node:crypto';
import { protocolIdOf, type OptionChanges, type ProtocolId } from '../consensus/protocols.ts';
import type { NodeId, OperatorInput } from '../consensus/replica.ts';
import { missesPoint } from '../node/faults/missed-points.ts';
import type { CallResult, ClientCall, Measured, ReleaseHow, WhichHeld } from '../node/node-messages.ts';
import type { EventId, FaultId, Nanoseconds } from '../trace/model/events.ts';
import type { ActingFault, Fault } from '../trace/model/faults/fault.ts';
import type { BookmarkChange } from '../trace/model/rows.ts';
import type { ClusterConfig } from './cluster-config.ts';
import type { Healed } from './fault-book.ts';
import { NoLoad, type Workload } from './load.ts';
import type { NamedProcesses } from './memory-log.ts';
import { STOP_GRACE_MS, type Member } from './member.ts';
import { Refused } from './refused.ts';
import type { RunningCluster } from './running-cluster.ts';
import { Run, type ClusterEnd, type ClusterEvents } from './run.ts';
import { Turnover } from './turnover.ts';
import { pauseObstacle } from '../runtime/platform.ts';

export { NODES_MAX, NODES_MIN, type ClusterConfig } from './cluster-config.ts';
export { Refused } from './refused.ts';
export type { ClusterEnd, ClusterEvents } from './run.ts';
export type { Workload } from './load.ts';

/** A cluster of our own nodes. */
export class Cluster implements RunningCluster {
  readonly #run: Run;
  readonly #turnover: Turnover;

  private constructor(run: Run) {
    this.#run = run;
    this.#turnover = new Turnover(run.nodes, run.load, run.faults, run.stepping);
  }

  /**
   * Starts recorder, nodes and load process; resolves when all of them are ready. When one cannot start, everything
   * is ended, what was made in the run's folder is removed and the promise rejects with its reason.
   */
  static async start(config: ClusterConfig, events: ClusterEvents = {}): Promise<Cluster> {
    return new Cluster(await Run.start(config, events));
  }

  get protocol(): ProtocolId {
    return protocolIdOf(this.#run.config.header.protocol);
  }

  get sameCommitted(): readonly NodeId[] {
    return this.#run.sameCommitted;
  }

  get nodes(): readonly Member[] {
    return this.#run.nodes.present;
  }

  get runId(): string {
    return this.#run.config.header.runId;
  }

  get nowNs(): Nanoseconds {
    return Number(process.hrtime.bigint() - this.#run.originNs);
  }

  get workload(): Workload {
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

  get processes(): NamedProcesses {
    return [
      ...this.nodes.map(({ id, pid }) => [id, pid] as const),
      ['load', this.loadPid],
      ['recorder', this.recorderPid],
      ['checker', this.checkerPid],
      ['lab', process.pid],
    ];
  }

  /** Throws {@link Refused} for a name that is no node of this cluster. */
  node(id: NodeId): Member {
    return this.#run.nodes.get(id);
  }

  wasRemoved(id: NodeId): boolean {
    return this.#run.nodes.every.some((node) => node.id === id && node.removed);
  }

  watch(hz: number): void {
    this.#run.recording?.watch(hz);
  }

  bookmark(change: BookmarkChange): Promise<void> {
    if (!this.#run.recording) return Promise.reject(new Error('This run is not recorded.'));
    return this.#run.recording.bookmark(change);
  }

  /** Records what somebody asked for and returns the event's id, the cause of all that follows. */
  recordOperator(command: RecordedCommand, origin: string, refused?: string): EventId {
    return this.#run.spool.recordOperator(command, origin, refused);
  }

  /**
   * Begins a fault; it acts when the promise resolves, and for `forMs` if that is said. Throws {@link Refused} for what is not there, is
   * down, or contradicts a fault that acts. @returns the id under which it is recorded
   */
  async inject(fault: Fault, cause?: EventId, forMs?: number): Promise<FaultId> {
    this.#demandRunning();
    const missed = missesPoint(this.protocol, fault);
    if (missed !== undefined) throw new Refused(`It would not die: ${missed}.`);
    return this.#run.faults.inject(fault, cause, forMs);
  }

  /** Ends one fault: a node that it took down is started. Throws {@link Refused} when there is no such fault under way. */
  async endFault(id: FaultId, cause?: EventId): Promise<void> {
    this.#demandRunning();
    await this.#run.faults.end(id, cause);
  }

  get faults(): readonly ActingFault[] {
    return this.#run.faults.acting;
  }

  /** Messages that doors hold pass, are dropped, or pass and stay. @returns how many */
  async release(node: NodeId, which: WhichHeld, how: ReleaseHow, cause: EventId): Promise<number> {
    this.#demandRunning();
    const receiver = this.node(node);
    if (!receiver.alive || receiver.paused)
      throw new Refused(`${node} is ${receiver.alive ? 'paused' : 'down'} and cannot release anything.`);
    const released = await receiver.release(which, how, cause);
    if (released === undefined) throw new Refused(`${node} did not say what became of its held messages.`);
    return released;
  }

  get stepping(): boolean {
    return this.#run.stepping.on;
  }

  /** Freezes every clock and holds every message, or lets all go on. Throws {@link Refused} when it is so already. */
  async setStepping(on: boolean, cause?: EventId): Promise<void> {
    this.#demandRunning();
    await (on ? this.#run.stepping.begin(cause) : this.#run.stepping.end(cause));
    this.#run.freeze.forget();
  }

  get stopsAtFinding(): boolean {
    return this.#run.freeze.on;
  }

  set stopsAtFinding(on: boolean) {
    this.#run.freeze.on = on;
  }

  /** Delivers the message that has waited longest. Throws {@link Refused} when none is held. @returns the node that takes it in */
  async step(cause: EventId): Promise<NodeId> {
    this.#demandRunning();
    return this.#run.stepping.step(cause);
  }

  async kill(id: NodeId, cause?: EventId): Promise<void> {
    await this.inject({ type: 'kill', node: id }, cause);
  }

  async pause(id: NodeId, cause?: EventId): Promise<void> {
    await this.inject({ type: 'pause', node: id }, cause);
  }

  async resume(id: NodeId, cause?: EventId): Promise<void> {
    this.#demandRunning();
    if (!this.node(id).paused) throw new Refused(`${id} is not paused.`);
    await this.#run.faults.resume(id, cause);
  }

  /** Starts a dead node on its own disk; a running one is killed first. */
  async restart(id: NodeId, cause?: EventId): Promise<void> {
    this.#demandRunning();
    if (this.node(id).alive) await this.kill(id, cause);
    await this.#run.faults.restart(id, cause);
  }

  async stopNode(id: NodeId, cause?: EventId): Promise<void> {
    await this.inject({ type: 'stop', node: id }, cause);
  }

  operate(id: NodeId, command: OperatorInput, cause: EventId): void {
    this.#demandRunning();
    const node = this.node(id);
    if (!node.alive || node.paused)
      throw new Refused(`${id} is ${node.alive ? 'paused' : 'down'} and cannot hear a command.`);
    node.operate(command, cause);
  }

  /**
   * Starts a node that is new or was removed: it knows nobody, its disk is empty, and all others hear where it is found. It takes part once
   * the configuration names it, with the storage id that its disk carries. Rejects with the reason when it cannot run.
   */
  async addNode(id: NodeId, cause?: EventId): Promise<Member> {
    this.#demandRunning();
    return this.#turnover.join(id, cause);
  }

  /** A node that the configuration does not name any more stops in order, and nobody speaks to it again. */
  async retireNode(id: NodeId, cause?: EventId): Promise<void> {
    this.#demandRunning();
    await this.#turnover.leave(this.node(id), cause);
  }

  /** Starts a node on an empty disk with a storage id of its own, as if its old one had been replaced; stops it first if it is up. */
  async replaceDisk(id: NodeId, cause?: EventId): Promise<void> {
    this.#demandRunning();
    const node = this.node(id);
    if (node.alive) await node.stop(STOP_GRACE_MS, cause);
    node.comeBackEmpty(randomUUID());
    await this.#run.faults.restart(id, cause);
  }

  /** Copies a node's disk as it stands; the fault `stale-disk` puts the copy back. Replaces the copy before. */
  async copyDisk(id: NodeId, cause?: EventId): Promise<void> {
    this.#demandRunning();
    const node = this.node(id);
    if (node.alive && !node.ready) throw new Refused(`${id} is still starting; copy its disk once it is up.`);
    const obstacle = node.alive ? pauseObstacle() : undefined;
    if (obstacle !== undefined)
      throw new Refused(`${obstacle}, so the disk of a node that runs cannot be copied: stop ${id} first.`);
    await node.copyDisk(cause);
  }

  /** Ends every fault, resumes what is paused and restarts what is down. A node that refuses to start does not fail the rest. */
  async heal(cause?: EventId): Promise<Healed> {
    this.#demandRunning();
    return this.#run.faults.endAll(cause);
  }

  /** Every node goes by other options from now on, later incarnations too. Which of them refused, the recording says. */
  setOptions(changes: OptionChanges, cause: EventId): void {
    this.#demandRunning();
    this.#run.nodes.setOptions(changes, cause);
  }

  setWorkload(workload: Workload): void {
    this.#run.load.setWorkload(workload);
  }

  measure(ms: number): Promise<Measured> {
    this.#demandRunning();
    return this.#run.load.measure(ms);
  }

  /** One operation of the console. Resolves also for failed and unknown outcomes. */
  async call(call: ClientCall, cause: EventId, node?: NodeId): Promise<CallResult> {
    this.#demandRunning();
    try {
      return await this.#run.load.call(call, cause, node);
    } catch (error) {
      throw error instanceof NoLoad ? new Refused(error.message) : error;
    }
  }

  async checked(): Promise<void> {
    if (!this.stopsAtFinding || this.#run.isEnding) return;
    await this.#run.checking?.knowsAll(this.nowNs);
  }

  stop(reason: string): Promise<ClusterEnd> {
    return this.#run.stop(reason);
  }

  #demandRunning(): void {
    if (this.#run.isEnding) throw new Refused('This run is being stopped.');
  }
}
