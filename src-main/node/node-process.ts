import { getPlantedBugByName } from '../consensus/protocol-definition.ts';
import type { ChainHash, OperatorInput } from '../consensus/replica.ts';
import type { AnyProtocol } from '../consensus/protocols.ts';
import type { EventId, Nanoseconds } from '../trace/model/events.ts';
import type { InjectedFault } from '../trace/model/faults/fault.ts';
import { openSpool } from '../trace/spool/open-spool.ts';
import type { EventSpoolFile } from '../trace/spool/open-spool.ts';
import { ProcessClock } from './clock.ts';
import { InjectedDiskFaults } from './disk/disk-faults.ts';
import { KeyValueStateMachine } from './disk/key-value-machine.ts';
import { LogStore } from './disk/log-store.ts';
import { ArmedCrashPoints } from './faults/armed-crash-points.ts';
import { CRASH_POINT_MATCHERS } from './faults/crash-points.ts';
import { InboundFaultFilters } from './faults/inbound-filters.ts';
import { TaskScheduler } from './faults/task-scheduler.ts';
import { FaultStartAndEndTracker } from './faults/fault-change-tracker.ts';
import { SlowDisk } from './faults/slow-disk.ts';
import { CpuStallInjector } from './faults/cpu-stalls.ts';
import { ConnectionFaultInjector } from './faults/wire-faults.ts';
import { ReplicaRunner } from './host/host.ts';
import { computeLogHashAt } from './log-hash.ts';
import { createNodeStartedEvent } from './node-started.ts';
import { LOAD_GENERATOR_NAME } from './node-messages.ts';
import type {
  NodeStartMessage,
  PeerAddress,
  HeldMessageAction,
  HeldMessageSelector,
} from './node-messages.ts';
import { createSeededRandom } from './random.ts';
import { deriveProcessSeed } from './stream-seed.ts';
import { TcpNetwork, type InboundHandler } from './transport/tcp-network.ts';
import type { TcpPackedMessage } from './transport/wire.ts';
import { crossZones } from './transport/zone-latency.ts';
import type { MessageEnvelope } from './host/ports.ts';
import { getHostDefects } from './host-defects.ts';

/** Runs one node with a real clock, disk and network. */
export class NodeProcess {
  readonly #recorder: EventSpoolFile;
  readonly #log: LogStore;
  readonly #machine: KeyValueStateMachine;
  readonly #network: TcpNetwork;
  readonly #clock: ProcessClock;
  readonly #host: ReplicaRunner<TcpPackedMessage>;
  readonly #port: number;
  readonly #points: ArmedCrashPoints;
  readonly #diskFaults = new InjectedDiskFaults();
  readonly #disk: SlowDisk;
  readonly #dueTimes: TaskScheduler;
  readonly #inbound: InboundHandler;
  readonly #doors: InboundFaultFilters;
  readonly #wireFaults: ConnectionFaultInjector;
  readonly #faultRecords = new FaultStartAndEndTracker();
  readonly #stalls = new CpuStallInjector();
  readonly #hash: ChainHash | undefined;

