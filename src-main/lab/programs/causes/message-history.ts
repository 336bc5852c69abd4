/** The last messages of a run of the user's program, arranged for the search for causes. */
import type { LogIndex, NodeId, Term } from '../../../consensus/replica.ts';
import {
  formatEventId,
  type EventKind,
  type MessageId,
  type Nanoseconds,
  type TraceEvent,
} from '../../../trace/model/events.ts';
import { getQuorumSize, MAJORITY } from '../../../trace/model/quorums.ts';

export interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term;
}

/** The fields that `RaftReader` records. Each message has only those of its type. */
interface RecordedBody {
  readonly own?: string;
  readonly lastLogIndex?: LogIndex;
  readonly lastLogTerm?: Term;
  readonly granted?: boolean;
  readonly prevLogIndex?: LogIndex;
  readonly leaderCommit?: LogIndex;
  readonly entries?: { readonly terms: readonly { readonly last: LogIndex; readonly term: Term }[] };
  readonly success?: boolean;
  readonly matchIndex?: LogIndex;
  readonly isGuessed?: true;
}

export interface HistoryMessage extends RecordedBody {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: string;
  readonly term: Term;
  readonly sentNs: Nanoseconds;
  /** The time of its first delivery, or Infinity if it had none. */
  deliveredNs: Nanoseconds;
  /** For a reply, the request that it probably answers. */
  readonly request: HistoryMessage | undefined;
}

export const HISTORY_KINDS: EventKind[] = ['send', 'deliver', 'append', 'node-started', 'invoke'];
/** Longer than any election timeout that the stages allow, so a correct node has acted within this time. */
export const STALL_NS = 5e9;

export class MessageHistory {
  /** In the order in which they were sent. */
  readonly messages: HistoryMessage[] = [];
  /** The times of the clients' requests. */
  readonly invokedNs: Nanoseconds[] = [];
  readonly nodes: readonly NodeId[];
  readonly endNs: Nanoseconds;
  readonly #beginNs: Nanoseconds;
  readonly #startedNs = new Map<NodeId, Nanoseconds>();
  readonly #appended = new Map<NodeId, LogEnd>();

  /** @param events The events of {@link HISTORY_KINDS} up to `endNs`, in time order. The earliest may be missing. */
  constructor(events: readonly TraceEvent[], nodes: readonly NodeId[], endNs: Nanoseconds) {
    this.nodes = nodes;
    this.endNs = endNs;
    this.#beginNs = events[0]?.atNs ?? endNs;
    const byId = new Map<MessageId, HistoryMessage>();
    for (const event of events) {
      const { source: from, atNs } = event;
      if (event.kind === 'send') {
        const { to, type, term, body, cause } = event;
        const request = cause === undefined ? undefined : byId.get(cause);
        const message = { ...body, from, to, type, term, request, sentNs: atNs, deliveredNs: Infinity };
        byId.set(formatEventId(event), message);
        this.messages.push(message);
      } else if (event.kind === 'deliver') {
        const message = byId.get(event.message);
        if (message !== undefined) message.deliveredNs = Math.min(message.deliveredNs, atNs);
      } else if (event.kind === 'append') this.#appended.set(from, { index: event.last, term: event.term });
      else if (event.kind === 'invoke') this.invokedNs.push(atNs);
      else if (event.kind === 'node-started') {
        this.#startedNs.set(from, atNs);
        this.#appended.delete(from);
      }
    }
  }

  get majority(): number {
    return getQuorumSize(this.nodes.length, MAJORITY);
  }

  /** Returns the messages of the node's latest process. */
  listSent(node: NodeId): HistoryMessage[] {
    const startNs = this.getStartNs(node);
    return this.messages.filter(({ from, sentNs }) => from === node && sentNs >= startNs);
  }

  /** Returns the time from which the history covers the node's latest process. */
  getStartNs(node: NodeId): Nanoseconds {
    return this.#startedNs.get(node) ?? this.#beginNs;
  }

  /** Returns the last entry that the node's latest process is known to have appended. */
  findAppended(node: NodeId): LogEnd | undefined {
    return this.#appended.get(node);
  }

  /** True if a message is so recent that what it shows had not stopped when the run failed. */
  isRecent(message: HistoryMessage | undefined): message is HistoryMessage {
    return message !== undefined && this.endNs - message.sentNs <= STALL_NS;
  }
}

export function isVoteRequest({ type, lastLogIndex }: HistoryMessage): boolean {
  return (type === 'RequestVote' || type === 'PreVote') && lastLogIndex !== undefined;
}

export function isAppendRequest({ type, prevLogIndex }: HistoryMessage): boolean {
  return type === 'AppendEntries' && prevLogIndex !== undefined;
}
