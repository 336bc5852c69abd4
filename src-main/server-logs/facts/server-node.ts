/** Tracks one member from its own log or from other members' logs, and converts facts to events. */
import type { ReasonCode } from '../../consensus/reasons.ts';
import type { Configuration, LogIndex, NodeId, Role, Term } from '../../consensus/replica.ts';
import type { EventPayload, EventProvenance, EventSourceKind } from '../../trace/model/events.ts';
import type { LogTermRange } from '../../trace/model/state/state.ts';
import { UNKNOWN_TERM } from '../../formats/etcd-raft/etcd-log.ts';
import type { LastLogPosition } from './facts.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

/** An event of a node, marked as either parsed from its log or inferred. */
export type ServerEvent = EventPayload & EventProvenance & { readonly via: EventSourceKind };

/** The initial state of a member, as far as its log reports it. */
interface InitialState {
  readonly term?: Term | undefined;
  readonly applied?: LogIndex | undefined;
  readonly last?: LastLogPosition | undefined;
}

const ASSUMED: EventProvenance = { termAssumed: true };

export class ServerNode {
  readonly id: NodeId;
  term: Term = 0;
  role: Role = 'follower';
  leader: NodeId | null = null;
  /** True if the member has been seen since it last exited. */
  isUp = false;
  /** The last reported end of the member's Raft log. */
  last: LastLogPosition = { index: 0, term: 0 };
  readonly #granted = new Set<NodeId>();
  #votedFor: NodeId | null = null;
  /** The latest term that a log line gives for a role of this member. */
  #loggedTerm: Term | undefined;
  /** The reason for the next role change. */
  #reason: string | undefined;
  #reasonCode: ReasonCode | undefined;
  #configuration: Configuration | undefined;
  readonly #links = new Map<NodeId, boolean>();
  readonly #displayNameOf: (node: NodeId) => string;

  constructor(id: NodeId, displayNameOf = (node: NodeId): string => node) {
    this.id = id;
    this.#displayNameOf = displayNameOf;
  }

  get displayName(): string {
    return this.#displayNameOf(this.id);
  }

  /** Starts the member. This is also used when it is found running without a logged start. */
  start({ term = this.term, applied = 0, last }: InitialState, via: EventSourceKind): ServerEvent {
    this.isUp = true;
    this.term = term;
    this.role = 'follower';
    this.leader = null;
    this.#votedFor = null;
    this.#reason = undefined;
    this.#loggedTerm = undefined;
    this.#links.clear();
    this.last = last ?? this.last;
    return {
      kind: 'node-started',
      pid: 0,
      term,
      votedFor: null,
      lastIndex: last?.index ?? 0,
      applied,
      log: last === undefined ? [] : runsUpTo(last),
      untold: last === undefined ? ['pid', 'applied', 'disk', 'log'] : ['pid', 'log'],
      via,
    };
  }

  /** @param isFallback True if the reason applies only when the next role change has no other. */
  because(reason: string, isFallback = false, code?: ReasonCode): void {
    if (isFallback && this.#reason !== undefined) return;
    this.#reason = reason;
    this.#reasonCode = code;
  }

  /** Enters a higher term. Returns no events if the member is already in that term or a later one. */
  enterTerm(
    term: Term | undefined,
    via: EventSourceKind,
    reason = this.#reason ?? 'it learned of a higher term',
  ): ServerEvent[] {
    if (term === undefined || term <= this.term) return [];
    const from = this.term;
    this.term = term;
    this.#votedFor = null;
    return [{ kind: 'term', from, to: term, reason, via }];
  }

  /**
   * Changes the member's role and returns the resulting events.
   *
   * @param isAssumed True if `term` is a guess.
   */
  become(to: Role, term: Term | undefined, via: EventSourceKind, isAssumed = false): ServerEvent[] {
    const reason = this.#reason ?? this.#ownReason(to);
    const code = this.#reason !== undefined && this.#reasonCode && { reasonCode: this.#reasonCode };
    const termBefore = this.term;
    const events = this.enterTerm(term, via, reason);
    // A candidate that starts another election gets a role event even though its role is unchanged. So does a
    // leader of a new term, if the lines in between are missing.
    const isAgain = to === 'candidate' || to === 'pre-candidate' || (to === 'leader' && term !== termBefore);
    // A reason that has explained a new term must not also explain the next role.
    if (events.length > 0) this.#reason = undefined;
    if (to === this.role && !isAgain) return events;
    // The term of a role replaces a higher one, which can only have been inferred.
    this.term = term ?? this.term;
    if (term !== undefined) this.#loggedTerm = isAssumed ? undefined : term;
    const assumed = isAssumed || this.#isTermUnknown ? ASSUMED : {};
    events.push({ kind: 'role', from: this.role, to, term: this.term, reason, ...code, via, ...assumed });
    this.role = to;
    this.#reason = undefined;
    if (to !== 'leader') this.#granted.clear();
    if (to === 'candidate' && this.term !== UNKNOWN_TERM)
      events.push(...this.vote(this.id, this.term, reason, via));
    return to === 'leader'
      ? [...events, ...this.follow(this.id, this.term, via, this.isTermAssumed)]
      : events;
  }

  /** True if no log line gives the term of the current candidacy or leadership. */
  get isTermAssumed(): boolean {
    return this.#loggedTerm !== this.term;
  }

  get #isTermUnknown(): boolean {
    return this.term === UNKNOWN_TERM && this.isTermAssumed;
  }

