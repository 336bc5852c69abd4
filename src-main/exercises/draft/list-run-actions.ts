/** Lists what was done to a run's cluster, in terms of the tools that an exercise can offer. */
import type { NodeId } from '../../consensus/replica.ts';
import { listAcceptedCommands, sortRoleChangesFirst } from '../../trace/model/commands/accepted-commands.ts';
import { findMinoritySides, listEndpoints } from '../../scenarios/performing/healthy-nodes.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import { shortenMiddle } from '../../text/words.ts';
import type { RecordedCommand, RunAnnotation } from '../../trace/model/commands/commands.ts';
import {
  formatEventId,
  type EventId,
  type FaultId,
  type Nanoseconds,
  type TraceEvent,
} from '../../trace/model/events.ts';
import type { Fault } from '../../trace/model/faults/fault.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import { describeCommand } from '../../trace/wording/describe-command.ts';
import type { DraftActionKind, DraftObjective } from './draft.ts';
import { formsBothQuorums, getVoters, type Quorums } from '../../trace/model/quorums.ts';

/** The cluster as the listed actions have left it. */
export interface Situation {
  /** The running leader of the highest term. */
  readonly leader: NodeId | undefined;
  /** The nodes that are down, paused or cut off from the majority. */
  readonly impaired: readonly NodeId[];
  readonly voters: readonly NodeId[];
  readonly hasMajority: boolean;
  readonly isPartitioned: boolean;
}

export interface RunAction extends Pick<DraftObjective, 'kind' | 'origin' | 'offer' | 'isReplacement'> {
  readonly sides: readonly (readonly NodeId[])[];
  readonly atNs: Nanoseconds;
  readonly before: Situation;
  readonly after: Situation;
}

type Operator = Extract<TraceEvent, { kind: 'operator' }>;
type ClientCall = Extract<RecordedCommand, { kind: 'put' | 'get' | 'delete' }>;

/** Commands that do nothing to the cluster. */
const NOT_ACTIONS: ReadonlySet<string> = new Set<RunAnnotation['kind'] | 'stop-at-finding'>([
  'wait',
  'zero-fault',
  'measure',
  'backlog',
  'build-logs',
  'logs-built',
  'end',
  'stable-phase',
  'fork',
  'fork-checked',
  'fork-resumed',
  'hand-over',
  'answer',
  'point',
  'hint',
  'stuck',
  'say',
  'scenario-step',
  'unreadable',
  'stop-at-finding',
]);
/** Commands that are closer together than this belong to one click or one step. */
const AT_ONCE_NS = 300e6;
const LABEL_CHARS_MAX = 40;

/**
 * Returns the actions, and a note for each command that is not among them.
 *
 * @param events The events from which a scenario is generated, up to the start of the shutdown.
 */
export function listRunActions(
  events: readonly TraceEvent[],
  protocol: string,
  quorums: Quorums,
  hasGivenLogs = false,
): { actions: RunAction[]; notes: string[] } {
  return new ActionList(events, protocol, quorums, hasGivenLogs);
}

/** Returns the button that sends a client command. */
export function buildOffer(command: ClientCall): DraftObjective['offer'] {
  const { kind, key } = command;
  const shorten = (text: string): string => shortenMiddle(text, LABEL_CHARS_MAX);
  const verb = kind === 'get' ? 'Read' : 'Delete';
  return {
    label: shorten(kind === 'put' ? `Write ${key} = ${command.value}` : `${verb} ${key}`),
    words:
      kind === 'put'
        ? `Set “${shorten(key)}” to “${shorten(command.value)}”`
        : `${verb} the key “${shorten(key)}”`,
    do: { [kind]: { key, ...(kind === 'put' && { value: command.value }), awaited: false } },
  };
}

class ActionList {
  readonly actions: RunAction[] = [];
  readonly notes: string[] = [];
  readonly #protocol: string;
  readonly #quorums: Quorums;
  readonly #commands: readonly Operator[];
  /** The command that started each fault. */
  readonly #causes = new Map<FaultId, EventId | undefined>();
  readonly #halted = new Map<NodeId, { readonly cause: EventId; readonly remedy: 'restart' | 'resume' }>();
  readonly #partitions = new Map<EventId, readonly string[]>();
  readonly #leaderTerms = new Map<NodeId, number>();
  readonly #members = new Map<NodeId, 'voter' | 'learner'>();
  /** The nodes that have exited and were not restarted, also because of a fault that is left out. */
  readonly #exited = new Set<NodeId>();
  readonly #hasGivenLogs: boolean;
  #firstLeaderNs = Infinity;
  #hasWorkload = false;
  #now: Pick<RunAction, 'atNs' | 'origin'> = { atNs: 0, origin: '' };

