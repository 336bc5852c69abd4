/**
 * Converts Quorum Lab's events to the trace lines (`state_trace.go`) that an etcd-io/raft cluster would log.
 * The lines have the order and the state that etcd's TLA+ specification (`Traceetcdraft.tla`) expects.
 */
import type { Configuration, NodeId, Role } from '../../consensus/replica.ts';
import type { MessageId, TraceEvent, EventOf } from '../../trace/model/events.ts';
import { formatEventId } from '../../trace/model/events.ts';
import { createInitialClusterState, reduceClusterState } from '../../trace/model/state/reducer.ts';
import type { ClusterState, NodeState } from '../../trace/model/state/state.ts';
import { diffConfigurations, parseConfigurationEntry } from './etcd-changes.ts';
import { createSelfReply, toEtcdMessage } from './etcd-messages.ts';
import { ETCD_NO_NODE_ID, ETCD_ROLES, toEtcdId } from '../../formats/etcd-raft/etcd-mapping.ts';
import type { EtcdConf, EtcdLine, EtcdMessage } from '../../formats/etcd-raft/etcd-mapping.ts';

/** The limit on messages that were sent but not yet received. Beyond it, the oldest are treated as lost. */
const IN_FLIGHT_MAX = 200_000;

interface InFlightMessage {
  readonly from: Writer;
  readonly message: EtcdMessage;
  /** The number of `Ready` lines that the sender had logged when it sent this message. */
  readonly readies: number;
}

/** A node's state, plus the bookkeeping needed to generate its lines. */
interface Writer {
  readonly nid: string;
  readonly node: NodeState;
  /**
   * The configuration that the node has applied. etcd nodes use the applied configuration, whereas Quorum
   * Lab's nodes use the newest configuration in their log.
   */
  applied: Configuration | undefined;
  /** True if the node has entered a new term but the line for it has not been generated yet. */
  entersTerm: boolean;
  /** True for a candidate that has not voted for itself yet. */
  awaitsOwnVote: boolean;
  readies: number;
  /**
   * The replies that the node has sent to itself (its own vote or acknowledgement), which are delivered only
   * after a disk sync.
   */
  readonly own: InFlightMessage[];
}

export class EtcdLineGenerator {
  readonly #state: ClusterState;
  readonly #writers = new Map<NodeId, Writer>();
  readonly #inFlight = new Map<MessageId, InFlightMessage>();

  constructor(nodes: readonly NodeId[]) {
    this.#state = createInitialClusterState(nodes);
  }

