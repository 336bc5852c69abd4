/**
 * Tracks, event by event, which leader is able to commit entries, as defined in `can-commit.ts`. This module
 * does no I/O.
 */
import type { Configuration, LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import { canCommit } from './can-commit.ts';
import type { EventKind, TraceEvent } from '../events.ts';
import { getFaultEffect } from '../faults/effects.ts';
import { LinkCuts } from './link-cuts.ts';
import { formsQuorum, getVoters, type QuorumRule, type Voters } from '../quorums.ts';

/** The kinds of events that can change which leader can commit. All of them are infrequent. */
export const COMMIT_ABILITY_EVENT_KINDS = [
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

/** The voters of a leader, and those of them that are down or paused. */
export interface QuorumMembers {
  readonly voters: Voters;
  readonly absent: readonly NodeId[];
}

interface Member {
  isUp: boolean;
  isPaused: boolean;
  isLeader: boolean;
  term: Term;
  configuration: Configuration | null;
  /** A log index up to which the node's log is known to contain its current configuration. */
  configuredAt: LogIndex;
}

export class CommitAbilityTracker {
  readonly #members = new Map<NodeId, Member>();
  readonly #cuts = new LinkCuts();
  /**
   * Nodes that a `stop` fault is shutting down. Any other graceful shutdown is part of the end of the run and
   * does not count as losing a leader.
   */
  readonly #stopping = new Set<NodeId>();
  /** The nodes that count as voters if no configuration was recorded. */
  #nodes: readonly NodeId[] = [];
  /**
   * The highest term in which a leader has been elected. Leaders of earlier terms can no longer commit,
   * because a quorum has moved on.
   */
  #termWon: Term = 0;
  #leader: NodeId | null = null;
  readonly #quorum: QuorumRule;

  /** @param quorum The quorum that commits an entry. */
  constructor(quorum: QuorumRule) {
    this.#quorum = quorum;
  }

  /** The leader that can commit now, or null if there is none. */
  get leader(): NodeId | null {
    return this.#leader;
  }

  /** True if the node has the leader role, whether or not it can commit. */
  leads(node: NodeId): boolean {
    return this.#members.get(node)?.isLeader ?? false;
  }

  /** True if any running node can exchange messages with a quorum, whatever its role and term. */
  get hasAnyQuorum(): boolean {
    return this.#hasAnyQuorumDespite(this.#cuts.active);
  }

  /** The faults that keep the running nodes from forming a quorum. Empty if they form one, or are too few. */
  get cutsOfQuorum(): LinkCuts['active'] {
    return !this.hasAnyQuorum && this.#hasAnyQuorumDespite([]) ? this.#cuts.active : [];
  }

  #hasAnyQuorumDespite(faults: LinkCuts['active']): boolean {
    const running = [...this.#members].filter(([, { isUp, isPaused }]) => isUp && !isPaused);
    const termIfRunning = (node: NodeId): Term | undefined =>
      running.some(([id]) => id === node) ? 0 : undefined;
    const cluster = { termIfRunning, faults, nodes: this.#nodes, quorum: this.#quorum };
    return running.some(([node, { configuration }]) => canCommit(node, { ...cluster, configuration }));
  }

  /** True if the leader and the followers that satisfy the test form a quorum. */
  hasQuorum(leader: NodeId, isIncluded: (follower: NodeId) => boolean): boolean {
    return formsQuorum(this.#getVoters(leader), this.#quorum, (node) => node === leader || isIncluded(node));
  }

  /** Without a leader, all nodes vote. */
  getMembers(leader: NodeId | undefined): QuorumMembers {
    const voters = this.#getVoters(leader);
    const absent = [...voters.voters, ...voters.outgoing].filter((node) => {
      const member = this.#members.get(node);
      return member === undefined || !member.isUp || member.isPaused;
    });
    return { voters, absent };
  }

  #getVoters(leader: NodeId = ''): Voters {
    return getVoters(this.#members.get(leader)?.configuration, this.#nodes);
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
        // A node stops being leader as soon as its term changes, although its role change is recorded
        // slightly later.
        this.#member(event.source).isLeader = false;
        this.#member(event.source).term = event.to;
        break;
      case 'configuration':
        this.#configure(this.#member(event.source), event);
        break;
      case 'fault-started':
        this.#begin(event);
        this.#cuts.feed(event);
        break;
      case 'fault-ended':
      case 'fault-applied':
      case 'fault-lifted':
        this.#cuts.feed(event);
        break;
      default:
        return;
    }
    this.#leader = this.#find();
  }

  /**
   * Returns the node's state. A node whose start is not in the trace is assumed to have been running all
   * along.
   */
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

  /**
   * Updates a node's configuration. Ignores the commit of an older configuration if the node already uses a
   * newer one.
   */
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
    const { exits } = getFaultEffect(event);
    if (exits === 'at-once') for (const node of event.targets) this.#end(node);
    if (exits === 'gracefully') for (const node of event.targets) this.#stopping.add(node);
  }

  #find(): NodeId | null {
    const termIfRunning = (node: NodeId): Term | undefined => {
      const member = this.#members.get(node);
      return member?.isUp === true && !member.isPaused ? member.term : undefined;
    };
    const faults = this.#cuts.active;
    const cluster = { termIfRunning, faults, nodes: this.#nodes, quorum: this.#quorum };
    for (const [node, { isLeader, term, configuration }] of this.#members)
      if (isLeader && term >= this.#termWon && canCommit(node, { ...cluster, configuration })) return node;
    return null;
  }
}
