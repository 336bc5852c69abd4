/** Generates a scenario that repeats the commands and faults of a recorded run. */
import { Document, isCollection, visit } from 'yaml';
import type { NodeId } from '../consensus/replica.ts';
import type {
  OperationTarget,
  RecordedCommand,
  RequestedMembershipChange,
} from '../trace/model/commands/commands.ts';
import { listAcceptedCommands, sortRoleChangesFirst } from '../trace/model/commands/accepted-commands.ts';
import type { EventId, Nanoseconds, TraceEvent } from '../trace/model/events.ts';
import { formatEventId } from '../trace/model/events.ts';
import type { Fault } from '../trace/model/faults/fault.ts';
import { findPartitionGroups } from '../trace/model/faults/links.ts';
import { isLeaderlessProtocol } from '../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import { describeGeneratedScenario } from '../trace/wording/generated-scenario.ts';
import { RoleSelector, type Step } from './role-selector.ts';
import { RunStateTracker, TRACKED_EVENT_KINDS } from './run-state-tracker.ts';
import { getAbilities, type Abilities } from '../trace/model/coverage/abilities.ts';
import { toLogsField } from './language/given-logs-field.ts';
import { createInitialNodeIds } from './language/names.ts';
import { toZonesSection } from './language/zones.ts';
import { toWorkloadField } from './language/workload.ts';
import { CommandHistory } from '../trace/model/load/command-history.ts';

/** The event kinds that are needed to generate the scenario. */
export const REQUIRED_EVENT_KINDS = [
  'run-started',
  'operator',
  'configuration',
  ...TRACKED_EVENT_KINDS,
] as const;

export interface RecordedRunInput {
  readonly info: Pick<
    TraceInfo,
    'title' | 'nodes' | 'profile' | 'durationNs' | 'seed' | 'zones' | 'givenLogs'
  >;
  /** The protocol of the recorded run. Set only if it differs from the protocol of the run's profile. */
  readonly protocol?: string;
  /** The system to run, unless it is the lab's own nodes. */
  readonly system?: { readonly id: string; readonly abilities: Abilities };
  /** The options that differ from the profile. */
  readonly options: object;
  /** The planted bug, if any. */
  readonly bug?: string;
  /** True to give the leadership back to a leader that survived a fault, because other settings may depose it. */
  readonly restoresLeader?: boolean;
  /** The events of the {@link REQUIRED_EVENT_KINDS}, in time order, without the history of given logs. */
  readonly events: readonly TraceEvent[];
}

type Operator = Extract<TraceEvent, { kind: 'operator' }>;
/**
 * A recorded command. An external trace may lack fields, in which case the generated scenario fails
 * validation when it is loaded.
 */
type CommandOfKind<Kind extends RecordedCommand['kind'] = RecordedCommand['kind']> = Extract<
  RecordedCommand,
  { kind: Kind }
>;

/** Returns the YAML text of a scenario that repeats the run. Throws if no scenario can name the run's nodes. */
export function generateScenarioFromRun(run: RecordedRunInput): string {
  const { info, protocol, system, options, bug } = run;
  const generator = new StepGenerator(run.events, info.nodes, protocol, system?.abilities);
  const steps = generator.steps(run.restoresLeader ?? false);
  const endNs = Math.max(0, info.durationNs - generator.beginNs);
  const scenario = {
    format: 'quorum-lab/scenario',
    version: 1,
    title: `${info.title} again`.slice(0, 120),
    description: describeGeneratedScenario(info),
    cluster: {
      ...(info.givenLogs
        ? { logs: toLogsField(info.givenLogs.logs) }
        : { nodes: generator.initialNodes.length }),
      ...(info.nodes.includes('n0') && { firstNode: 'n0' }),
      ...(system === undefined ? {} : { system: system.id }),
      profile: info.profile,
      ...(protocol === undefined ? {} : { protocol }),
      ...(Object.keys(options).length === 0 ? {} : { options }),
      ...(info.zones && { zones: toZonesSection(info.zones, generator.allMembers) }),
      ...(generator.beginsWithLeader || info.givenLogs ? {} : { awaitLeader: false }),
    },
    ...(bug === undefined ? {} : { bug }),
    steps: [...steps, { at: formatSeconds(endNs), end: 'run' }],
    expect: [{ acknowledgedWritesLost: 0 }],
  };
  const lost = findRenamedNode(generator.initialNodes, info.nodes.includes('n0'), scenario);
  if (lost !== undefined)
    throw new Error(
      `Cannot create a scenario from this run, because it refers to ${lost}. The run began with the nodes ${generator.initialNodes.join(', ')}, but a scenario numbers its nodes without gaps.`,
    );
  return toYaml(scenario);
}

