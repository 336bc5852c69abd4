import type { KeyValueStore } from '../../consensus/kv/store.ts';
import type {
  Configuration,
  LogIndex,
  NodeId,
  OperatorInput,
  StorageRow,
  StorageId,
} from '../../consensus/replica.ts';
import {
  getProtocol,
  type AnyPlantedBugName,
  type ProtocolId,
  type ProtocolOptions,
} from '../../consensus/protocols.ts';
import type { ConfigurationEntry, ReplicaStatus, InspectableReplica } from '../../consensus/status.ts';
import { ArmedCrashPoints } from '../../node/faults/armed-crash-points.ts';
import { CRASH_POINT_MATCHERS } from '../../node/faults/crash-points.ts';
import { getQuantileForZScore, sampleStandardNormal } from '../../trace/model/faults/distribution.ts';
import { InboundFaultFilters } from '../../node/faults/inbound-filters.ts';
import { ClockWithFaults } from '../../node/faults/faulty-time.ts';
import { getRestoreDelayMs } from '../../node/faults/slow-disk.ts';
import { InjectedDiskFaults } from '../../node/disk/disk-faults.ts';
import { createLostDiskError } from '../../node/disk/empty-disk.ts';
import { ReplicaRunner } from '../../node/host/host.ts';
import { createNodeStartedEvent } from '../../node/node-started.ts';
import type { MessageEnvelope, IncomingClientRequest } from '../../node/host/ports.ts';
import type { HeldMessageAction, HeldMessageSelector } from '../../node/node-messages.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { EventId, EventPayload, ExitReason, Nanoseconds } from '../../trace/model/events.ts';
import type { InjectedFault } from '../../trace/model/faults/fault.ts';
import type { SimulatedEnvironment } from '../schedule/schedule.ts';
import type { EventJournal, ProcessEventJournal } from './journal.ts';
import { SimulatedProcessLifecycle } from './lifetime.ts';
import type { SimulatedLinks } from './links.ts';
import type { RandomStream, RandomStreams } from './streams.ts';
import type { VirtualTimeline } from './timeline.ts';
import type { ConnectionTarget, NodeStartStopObserver } from './virtual-client-connection.ts';
import { MachineClock, toProcessClock, VirtualClock } from './virtual-clock.ts';
import { VirtualDisk } from './virtual-disk.ts';
import { PersistentStateMachineData, VirtualStateMachine } from './virtual-state-machine.ts';
import { VirtualNetwork, type MessageArrivalHandler } from './virtual-network.ts';
import { VirtualDiskWriter, type DiskSync, type SimulatedPowerLoss } from './virtual-writer.ts';

/** The environment that all nodes of a run share. */
export interface SimNodeEnvironment {
  readonly timeline: VirtualTimeline;
  readonly journal: EventJournal;
  readonly streams: RandomStreams;
  readonly links: SimulatedLinks;
  readonly environment: SimulatedEnvironment;
  readonly protocol: ProtocolId;
  /** Returns the current protocol options, which a node receives when it starts. */
  readonly options: () => ProtocolOptions;
  /** True if the state machine uses client sessions. */
  readonly sessions: boolean;
  readonly bug: AnyPlantedBugName | undefined;
  readonly isNode: (id: NodeId) => boolean;
  /** Returns the number of other nodes that are up. Absent with many Raft groups. */
  readonly countPeers?: (id: NodeId) => number;
  readonly receive: MessageArrivalHandler;
  /**
   * Records an event on behalf of the supervisor (the process that controls the cluster) rather than a node.
   */
  readonly record: (payload: EventPayload, cause?: EventId) => EventId;
  /** Called when a node's process has exited. */
  readonly wentDown: (node: NodeId, cause: EventId | undefined, how: ExitReason | 'power-lost') => void;
  /** Called with the error when a node fails, for example on a violated invariant. */
  readonly failed: (node: NodeId, error: unknown) => void;
}

/** What a replica shares with the other replicas of a node that hosts many Raft groups. */
export interface ReplicaHost {
  readonly clock: MachineClock;
  readonly sync: DiskSync;
  /** Returns the replica to run in place of a newly created one. */
  readonly wrap: (replica: InspectableReplica, random: RandomStream) => InspectableReplica;
}

/** The components of a node's process, which are recreated on every restart. */
interface Incarnation {
  readonly lifetime: SimulatedProcessLifecycle;
  readonly replica: InspectableReplica;
  readonly host: ReplicaRunner;
  readonly clock: VirtualClock;
  readonly writer: VirtualDiskWriter;
  readonly recorder: ProcessEventJournal;
  readonly machine: VirtualStateMachine;
  readonly doors: InboundFaultFilters;
}

