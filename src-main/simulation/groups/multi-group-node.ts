import type { NodeId, StorageId } from '../../consensus/replica.ts';
import { ClockWithFaults } from '../../node/faults/faulty-time.ts';
import type { LivenessChange } from '../../node/groups/node-liveness.ts';
import { QuiescentReplica, type QuiescenceSettings } from '../../node/groups/quiescent-replica.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import type { EventId, ExitReason, Nanoseconds } from '../../trace/model/events.ts';
import type { InjectedFault } from '../../trace/model/faults/fault.ts';
import type { FaultableNode } from '../engine/fault-effects.ts';
import { SimulatedProcessLifecycle } from '../engine/lifetime.ts';
import {
  createExitEvent,
  formatStorageId,
  type ReplicaHost,
  type SimNode,
  type SimNodeEnvironment,
} from '../engine/sim-node.ts';
import { MachineClock, toProcessClock } from '../engine/virtual-clock.ts';
import type { LabProjection } from './lab-projection.ts';
import { NodeHeartbeats } from './node-heartbeats.ts';
import { SharedDiskQueue } from './shared-disk-queue.ts';

export interface MultiGroupNodeEnvironment extends Pick<
  SimNodeEnvironment,
  'timeline' | 'streams' | 'links' | 'environment' | 'record' | 'wentDown' | 'failed'
> {
  /** Delivers a node heartbeat. */
  readonly receive: SimNodeEnvironment['receive'];
  /** Absent if groups never sleep. */
  readonly quiescence: Pick<QuiescenceSettings, 'options' | 'bug'> | undefined;
  /** Returns the nodes that share a group with the given one. */
  readonly listPeers: (id: NodeId) => Iterable<NodeId>;
}

interface HostedReplica {
  readonly replica: SimNode;
  readonly projection: LabProjection;
  sleeper?: QuiescentReplica;
}

/**
 * A node with one replica for each of its groups. The replicas share the node's clock and disk queue, and every fault
 * on the node affects all of them. If one replica dies, as at a crash point, the whole process dies.
 */
export class MultiGroupNode implements FaultableNode {
  readonly id: NodeId;
  /** The node liveness of the running process. Absent without quiescence. */
  heartbeats: NodeHeartbeats | undefined;
  heartbeatsSent = 0;
  readonly #world: MultiGroupNodeEnvironment;
  readonly #hosted: HostedReplica[] = [];
  readonly #clock: MachineClock;
  readonly #time: ClockWithFaults;
  #queue: SharedDiskQueue;
  #earlierSyncs = 0;
  #lifetime: SimulatedProcessLifecycle | undefined;
  #linkFaults: readonly InjectedFault[] = [];
  #incarnation = 0;
  #disks = 1;

  constructor(id: NodeId, world: MultiGroupNodeEnvironment) {
    this.id = id;
    this.#world = world;
    this.#clock = MachineClock.draw(world.timeline, world.streams.of(`clock ${id}`), world.environment.drift);
    this.#time = new ClockWithFaults(() => this.#clock.now());
    this.#queue = new SharedDiskQueue(world.timeline);
  }

  /** Adds the replica that `create` returns. Call this before the node first starts. */
  addReplica(projection: LabProjection, create: (host: ReplicaHost) => SimNode): SimNode {
    const { quiescence } = this.#world;
    const hosted: HostedReplica = {
      projection,
      replica: create({
        clock: this.#clock,
        sync: (takesNs, done) => this.#queue.add(takesNs, done),
        wrap: (core, random) => {
          const liveness = this.heartbeats?.liveness;
          if (quiescence === undefined || liveness === undefined) return core;
          return (hosted.sleeper = new QuiescentReplica(core, { ...quiescence, liveness, random }));
        },
      }),
    };
    this.#hosted.push(hosted);
    return hosted.replica;
  }