/** Returns an initial node that the scenario refers to although its cluster would not have it, as after some forks. */
function findRenamedNode(
  nodes: readonly NodeId[],
  hasNodeZero: boolean,
  { cluster, steps }: { readonly cluster: object; readonly steps: readonly object[] },
): NodeId | undefined {
  const kept = createInitialNodeIds(nodes.length, hasNodeZero ? 'n0' : 'n1');
  const named = new Set(JSON.stringify([cluster, steps]).match(/\bn\d+\b/g));
  return nodes.find((node) => named.has(node) && !kept.includes(node));
}

/**
 * Commands that a user may have issued before a leader was elected. The generated scenario measures their
 * start times from the first election instead of from the start of the run.
 */
const AWAITS_LEADER: ReadonlySet<string> = new Set(['workload', 'wait', 'stop-at-finding']);
/** Commands that target specific nodes, so their effect depends on which node is the leader. */
const NODE_TARGETING_COMMANDS: ReadonlySet<string> = new Set(['kill', 'stop', 'pause', 'inject', 'campaign']);

class StepGenerator {
  /** True if a leader was elected before the first command. */
  readonly beginsWithLeader: boolean;
  /**
   * The time that step times are relative to: the first election or the first command, whichever came first.
   */
  readonly beginNs: Nanoseconds;
  readonly initialNodes: readonly NodeId[];
  /** The cluster's members at the time of the step being generated. */
  readonly #known: Set<NodeId>;
  /** All current and former members. */
  readonly #allMembers: Set<NodeId>;
  /** Set once a member was added but not started. Later changes may then never find a quorum. */
  #hasAbsentMember = false;
  readonly #commands: readonly Operator[];
  /** Maps each recorded command (`operator` event) to the ids of the faults that it started. */
  readonly #begun = new Map<EventId, string[]>();
  /**
   * Faults that were healed individually. The scenario must name them so that a `heal` step can refer to
   * them.
   */
  readonly #ended = new Set<string>();
  readonly #events: readonly TraceEvent[];
  readonly #roles: RoleSelector;
  /** The cluster's state at the time of the step being generated. */
  readonly #state = new RunStateTracker();

  constructor(
    events: readonly TraceEvent[],
    nodes: readonly NodeId[],
    protocol: string | undefined,
    systemAbilities: Abilities | undefined,
  ) {
    this.#events = sortRoleChangesFirst(events);
    const started = events.find((event) => event.kind === 'run-started');
    const first = started?.kind === 'run-started' ? started.nodes : nodes;
    this.initialNodes = first;
    this.#roles = new RoleSelector(this.#state, getAbilities({ protocol, systemAbilities }), first.length);
    this.#known = new Set(first);
    this.#allMembers = new Set(first);
    this.#commands = listAcceptedCommands(events);
    const ledNs = servingNs(events, first, protocol);
    const askedNs =
      this.#commands.find(({ command }) => !AWAITS_LEADER.has((command as CommandOfKind).kind))?.atNs ??
      ledNs;
    this.beginsWithLeader = ledNs <= askedNs && ledNs < Infinity;
    const beginNs = Math.min(askedNs, ledNs);
    this.beginNs = this.beginsWithLeader ? ledNs : beginNs < Infinity ? beginNs : 0;
    for (const event of events) {
      if (event.kind === 'fault-started' && event.cause !== undefined)
        this.#begun.set(event.cause, [...(this.#begun.get(event.cause) ?? []), event.fault]);
    }
    for (const { command } of this.#commands) {
      const asked = command as CommandOfKind;
      if (asked.kind === 'end-fault') this.#ended.add(asked.fault);
    }
  }

