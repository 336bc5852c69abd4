/** Tracks which leader can commit, event by event, by the definition in `can-commit.ts`. Pure. */
import type { Configuration, LogIndex, NodeId, Term } from '../../consensus/replica.ts';
import { canCommit } from './can-commit.ts';
import type { EventKind, FaultId, TraceEvent } from './events.ts';
import { endsOf } from './faults/links.ts';
import { stopsMessages, type RecordedEffect } from './faults/stopping.ts';

/** Each may change who could commit; all of them are rare. */
export const ABILITY_KINDS = [
  'run-started',
  'node-started',
  'node-stopped',
  'process-exited',
  'process-paused',
  'process-resumed',
  'role',
  'term',
  'configuration',
  'fault-started',
  'fault-ended',
  'fault-applied',
  'fault-lifted',
] as const satisfies readonly EventKind[];

interface Member {
  isUp: boolean;
  isPaused: boolean;
  isLeader: boolean;
  term: Term;
  configuration: Configuration | null;
  /** The configuration stands in the log up to here. */
  configuredAt: LogIndex;
}

/** A fault that stops messages. */
interface Cut extends RecordedEffect {
  readonly links: readonly string[];
  /** The links on which it acts now. Each receiver applies and lifts it separately. */
  targets: readonly string[];
}

/** The node is killed as soon as one of these begins. A kill at a point, or a loss of power, waits for its moment. */
const KILLING: ReadonlySet<string> = new Set(['kill', 'bit-rot', 'stale-disk', 'wiped-disk']);

export class CommitAbility {
  readonly #members = new Map<NodeId, Member>();
  readonly #cuts = new Map<FaultId, Cut>();
  /** Nodes that a fault stops. Any other that ends in order ends with the run, which takes no leader away. */
  readonly #stopping = new Set<NodeId>();
  /** They count as voters where no configuration was recorded. */
  #nodes: readonly NodeId[] = [];
  /** The highest term in which somebody took office: a quorum has left the earlier ones. */
  #termWon: Term = 0;
  #leader: NodeId | null = null;
  readonly #quorum: number;

  /** @param quorum how many voters, the leader among them, must hold what is committed; 0: a majority */
  constructor(quorum = 0) {
    this.#quorum = quorum;
  }

  /** The leader that could commit now. */
  get leader(): NodeId | null {
    return this.#leader;
  }

  /** Whether that node holds the office of a leader, able to commit or not. */
  leads(node: NodeId): boolean {
    return this.#members.get(node)?.isLeader ?? false;
  }

  feed(event: TraceEvent): void {
    switch (event.kind) {
      case 'run-started':
        this.#nodes = event.nodes;
        break;
      case 'node-started':
        this.#stopping.delete(event.source);
        this.#members.set(event.source, {
          isUp: true,
          isPaused: false,
          isLeader: false,
          term: event.term,
          configuration: event.configuration ?? null,
          configuredAt: event.lastIndex,
        });
        break;
      case 'node-stopped':
        if (this.#stopping.has(event.source)) this.#end(event.source);
        break;
      case 'process-exited':
        if (event.reason !== 'stopped' || this.#stopping.has(event.node)) this.#end(event.node);
        break;
      case 'process-paused':
        this.#member(event.node).isPaused = true;
        break;
      case 'process-resumed':
        this.#member(event.node).isPaused = false;
        break;
      case 'role':
        this.#member(event.source).isLeader = event.to === 'leader';
        this.#member(event.source).term = event.term;
        if (event.to === 'leader') this.#termWon = Math.max(this.#termWon, event.term);
        break;
      case 'term':
        // An office ends with its term, though the change of role is said a moment later.
        this.#member(event.source).isLeader = false;
        this.#member(event.source).term = event.to;
        break;
      case 'configuration':
        this.#configure(this.#member(event.source), event);
        break;
      case 'fault-started':
        this.#begin(event);
        break;
      case 'fault-ended':
        this.#cuts.delete(event.fault);
        break;
      case 'fault-applied':
      case 'fault-lifted':
        this.#switchAt(event.source, event.fault, event.kind === 'fault-applied');
        break;
      default:
        return;
    }
    this.#leader = this.#find();
  }

  /** A node that only now is heard of ran all the time: its start is not in the trace. */
  #member(node: NodeId): Member {
    const known = this.#members.get(node);
    if (known !== undefined) return known;
    const member = {
      isUp: true,
      isPaused: false,
      isLeader: false,
      term: 0,
      configuration: null,
      configuredAt: 0,
    };
    this.#members.set(node, member);
    return member;
  }

  /** A node may learn that one configuration is committed when it goes by the next already. */
  #configure(member: Member, event: Extract<TraceEvent, { kind: 'configuration' }>): void {
    if (event.index < member.configuredAt && event.stage === 'committed') return;
    member.configuration = event.configuration;
    member.configuredAt = event.index;
  }

  #end(node: NodeId): void {
    const member = this.#members.get(node);
    if (member === undefined) return;
    member.isUp = false;
    member.isPaused = false;
  }

  #begin(event: Extract<TraceEvent, { kind: 'fault-started' }>): void {
    const { fault, type, targets, parameters, confirmedBy = [] } = event;
    const { point } = parameters as { point?: unknown };
    if (KILLING.has(type) && point === undefined) for (const node of targets) this.#end(node);
    if (type === 'stop') for (const node of targets) this.#stopping.add(node);
    if (!stopsMessages(event)) return;
    const atOnce = targets.filter((link) => !confirmedBy.includes(endsOf(link).to));
    this.#cuts.set(fault, { type, parameters, links: targets, targets: atOnce });
  }

  #switchAt(receiver: NodeId, fault: FaultId, isOn: boolean): void {
    const cut = this.#cuts.get(fault);
    if (cut === undefined) return;
    cut.targets = cut.links.filter((link) =>
      endsOf(link).to === receiver ? isOn : cut.targets.includes(link),
    );
  }

  #find(): NodeId | null {
    const termIfRunning = (node: NodeId): Term | undefined => {
      const member = this.#members.get(node);
      return member?.isUp === true && !member.isPaused ? member.term : undefined;
    };
    const faults = [...this.#cuts.values()];
    const cluster = { termIfRunning, faults, nodes: this.#nodes, quorum: this.#quorum };
    for (const [node, { isLeader, term, configuration }] of this.#members)
      if (isLeader && term >= this.#termWon && canCommit(node, { ...cluster, configuration })) return node;
    return null;
  }
}