  constructor(events: readonly TraceEvent[], protocol: string, quorums: Quorums, hasGivenLogs: boolean) {
    this.#quorums = quorums;
    this.#protocol = protocol;
    this.#hasGivenLogs = hasGivenLogs;
    this.#commands = listAcceptedCommands(events).filter(
      ({ command }) => !NOT_ACTIONS.has((command as RecordedCommand).kind),
    );
    const accepted = new Set(this.#commands);
    for (const event of sortRoleChangesFirst(events))
      if (event.kind !== 'operator' || accepted.has(event)) this.#take(event);
  }

  #take(event: TraceEvent): void {
    const { atNs } = event;
    const begin = (what: string): void => {
      this.#now = { atNs, origin: `${what} at ${formatTimestamp(atNs, 1)}` };
    };
    if (event.kind === 'run-started') for (const node of event.nodes) this.#members.set(node, 'voter');
    else if (event.kind === 'role' && event.to === 'leader') {
      this.#leaderTerms.set(event.source, event.term);
      this.#firstLeaderNs = Math.min(this.#firstLeaderNs, atNs);
    } else if (event.kind === 'role') this.#leaderTerms.delete(event.source);
    else if (event.kind === 'process-exited') {
      this.#leaderTerms.delete(event.node);
      this.#exited.add(event.node);
    } else if (event.kind === 'fault-started') this.#causes.set(event.fault, event.cause);
    else if (event.kind === 'fault-ended') {
      begin(`The end of fault ${event.fault}`);
      this.#endFault(event.fault);
    } else if (event.kind === 'operator') {
      begin(describeCommand(event.command, getVocabulary(this.#protocol)));
      this.#perform(event);
    }
  }

  #perform(event: Operator): void {
    const command = event.command as RecordedCommand;
    switch (command.kind) {
      case 'kill':
      case 'stop':
      case 'pause':
        return this.#inject({ type: command.kind, node: command.node }, formatEventId(event));
      case 'inject':
        return this.#inject(command.fault, formatEventId(event));
      case 'restart':
        return this.#restart(command.node, formatEventId(event));
      case 'resume':
        return this.#revive(command.node);
      case 'end-fault':
        return this.#endFault(command.fault);
      case 'heal':
        this.#exited.clear();
        if (this.#situation.impaired.length === 0) return this.#leaveOut('the exercise has no fault to heal');
        return this.#add('heal', [], () => {
          this.#halted.clear();
          this.#partitions.clear();
        });
      case 'transfer':
      case 'campaign':
        if (!this.#hasGivenLogs && this.#onlyChoosesLeader(event))
          return this.#leaveOut('the exercise works with any leader');
        return this.#add(command.kind, [[command.node]]);
      case 'put':
      case 'get':
      case 'delete':
        return this.#call(command);
      case 'workload':
        if (this.#hasWorkload) this.#leaveOut('the exercise has a constant workload');
        this.#hasWorkload ||= command.clients > 0;
        return;
      default:
        return this.#changeMembership(command);
    }
  }

  #call(command: ClientCall): void {
    const { kind, node, only } = command;
    const before = this.#situation;
    if (only === true || (node !== undefined && before.impaired.includes(node)))
      return this.#leaveOut('a button cannot address a node that the student chose');
    if (kind === 'get' && (command.stale === true || command.read !== undefined)) return this.#leaveOut();
    const offer = buildOffer(command);
    this.actions.push({ ...this.#now, kind: 'call', sides: [], offer, before, after: before });
  }

  /** True for a change of leader at the start, or just before another command, as in a saved scenario. */
  #onlyChoosesLeader(event: Operator): boolean {
    const nextNs = this.#commands[this.#commands.indexOf(event) + 1]?.atNs ?? Infinity;
    return Math.min(event.atNs - this.#firstLeaderNs, nextNs - event.atNs) < AT_ONCE_NS;
  }

  #changeMembership(command: RecordedCommand): void {
    const [change, ...others] = listMembershipChanges(command);
    if (change === undefined || others.length > 0) return this.#leaveOut();
    const { kind, node } = change;
    const was = this.#members.get(node);
    if (kind === 'remove' && was !== undefined)
      return this.#add('remove', [[node]], () => {
        this.#members.delete(node);
        this.#halted.delete(node);
      });
    if (kind === 'remove' || was === 'voter') return this.#leaveOut();
    if (was === undefined) this.#add('add', [[node]], () => this.#members.set(node, 'learner'));
    if (kind === 'add-voter') this.#add('promote', [[node]], () => this.#members.set(node, 'voter'));
  }

