/**
 * Reconstructs vote requests and replies as messages from the lines that the candidate and the voter logged.
 */
import type { NodeId, Term } from '../../consensus/replica.ts';
import type { EventId, EventSourceKind } from '../../trace/model/events.ts';
import { createVoteReplyKey, type CauseKey } from '../clocks/causes.ts';
import type { LogFact } from '../facts/facts.ts';
import type { ServerNode } from '../facts/server-node.ts';
import type { EventSink } from './event-sink.ts';

type Ask = Extract<LogFact, { kind: 'ask' }>;
type Cast = Pick<
  Extract<LogFact, { kind: 'cast' }>,
  'pre' | 'term' | 'granted' | 'reason' | 'reasonCode' | 'behind'
>;
type Answer = Pick<Extract<LogFact, { kind: 'answer' }>, 'term' | 'pre' | 'granted'>;

/** The limit on in-flight messages. Beyond it, the oldest are treated as lost. */
const IN_FLIGHT_MAX = 10_000;

/**
 * Records vote requests and replies as messages. A message is omitted if no log would show its arrival,
 * because it would appear to have been lost. This applies to requests to members that have no log or do not
 * log votes, and to replies that arrived after the election.
 */
export class VoteMessages {
  readonly #to: EventSink;
  readonly #counted: ReadonlySet<CauseKey>;
  /** The members that log every vote request that they receive. */
  readonly #votersWithLogs: ReadonlySet<NodeId>;
  readonly #inFlight = new Map<string, EventId>();
  /** The term of the latest request, keyed by type, candidate and voter. */
  readonly #asked = new Map<string, Term>();
  #unsent = 0;

  constructor(to: EventSink, counted: ReadonlySet<CauseKey>, votersWithLogs: ReadonlySet<NodeId>) {
    this.#to = to;
    this.#counted = counted;
    this.#votersWithLogs = votersWithLogs;
  }

  ask(candidate: ServerNode, to: NodeId, { pre, term, last }: Ask): void {
    const type = pre ? 'PreVote' : 'RequestVote';
    const asked = pre ? term + 1 : term;
    this.#asked.set(`${type} ${candidate.id}>${to}`, asked);
    if (!this.#votersWithLogs.has(to) && !this.#counted.has(createVoteReplyKey(to, candidate.id, term, pre)))
      return;
    const body = last === undefined ? {} : { lastLogIndex: last.index, lastLogTerm: last.term };
    this.#send(candidate.id, to, type, asked, body, 'log');
  }

  /** Records the delivery of a request and the sending of its reply. */
  cast(
    voter: ServerNode,
    candidate: NodeId,
    { pre, term, granted, reason, behind, reasonCode = behind && 'log-behind' }: Cast,
    via: EventSourceKind,
  ): void {
    const type = pre ? 'PreVote' : 'RequestVote';
    const asked = this.#askedIn(type, candidate, voter.id, term);
    const request = asked === undefined ? undefined : this.#deliver(candidate, voter.id, type, asked, via);
    const code = { ...(reasonCode && { reasonCode }), ...(behind && { logs: behind }) };
    if (!granted)
      this.#to.record(
        voter.id,
        { kind: 'refuse', what: type, peer: candidate, reason, ...code, via },
        request,
      );
    if (asked === undefined) return;
    if (granted && !pre)
      for (const event of voter.vote(candidate, asked, reason, via))
        this.#to.record(voter.id, event, request);
    if (!this.#counted.has(createVoteReplyKey(voter.id, candidate, pre ? asked - 1 : asked, pre))) return;
    const body = granted ? { granted } : { granted, reason };
    this.#send(voter.id, candidate, `${type}Reply`, asked, body, 'derived', request);
  }

  /** Records the delivery of a reply. The voter may not have logged it. */
  answer(candidate: ServerNode, voter: ServerNode, { term, pre, granted }: Answer): EventId {
    const type = pre ? 'PreVoteReply' : 'RequestVoteReply';
    const asked = pre ? term + 1 : term;
    if (!this.#inFlight.has(keyOf(type, asked, voter.id, candidate.id))) {
      const reason = `${candidate.displayName} logged its reply`;
      this.cast(voter, candidate.id, { pre, term: asked, granted, reason }, 'derived');
    }
    return this.#deliver(voter.id, candidate.id, type, asked, 'log');
  }

  /**
   * Returns the term of the vote request that a reply answers. The voter's log line may give no term or, for
   * a PreVote, the voter's own term. In those cases, the term of the candidate's latest request is used.
   */
  #askedIn(type: string, candidate: NodeId, voter: NodeId, term: Term | undefined): Term | undefined {
    if (term !== undefined && type === 'RequestVote') return term;
    return this.#asked.get(`${type} ${candidate}>${voter}`) ?? term;
  }

  #send(
    from: NodeId,
    to: NodeId,
    type: string,
    term: Term,
    body: object,
    via: EventSourceKind,
    cause?: EventId,
  ): void {
    const id = this.#to.record(from, { kind: 'send', to, type, term, bytes: 0, body, via }, cause);
    this.#inFlight.set(keyOf(type, term, from, to), id);
    if (this.#inFlight.size <= IN_FLIGHT_MAX) return;
    const oldest = this.#inFlight.keys().next();
    if (!oldest.done) this.#inFlight.delete(oldest.value);
  }

  /**
   * Records a delivery. If no log shows the send, the message gets a placeholder id that refers to no event.
   */
  #deliver(from: NodeId, to: NodeId, type: string, term: Term, via: EventSourceKind): EventId {
    const key = keyOf(type, term, from, to);
    const message = this.#inFlight.get(key) ?? `${from}/0/${++this.#unsent}`;
    this.#inFlight.delete(key);
    this.#to.record(to, { kind: 'deliver', message, from, type, term, via }, message);
    return message;
  }
}

function keyOf(type: string, term: Term, from: NodeId, to: NodeId): string {
  return `${type} ${term} ${from}>${to}`;
}