  /**
   * Opens the node's disk and records a summary of its contents in the trace.
   *
   * @param running The implementation of the protocol that the start message names.
   * @throws Error that names the file, the location and the remedy if the disk cannot be used.
   */
  constructor(start: NodeStartMessage, running: AnyProtocol) {
    const {
      runId,
      id,
      incarnation,
      members,
      configuration,
      folder,
      spoolFolder,
      spoolPartBytes: partBytes,
      untraced,
      originNs,
      secret,
      protocol,
      options,
      seed,
      bug,
    } = start;
    this.#port = portOf(start);
    this.#recorder = openSpool(
      { folder: spoolFolder, source: id, incarnation, originNs, partBytes },
      untraced,
    );
    const mayBeEmpty = incarnation === 1 || start.emptyDisk === true;
    this.#points = new ArmedCrashPoints(id, CRASH_POINT_MATCHERS[protocol]);
    const failpoints = this.#points;
    const { acceptsAnyDisk: anyDisk, forgetsSessions, storesApart } = getHostDefects(bug);
    const disk = { folder, storageId: start.storageId, protocol, node: id, mayBeEmpty, anyDisk };
    const witness = start.witness === undefined || anyDisk ? undefined : { witness: start.witness };
    this.#log = new LogStore({ ...disk, ...witness, failpoints, faults: this.#diskFaults });
    this.#disk = new SlowDisk(
      this.#log,
      createSeededRandom(deriveProcessSeed(seed, 'slow disk', incarnation)),
    );
    this.#machine = new KeyValueStateMachine({
      folder,
      sessions: options.clientSessions && !forgetsSessions,
      storesApart,
      log: this.#log,
      failpoints,
    });
    this.#clock = new ProcessClock(() => this.#host.turn());
    this.#dueTimes = new TaskScheduler(() => this.#recorder.now());
    const world = {
      nowNs: () => this.#recorder.now(),
      at: (atNs: number, task: () => void) => this.#dueTimes.at(atNs, task),
      random: (purpose: string) => createSeededRandom(deriveProcessSeed(seed, purpose, incarnation)),
    };
    this.#doors = new InboundFaultFilters(id, {
      ...world,
      record: (payload, cause, atNs) => {
        this.#recorder.record(payload, 0, cause, atNs);
        // Wake the main loop, so that the recorded event is flushed even if the node is otherwise idle.
        this.#clock.soon();
      },
    });
    const self = { runId, secret, id, incarnation };
    this.#network = new TcpNetwork({
      self,
      members,
      clients: [LOAD_GENERATOR_NAME],
      recorder: this.#recorder,
    });
    this.#wireFaults = new ConnectionFaultInjector(id, this.#network, world);
    this.#applyFaults(start.faults ?? []);
    const { applied } = this.#machine;
    const { storageId } = this.#log;
    const protocolBug = getPlantedBugByName(running, bug);
    const replica = running.create({
      id,
      configuration,
      storageId,
      options,
      rows: this.#log.rows,
      applied,
      random: createSeededRandom(seed),
      now: this.#clock.now(),
      ...(protocolBug === undefined ? undefined : { bug: protocolBug }),
    });
    this.#host = new ReplicaRunner({
      countPeers: () => this.#network.countConnectedPeers(),
      replica,
      clock: this.#clock,
      disk: this.#disk,
      network: this.#network,
      recorder: this.#recorder,
      machine: this.#machine,
      failpoints,
      door: this.#doors,
    });
    const arrive = (envelope: MessageEnvelope): void => this.#host.arrive(envelope);
    this.#inbound = {
      arrive: (envelope) => crossZones(start.zones, id, envelope, world, arrive),
      request: (request) => this.#host.request(request),
    };
    this.#hash = computeLogHashAt(replica, start.hashAt);
    this.#recorder.record(
      createNodeStartedEvent(process.pid, replica, this.#log.durable(), applied, storageId),
      0,
    );
    this.#recordFaults(start.faults ?? []);
  }

  /**
   * Starts listening, connects to the peers and starts the replica's timers. If the start message set
   * `hashAt` and the log has that entry, resolves with the log's cumulative hash at that index.
   *
   * @throws Error if the port is in use.
   */
  async run(): Promise<ChainHash | undefined> {
    this.#recorder.flush();
    await this.#network.start(this.#port, this.#inbound);
    this.#host.start();
    return this.#hash;
  }

  /** The index of the last applied entry. */
  get applied(): number {
    return this.#machine.applied;
  }

  operator(command: OperatorInput, cause: EventId): void {
    this.#host.operator(command, cause);
  }

  /** Replaces the faults on this node and its inbound links. They are in effect when this returns. */
  setFaults(faults: readonly InjectedFault[]): void {
    // Record the change before applying it. Removing a fault delivers the messages that it held back, and
    // those deliveries must follow the change in the trace.
    this.#recordFaults(faults);
    this.#applyFaults(faults);
    this.#recorder.flush();
  }

  #recordFaults(faults: readonly InjectedFault[]): void {
    for (const payload of this.#faultRecords.changeTo(faults)) this.#recorder.record(payload, 0);
  }

  #applyFaults(faults: readonly InjectedFault[]): void {
    this.#points.set(faults);
    this.#diskFaults.set(faults);
    this.#disk.set(faults);
    this.#clock.set(faults);
    this.#doors.set(faults);
    this.#wireFaults.set(faults);
    this.#stalls.set(faults);
    const busy = faults.some(({ fault }) => fault.type === 'slow-apply');
    const resumes = this.#machine.busy && !busy;
    this.#machine.busy = busy;
    if (resumes) this.#clock.soon();
  }

  /** Delivers or drops messages that a fault is holding back, and returns their number. */
  release(which: HeldMessageSelector, how: HeldMessageAction, cause: EventId): number {
    const released = this.#doors.release(which, how, cause);
    // The lab selects the next messages from the trace as soon as it has the reply.
    this.#recorder.flush();
    return released;
  }

  /** The arrival time of the oldest message that a fault is holding back, or undefined if there is none. */
  get heldSinceNs(): Nanoseconds | undefined {
    return this.#doors.heldSinceNs;
  }

  /** Replaces the list of node addresses. */
  readdress(members: readonly PeerAddress[]): void {
    this.#network.readdress(members);
  }

  /** Shuts down gracefully: flushes all events and closes the disks. */
  stop(reason: string): void {
    this.#stopTimers();
    this.#network.end(reason);
    this.#recorder.record({ kind: 'node-stopped', reason }, 0);
    this.#recorder.flush();
    this.#log.close();
    this.#machine.close();
    this.#recorder.close();
  }

  /** Saves the recorded events after a fatal error, regardless of the state of other components. */
  rescue(): void {
    this.#stopTimers();
    this.#recorder.close();
  }

  #stopTimers(): void {
    this.#clock.stop();
    this.#dueTimes.stop();
    this.#disk.stop();
    this.#stalls.set([]);
  }
}

function portOf({ id, members }: NodeStartMessage): number {
  const own = members.find((member) => member.id === id);
  if (own === undefined)
    throw new Error(`${id} is not one of the members (${members.map((member) => member.id).join(', ')})`);
  return own.port;
}
