/** Reduces the events of a small run to what its nodes decided, with the facts that a sentence about each needs. */
import type { LogIndex, NodeId, Term } from '../../consensus/replica.ts';
import { formatEventId, type EventOf, type Nanoseconds, type TraceEvent } from '../../trace/model/events.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { describeConfigurationEntry } from '../../trace/model/state/members.ts';
import { formatEntryData, formatValue } from '../../trace/wording/format-write.ts';

/** An entry of a Raft log, or the value of a Paxos slot. The index and the term identify it. */
export interface Value {
  readonly index: LogIndex;
  readonly term: Term;
  /** In Paxos, the ballot in which the node accepted the value. In Raft, the term. */
  readonly ballot: Term;
  /** Such as `x=red`. */
  readonly name: string;
}

type Log = ReadonlyMap<LogIndex, Value>;

/** What a node had when it decided. */
export interface Holder {
  readonly node: NodeId;
  readonly log: Log;
}

/** The fields of a recorded AppendEntries, Accept or Accepted that the sentences use. */
export interface MessageBody {
  readonly prevLogIndex?: LogIndex;
  readonly prevLogTerm?: Term;
  readonly leaderCommit?: LogIndex;
  readonly entries?: { readonly count: number };
  readonly slots?: readonly (readonly [LogIndex, LogIndex])[];
}

type Details =
  | { kind: 'campaign' }
  /** A vote or a promise. `candidate` has the log with which the owner started its election. */
  | {
      kind: 'vote';
      isGranted: boolean;
      reason: string;
      candidate: Log;
      promised: Term;
      comparesLogs: boolean;
    }
  | { kind: 'win'; voters: readonly Holder[] }
  | { kind: 'propose'; values: readonly Value[]; replaced: readonly Value[]; voters: readonly Holder[] }
  | { kind: 'store'; values: readonly Value[]; replaced: readonly Value[] }
  | { kind: 'reject'; reason: string; promised: Term; body: MessageBody }
  /** `copies` counts the nodes that have confirmed the last value to a leader. A follower has `body` instead. */
  | { kind: 'commit'; values: readonly Value[]; copies: number; body: MessageBody }
  | { kind: 'acknowledge'; values: readonly Value[] }
  | { kind: 'read'; result: string }
  | { kind: 'down'; error: string | undefined }
  | { kind: 'restart' };

export type Decision = Readonly<Details> &
  Holder & {
    /** The candidate, leader or proposer whose attempt the decision belongs to. */
    readonly owner: NodeId;
    /** The term or ballot of that attempt. */
    readonly term: Term;
    readonly atNs: Nanoseconds;
    /** The number of voters in the node's configuration. */
    readonly nodes: number;
  };
export type DecisionOf<Kind extends Decision['kind']> = Extract<Decision, { readonly kind: Kind }>;

interface NodeFacts {
  nodes: number;
  log: Log;
  /** The highest term that the node has entered, or ballot that it has promised. */
  promised: Term;
  /** The node's latest attempt to lead or to propose. */
  attempt: { term: Term; log: Log; voters: Holder[]; confirmed: Map<NodeId, LogIndex> };
  delivery?: Readonly<{ id: string; from: NodeId; type: string; term: Term; body: MessageBody }>;
  /** The log before a truncation that the next append completes. */
  truncated?: Log | undefined;
}

/** The messages on which a leader or proposer commits by its own count. */
const CONFIRMATIONS = ['AppendEntriesReply', 'Accepted'];

export function listDecisions(events: readonly TraceEvent[], words: ProtocolVocabulary): Decision[] {
  const reader = new DecisionReader(words);
  for (const event of events) reader.read(event);
  return reader.decisions;
}

class DecisionReader {
  readonly decisions: Decision[] = [];
  readonly #words: ProtocolVocabulary;
  readonly #nodes = new Map<NodeId, NodeFacts>();
  readonly #names = new Map<string, string>();
  /** The body of each message, and the log of its sender. */
  readonly #sent = new Map<string, { body: MessageBody; log: Log }>();
  readonly #reads = new Set<string>();

  constructor(words: ProtocolVocabulary) {
    this.#words = words;
  }

