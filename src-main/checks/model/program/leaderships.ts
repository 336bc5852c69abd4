/** Tracks what each candidate and leader of a user's program has sent, and what was delivered to it. */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { EventHeader } from '../../../trace/model/events.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import { LogTermRanges, UNKNOWN_TERM } from '../log-runs.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { RuleHandlers } from '../rule-handlers.ts';
import type { AppendReply, AppendRequest, SentMessage, SentMessages } from './sent-messages.ts';

export interface Leadership {
  readonly node: NodeId;
  readonly term: Term;
  readonly incarnation: number;
  firstRequest: EventRef | undefined;
  firstAppend: EventRef | undefined;
  /** The deliveries of granted votes, including duplicates, by voter. */
  readonly grants: Map<NodeId, EventRef[]>;
  /** The terms of the entries that its messages have named. */
  readonly log: LogTermRanges;
  /** The highest commit index that it has announced, and the first message that did. */
  announced: { readonly index: LogIndex; readonly by: EventRef } | undefined;
  readonly followers: Map<NodeId, Follower>;
}

/** Upper bounds on how much of a leader's log one follower has. */
export interface Follower {
  /** The end of the requests that were delivered to the follower. Undefined before the first one. */
  delivered: LogIndex | undefined;
  /** The end of the requests that it has accepted. */
  accepted: LogIndex;
  /** What the leader has learned from delivered replies. */
  confirmed: LogIndex;
  confirmedBy: EventRef | undefined;
  /** True if `confirmed` may be too high, because the request of an acceptance was only guessed. */
  isGuessed: boolean;
  /** The delivery of its latest reply, if that was a refusal. */
  refusedBy: EventRef | undefined;
}

const TERMS_KEPT = 256;
/** Enough deliveries of one vote to pass for a majority of nine nodes. */
const GRANTS_KEPT = 4;

export class Leaderships {
  readonly #messages: SentMessages;
  readonly #byNode = new Map<NodeId, BoundedRecentEntriesMap<Term, Leadership>>();
  /** The most that each acceptance can confirm. */
  readonly #meanings = new WeakMap<AppendReply, LogIndex>();

  constructor(messages: SentMessages) {
    this.#messages = messages;
  }

  readonly on: RuleHandlers = {
    send: () => {
      const message = this.#messages.latest;
      if (message?.type === 'RequestVote') this.#open(message).firstRequest ??= message.sent;
      else if (message?.type === 'AppendEntries') this.#noteAppend(message);
      else if (message?.type === 'AppendEntriesReply' && message.isYes) this.#noteAcceptance(message);
    },
    deliver: (event, at) => {
      const message = this.#messages.find(event.message);
      if (message !== undefined) this.#noteDelivery(message, at);
    },
  };

  find(node: NodeId, term: Term): Leadership | undefined {
    return this.#byNode.get(node)?.get(term);
  }

  listOf(node: NodeId): Iterable<Leadership> {
    return this.#byNode.get(node)?.values() ?? [];
  }

  /** A node that forgot its term can use it again after a restart, which begins a new leadership. */
  #open({ from: node, term, sent: { incarnation } }: SentMessage): Leadership {
    const known = this.find(node, term);
    if (known?.incarnation === incarnation) return known;
    const leadership = {
      node,
      term,
      incarnation,
      firstRequest: undefined,
      firstAppend: undefined,
      announced: undefined,
      grants: new Map(),
      log: new LogTermRanges(),
      followers: new Map(),
    };
    const terms = this.#byNode.get(node) ?? new BoundedRecentEntriesMap(undefined, TERMS_KEPT);
    this.#byNode.set(node, terms);
    terms.set(term, leadership);
    return leadership;
  }

  #noteAppend(request: AppendRequest): void {
    const { prev, prevTerm, commit, sent } = request;
    const leadership = this.#open(request);
    const { log } = leadership;
    leadership.firstAppend ??= sent;
    if (log.termAt(prev) <= UNKNOWN_TERM) log.learn({ first: prev, last: prev, term: prevTerm });
    for (const range of request.terms) log.learn(range);
    if (commit > (leadership.announced?.index ?? 0)) leadership.announced = { index: commit, by: sent };
  }

  #noteAcceptance(reply: AppendReply): void {
    const follower = this.#getFollower(reply.to, reply.term, reply.from);
    if (follower === undefined) return;
    // If no delivered request was recognised, the reply may confirm anything.
    const last = reply.request?.last ?? follower.delivered;
    follower.isGuessed ||= reply.request === undefined;
    follower.accepted = Math.max(follower.accepted, last ?? 0);
    // A reply may report the follower's whole match, so it also repeats earlier replies that were lost.
    this.#meanings.set(reply, last === undefined ? Infinity : follower.accepted);
  }

  #noteDelivery(message: SentMessage, at: EventHeader): void {
    const { from, to, term } = message;
    if (message.type === 'AppendEntries') {
      const follower = this.#getFollower(from, term, to);
      if (follower !== undefined) follower.delivered = Math.max(follower.delivered ?? 0, message.last);
    } else if (message.type === 'RequestVoteReply' && message.isYes && from !== to) {
      const grants = this.find(to, term)?.grants;
      grants?.set(from, [...(grants.get(from) ?? []), toEventRef(at)].slice(0, GRANTS_KEPT));
    } else if (message.type === 'AppendEntriesReply') {
      const follower = this.#getFollower(to, term, from);
      const last = this.#meanings.get(message) ?? 0;
      if (follower === undefined) return;
      follower.refusedBy = message.isYes ? undefined : toEventRef(at);
      if (last <= follower.confirmed) return;
      follower.confirmed = last;
      follower.confirmedBy = toEventRef(at);
    }
  }

  #getFollower(leader: NodeId, term: Term, node: NodeId): Follower | undefined {
    const followers = leader === node ? undefined : this.find(leader, term)?.followers;
    if (followers?.has(node) === false)
      followers.set(node, {
        delivered: undefined,
        accepted: 0,
        confirmed: 0,
        isGuessed: false,
        confirmedBy: undefined,
        refusedBy: undefined,
      });
    return followers?.get(node);
  }
}