  #inject(fault: Fault, cause: EventId): void {
    if (fault.type === 'pause' || (fault.type === 'kill' && fault.point === undefined))
      return this.#halt(fault.type, fault.node, cause);
    if (fault.type === 'stop' || fault.type === 'power-loss')
      return this.#halt('kill', fault.node, cause, 'Done as a kill');
    if (fault.type !== 'partition') return this.#leaveOut();
    if (
      findMinoritySides(fault.links) === undefined ||
      listEndpoints(fault.links).length < this.#members.size
    )
      return this.#leaveOut('it does not split the cluster into separate sides');
    this.#repartition(() => this.#partitions.set(cause, fault.links), findMinoritySides(fault.links)?.flat());
  }

  #halt(kind: 'kill' | 'pause', node: NodeId, cause: EventId, note?: string): void {
    if (note !== undefined) this.notes.push(`${note}: ${this.#now.origin}.`);
    this.#add(kind, [[node]], () =>
      this.#halted.set(node, { cause, remedy: kind === 'kill' ? 'restart' : 'resume' }),
    );
  }

  #restart(node: NodeId, cause: EventId): void {
    // A node's menu offers Restart only while the node is down.
    if (this.#halted.get(node)?.remedy !== 'restart' && !this.#exited.has(node))
      this.#halt('kill', node, cause, 'Done as a kill and a restart');
    this.#revive(node);
  }

  #revive(node: NodeId): void {
    this.#exited.delete(node);
    const remedy = this.#halted.get(node)?.remedy;
    if (remedy === undefined) this.#leaveOut('the node is running in the exercise');
    else this.#add(remedy, [[node]], () => this.#halted.delete(node));
  }

  #endFault(fault: FaultId): void {
    const cause = this.#causes.get(fault) ?? '';
    for (const [node, halted] of this.#halted) if (halted.cause === cause) this.#revive(node);
    if (this.#partitions.has(cause)) this.#repartition(() => this.#partitions.delete(cause));
  }

  /**
   * The window replaces a partition by starting the new one and ending the old one. That is one action. Isolate leaves
   * the old one active.
   *
   * @param cutOff The nodes that a new partition cuts off by itself.
   */
  #repartition(change: () => void, cutOff: readonly NodeId[] = []): void {
    const before = this.#situation;
    change();
    const sides = this.#sides;
    const last = this.actions.at(-1);
    const isSameAction =
      sides.length > 0 && last?.kind === 'partition' && this.#now.atNs - last.atNs < AT_ONCE_NS;
    const remedy = this.#halted.size > 0 ? 'reconnect' : 'heal';
    const kind = sides.length > 0 ? 'partition' : remedy;
    const start = isSameAction ? this.actions.pop() : undefined;
    const isIsolation =
      !start && cutOff.length === 1 && !cutOff.some((node) => before.impaired.includes(node));
    const action = { ...this.#now, before, ...start, kind, after: this.#situation } as const;
    const isReplacement = kind === 'partition' && action.before.isPartitioned && !isIsolation;
    this.actions.push({ ...action, sides: isIsolation ? [cutOff] : sides, isReplacement });
  }

  #add(kind: DraftActionKind, sides: RunAction['sides'], change?: () => void): void {
    const before = this.#situation;
    change?.();
    this.actions.push({ ...this.#now, kind, sides, before, after: this.#situation });
  }

  #leaveOut(reason = 'a draft has no tool for it'): void {
    this.notes.push(`Left out, because ${reason}: ${this.#now.origin}.`);
  }

  get #sides(): NodeId[][] {
    return findMinoritySides([...this.#partitions.values()].flat()) ?? [];
  }

  get #situation(): Situation {
    const impaired = [...this.#halted.keys(), ...this.#sides.flat()];
    const voters = [...this.#members].filter(([, kind]) => kind === 'voter').map(([node]) => node);
    const leaders = [...this.#leaderTerms].filter(([node]) => !this.#halted.has(node));
    return {
      leader: leaders.sort(([, a], [, b]) => b - a)[0]?.[0],
      impaired,
      voters,
      isPartitioned: this.#partitions.size > 0,
      hasMajority: formsBothQuorums(
        getVoters(null, voters),
        this.#quorums,
        (node) => !impaired.includes(node),
      ),
    };
  }
}

function listMembershipChanges(command: RecordedCommand): readonly { kind: string; node: NodeId }[] {
  if (command.kind === 'change-membership') return command.unstarted === undefined ? command.changes : [];
  if (command.kind === 'add-node') return [{ kind: `add-${command.as}`, node: command.node }];
  if (command.kind === 'promote') return [{ kind: 'add-voter', node: command.node }];
  return command.kind === 'remove-node' ? [{ kind: 'remove', node: command.node }] : [];
}