  get storageId(): StorageId {
    return formatStorageId(this.id, this.#disks);
  }

  get alive(): boolean {
    return this.#lifetime !== undefined;
  }

  get ready(): boolean {
    return this.alive;
  }

  get paused(): boolean {
    return this.#lifetime?.paused ?? false;
  }

  /** The number of syncs that the node's disk has performed. */
  get syncs(): number {
    return this.#earlierSyncs + this.#queue.syncs;
  }

  start(cause?: EventId): void {
    const { timeline, links, streams, record, receive, quiescence, listPeers } = this.#world;
    const of = this.#spawn(cause);
    const lifetime = new SimulatedProcessLifecycle((error) => {
      throw error;
    });
    this.#lifetime = lifetime;
    this.#earlierSyncs = this.syncs;
    this.#queue = new SharedDiskQueue(timeline);
    if (quiescence !== undefined) {
      this.heartbeats = new NodeHeartbeats(this.id, of, listPeers(this.id), {
        timeline,
        links,
        streams,
        lifetime,
        receive,
        clock: toProcessClock(this.#clock, this.#time),
        onSend: () => this.heartbeatsSent++,
        onChange: (change) => this.#onLivenessChange(change),
      });
      this.heartbeats.doors.set(this.#linkFaults);
    }
    record({ kind: 'process-ready', node: this.id, of }, cause);
    this.#forEach((replica) => lifetime.alive && replica.start(cause));
  }

  refuseToStart(cause?: EventId): string {
    this.#spawn(cause);
    const [error = `${this.id} has lost its disk.`] = this.#hosted.map(({ replica }) =>
      replica.refuseToStart(cause),
    );
    this.#world.record(createExitEvent(this.id, this.#incarnation, 'failed', error));
    return error;
  }

  kill(power: boolean, cause?: EventId): void {
    this.#end('killed', (replica) => replica.kill(power, cause), cause);
  }

  stop(cause?: EventId): void {
    if (this.paused) this.resume(cause);
    this.#end('stopped', (replica) => replica.stop(cause), cause);
  }

  /** Ends the process because the replica of `group` has failed. */
  fail(group: number, error: unknown): void {
    const text = `range ${group}: ${getErrorMessage(error)}`;
    this.#end('failed', (replica) => replica.abort(text), undefined, text);
    this.#world.failed(this.id, new Error(text, { cause: error }));
  }

  pause(cause?: EventId): void {
    this.#world.record({ kind: 'process-paused', node: this.id }, cause);
    this.#lifetime?.pause();
    this.#forEach((replica) => replica.pause(cause));
  }

  resume(cause?: EventId): void {
    this.#world.record({ kind: 'process-resumed', node: this.id }, cause);
    this.#lifetime?.resume();
    this.#forEach((replica) => replica.alive && replica.resume(cause));
  }

  stall(ns: Nanoseconds): void {
    const lifetime = this.#lifetime;
    if (lifetime === undefined) return;
    lifetime.stall();
    this.#world.timeline.after(ns, () => lifetime.unstall());
    this.#forEach((replica) => replica.stall(ns));
  }

  setFaults(faults: readonly InjectedFault[]): void {
    if (this.#time.set(faults)) this.heartbeats?.clock.reset();
    this.#forEach((replica) => replica.setFaults(faults));
  }

  setLinkFaults(faults: readonly InjectedFault[]): void {
    this.#linkFaults = faults;
    this.heartbeats?.doors.set(faults);
    for (const { replica, projection } of this.#hosted)
      replica.setLinkFaults(
        faults.flatMap(({ id, fault: whole }) => {
          const fault = projection.narrowFault(whole);
          return fault === undefined ? [] : { id, fault };
        }),
      );
  }

  wipe(): void {
    this.#disks++;
    this.#forEach((replica) => replica.wipe());
  }

  cancelDrift(): void {
    this.#clock.drift(1);
    this.heartbeats?.clock.reset();
    this.#forEach((replica) => replica.cancelDrift());
  }

  holdApply(): void {
    this.#forEach((replica) => replica.holdApply());
  }

  releaseApply(): void {
    this.#forEach((replica) => replica.releaseApply());
  }

  #forEach(act: (replica: SimNode) => unknown): void {
    for (const { replica } of this.#hosted) act(replica);
  }

  #spawn(cause: EventId | undefined): number {
    const of = ++this.#incarnation;
    this.#world.record({ kind: 'process-spawned', node: this.id, pid: of, of }, cause);
    return of;
  }

  /** Does nothing if the process has already ended, because each replica that it ends reports its own exit. */
  #end(reason: ExitReason, end: (replica: SimNode) => void, cause?: EventId, error?: string): void {
    if (this.#lifetime === undefined) return;
    this.#lifetime.end();
    this.#lifetime = undefined;
    this.heartbeats = undefined;
    this.#forEach(end);
    this.#world.record(createExitEvent(this.id, this.#incarnation, reason, error), cause);
    this.#world.wentDown(this.id, cause, reason);
  }

  #onLivenessChange(change: LivenessChange): void {
    const now = this.#time.now();
    for (const { replica, sleeper } of this.#hosted) {
      if (sleeper === undefined) continue;
      const { deadline } = sleeper;
      sleeper.onLivenessChange(change, now);
      if (sleeper.deadline !== deadline) replica.requestTurn();
    }
  }
}
