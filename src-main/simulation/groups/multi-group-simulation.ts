import { getPlantedBugByName } from '../../consensus/protocol-definition.ts';
import { getProtocol } from '../../consensus/protocols.ts';
import type { RaftOptions } from '../../consensus/raft/options.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { QUIESCENCE_BUGS } from '../../node/groups/planted-bugs.ts';
import { deriveProcessSeed } from '../../node/stream-seed.ts';
import { getHostDefects } from '../../node/host-defects.ts';
import type { RecordedCommand } from '../../trace/model/commands/commands.ts';
import { createOperatorEvent } from '../../trace/model/commands/rejected-error.ts';
import { findWorstBacklog } from '../../trace/model/load/find-backlog.ts';
import { OperationLog } from '../../trace/model/load/operation-log.ts';
import { createMissingNodeError } from '../../trace/model/commands/node-preconditions.ts';
import { LinkCuts } from '../../trace/model/elections/link-cuts.ts';
import {
  formatEventId,
  type EventHeader,
  type EventId,
  type EventPayload,
  type FaultId,
  type Nanoseconds,
  type SimulatedScenarioSettings,
} from '../../trace/model/events.ts';
import { formatLinkName } from '../../trace/model/faults/links.ts';
import { markOutages } from '../../trace/model/group-outages.ts';
import { GROUP_CHANGES_MAX } from '../../trace/model/group-schema.ts';
import type { GroupChange, GroupNodeChange, GroupOverview, GroupPlan } from '../../trace/model/groups.ts';
import type { Zones } from '../../trace/model/zones.ts';
import { ContentHash } from '../engine/content-hash.ts';
import { EventJournal, type JournalListener, type ProcessEventJournal } from '../engine/journal.ts';
import { SimulatedLinks } from '../engine/links.ts';
import { SimulatedFaults } from '../engine/simulated-faults.ts';
import { RandomStreams } from '../engine/streams.ts';
import { VirtualTimeline } from '../engine/timeline.ts';
import { receiveMessage } from '../engine/virtual-network.ts';
import type { Schedule } from '../schedule/schedule.ts';
import { GroupObserver } from './group-observer.ts';
import { MultiGroupNode, type MultiGroupNodeEnvironment } from './multi-group-node.ts';
import { findGroupOfKey, placeGroups, type PlacedGroup } from './placement.ts';
import { SimGroup, type SharedEnvironment } from './sim-group.ts';

export interface MultiGroupSettings {
  readonly plan: GroupPlan;
  /** True to check the rules and the linearizability of every group. */
  readonly isChecked: boolean;
  /** Receives what the lab does to the whole cluster. These events are in no trace. */
  readonly onClusterEvent: JournalListener;
  /** Receives the events of every group, as they appear in the group's trace. */
  readonly onGroupEvent: (group: number, payload: EventPayload, head: EventHeader) => void;
  /** Called with the error when a node fails, for example on a violated invariant. */
  readonly failed: (node: NodeId, error: unknown) => void;
}

export interface ObservedGroup {
  readonly group: SimGroup;
  readonly observer: GroupObserver;
}

/** How often leaders outside the preferred zone are moved back. */
const LEADER_ZONE_CHECK_NS = 1e9;

const CHANGES_RESERVED = 20_000;

const NODE_STATUS: Partial<Record<EventPayload['kind'], GroupNodeChange['status']>> = {
  'process-ready': 'up',
  'process-resumed': 'up',
  'process-paused': 'paused',
  'process-exited': 'down',
};

/** The simulation of a cluster with many Raft groups, which share its nodes, links and faults. */
export class MultiGroupSimulation {
  readonly timeline = new VirtualTimeline();
  readonly streams: RandomStreams;
  readonly nodes = new Map<NodeId, MultiGroupNode>();
  readonly placements: readonly PlacedGroup[];
  /** In the order of their numbers. */
  readonly groups: readonly ObservedGroup[];
  readonly book: SimulatedFaults<MultiGroupNode>;
  readonly options: RaftOptions;
  /** The number of groups that have no leader that can commit. */
  unavailable: number;
  /** When each fault started and ended. */
  readonly faultTimes = new Map<FaultId, { fromNs: Nanoseconds; toNs: Nanoseconds | null }>();
  /** The client operations of all groups. */
  readonly operationLog = new OperationLog();
  readonly #settings: MultiGroupSettings;
  readonly #zones: Zones | undefined;
  readonly #journal: EventJournal;
  readonly #lab: ProcessEventJournal;
  readonly #cuts = new LinkCuts();
  readonly #changes: GroupChange[] = [];
  readonly #nodeChanges: GroupNodeChange[] = [];
  #endNs: Nanoseconds | undefined;
  /** The number of waits in all groups that may turn out to be stalls. Each adds two changes. */
  #longWaits = 0;
  #finalChanges: GroupChange[] | undefined;

