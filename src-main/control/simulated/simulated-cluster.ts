/**
 * A simulated cluster that scenarios can control. It applies operator actions to simulated nodes in virtual
 * time.
 */
import { withDefaultReplicationOptions } from '../../consensus/log-options.ts';
import type { WorkloadSettings } from '../../node/client/workload.ts';
import type { RecordedCommand } from '../../trace/model/commands/commands.ts';
import { createOperatorEvent, RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import type { HealResult } from '../../trace/model/faults/active-faults.ts';
import {
  getProtocol,
  type AnyProtocolOptionChanges,
  type ProtocolId,
  type ProtocolOptions,
} from '../../consensus/protocols.ts';
import type { NodeId, OperatorInput } from '../../consensus/replica.ts';
import { assertCrashPointReachable } from '../../node/faults/validate-crash-point.ts';
import { getHostDefects } from '../../node/host-defects.ts';
import type { AuditedDisk } from '../../checks/disks/disk.ts';
import type {
  CallResult,
  ClientCall,
  HeldMessageAction,
  HeldMessageSelector,
} from '../../node/node-messages.ts';
import { toJournalListener } from '../../simulation/engine/journal.ts';
import { Simulation } from '../../simulation/engine/simulation.ts';
import {
  MultiGroupSimulation,
  type MultiGroupSettings,
} from '../../simulation/groups/multi-group-simulation.ts';
import { MANY_GROUPS_ABILITIES, type Abilities } from '../../trace/model/coverage/abilities.ts';
import type { SimulatedBug } from '../../simulation/schedule/bias.ts';
import {
  SCHEDULE_FORMAT,
  SCHEDULE_VERSION,
  type SimulatedEnvironment,
  type Schedule,
} from '../../simulation/schedule/schedule.ts';
import type {
  EventId,
  FaultId,
  EventPayload,
  Nanoseconds,
  SimulatedScenarioSettings,
  TraceEvent,
} from '../../trace/model/events.ts';
import type { InjectedFault, Fault } from '../../trace/model/faults/fault.ts';
import { assertCanJoin, assertRunning } from '../../trace/model/commands/node-preconditions.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import type { QueryableNodeState } from '../../systems/member.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import type { MessageStepModeController } from '../../cluster/step-mode.ts';
import type { ControlClock } from '../control-clock.ts';
import { SimulatedLoadGenerator } from './simulated-load.ts';
import { readSimulatedDisk } from './read-simulated-disk.ts';
import { createStepMode } from './create-step-mode.ts';
import type { Zones } from '../../trace/model/zones.ts';

interface SimulatedClusterConfig {
  readonly nodes: readonly NodeId[];
  readonly protocol: ProtocolId;
  readonly options: ProtocolOptions;
  readonly seed: number;
  readonly bug?: SimulatedBug;
  /**
   * The simulated network, disk and clock behaviour. The default resembles loopback networking and a fast
   * disk.
   */
  readonly environment?: SimulatedEnvironment;
  readonly zones?: Zones | undefined;
  /** Set for a run with many Raft groups. */
  readonly groups?: Pick<MultiGroupSettings, 'plan' | 'isChecked' | 'onGroupEvent'> | undefined;
  readonly operationTimeoutMs: number;
}

interface SimulatedClusterCallbacks {
  /** With many groups, this receives only what the lab does to the whole cluster. */
  event(event: TraceEvent, payload: EventPayload): void;
  /** Called when a caller that is waiting on the simulated cluster can continue. */
  woken(): void;
  /** Called when a node fails, for example on a violated invariant. */
  failed(node: NodeId, error: unknown): void;
}

const MS = 1e6;

export class SimulatedCluster implements ControllableCluster {
  readonly clock: ControlClock;
  readonly protocol: ProtocolId;
  readonly isSimulated = true;
  /** The simulation, if it has many Raft groups. */
  readonly groups?: MultiGroupSimulation;
  readonly groupMembers?: readonly (readonly NodeId[])[];
  readonly systemAbilities?: Abilities;
  readonly #simulation: Simulation | MultiGroupSimulation;
  readonly #load: SimulatedLoadGenerator;
  #stepMode: MessageStepModeController | undefined;

  constructor(plan: SimulatedClusterConfig, events: SimulatedClusterCallbacks) {
    const schedule = scheduleOf(plan);
    const listener = toJournalListener((event, payload) => events.event(event, payload));
    const failed = (node: NodeId, error: unknown): void => events.failed(node, error);
    if (plan.groups === undefined) this.#simulation = new Simulation(schedule, listener, failed, plan.zones);
    else {
      const settings = { ...plan.groups, onClusterEvent: listener, failed };
      this.groups = new MultiGroupSimulation(schedule, settings, plan.zones);
      this.groupMembers = this.groups.placements.map(({ members }) => members);
      this.systemAbilities = MANY_GROUPS_ABILITIES;
      this.#simulation = this.groups;
    }
    this.protocol = plan.protocol;
    this.#book.refusesWipedDisk = !getHostDefects(plan.bug).acceptsAnyDisk;
    const { timeline } = this.#simulation;
    this.clock = {
      nowMs: () => timeline.nowNs / MS,
      after: (ms, task) => {
        let isOff = false;
        timeline.after(Math.round(ms * MS), () => {
          if (isOff) return;
          events.woken();
          task();
        });
        return () => (isOff = true);
      },
    };
    const { operationTimeoutMs: timeoutMs, options } = plan;
    const { reads, clientSessions: retries } = withDefaultReplicationOptions(options);
    this.#load = new SimulatedLoadGenerator(
      this.#simulation,
      { timeoutMs, reads, asksAny: isLeaderlessProtocol(plan.protocol), retries },
      () => events.woken(),
    );
  }

  start(simulated: SimulatedScenarioSettings): void {
    this.#simulation.start({ ...simulated, version: SCHEDULE_VERSION });
  }

  /** Schedules `task` for the given time in the run. */
  at(atNs: Nanoseconds, task: () => void): void {
    this.#simulation.timeline.at(atNs, task);
  }

  /** The options for a node that starts now. */
  get options(): ProtocolOptions {
    return this.#simulation.options;
  }

  /**
   * Returns an error message if the options cannot be changed at runtime, or undefined if they can. The
   * message starts with the option's name.
   */
  validateOptionChanges(changes: AnyProtocolOptionChanges): string | undefined {
    return getProtocol(this.protocol).options.validateChanges(this.options, changes);
  }

  /** Returns a random number generator derived from the run's current seed. */
  stream(purpose: string, number: number): () => number {
    return this.#simulation.streams.of(purpose, number);
  }

  /** Switches all randomness to a new seed. */
  reseed(seed: number): void {
    this.#single.streams.reseed(seed);
  }

  /** Advances virtual time to the next scheduled task. Throws if there is none. */
  advance(): void {
    if (!this.#simulation.timeline.next(Infinity))
      throw new Error('The simulation has no more scheduled events.');
  }

  get nodes(): readonly QueryableNodeState[] {
    return [...this.#simulation.nodes.values()].sort((a, b) => compareNodeIds(a.id, b.id));
  }

  node(id: NodeId): QueryableNodeState {
    return this.#simulation.node(id);
  }

  wasRemoved(id: NodeId): boolean {
    return this.groups === undefined && this.#single.removed.has(id);
  }

  get nowNs(): Nanoseconds {
    return this.#simulation.journal.recordedNs;
  }

  /** Speeds up a run of one group whose `hash` will not be read. */
  disableHash(): void {
    if (this.groups === undefined) this.#single.journal.disableHash();
  }

  /** A hash over the content of all events so far, in order. */
  get hash(): string {
    return this.#simulation.journal.hash;
  }

  recordOperator(command: RecordedCommand, origin: string, failure?: Error): EventId {
    return this.#simulation.record(createOperatorEvent(command, origin, failure));
  }

  inject(fault: Fault, cause?: EventId, forMs?: number, beforeStop?: () => Promise<void>): Promise<FaultId> {
    const forNs = forMs === undefined ? undefined : forMs * MS;
    if (fault.type === 'stop' && beforeStop) return this.#book.stopAfter(beforeStop, fault, cause, forNs);
    return attempt(() => {
      assertCrashPointReachable(this.protocol, fault);
      return this.#book.inject(fault, cause, forNs);
    });
  }

  endFault(id: FaultId, cause?: EventId): Promise<void> {
    return attempt(() => this.#book.end(id, cause));
  }

  get faults(): readonly InjectedFault[] {
    return this.#book.acting;
  }

  release(node: NodeId, which: HeldMessageSelector, how: HeldMessageAction, cause: EventId): Promise<number> {
    return attempt(() => this.#single.book.release(node, which, how, cause));
  }

  setStepping(on: boolean, cause?: EventId): Promise<void> {
    return on ? this.#stepping.begin(cause) : this.#stepping.end(cause);
  }

  step(cause: EventId): Promise<NodeId> {
    return this.#stepping.step(cause);
  }

  copyDisk(id: NodeId, _cause?: EventId): Promise<void> {
    return attempt(() => {
      this.#simulation.node(id);
      throw new RequestRejectedError('not-supported', 'Disks cannot be copied in the simulation.');
    });
  }

  resume(id: NodeId, cause?: EventId): Promise<void> {
    return attempt(() => this.#book.resume(id, cause));
  }

  restart(id: NodeId, cause?: EventId): Promise<void> {
    return attempt(() => this.#book.restart(id, cause));
  }

  operate(id: NodeId, command: OperatorInput, cause: EventId): void {
    const node = this.#single.node(id);
    assertRunning(node, 'receive commands');
    node.operator(command, cause);
  }

  async addNode(id: NodeId, cause?: EventId, staysDown = false): Promise<void> {
    assertCanJoin(id, [...this.#simulation.nodes.keys()]);
    const node = this.#single.admit(id);
    if (this.#stepping.on) await this.#stepping.include(id, cause);
    if (!staysDown) node.start(cause);
  }

  retireNode(id: NodeId, cause?: EventId): Promise<void> {
    return attempt(() => this.#single.remove(id, cause));
  }

  replaceDisk(id: NodeId, cause?: EventId): Promise<void> {
    return attempt(() => this.#book.replaceDisk(id, cause));
  }

  heal(cause?: EventId): Promise<HealResult> {
    return attempt(() => this.#book.endAll(cause));
  }

  setOptions(changes: AnyProtocolOptionChanges, cause: EventId): void {
    this.#single.setOptions(changes, cause);
  }

  setWorkload(workload: WorkloadSettings): void {
    this.#load.setWorkload(workload);
  }

  call(call: ClientCall, cause: EventId, node?: NodeId): Promise<CallResult> {
    return this.#load.call(call, cause, node);
  }

  /** Ends the run. Clients finish their operations in flight, and then every node stops. */
  stop(reason: string): void {
    this.groups?.end();
    this.groups?.recordBacklog();
    this.#load.end();
    while (this.#load.inFlight > 0) this.advance();
    for (const node of this.#simulation.nodes.values()) if (node.alive) node.stop();
    this.#simulation.record({ kind: 'run-stopped', reason });
  }

  /** Returns the contents of every node's disk. With many groups, these are the replicas of `group`. */
  readDisks(group = 0): AuditedDisk[] {
    const nodes = this.groups
      ? [...(this.groups.groups[group]?.group.replicas.values() ?? [])]
      : [...this.#single.nodes.values(), ...this.#single.removed.values()];
    return nodes.sort((a, b) => compareNodeIds(a.id, b.id)).map(readSimulatedDisk);
  }

  get #book(): (Simulation | MultiGroupSimulation)['book'] {
    return this.#simulation.book;
  }

  /** The simulation, for an action that needs a single Raft group. Throws {@link RequestRejectedError}. */
  get #single(): Simulation {
    if (this.#simulation instanceof Simulation) return this.#simulation;
    throw new RequestRejectedError(
      'not-supported',
      'This is not possible in a cluster with many Raft groups.',
    );
  }

  get #stepping(): MessageStepModeController {
    return (this.#stepMode ??= createStepMode(this.#single));
  }
}

function attempt<T>(act: () => T): Promise<T> {
  return new Promise((resolve) => resolve(act()));
}

const LINKS = { delayNs: { min: 0.1 * MS, max: 0.6 * MS }, loss: 0, duplicate: 0, straggle: 0 };
const QUICK: SimulatedEnvironment = {
  links: LINKS,
  clientLinks: LINKS,
  writeNs: { min: 0.2 * MS, max: MS },
  turnNs: 20_000,
  drift: 0,
};

function scheduleOf({
  nodes,
  protocol,
  options,
  seed,
  bug,
  environment = QUICK,
}: SimulatedClusterConfig): Schedule {
  return {
    format: SCHEDULE_FORMAT,
    version: SCHEDULE_VERSION,
    seed,
    protocol,
    bug: bug ?? null,
    options,
    voters: nodes,
    environment,
    clients: [],
    actions: [],
    stable: null,
    untilNs: Number.MAX_SAFE_INTEGER,
  };
}