  /**
   * Sets the leader that the member follows, or null for none, and returns the resulting events.
   *
   * @param isAssumed True if `term` is a guess.
   */
  follow(
    leader: NodeId | null,
    term: Term | undefined,
    via: EventSourceKind,
    isAssumed = false,
  ): ServerEvent[] {
    const events = this.enterTerm(
      term,
      via,
      leader === null ? undefined : `${this.#displayNameOf(leader)} is leader of that term`,
    );
    if (leader === this.leader) return events;
    this.leader = leader;
    const isGuess = leader === null ? this.#isTermUnknown : isAssumed || term !== this.term;
    const assumed = isGuess ? ASSUMED : {};
    return [...events, { kind: 'leader', term: this.term, leader, via, ...assumed }];
  }

  vote(candidate: NodeId, term: Term, reason: string, via: EventSourceKind): ServerEvent[] {
    const events = this.enterTerm(term, via, `${this.#displayNameOf(candidate)} requested its vote`);
    if (term < this.term || this.#votedFor === candidate) return events;
    this.#votedFor = candidate;
    return [...events, { kind: 'vote', term, candidate, reason, via }];
  }

  /** Counts a vote reply that this candidate received. */
  count(
    voter: NodeId,
    term: Term,
    isPre: boolean,
    granted: boolean,
    needed: number,
    via: EventSourceKind,
  ): ServerEvent {
    if (granted) this.#granted.add(voter);
    const votes = this.#granted.size;
    return { kind: 'tally', term, ...(isPre ? { pre: true } : {}), voter, granted, votes, needed, via };
  }

  /** Sets the configuration. Returns no events if it is unchanged. */
  configure(configuration: Configuration, via: EventSourceKind): ServerEvent[] {
    if (JSON.stringify(configuration) === JSON.stringify(this.#configuration)) return [];
    this.#configuration = configuration;
    const events: ServerEvent[] = [
      { kind: 'configuration', stage: 'committed', index: this.last.index, configuration, via },
    ];
    const isLearner = configuration.learners.includes(this.id);
    if (isLearner && this.role === 'follower') this.because('it is not a voter');
    if (isLearner && this.role === 'follower') events.push(...this.become('learner', undefined, via));
    if (!isLearner && this.role === 'learner') events.push(...this.become('follower', undefined, via));
    return events;
  }

  /** The voters in this member's configuration, or undefined if it has logged none. */
  get voters(): readonly NodeId[] | undefined {
    return this.#configuration?.voters.length ? this.#configuration.voters : undefined;
  }

  /** Returns the number of votes needed to elect a leader, according to this member's configuration. */
  needed(members: number): number {
    const voters = this.#configuration?.voters.length ?? 0;
    return getQuorumSize(voters === 0 ? members : voters, MAJORITY);
  }

  /** Sets the state of a link. Returns no events if it is unchanged. */
  link(peer: NodeId, isUp: boolean, reason: string): ServerEvent[] {
    if (this.#links.get(peer) === isUp) return [];
    this.#links.set(peer, isUp);
    return [{ kind: 'link', peer, state: isUp ? 'up' : 'down', reason, via: 'log' }];
  }

  #ownReason(to: Role): string {
    if (to === 'follower')
      return this.role === 'candidate' ? 'it was not elected' : 'its log gives no reason';
    if (to !== 'leader') return 'it started an election';
    return this.#granted.size === 0
      ? 'it was elected'
      : `votes from ${[...this.#granted].map(this.#displayNameOf).join(', ')}`;
  }
}

/** Builds the term ranges for a log in which only the last entry's term is known. */
function runsUpTo({ index, term }: LastLogPosition): LogTermRange[] {
  const runs: LogTermRange[] = index > 1 ? [{ first: 1, last: index - 1, term: UNKNOWN_TERM }] : [];
  return index === 0 ? runs : [...runs, { first: index, last: index, term }];
}