/**
 * A simulated node, with the disk and clock that persist across its restarts. In a run with many Raft groups, it is
 * one replica of a `MultiGroupNode`.
 */
export class SimNode implements ConnectionTarget {
  readonly id: NodeId;
  readonly callers = new Set<NodeStartStopObserver>();
  readonly clock: MachineClock;
  readonly #world: SimNodeEnvironment;
  readonly #configuration: Configuration;
  readonly #host: ReplicaHost | undefined;
  #disks = 1;
  #disk: VirtualDisk;
  #state: PersistentStateMachineData;
  #incarnation = 0;
  #life: Incarnation | undefined;
  #slowApply = 0;
  /** The node's clock with faults applied. */
  readonly #time: ClockWithFaults;
  #faults: readonly InjectedFault[] = [];
  #linkFaults: readonly InjectedFault[] = [];
  readonly #points: ArmedCrashPoints;
  readonly #diskFaults = new InjectedDiskFaults();

  /** @param configuration The initial membership, as this node knows it. */
  constructor(id: NodeId, configuration: Configuration, world: SimNodeEnvironment, host?: ReplicaHost) {
    this.id = id;
    this.#configuration = configuration;
    this.#world = world;
    const { timeline, streams, environment } = world;
    this.#host = host;
    this.clock = host?.clock ?? MachineClock.draw(timeline, streams.of(`clock ${id}`), environment.drift);
    this.#time = new ClockWithFaults(() => this.clock.now());
    this.#disk = new VirtualDisk(formatStorageId(id, 1), world.protocol);
    this.#state = new PersistentStateMachineData(world.sessions);
    this.#points = new ArmedCrashPoints(id, CRASH_POINT_MATCHERS[world.protocol], () =>
      this.#life?.lifetime.dieNow(() => this.kill(false)),
    );
  }

  get storageId(): StorageId {
    return this.#disk.storageId;
  }

  get alive(): boolean {
    return this.#life !== undefined;
  }

  /** True if the node is alive, because a simulated node starts instantly. */
  get ready(): boolean {
    return this.alive;
  }

  get paused(): boolean {
    return this.#life?.lifetime.paused ?? false;
  }

  /** True if the node is alive and not paused. */
  get running(): boolean {
    return this.alive && !this.paused;
  }

  /** The state of the node's state machine. */
  get store(): KeyValueStore {
    return this.#state.store;
  }

  /** The status of the replica, or undefined while the node is down. */
  get status(): ReplicaStatus | undefined {
    return this.#life?.replica.status;
  }

  /**
   * The node's active configuration and the log entry that introduced it. While the node is down, they are
   * read from its disk.
   */
  get configuration(): ConfigurationEntry {
    const held = this.status?.configuration ?? this.#disk.configuration;
    return held ?? { index: 0, configuration: this.#configuration };
  }

  /** Starts or restarts the node's process from its disk. */
  start(cause?: EventId): void {
    const of = ++this.#incarnation;
    this.#world.record({ kind: 'process-spawned', node: this.id, pid: of, of }, cause);
    try {
      this.#state.catchUp(this.#disk.snapshotIndex);
      this.#life = this.#begin(of);
    } catch (error) {
      this.#exited('failed', undefined, getErrorMessage(error));
      this.#world.failed(this.id, error);
      return;
    }
    this.#world.record({ kind: 'process-ready', node: this.id, of }, cause);
    const { lifetime, host } = this.#life;
    for (const caller of this.callers) caller.nodeBegan();
    lifetime.run(() => host.start());
  }

  /** Records a start that fails because the disk was wiped, and returns the node's error message. */
  refuseToStart(cause?: EventId): string {
    const of = ++this.#incarnation;
    const { message } = createLostDiskError('log.db', this.id, formatStorageId(this.id, this.#disks - 1));
    this.#world.record({ kind: 'process-spawned', node: this.id, pid: of, of }, cause);
    this.#exited('failed', undefined, message);
    return message;
  }

  /** Creates the components of a newly started process. Throws if the replica cannot start from the disk. */
  #begin(of: number): Incarnation {
    const { timeline, journal, streams, links, environment, isNode, receive } = this.#world;
    const recorder = journal.source(this.id, of);
    const lifetime = new SimulatedProcessLifecycle((error) => this.#fail(error));
    const turn = (): void => lifetime.run(() => host.turn());
    const clock = new VirtualClock(
      timeline,
      toProcessClock(this.clock, this.#time),
      environment.turnNs,
      turn,
    );
    const doors = new InboundFaultFilters(this.id, {
      nowNs: () => timeline.nowNs,
      at: (atNs, task) => timeline.at(atNs, () => lifetime.run(task)),
      random: (purpose) => streams.of(`door ${purpose}`, of),
      record: (payload, caused, atNs) => recorder.record(payload, 0, caused, atNs),
    });
    doors.set(this.#linkFaults);
    const writes = streams.of(`disk ${this.id}`, of);
    const delays = streams.of(`slow disk ${this.id}`, of);
    const failpoints = this.#points;
    const loses = (): SimulatedPowerLoss | undefined => this.#powerLoss();
    // On a shared disk, the delay of a slow write also holds up the writes of other groups.
    const shared = this.#host?.sync;
    const writer = new VirtualDiskWriter(
      timeline,
      this.#disk,
      lifetime,
      writes,
      environment.writeNs,
      (isRestore) =>
        (shared ? 0 : this.#sampleWriteDelay(delays)) +
        (isRestore ? getRestoreDelayMs(this.#faults) * 1e6 : 0),
      failpoints,
      loses,
      shared && ((takesNs, syncs, done) => shared(takesNs + syncs * this.#sampleWriteDelay(delays), done)),
    );
    const isHeld = (): boolean => this.#slowApply > 0;
    const machine = new VirtualStateMachine(this.#state, this.#disk, isHeld, failpoints);
    const { rows, storageId: disk, facts } = this.#disk;
    const core = this.#createReplica(rows, machine.applied, streams.of(`replica ${this.id}`, of));
    const replica = this.#host?.wrap(core, streams.of(`host ${this.id}`, of)) ?? core;
    const network = new VirtualNetwork(this.id, links, isNode, receive);
    const ports = { clock, disk: writer, network, recorder, machine, door: doors, failpoints };
    const countPeers = (): number => this.#world.countPeers?.(this.id) ?? 0;
    const host = new ReplicaRunner({ replica, countPeers, ...ports });
    recorder.record(createNodeStartedEvent(of, replica, facts, machine.applied, disk), 0);
    return { lifetime, replica, host, clock, writer, recorder, machine, doors };
  }

  #createReplica(rows: readonly StorageRow[], applied: LogIndex, random: () => number): InspectableReplica {
    const { protocol, options, bug } = this.#world;
    return getProtocol(protocol).create({
      id: this.id,
      configuration: this.#configuration,
      storageId: this.#disk.storageId,
      options: options(),
      rows,
      applied,
      random,
      now: this.#time.now(),
      ...(bug === undefined ? undefined : { bug }),
    });
  }

  /**
   * Restores a spare replica from the disk, as after a power loss, without any effect on the run.
   *
   * @returns The number of rows that it read.
   * @throws Error if the replica cannot start from the disk.
   */
  rehearseRestart(): number {
    const { rows, snapshotIndex } = this.#disk;
    this.#createReplica(rows, snapshotIndex, () => 0);
    return rows.length;
  }

  /** Kills the node immediately. If `power` is true, unsynced data is lost. */
  kill(power: boolean, cause?: EventId): void {
    this.#end('killed', power, cause);
  }

  /** Ends the process with an error. */
  abort(error: string): void {
    this.#end('failed', false, undefined, error);
  }

  /** Schedules an iteration of the main loop, because the replica's deadline has changed outside of it. */
  requestTurn(): void {
    this.#life?.clock.soon();
  }

  /** The rows on the node's disk and the stored state of its state machine. */
  get contents(): { readonly rows: readonly StorageRow[]; readonly store: KeyValueStore } {
    return { rows: this.#disk.rows, store: this.#state.store };
  }

  /** Shuts the node down gracefully. */
  stop(cause?: EventId): void {
    const life = this.#life;
    if (life?.lifetime.paused === true) this.resume(cause);
    life?.recorder.record({ kind: 'node-stopped', reason: 'stopped by the lab' }, 0);
    this.#end('stopped', false, cause);
  }

  /**
   * Sets the faults that affect the node itself, as opposed to its links. They stay in effect across
   * restarts.
   */
  setFaults(faults: readonly InjectedFault[]): void {
    this.#faults = faults;
    this.#points.set(faults);
    this.#diskFaults.set(faults);
    if (this.#diskFaults.lying) this.#disk.lie();
    else this.#disk.sync();
    if (this.#time.set(faults)) this.#life?.clock.reset();
  }

  /** Sets the faults on the node's inbound links. They stay in effect across restarts. */
  setLinkFaults(faults: readonly InjectedFault[]): void {
    this.#linkFaults = faults;
    this.#life?.doors.set(faults);
  }

  /** Delivers or drops messages that a fault is holding back, and returns their number. */
  release(which: HeldMessageSelector, how: HeldMessageAction, cause?: EventId): number {
    return this.#life?.doors.release(which, how, cause) ?? 0;
  }

  /** The arrival time of the oldest message that a fault is holding back, or undefined if there is none. */
  get heldSinceNs(): Nanoseconds | undefined {
    return this.#life?.doors.heldSinceNs;
  }

  /** Blocks the node's CPU for `ns` nanoseconds. */
  stall(ns: Nanoseconds): void {
    const lifetime = this.#life?.lifetime;
    if (lifetime === undefined) return;
    lifetime.stall();
    this.#world.timeline.after(ns, () => lifetime.unstall());
  }

  /** Replaces the node's disk with an empty one. The node must be down. */
  wipe(): void {
    this.#disks++;
    this.#disk = new VirtualDisk(formatStorageId(this.id, this.#disks), this.#world.protocol);
    this.#state = new PersistentStateMachineData(this.#world.sessions);
  }

  pause(cause?: EventId): void {
    this.#world.record({ kind: 'process-paused', node: this.id }, cause);
    this.#life?.lifetime.pause();
  }

  resume(cause?: EventId): void {
    this.#world.record({ kind: 'process-resumed', node: this.id }, cause);
    this.#life?.lifetime.resume();
  }

  /** Makes the machine's clock run at exactly the rate of real time. */
  cancelDrift(): void {
    this.clock.drift(1);
    this.#life?.clock.reset();
  }

  holdApply(): void {
    this.#slowApply++;
  }

  releaseApply(): void {
    this.#slowApply--;
    if (this.#slowApply === 0) this.#life?.clock.soon();
  }

  /** Passes an arriving message to the node. */
  arrive(envelope: MessageEnvelope): void {
    this.#life?.lifetime.run(() => this.#life?.host.arrive(envelope));
  }

  /** Records that a message was dropped on arrival. */
  drop({ incarnation, seq, message }: MessageEnvelope, reason: string): void {
    const id = `${message.from}/${incarnation}/${seq}`;
    this.#life?.recorder.record({ kind: 'drop', message: id, reason }, 0, id);
  }

  request(request: IncomingClientRequest): void {
    const life = this.#life;
    life?.lifetime.run(() => life.host.request(request));
  }

  operator(command: OperatorInput, cause: EventId): void {
    const life = this.#life;
    life?.lifetime.run(() => life.host.operator(command, cause));
  }

  /** Returns the time by which a `slow-disk` fault delays the next sync, or 0 if there is no such fault. */
  #sampleWriteDelay(random: RandomStream): Nanoseconds {
    const fault = this.#faults.find((active) => active.fault.type === 'slow-disk')?.fault;
    if (fault?.type !== 'slow-disk') return 0;
    return getQuantileForZScore(fault.write, sampleStandardNormal(random)) * 1e6;
  }

  /** Called on each disk transaction commit. Returns the power loss to simulate, if one is due. */
  #powerLoss(): SimulatedPowerLoss | undefined {
    if (this.#diskFaults.committed() !== 'power-lost') return undefined;
    // The last transaction survives the power loss only if the fault keeps all unsynced bytes, because a
    // partly written transaction is discarded.
    const kept = this.#faults.some(({ fault }) => fault.type === 'power-loss' && fault.kept === 1);
    return { kept, die: () => this.kill(true) };
  }

  #fail(error: unknown): void {
    this.abort(getErrorMessage(error));
    this.#world.failed(this.id, error);
  }

  #end(reason: ExitReason, power: boolean, cause: EventId | undefined, error?: string): void {
    const life = this.#life;
    if (life === undefined) return;
    this.#life = undefined;
    life.lifetime.end();
    life.writer.end(power);
    if (power) {
      this.#disk.losePower();
      this.#state.loseStore(this.#disk.snapshotIndex);
    }
    this.#exited(reason, cause, error);
    this.#world.wentDown(this.id, cause, power ? 'power-lost' : reason);
    for (const caller of this.callers) caller.nodeEnded();
  }

  #exited(reason: ExitReason, cause: EventId | undefined, error: string | undefined): void {
    this.#world.record(createExitEvent(this.id, this.#incarnation, reason, error), cause);
  }
}

export function createExitEvent(
  node: NodeId,
  of: number,
  reason: ExitReason,
  error: string | undefined,
): EventPayload {
  const killed = reason === 'killed';
  return {
    kind: 'process-exited',
    node,
    of,
    reason,
    code: killed ? null : reason === 'stopped' ? 0 : 1,
    signal: killed ? 'SIGKILL' : null,
    ...(error === undefined ? undefined : { error }),
  };
}

export function formatStorageId(id: NodeId, number: number): StorageId {
  return `${id}-disk-${number}`;
}