  read(event: TraceEvent): void {
    const facts = this.#factsOf(event.source);
    if (event.kind === 'configuration' ? event.stage !== 'committed' : event.kind === 'node-started')
      facts.nodes = ('configuration' in event && event.configuration?.voters.length) || facts.nodes;
    if (event.kind === 'send') this.#readSend(event, facts);
    else if (event.kind === 'deliver') this.#readDelivery(event, facts);
    else if (event.kind === 'role' || event.kind === 'ballot') this.#readAttempt(event, facts);
    else if (event.kind === 'refuse') this.#readRefusal(event, facts);
    else if (event.kind === 'append' || event.kind === 'accept' || event.kind === 'choose')
      this.#readValues(event, facts);
    else if (event.kind === 'commit') this.#readCommit(event, facts);
    else if (event.kind === 'progress') facts.attempt.confirmed.set(event.peer, event.match);
    else if (event.kind === 'term' || event.kind === 'vote')
      facts.promised = Math.max(facts.promised, event.kind === 'term' ? event.to : event.term);
    else if (event.kind === 'truncate') this.#readTruncation(event, facts);
    else this.#readSurroundings(event, facts);
  }

  #factsOf(node: NodeId): NodeFacts {
    const attempt = { term: 0, log: new Map(), voters: [], confirmed: new Map() };
    const facts = this.#nodes.get(node) ?? { nodes: 0, log: new Map(), promised: 0, attempt };
    this.#nodes.set(node, facts);
    return facts;
  }

  #add(node: NodeId, atNs: Nanoseconds, details: Details, by?: { from: NodeId; term: Term }): void {
    const { log, attempt, nodes } = this.#factsOf(node);
    this.decisions.push({
      ...details,
      node,
      log,
      nodes,
      owner: by?.from ?? node,
      term: by?.term ?? attempt.term,
      atNs,
    });
  }

  /** A granted vote is read from its reply, because a promise for a lower ballot changes no state. */
  #readSend(event: EventOf<'send'>, facts: NodeFacts): void {
    const { source, atNs, to: from, term, type, body } = event;
    this.#sent.set(formatEventId(event), { body, log: facts.log });
    if (!isGrantedVote(type, body)) return;
    const candidate = this.#factsOf(from).attempt.log;
    const vote = {
      kind: 'vote',
      isGranted: true,
      reason: '',
      candidate,
      promised: facts.promised,
      comparesLogs: true,
    } as const;
    this.#add(source, atNs, vote, { from, term });
  }

  #readDelivery(event: EventOf<'deliver'>, facts: NodeFacts): void {
    const { from, term, type, message } = event;
    const { body = {}, log = new Map() } = this.#sent.get(message) ?? {};
    facts.delivery = { id: formatEventId(event), from, type, term, body };
    const { attempt } = facts;
    if (term !== attempt.term) return;
    if (isGrantedVote(type, body) && !attempt.voters.some(({ node }) => node === from))
      attempt.voters.push({ node: from, log });
    for (const [, last] of body.slots ?? []) attempt.confirmed.set(from, last);
  }

  #readAttempt(event: EventOf<'role' | 'ballot'>, facts: NodeFacts): void {
    const { source: node, atNs } = event;
    const [stage, term] = event.kind === 'role' ? [event.to, event.term] : [event.stage, event.ballot];
    if (stage === 'candidate' || stage === 'begun') {
      facts.attempt = { term, log: facts.log, voters: [], confirmed: new Map() };
      facts.promised = Math.max(facts.promised, term);
      this.#add(node, atNs, { kind: 'campaign' });
    } else if (stage === 'leader' || stage === 'proposed') {
      facts.attempt.voters.unshift({ node, log: facts.log });
      this.#add(node, atNs, { kind: 'win', voters: [...facts.attempt.voters] });
    }
  }

  #readRefusal(event: EventOf<'refuse'>, { delivery, promised }: NodeFacts): void {
    const { source, atNs, what, reason, logs } = event;
    // A proposer also records the rejections that it receives.
    if (delivery === undefined || delivery.id !== event.cause || delivery.type !== what) return;
    if (what === 'RequestVote' || what === 'Prepare') {
      const candidate = this.#factsOf(delivery.from).attempt.log;
      const vote = { isGranted: false, reason, candidate, promised, comparesLogs: logs !== undefined };
      this.#add(source, atNs, { kind: 'vote', ...vote }, delivery);
    } else if (what === 'AppendEntries' || what === 'Accept')
      this.#add(source, atNs, { kind: 'reject', reason, promised, body: delivery.body }, delivery);
  }

  #readTruncation({ first, last }: EventOf<'truncate'>, facts: NodeFacts): void {
    facts.truncated = facts.log;
    facts.log = new Map([...facts.log].filter(([index]) => index < first || index > last));
  }

  #readValues(event: EventOf<'append' | 'accept' | 'choose'>, facts: NodeFacts): void {
    const { source, atNs, first, last, term, entries } = event;
    const ballot = event.kind === 'append' ? term : event.ballot;
    const values = Array.from({ length: last - first + 1 }, (_, at): Value => {
      const index = first + at;
      const data = entries?.[at]?.data;
      const key = `${index} ${term}`;
      if (data !== undefined) this.#names.set(key, this.#nameEntry(data, term));
      return { index, term, ballot, name: this.#names.get(key) ?? `${this.#words.entry} ${index}` };
    });
    const { delivery, attempt, truncated: before = facts.log } = facts;
    const replaced = values.flatMap(({ index, name }) =>
      [before.get(index) ?? []].flat().filter((old) => old.name !== name),
    );
    facts.truncated = undefined;
    const isOwn = ballot === attempt.term && attempt.voters[0]?.node === source;
    if (event.kind !== 'choose' && isOwn)
      this.#add(source, atNs, { kind: 'propose', values, replaced, voters: [...attempt.voters] });
    else if (event.kind !== 'choose') this.#add(source, atNs, { kind: 'store', values, replaced }, delivery);
    facts.log = new Map([...facts.log, ...values.map((value) => [value.index, value] as const)]);
  }

  #nameEntry(data: string, term: Term): string {
    if (data === '') return `the no-op of ${this.#words.named(term)}`;
    const members = describeConfigurationEntry(data);
    return members === undefined ? formatEntryData(data, 'label') : `the change to “${members}”`;
  }

  #readCommit(event: EventOf<'commit'>, { log, attempt, delivery }: NodeFacts): void {
    const { source, atNs, from, to } = event;
    const values = [...log.values()]
      .filter(({ index }) => index > from && index <= to)
      .sort((a, b) => a.index - b.index);
    const copies = 1 + [...attempt.confirmed.values()].filter((index) => index >= to).length;
    const isTold = delivery?.id === event.cause && !CONFIRMATIONS.includes(delivery?.type ?? '');
    if (values.length > 0)
      this.#add(
        source,
        atNs,
        { kind: 'commit', values, copies, body: delivery?.body ?? {} },
        isTold ? delivery : undefined,
      );
  }

  #readSurroundings(event: TraceEvent, { log }: NodeFacts): void {
    const { atNs } = event;
    if (event.kind === 'invoke' && event.call === 'get') this.#reads.add(event.operation);
    else if (event.kind === 'answer' && event.outcome === 'ok' && !this.#reads.has(event.operation)) {
      const value = log.get(event.index ?? 0);
      if (value !== undefined) this.#add(event.source, atNs, { kind: 'acknowledge', values: [value] });
    } else if (
      event.kind === 'complete' &&
      event.outcome === 'ok' &&
      event.node !== undefined &&
      this.#reads.has(event.operation)
    )
      this.#add(event.node, atNs, {
        kind: 'read',
        result: typeof event.value === 'string' ? formatValue(event.value) : 'no value',
      });
    else if (event.kind === 'process-exited' && event.reason !== 'stopped')
      this.#add(event.node, atNs, {
        kind: 'down',
        error: event.reason === 'killed' ? undefined : event.error,
      });
    else if (event.kind === 'node-started' && event.incarnation > 1)
      this.#add(event.source, atNs, { kind: 'restart' });
  }
}

function isGrantedVote(type: string, body: object): boolean {
  return type === 'Promise' || (type === 'RequestVoteReply' && 'granted' in body && body.granted === true);
}