  /** @param schedule Gives the nodes, the options and the environment. Its clients and actions are not used. */
  constructor(schedule: Schedule, settings: MultiGroupSettings, zones: Zones | undefined) {
    const { seed, environment, protocol, voters, bug } = schedule;
    if (protocol !== 'raft') throw new RangeError('Only Raft can run with many groups.');
    const { plan, failed } = settings;
    const { timeline, nodes, node, record } = this;
    const options = schedule.options as RaftOptions;
    const streams = new RandomStreams(seed);
    const links = new SimulatedLinks(timeline, streams, environment.links, environment.clientLinks, zones);
    const placements = placeGroups(voters, plan, zones, streams.of('placement'));
    this.options = options;
    this.streams = streams;
    this.placements = placements;
    this.unavailable = plan.count;
    this.#settings = settings;
    this.#zones = zones;
    this.#journal = new EventJournal(timeline, settings.onClusterEvent);
    this.#lab = this.#journal.source('lab', 1);
    this.book = new SimulatedFaults({ timeline, links, nodes, node, record });
    const nodeWorld: MultiGroupNodeEnvironment = {
      timeline,
      streams,
      links,
      environment,
      record,
      failed: (id, error) => {
        failed(id, error);
        this.book.crashed(id, error);
      },
      wentDown: (id, cause) => this.book.wentDown(id, cause),
      receive: (to, ...arrival) => receiveMessage(node(to).heartbeats, ...arrival),
      quiescence: plan.quiescence
        ? { options, bug: QUIESCENCE_BUGS.find((known) => known === bug) }
        : undefined,
      listPeers: (id) =>
        voters.filter(
          (peer) =>
            peer !== id && placements.some(({ members }) => members.includes(id) && members.includes(peer)),
        ),
    };
    for (const id of voters) nodes.set(id, new MultiGroupNode(id, nodeWorld));
    const shared: SharedEnvironment = {
      timeline,
      links,
      environment,
      protocol,
      node,
      options: () => options,
      sessions: options.clientSessions && !getHostDefects(bug).forgetsSessions,
      bug: getPlantedBugByName(getProtocol(protocol), bug),
      findGroup: (key) => findGroupOfKey(placements, key),
    };
    this.groups = placements.map((placement) => this.#createGroup(placement, shared, seed));
  }

  #createGroup(placement: PlacedGroup, shared: SharedEnvironment, seed: number): ObservedGroup {
    const { id } = placement;
    const { isChecked, onGroupEvent } = this.#settings;
    const facts = isChecked ? ({ protocol: 'raft', ...this.options } as const) : undefined;
    const observer: GroupObserver = new GroupObserver(facts, this.options, (leaderBefore) => {
      const { leader, isAsleep } = observer;
      this.unavailable += Number(leader === null) - Number(leaderBefore === null);
      if (this.#endNs === undefined)
        this.#changes.push({ group: id, atNs: this.timeline.nowNs, leader, isAsleep });
    });
    const streams = new RandomStreams(deriveProcessSeed(seed, 'group', id));
    const group = new SimGroup(placement, shared, streams, (payload, head) => {
      const { longWaits } = observer.detector;
      observer.take(payload, head);
      this.#longWaits += observer.detector.longWaits - longWaits;
      if (head.source === 'load' && OperationLog.kinds.has(payload.kind))
        this.operationLog.feed({ ...head, ...payload });
      onGroupEvent(id, payload, head);
    });
    return { group, observer };
  }

  start(simulated: SimulatedScenarioSettings): void {
    const { plan } = this.#settings;
    const zones = this.#zones;
    this.record({ kind: 'run-started', nodes: [...this.nodes.keys()], ...(zones && { zones }), simulated });
    for (const node of this.nodes.values()) node.start();
    if (plan.leaderZone === undefined) return;
    for (const { group } of this.groups) group.campaignInLeaderZone();
    this.#keepLeadersInZone();
  }

  /** Returns a node by name. Throws `RequestRejectedError` if it is unknown. */
  readonly node = (id: NodeId): MultiGroupNode => {
    const node = this.nodes.get(id);
    if (node === undefined) throw createMissingNodeError(id, [...this.nodes.keys()], false);
    return node;
  };

  /** Records an event of the lab, and gives each group its part of it. */
  readonly record = (payload: EventPayload, cause?: EventId): EventId => {
    const head = this.#lab.record(payload, 0, cause);
    const id = formatEventId(head);
    const atNs = this.timeline.nowNs;
    const status = NODE_STATUS[payload.kind];
    if (OperationLog.kinds.has(payload.kind)) this.operationLog.feed({ ...head, ...payload });
    if (payload.kind === 'operator' && (payload.command as RecordedCommand).kind === 'end') this.end();
    if (status !== undefined && 'node' in payload && this.#endNs === undefined)
      this.#nodeChanges.push({ node: payload.node as NodeId, atNs, status });
    if (payload.kind === 'fault-started' || payload.kind === 'fault-ended') {
      this.#cuts.feed({ ...head, ...payload });
      const fromNs = this.faultTimes.get(payload.fault)?.fromNs;
      this.faultTimes.set(
        payload.fault,
        fromNs === undefined ? { fromNs: atNs, toNs: null } : { fromNs, toNs: atNs },
      );
    }
    for (const { group } of this.groups) group.projection.take(id, payload, cause);
    return id;
  };

  /** Ends the overview, because the run begins to shut down. */
  end(): void {
    this.#endNs ??= this.timeline.nowNs;
    this.#finalChanges ??= this.#listChanges();
  }

  /** Records the clients' backlog, which the trace of one group could not show otherwise. Call it after `end`. */
  recordBacklog(): void {
    const endNs = this.#endNs ?? this.timeline.nowNs;
    const backlog = findWorstBacklog(this.operationLog, { fromNs: 0, toNs: endNs, endNs });
    if (backlog) this.record(createOperatorEvent({ kind: 'backlog', ...backlog }, 'scenario'));
  }

  #listChanges(): GroupChange[] {
    const { nowNs } = this.timeline;
    const outages = this.groups.map(({ observer }) => observer.detector.outages(nowNs));
    return markOutages(this.#changes, new Map(outages.entries()), nowNs);
  }

  get journal(): Pick<EventJournal, 'recordedNs' | 'hash'> {
    const { groups } = this;
    return {
      recordedNs: this.#journal.recordedNs,
      get hash() {
        const hash = new ContentHash();
        for (const { group } of groups) hash.text(group.journal.hash);
        return hash.digest();
      },
    };
  }

  /** True if the run must end, because the next faults could add more changes than a trace can store. */
  get isOverviewFull(): boolean {
    return (
      Math.max(this.#changes.length + 2 * this.#longWaits, this.#nodeChanges.length) >
      GROUP_CHANGES_MAX - CHANGES_RESERVED
    );
  }

  /** Returns the overview of the run so far, in which no group counts as checked. */
  getOverview(selected: number): GroupOverview {
    return {
      selected,
      nodes: [...this.nodes.keys()],
      groups: this.placements.map(({ id, startKey, members }) => ({
        id,
        startKey,
        members,
        violations: null,
      })),
      countsStalls: true,
      changes: this.#finalChanges ?? this.#listChanges(),
      nodeChanges: this.#nodeChanges,
      endNs: this.#endNs ?? this.timeline.nowNs,
    };
  }

  #keepLeadersInZone(): void {
    this.timeline.after(LEADER_ZONE_CHECK_NS, () => {
      if (this.#endNs !== undefined) return;
      const cut = new Set(this.#cuts.active.flatMap(({ targets }) => targets));
      const isConnected = (one: NodeId, other: NodeId): boolean =>
        !cut.has(formatLinkName(one, other)) && !cut.has(formatLinkName(other, one));
      for (const { group, observer } of this.groups)
        if (observer.leader !== null) group.transferToLeaderZone(observer.leader, isConnected);
      this.#keepLeadersInZone();
    });
  }
}
