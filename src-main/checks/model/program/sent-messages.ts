/** Parses the Raft messages of a user's program. The events may come from an untrusted trace. */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import type { SameTermEntryRange } from '../../../consensus/status.ts';
import { isRecord } from '../../../text/records.ts';
import { formatEventId, type EventHeader, type MessageId } from '../../../trace/model/events.ts';
import { toEventRef, type EventRef } from '../finding.ts';
import { BoundedRecentEntriesMap } from '../recent-map.ts';
import type { PayloadOf, RuleHandlers } from '../rule-handlers.ts';
import { KnownCommits } from './known-commits.ts';
import { getQuorumSize, MAJORITY } from '../../../trace/model/quorums.ts';

interface Envelope {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly term: Term;
  readonly sent: EventRef;
}

/** Programs count the end of a log in many ways, so the `last` of a vote request may be off by this much. */
export const INDEX_TOLERANCE = 1;

export interface VoteRequest extends Envelope {
  readonly type: 'RequestVote';
  readonly last: LogIndex;
  readonly lastTerm: Term;
}

export interface AppendRequest extends Envelope {
  readonly type: 'AppendEntries';
  readonly prev: LogIndex;
  readonly prevTerm: Term;
  /** The index of its last entry, or `prev` for a heartbeat. */
  readonly last: LogIndex;
  readonly commit: LogIndex;
  readonly terms: readonly SameTermEntryRange[];
}

export function isHeartbeat(message: SentMessage): boolean {
  return message.type === 'AppendEntries' && message.last === message.prev;
}

export interface VoteReply extends Envelope {
  readonly type: 'RequestVoteReply';
  readonly isYes: boolean;
  /** Undefined unless it is certain which request the reply answers. */
  readonly request: VoteRequest | undefined;
}

export interface AppendReply extends Envelope {
  readonly type: 'AppendEntriesReply';
  readonly isYes: boolean;
  /** Undefined unless it is certain which request the reply answers. */
  readonly request: AppendRequest | undefined;
  /** The index up to which the reply certainly confirms the leader's entries, or 0. */
  readonly confirmed: LogIndex;
}

export type SentMessage = VoteRequest | AppendRequest | VoteReply | AppendReply;

export class SentMessages {
  /** The message of the latest `send` event, if it was a Raft message. */
  latest: SentMessage | undefined;
  /** The types that have been sent. */
  readonly types = new Set<string>();
  /** Empty until the start of the run has been seen. */
  nodes: readonly NodeId[] = [];
  /** The index that the program itself gives to the first entry. */
  ownFirstIndex = 1;
  readonly #byId = new BoundedRecentEntriesMap<MessageId, SentMessage>();
  readonly #commits = new KnownCommits();
  readonly #commitsAtDelivery = new WeakMap<AppendRequest, LogIndex>();

  readonly on: RuleHandlers = {
    'run-started': ({ nodes }) => {
      this.nodes = nodes;
    },
    deliver: (event) => {
      const request = this.find(event.message);
      if (request?.type !== 'AppendEntries') return;
      this.#commitsAtDelivery.set(request, this.#commits.get(request.to));
      this.#commits.add(request.to, request, Math.min(request.commit, request.last));
    },
    send: (event, at) => {
      this.latest = this.#parse(event, at);
      this.#noteCommit(this.latest);
      if (this.latest !== undefined) this.#byId.set(formatEventId(at), this.latest);
      if (this.latest !== undefined || (event.type === 'InstallSnapshot' && 'lastIndex' in event.body))
        this.types.add(event.type);
    },
  };

  get size(): number {
    return this.nodes.length;
  }

  get majority(): number {
    return getQuorumSize(this.size, MAJORITY);
  }

  find(id: MessageId): SentMessage | undefined {
    return this.#byId.get(id);
  }

  /** Returns the highest index that the receiver may have known to be committed at the latest delivery. */
  getCommitAtDelivery(request: AppendRequest): LogIndex {
    return this.#commitsAtDelivery.get(request) ?? 0;
  }

  #noteCommit(sent: SentMessage | undefined): void {
    if (sent?.type === 'AppendEntries') this.#commits.add(sent.from, sent, sent.commit);
    else if (sent?.type === 'AppendEntriesReply' && !sent.isYes && sent.request !== undefined)
      this.#commits.noteRefusal(sent.from, sent.request);
  }

  /**
   * Some programs accept every heartbeat. Others, like etcd, accept a request that starts below their commit index
   * without storing its entries.
   */
  #findConfirmed(request: SentMessage | undefined): LogIndex {
    if (request?.type !== 'AppendEntries' || isHeartbeat(request)) return 0;
    return request.prev < this.getCommitAtDelivery(request) ? 0 : request.last;
  }

  /** A message that was not recognised may have one of these types too, but it lacks the fields. */
  #parse({ type, to, term, body }: PayloadOf<'send'>, at: EventHeader): SentMessage | undefined {
    const fields = body as Readonly<Record<string, unknown>>;
    const { lastLogIndex: last, prevLogIndex: prev, granted, success } = fields;
    const envelope = { from: at.source, to, term, sent: toEventRef(at) };
    if (type === 'RequestVote' && isCount(last))
      return { type, ...envelope, last, lastTerm: readCount(fields['lastLogTerm']) };
    if (type === 'AppendEntries' && isCount(prev)) {
      if (isCount(fields['ownFirstIndex'])) this.ownFirstIndex = fields['ownFirstIndex'];
      const { count, terms } = isRecord(fields['entries']) ? fields['entries'] : ({} as typeof fields);
      return {
        type,
        ...envelope,
        prev,
        last: prev + readCount(count),
        prevTerm: readCount(fields['prevLogTerm']),
        commit: readCount(fields['leaderCommit']),
        terms: Array.isArray(terms) ? terms.filter(isRange) : [],
      };
    }
    const request = at.cause === undefined || fields['isGuessed'] === true ? undefined : this.find(at.cause);
    // An acceptance belongs to the term of its request, even if its sender is already in a higher one.
    const accepted = { ...envelope, term: request?.term ?? term };
    if (type === 'RequestVoteReply' && typeof granted === 'boolean')
      return {
        type,
        ...(granted ? accepted : envelope),
        isYes: granted,
        request: request?.type === 'RequestVote' ? request : undefined,
      };
    if (type !== 'AppendEntriesReply' || typeof success !== 'boolean') return undefined;
    return {
      type,
      ...(success ? accepted : envelope),
      isYes: success,
      request: request?.type === 'AppendEntries' ? request : undefined,
      confirmed: success ? this.#findConfirmed(request) : 0,
    };
  }
}

/** Returns the handler that calls `forget` for each node whose disk the lab wipes. */
export function onWipe(forget: (node: NodeId) => void): RuleHandlers {
  return {
    'fault-started': ({ type, targets }) => {
      if (type === 'wiped-disk') targets.forEach(forget);
    },
  };
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function readCount(value: unknown): number {
  return isCount(value) ? value : 0;
}

function isRange(value: unknown): value is SameTermEntryRange {
  return isRecord(value) && [value['first'], value['last'], value['term']].every(isCount);
}