  /** Returns the lines for an event. Most events produce none. */
  of(event: TraceEvent): EtcdLine[] {
    const before = this.#writers.get(event.source);
    const lines: EtcdLine[] = [];
    // A node that votes for itself is a candidate, whose `BecomeCandidate` line reports the new term.
    const isOwnVote = event.kind === 'vote' && event.candidate === event.source;
    if (before?.entersTerm === true && !isOwnVote) {
      before.entersTerm = false;
      if (event.kind !== 'role') lines.push(lineOf(before, 'BecomeFollower'));
    }
    reduceClusterState(this.#state, event);
    const writer = before ?? this.#writer(event.source);
    if (writer === undefined) return lines;
    if (event.kind === 'node-started') return [...lines, ...this.#start(writer, event)];
    return [...lines, ...this.#linesFor(writer, event)];
  }

  #linesFor(writer: Writer, event: TraceEvent): EtcdLine[] {
    switch (event.kind) {
      case 'term':
        writer.entersTerm = true;
        return [];
      case 'role':
        return this.#changeRole(writer, event.from, event.to);
      case 'vote':
        return event.candidate === event.source ? this.#becomeCandidate(writer) : [];
      case 'tally':
        return event.voter === event.source && event.pre !== true
          ? this.#deliverOwnReplies(writer, 'MsgVoteResp', 0)
          : [];
      case 'append':
        return writer.node.role === 'leader' ? this.#create(writer, event) : [];
      case 'persist-begun':
        return [ready(writer)];
      case 'persist-completed':
        return this.#deliverOwnReplies(writer, 'MsgAppResp', event.lastIndex);
      case 'commit':
        return writer.node.role === 'leader' ? [lineOf(writer, 'Commit')] : [];
      case 'configuration':
        return event.stage === 'committed' || event.stage === 'restored'
          ? apply(writer, event.configuration)
          : [];
      case 'send':
        return this.#send(writer, event);
      case 'deliver':
        return this.#receive(writer, event.message);
      case 'drop':
        this.#inFlight.delete(event.message);
        return [];
      default:
        return [];
    }
  }

  #writer(source: string): Writer | undefined {
    const node = this.#state.nodes.find(({ id }) => id === source);
    const nid = toEtcdId(source);
    if (node === undefined || nid === undefined) return undefined;
    const writer = {
      nid,
      node,
      applied: undefined,
      entersTerm: false,
      awaitsOwnVote: false,
      readies: 0,
      own: [],
    };
    this.#writers.set(source, writer);
    return writer;
  }

  /**
   * Generates the lines for a node start. etcd sends messages only as part of a `Ready` batch. If the node
   * sent messages before it restarted and no `Ready` line covers them yet, that line is generated first.
   */
  #start(writer: Writer, { configuration }: EventOf<'node-started'>): EtcdLine[] {
    const left = [...this.#inFlight.values()].some(
      (one) => one.from === writer && one.readies === writer.readies,
    );
    const lines = left ? [ready(writer)] : [];
    writer.own.length = 0;
    writer.awaitsOwnVote = false;
    writer.applied ??= configuration;
    // etcd has no disk id, so add it as an extra property. Without it, a replaced disk would look like data
    // loss.
    const { storageId } = writer.node;
    return [...lines, lineOf(writer, 'InitState', storageId === null ? {} : { prop: { disk: storageId } })];
  }

  #changeRole(writer: Writer, from: Role, to: Role): EtcdLine[] {
    if (to === 'leader') return [lineOf(writer, 'BecomeLeader')];
    if (to === 'candidate') {
      writer.awaitsOwnVote = true;
      return writer.node.votedFor === writer.node.id ? this.#becomeCandidate(writer) : [];
    }
    // etcd does not distinguish learners from followers, and has no event for becoming a pre-candidate.
    const wasFollower = from === 'follower' || from === 'learner';
    return to === 'pre-candidate' || wasFollower ? [] : [lineOf(writer, 'BecomeFollower')];
  }

  #becomeCandidate(writer: Writer): EtcdLine[] {
    if (!writer.awaitsOwnVote) return [];
    writer.awaitsOwnVote = false;
    return [lineOf(writer, 'BecomeCandidate'), answerItself(writer, 'MsgVoteResp', 0)];
  }

  /**
   * Generates the lines for new log entries on a leader. An etcd leader writes the trace line before it
   * appends an entry, and afterwards sends itself an acknowledgement.
   */
  #create(writer: Writer, { first, last, entries }: EventOf<'append'>): EtcdLine[] {
    const lines: EtcdLine[] = [];
    let configuration = writer.node.configuration?.configuration;
    for (let index = first; index <= last; index++) {
      const next = parseConfigurationEntry(entries?.[index - first]);
      const changes = next === undefined ? undefined : diffConfigurations(configuration, next);
      configuration = next ?? configuration;
      if (changes === undefined) lines.push({ ...lineOf(writer, 'Replicate'), log: first - 1 });
      // Leaving a joint configuration changes no member, and etcd logs nothing for it.
      else if (changes.length > 0)
        lines.push({ ...lineOf(writer, 'ChangeConf', { prop: { cc: { changes } } }), log: first - 1 });
    }
    return [...lines, answerItself(writer, 'MsgAppResp', last)];
  }

  /**
   * Delivers the replies that a node has sent to itself, once the vote or the entries that they acknowledge
   * are on its disk.
   */
  #deliverOwnReplies(writer: Writer, type: 'MsgVoteResp' | 'MsgAppResp', upTo: number): EtcdLine[] {
    const lines: EtcdLine[] = [];
    for (let at = 0; at < writer.own.length; at++) {
      const waiting = writer.own[at];
      if (waiting === undefined || waiting.message.type !== type || waiting.message.index > upTo) continue;
      writer.own.splice(at--, 1);
      lines.push(...take(writer, waiting));
    }
    return lines;
  }

  #send(writer: Writer, event: EventOf<'send'>): EtcdLine[] {
    const message = toEtcdMessage(event);
    if (message === undefined) return [];
    this.#inFlight.set(formatEventId(event), { from: writer, message, readies: writer.readies });
    if (this.#inFlight.size > IN_FLIGHT_MAX) this.#inFlight.delete(this.#inFlight.keys().next().value ?? '');
    return [lineOf(writer, `Send${eventName(message.type)}`, { msg: message })];
  }

  #receive(writer: Writer, id: MessageId): EtcdLine[] {
    const sent = this.#inFlight.get(id);
    if (sent === undefined) return [];
    this.#inFlight.delete(id);
    return take(writer, sent);
  }
}