  /** The initial nodes, and those that the steps generated so far add. */
  get allMembers(): NodeId[] {
    return [...this.#allMembers];
  }

  steps(restoresLeader: boolean): Step[] {
    const asked = new Set<TraceEvent>(this.#commands);
    const steps: Step[] = [];
    // A run that was driven by hand is measured whole, and its repetition must be comparable.
    const history = new CommandHistory();
    for (const event of this.#events) history.feed(event);
    let needsStart =
      !history.isFirstFaultScripted && history.faultsNs.length > 0 && !('start' in history.marks);
    for (const event of this.#events) {
      this.#state.take(event);
      if (this.beginsWithLeader) steps.push(...this.#roles.firstLeader());
      if (event.kind !== 'operator' || !asked.has(event)) continue;
      if (needsStart) steps.push({ measure: 'start' });
      needsStart = false;
      const at = formatSeconds(Math.max(0, event.atNs - this.beginNs));
      const before = NODE_TARGETING_COMMANDS.has((event.command as CommandOfKind).kind)
        ? [...this.#roles.sameLeader(), ...(restoresLeader ? this.#roles.restoreLeader() : [])]
        : [];
      steps.push(...[...before, ...this.#actions(event)].map((action) => ({ at, ...action })));
    }
    return steps;
  }

  #actions(event: Operator): Step[] {
    const command = event.command as CommandOfKind;
    const name = (this.#begun.get(formatEventId(event)) ?? []).find((fault) => this.#ended.has(fault));
    const as = name === undefined ? {} : { as: nameOf(name) };
    switch (command.kind) {
      case 'transfer':
        this.#roles.expectTransfer(String(command.node));
        return plainAction(command);
      case 'kill':
      case 'stop':
      case 'pause': {
        const { before, target } = this.#roles.select(command.node);
        return [...before, { [command.kind]: target, ...as }];
      }
      case 'resume':
      case 'restart':
        return [{ [command.kind]: this.#roles.targetOf(command.node) }];
      case 'inject':
        return [{ ...this.#fault(command.fault), ...durationField(command.forMs), ...as }];
      case 'end-fault':
        return this.#ends(String(command.fault));
      case 'release':
        return this.#releases(command);
      case 'change-membership':
        return [{ ...this.#changes(command), ...this.#timeoutFields(event) }];
      case 'force-new-cluster':
        for (const node of this.#known) if (node !== command.node) this.#known.delete(node);
        return [{ forceNewCluster: command.node }];
      case 'add-node':
        return [this.#changes({ kind: 'change-membership', changes: [additionOf(command)] })];
      default:
        return plainAction(command);
    }
  }

  /** Expects a membership change to time out if the run continued before any configuration was committed. */
  #timeoutFields(event: Operator): Step {
    const nextNs = this.#commands[this.#commands.indexOf(event) + 1]?.atNs;
    const { awaited } = event.command as CommandOfKind<'change-membership'>;
    if (nextNs === undefined || awaited === false || !this.#hasAbsentMember) return {};
    const isCommitted = this.#events.some(
      (one) =>
        one.kind === 'configuration' &&
        one.stage === 'committed' &&
        one.atNs > event.atNs &&
        one.atNs <= nextNs,
    );
    return isCommitted ? {} : { within: formatSeconds(nextNs - event.atNs), timesOut: true };
  }

  /** Converts a membership change into a step, distinguishing new nodes from promotions and demotions. */
  #changes({ changes, transition, awaited, unstarted }: CommandOfKind<'change-membership'>): Step {
    const add: object[] = [];
    const promote: NodeId[] = [];
    const demote: NodeId[] = [];
    const remove: NodeId[] = [];
    for (const { kind, node } of changes) {
      if (kind === 'remove') {
        remove.push(node);
        this.#known.delete(node);
      } else if (!this.#known.has(node)) {
        const start = Array.isArray(unstarted) && unstarted.includes(node) && { start: false };
        add.push({ node, as: kind === 'add-voter' ? 'voter' : 'learner', ...start });
        if (start) this.#hasAbsentMember = true;
        this.#known.add(node);
        this.#allMembers.add(node);
      } else if (kind === 'add-voter') promote.push(node);
      else demote.push(node);
    }
    const fields = Object.entries({ add, promote, demote, remove }).filter(([, nodes]) => nodes.length > 0);
    const how = transition === undefined || transition === 'auto' ? {} : { transition };
    return { ...Object.fromEntries(fields), ...how, ...(awaited === false ? { awaited } : {}) };
  }

  /**
   * Converts a fault into a step. A partition into groups uses the readable `groups` form; other faults are
   * written as recorded.
   */
  #fault(fault: Fault): Step {
    if (fault.type !== 'partition') return { fault };
    const groups = findPartitionGroups(fault.links, [...this.#allMembers].sort());
    const leader = this.#roles.leaderByRole;
    if (groups?.length === 2 && groups.some((group) => group.length === 1 && group[0] === leader))
      return { partition: { groups: [['leader'], ['followers']] } };
    return groups === undefined ? { fault } : { partition: { groups } };
  }

  /**
   * Returns the step that heals a fault. A fault that was not started by a command has no name in the
   * scenario, so it produces no step.
   */
  #ends(fault: string): Step[] {
    const isAsked = [...this.#begun.values()].some((faults) => faults.includes(fault));
    return isAsked ? [{ heal: nameOf(fault) }] : [];
  }

  /**
   * Converts a command that releases held messages into steps. Message ids differ between runs, so each
   * message is identified by its sender, type and position in the queue.
   */
  #releases({ node: on, which, how }: CommandOfKind<'release'>): Step[] {
    const fields = how === 'deliver' ? {} : { how };
    if (!Array.isArray(which))
      return [{ release: { on, ...(which === 'next' ? { count: 1 } : {}), ...fields } }];
    let held = this.#state.heldBy(String(on));
    const releases: { from: NodeId; type: string; skip: number; count: number }[] = [];
    for (const id of which) {
      const one = held.find(({ message }) => message === id);
      if (one === undefined) continue;
      const { from, type } = one;
      const skip = held.filter((other) => other.from === from && other.type === type).indexOf(one);
      if (how !== 'twice') held = held.filter((other) => other !== one);
      const last = releases.at(-1);
      const isNext = last !== undefined && skip === last.skip + (how === 'twice' ? last.count : 0);
      if (isNext && last.from === from && last.type === type) last.count++;
      else releases.push({ from, type, skip, count: 1 });
    }
    return releases.map(({ from, type, skip, count }) => ({
      release: { on, from, messages: [type], ...(skip === 0 ? {} : { skip }), count, ...fields },
    }));
  }
}

/**
 * Returns the time from which the cluster can serve writes: when a leader is elected or, in basic Paxos, when
 * every node is a proposer.
 */
function servingNs(
  events: readonly TraceEvent[],
  nodes: readonly NodeId[],
  protocol: string | undefined,
): Nanoseconds {
  if (protocol === undefined || !isLeaderlessProtocol(protocol))
    return events.find((event) => event.kind === 'role' && event.to === 'leader')?.atNs ?? Infinity;
  const since = nodes.map(
    (node) =>
      events.find((event) => event.kind === 'role' && event.to === 'proposer' && event.source === node)
        ?.atNs ?? Infinity,
  );
  return Math.max(...since);
}

const RENAMED: Readonly<Record<string, string>> = {
  'forget-leader': 'forgetLeader',
  'replace-node': 'replace',
  'remove-node': 'remove',
  'copy-disk': 'copyDisk',
};

function askedNode({ node, only }: OperationTarget): OperationTarget {
  return { ...(node === undefined ? {} : { node }), ...(only === true ? { only } : {}) };
}

function plainAction(command: CommandOfKind): Step[] {
  switch (command.kind) {
    case 'heal':
      return [{ heal: 'all' }];
    case 'stepping':
      return [{ stepping: command.on === true ? 'on' : 'off' }];
    case 'step':
      return [{ step: 1 }];
    case 'measure':
      return [{ measure: command.edge }];
    case 'stable-phase':
      return stablePhase(command);
    case 'leave-joint':
      return [{ leave: 'joint', ...(command.awaited === false && { awaited: false }) }];
    case 'workload': {
      const { kind: _, ...workload } = command;
      return [{ workload: toWorkloadField(workload) }];
    }
    case 'set-options':
      return [{ options: command.options }];
    case 'put':
      return [{ put: { key: command.key, value: command.value, ...askedNode(command), awaited: false } }];
    case 'delete':
      return [{ delete: { key: command.key, ...askedNode(command), awaited: false } }];
    case 'cas':
      return [
        {
          cas: {
            key: command.key,
            from: command.expected,
            to: command.value,
            ...askedNode(command),
            awaited: false,
          },
        },
      ];
    case 'get': {
      const read = command.stale === true ? 'stale' : command.read;
      const how = {
        ...(read === undefined ? {} : { read }),
        ...askedNode(command),
      };
      return [{ get: { key: command.key, ...how, awaited: false } }];
    }
    case 'campaign':
    case 'snapshot':
    case 'transfer':
    case 'promote':
    case 'demote':
    case 'forget-leader':
    case 'replace-node':
    case 'remove-node':
    case 'copy-disk':
      return [{ [RENAMED[command.kind] ?? command.kind]: command.node }];
    default:
      // The other kinds of command do not affect the cluster, so they need no step.
      return [];
  }
}

/**
 * Converts a `stable-phase` command (the start of a period in which a healthy majority must make progress)
 * into a step. Without a time limit the command asserts nothing, so it is skipped.
 */
function stablePhase({ healthy, boundMs, calmMs }: CommandOfKind<'stable-phase'>): Step[] {
  if (typeof boundMs !== 'number') return [];
  const calm = typeof calmMs === 'number' ? { noLeaderChange: formatSeconds(calmMs * 1e6) } : {};
  return [{ stable: { healthy, commitWithin: formatSeconds(boundMs * 1e6), ...calm } }];
}

function additionOf({ node, as }: CommandOfKind<'add-node'>): RequestedMembershipChange {
  return { kind: as === 'voter' ? 'add-voter' : 'add-learner', node };
}

/** Converts a recorded fault id such as `f3` into a fault name for the scenario. */
function nameOf(fault: string): string {
  return `fault-${fault.slice(1)}`;
}

function durationField(forMs: unknown): { for?: string } {
  return typeof forMs === 'number' ? { for: formatSeconds(forMs * 1e6) } : {};
}

function formatSeconds(ns: Nanoseconds): string {
  return `${Number((ns / 1e9).toFixed(3))}s`;
}

/** Serializes a scenario as YAML, with each step as a block and its nested values inline. */
function toYaml(scenario: object): string {
  const document = new Document(scenario, { aliasDuplicateObjects: false });
  visit(document, {
    Collection: (_, node, path) => {
      if (path.length > 5 && isCollection(node)) node.flow = true;
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}
