import { withDefaultReplicationOptions } from '../../consensus/log-options.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { EMPTY_CONFIGURATION, createVoterConfiguration } from '../../consensus/configuration.ts';
import { getPlantedBugByName, mergeOptionChanges } from '../../consensus/protocol-definition.ts';
import {
  getProtocol,
  type AnyProtocol,
  type AnyProtocolOptionChanges,
  type ProtocolOptions,
} from '../../consensus/protocols.ts';
import type { MessageEnvelope } from '../../node/host/ports.ts';
import { getHostDefects } from '../../node/host-defects.ts';
import { formatEventId } from '../../trace/model/events.ts';
import { createMissingNodeError } from '../../trace/model/commands/node-preconditions.ts';
import { isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import type {
  EventId,
  EventPayload,
  Nanoseconds,
  SimulatedScenarioSettings,
} from '../../trace/model/events.ts';
import type { ClientPlan, NodeResolver, Schedule } from '../schedule/schedule.ts';
import { SimulatedClients } from './clients.ts';
import { SimulatedFaults } from './simulated-faults.ts';
import { EventJournal, type JournalListener, type ProcessEventJournal } from './journal.ts';
import { SimulatedLinks, type SimulatedLink } from './links.ts';
import { canQuorumSurviveDiskLoss } from './majorities.ts';
import { SimClient } from './sim-client.ts';
import { formatStorageId, SimNode, type SimNodeEnvironment } from './sim-node.ts';
import { RandomStreams } from './streams.ts';
import { VirtualTimeline } from './timeline.ts';
import { Triggers } from './triggers.ts';
import { ActionScheduler } from './action-scheduler.ts';
import type { Zones } from '../../trace/model/zones.ts';
import { receiveMessage } from './virtual-network.ts';
import { readQuorums, type Quorums } from '../../trace/model/quorums.ts';

/** The simulation of one schedule: a cluster and its clients in virtual time. */
export class Simulation {
  readonly timeline = new VirtualTimeline();
  readonly triggers = new Triggers(this.timeline);
  readonly journal: EventJournal;
  readonly links: SimulatedLinks;
  readonly streams: RandomStreams;
  readonly nodes = new Map<NodeId, SimNode>();
  /** The nodes that were removed from `nodes`. */
  readonly removed = new Map<NodeId, SimNode>();
  readonly clients: SimulatedClients;
  /** All faults of the run, whether from the schedule or from a command. */
  readonly book: SimulatedFaults;
  readonly protocol: AnyProtocol;
  readonly #schedule: Schedule;
  readonly #zones: Zones | undefined;
  readonly #timetable: ActionScheduler;
  readonly #lab: ProcessEventJournal;
  readonly #world: SimNodeEnvironment;
  readonly #plannedClients: SimClient[] = [];
  #calmNs: Nanoseconds = 0;
  #options: ProtocolOptions;

  /**
   * @param failed Called with the error when a node fails, for example on a violated invariant.
   * @param zones The zones of a scenario. Their latencies replace those of the schedule's environment.
   */
  constructor(
    schedule: Schedule,
    listener: JournalListener,
    failed: (node: NodeId, error: unknown, at: EventId) => void,
    zones?: Zones,
  ) {
    const { seed, environment, options, bug } = schedule;
    this.protocol = getProtocol(schedule.protocol);
    this.#schedule = schedule;
    this.#zones = zones;
    this.journal = new EventJournal(this.timeline, (payload, head) => {
      this.triggers.feed(payload, head);
      listener(payload, head);
    });
    this.streams = new RandomStreams(seed);
    this.links = new SimulatedLinks(
      this.timeline,
      this.streams,
      environment.links,
      environment.clientLinks,
      zones,
    );
    this.#lab = this.journal.source('lab', 1);
    this.clients = new SimulatedClients({
      timeline: this.timeline,
      links: this.links,
      recorder: this.journal.source('load', 1),
      nodes: this.nodes,
    });
    this.#options = options;
    this.#world = {
      timeline: this.timeline,
      journal: this.journal,
      streams: this.streams,
      links: this.links,
      environment,
      options: () => this.#options,
      sessions: options.clientSessions && !getHostDefects(bug).forgetsSessions,
      protocol: schedule.protocol,
      bug: getPlantedBugByName(this.protocol, bug),
      isNode: (id) => this.nodes.has(id),
      countPeers: (id) => [...this.nodes.values()].filter((node) => node.id !== id && node.running).length,
      receive: this.#receive,
      record: this.record,
      wentDown: (node, cause) => this.book.wentDown(node, cause),
      failed: (node, error) => {
        failed(node, error, formatEventId(this.#lastLab));
        this.book.crashed(node, error);
      },
    };
    this.book = new SimulatedFaults({
      timeline: this.timeline,
      links: this.links,
      nodes: this.nodes,
      record: this.record,
      node: this.node,
    });
    this.#timetable = new ActionScheduler({
      timeline: this.timeline,
      triggers: this.triggers,
      book: this.book,
      nodes: this.nodes,
      resolve: this.resolve,
      leader: () => this.leader,
      mayLose: (node) => canQuorumSurviveDiskLoss(this.nodes, node, this.quorums),
      join: (id, cause) => this.join(id, cause),
      setOptions: (changes, cause) => this.setOptions(changes, cause),
      reseed: (seed) => this.streams.reseed(seed),
      record: this.record,
    });
  }

  /**
   * Starts all nodes and clients and schedules the actions. Pass `simulated` if the schedule was built from a
   * scenario file.
   */
  start(simulated?: SimulatedScenarioSettings): void {
    const { voters, clients, actions } = this.#schedule;
    this.record({
      kind: 'run-started',
      nodes: voters,
      ...(this.#zones && { zones: this.#zones }),
      ...(simulated === undefined ? {} : { simulated }),
    });
    const storage = Object.fromEntries(voters.map((id) => [id, formatStorageId(id, 1)]));
    for (const id of voters)
      this.#add(new SimNode(id, createVoterConfiguration(voters, storage), this.#world)).start();
    for (const plan of clients) this.addClient(plan).start();
    this.#timetable.schedule(actions);
  }

  /**
   * Adds a client with its own connections. The client tries another node after `attemptNs` without a reply,
   * and an operation times out after `attemptsMax * attemptNs`.
   */
  addClient(plan: ClientPlan): SimClient {
    const random = this.streams.of(`client ${plan.id}`);
    const attemptMs = plan.attemptNs / 1e6;
    const session = this.clients.connect(
      plan.id,
      {
        timeoutMs: attemptMs * plan.attemptsMax,
        reads: withDefaultReplicationOptions(this.#options).reads,
        asksAny: isLeaderlessProtocol(this.#schedule.protocol),
        retries: this.#options.clientSessions,
        patience: { min: attemptMs, max: attemptMs, first: attemptMs },
      },
      random,
    );
    const client = new SimClient(plan, session, this);
    this.#plannedClients.push(client);
    return client;
  }

  /** Lets the clients finish their calls in flight, but start no more. */
  stopClients(): void {
    for (const client of this.#plannedClients) client.stop();
  }

  /** Ends all faults and makes the network reliable from now on. Messages in flight are dropped. */
  stabilize(): void {
    this.#calmNs = this.timeline.nowNs;
    this.#timetable.close();
    this.book.endAll();
    this.links.calm();
  }

  /** The current protocol options, which a node receives when it starts. */
  get options(): ProtocolOptions {
    return this.#options;
  }

  get quorums(): Quorums {
    return readQuorums(this.#options);
  }

  /**
   * The current leader: of the unpaused nodes that believe they are the leader, the one with the highest
   * term.
   */
  get leader(): SimNode | undefined {
    let leader: SimNode | undefined;
    let term = -1;
    for (const node of this.nodes.values()) {
      const { status } = node;
      if (status?.role !== 'leader' || status.term <= term || node.paused) continue;
      leader = node;
      term = status.term;
    }
    return leader;
  }

  readonly resolve: NodeResolver = (ref, origin) => {
    if (!ref.startsWith('@')) return ref;
    if (ref === '@0' && origin !== undefined) return origin;
    const { voters } = this.#schedule;
    const first = Math.max(0, voters.indexOf(origin ?? this.leader?.id ?? ''));
    return voters[(first + Number(ref.slice(1))) % voters.length] ?? ref;
  };

  /** Returns a node by name. Throws `RequestRejectedError` if it is unknown or was removed. */
  readonly node = (id: NodeId): SimNode => {
    const node = this.nodes.get(id);
    if (node !== undefined) return node;
    throw createMissingNodeError(id, [...this.nodes.keys()].sort(compareNodeIds), this.removed.has(id));
  };

  #lastLab = { source: 'lab', incarnation: 1, seq: 0, atNs: 0, step: 0 };

  /**
   * Records an event on behalf of the supervisor (the process that controls the cluster) rather than a node.
   */
  readonly record = (payload: EventPayload, cause?: EventId): EventId => {
    const head = this.#lab.record(payload, 0, cause);
    this.#lastLab = head;
    return formatEventId(head);
  };

  readonly #receive = (
    to: NodeId,
    envelope: MessageEnvelope,
    link: SimulatedLink,
    sentNs: Nanoseconds,
  ): void => {
    const node = this.nodes.get(to);
    if (node === undefined) return;
    if (sentNs < this.#calmNs) node.drop(envelope, 'lost when the network was healed');
    else receiveMessage(node, envelope, link, sentNs);
  };

  /** Starts a new node with an empty disk and no configuration, unless a node with that name exists. */
  join(id: NodeId, cause?: EventId): void {
    if (!this.nodes.has(id)) this.admit(id).start(cause);
  }

  /** Adds a new or previously removed node with an empty disk, without starting it. */
  admit(id: NodeId): SimNode {
    const known = this.removed.get(id);
    this.removed.delete(id);
    known?.wipe();
    const node = this.#add(known ?? new SimNode(id, EMPTY_CONFIGURATION, this.#world));
    this.book.joined(node);
    return node;
  }

  /** Stops a node gracefully, ends its faults and removes it. */
  remove(id: NodeId, cause?: EventId): void {
    const node = this.node(id);
    if (node.alive) node.stop(cause);
    this.book.forget(id, cause);
    this.nodes.delete(id);
    this.clients.readdress();
    this.removed.set(id, node);
  }

  /** Changes the options of all nodes, including those that start later. */
  setOptions(changes: AnyProtocolOptionChanges, cause: EventId): void {
    this.#options = mergeOptionChanges(this.#options, changes);
    for (const node of this.nodes.values()) node.operator({ kind: 'set-options', options: changes }, cause);
  }

  #add(node: SimNode): SimNode {
    this.nodes.set(node.id, node);
    this.clients.readdress();
    return node;
  }
}