/**
 * Generates the lines for a received message. If the sender has not yet logged the `Ready` that sends the
 * message, that line is generated first.
 */
function take(writer: Writer, { from, message, readies }: InFlightMessage): EtcdLine[] {
  const lines = readies === from.readies ? [ready(from)] : [];
  return [...lines, lineOf(writer, `Receive${eventName(message.type)}`, { msg: message })];
}

function ready(writer: Writer): EtcdLine {
  writer.readies++;
  return lineOf(writer, 'Ready');
}

function answerItself(writer: Writer, type: 'MsgVoteResp' | 'MsgAppResp', index: number): EtcdLine {
  const message = createSelfReply(type, writer.nid, writer.node.term, index);
  writer.own.push({ from: writer, message, readies: writer.readies });
  return lineOf(writer, `Send${eventName(type)}`, { msg: message });
}

/** Generates `ApplyConfChange`, which shows the old configuration and lists the voters of the new one. */
function apply(writer: Writer, configuration: Configuration): EtcdLine[] {
  const line = lineOf(writer, 'ApplyConfChange', { prop: { cc: { newconf: idsOf(configuration.voters) } } });
  writer.applied = configuration;
  return [line];
}

function lineOf({ nid, node, applied }: Writer, name: string, more: Partial<EtcdLine> = {}): EtcdLine {
  const { term, votedFor, commit, role, lastIndex, configuration } = node;
  const conf = confOf(applied);
  const adopted = confOf(configuration?.configuration);
  // Unlike etcd's nodes, Quorum Lab's nodes use a configuration as soon as it is appended, before it is
  // applied. Write that configuration to an extra field, `adopted`, which etcd ignores.
  const prop = JSON.stringify(adopted) === JSON.stringify(conf) ? more.prop : { ...more.prop, adopted };
  return {
    name,
    nid,
    state: { term, vote: (votedFor && toEtcdId(votedFor)) ?? ETCD_NO_NODE_ID, commit },
    role: ETCD_ROLES[role],
    log: lastIndex,
    conf,
    ...more,
    ...(prop === undefined ? undefined : { prop }),
  };
}

function confOf(configuration: Configuration | undefined): EtcdConf {
  return [idsOf(configuration?.voters ?? []), idsOf(configuration?.outgoing ?? [])];
}

function idsOf(nodes: readonly string[]): string[] {
  return nodes.map(toEtcdId).filter((id) => id !== undefined);
}

function eventName(type: string): string {
  switch (type) {
    case 'MsgVote':
      return 'RequestVoteRequest';
    case 'MsgVoteResp':
      return 'RequestVoteResponse';
    case 'MsgAppResp':
    case 'MsgHeartbeatResp':
      return 'AppendEntriesResponse';
    default:
      return 'AppendEntriesRequest';
  }
}
