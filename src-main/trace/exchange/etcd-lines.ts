/**
 * Generates the trace lines (`state_trace.go`) that an etcd-io/raft cluster would log for the lab's events,
 * in etcd's order and with the state that its specification (`Traceetcdraft.tla`) expects.
 */
import type { Configuration, NodeId, Role } from '../../consensus/replica.ts';
import type { MessageId, TraceEvent } from '../model/events.ts';
import { eventId } from '../model/events.ts';
import { initialState, reduce } from '../model/reducer.ts';
import type { ClusterState, NodeState } from '../model/state.ts';
import { changesBetween, configurationIn } from './etcd-changes.ts';
import { answerToItself, etcdMessage } from './etcd-messages.ts';
import { ETCD_NONE, ETCD_ROLES, etcdIdOf } from './etcd-words.ts';
import type { EtcdConf, EtcdLine, EtcdMessage } from './etcd-words.ts';

type Said<Kind extends TraceEvent['kind']> = Extract<TraceEvent, { kind: Kind }>;

/** The limit on messages that were sent but not yet received. Beyond it, the oldest are treated as lost. */
const UNDER_WAY_MAX = 200_000;

interface UnderWay {
  readonly from: Writer;
  readonly message: EtcdMessage;
  /** The number of `Ready` lines that the sender had logged before sending. */
  readonly readies: number;
}

/** A node's state, plus the bookkeeping needed to generate its lines. */
interface Writer {
  readonly nid: string;
  readonly node: NodeState;
  /**
   * The applied configuration. etcd nodes use this one, whereas the lab's nodes use the newest in their log.
   */
  applied: Configuration | undefined;
  /** True if the node has entered a new term but the line for it has not been generated yet. */
  entersTerm: boolean;
  /** True for a candidate that has not voted for itself yet. */
  stands: boolean;
  readies: number;
  /** The node's replies to itself that are waiting for a disk sync. */
  readonly own: UnderWay[];
}

export class EtcdLines {
  readonly #state: ClusterState;
  readonly #writers = new Map<NodeId, Writer>();
  readonly #underWay = new Map<MessageId, UnderWay>();

  constructor(nodes: readonly NodeId[]) {
    this.#state = initialState(nodes);
  }

  /** Returns the lines for an event. Most events produce none. */
  of(event: TraceEvent): EtcdLine[] {
    const before = this.#writers.get(event.source);
    const lines: EtcdLine[] = [];
    // A node that votes for itself is a candidate, whose `BecomeCandidate` line reports the new term.
    const stands = event.kind === 'vote' && event.candidate === event.source;
    if (before?.entersTerm === true && !stands) {
      before.entersTerm = false;
      if (event.kind !== 'role') lines.push(lineOf(before, 'BecomeFollower'));
    }
    reduce(this.#state, event);
    const writer = before ?? this.#writer(event.source);
    if (writer === undefined) return lines;
    if (event.kind === 'node-started') return [...lines, ...this.#start(writer, event)];
    return [...lines, ...this.#told(writer, event)];
  }

  #told(writer: Writer, event: TraceEvent): EtcdLine[] {
    switch (event.kind) {
      case 'term':
        writer.entersTerm = true;
        return [];
      case 'role':
        return this.#changeRole(writer, event.from, event.to);
      case 'vote':
        return event.candidate === event.source ? this.#stand(writer) : [];
      case 'tally':
        return event.voter === event.source && event.pre !== true
          ? this.#hearItself(writer, 'MsgVoteResp', 0)
          : [];
      case 'append':
        return writer.node.role === 'leader' ? this.#create(writer, event) : [];
      case 'persist-begun':
        return [ready(writer)];
      case 'persist-completed':
        return this.#hearItself(writer, 'MsgAppResp', event.lastIndex);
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
        this.#underWay.delete(event.message);
        return [];
      default:
        return [];
    }
  }

  #writer(source: string): Writer | undefined {
    const node = this.#state.nodes.find(({ id }) => id === source);
    const nid = etcdIdOf(source);
    if (node === undefined || nid === undefined) return undefined;
    const writer = { nid, node, applied: undefined, entersTerm: false, stands: false, readies: 0, own: [] };
    this.#writers.set(source, writer);
    return writer;
  }

  /**
   * Generates the lines for a node start. Messages are sent with the next `Ready`, so any from the previous
   * incarnation need one first.
   */
  #start(writer: Writer, { configuration }: Said<'node-started'>): EtcdLine[] {
    const left = [...this.#underWay.values()].some(
      (one) => one.from === writer && one.readies === writer.readies,
    );
    const lines = left ? [ready(writer)] : [];
    writer.own.length = 0;
    writer.stands = false;
    writer.applied ??= configuration;
    // etcd has no disk id. Without one, a replaced disk would look like data loss.
    const { storageId } = writer.node;
    return [...lines, lineOf(writer, 'InitState', storageId === null ? {} : { prop: { disk: storageId } })];
  }

  #changeRole(writer: Writer, from: Role, to: Role): EtcdLine[] {
    if (to === 'leader') return [lineOf(writer, 'BecomeLeader')];
    if (to === 'candidate') {
      writer.stands = true;
      return writer.node.votedFor === writer.node.id ? this.#stand(writer) : [];
    }
    // etcd does not distinguish learners from followers, and has no event for becoming a pre-candidate.
    const wasFollower = from === 'follower' || from === 'learner';
    return to === 'pre-candidate' || wasFollower ? [] : [lineOf(writer, 'BecomeFollower')];
  }

  #stand(writer: Writer): EtcdLine[] {
    if (!writer.stands) return [];
    writer.stands = false;
    return [lineOf(writer, 'BecomeCandidate'), answerItself(writer, 'MsgVoteResp', 0)];
  }

  /**
   * Generates the lines for new entries. etcd logs a line before it appends an entry, and acknowledges the
   * entry to itself afterwards.
   */
  #create(writer: Writer, { first, last, entries }: Said<'append'>): EtcdLine[] {
    const lines: EtcdLine[] = [];
    let configuration = writer.node.configuration?.configuration;
    for (let index = first; index <= last; index++) {
      const next = configurationIn(entries?.[index - first]);
      const changes = next === undefined ? undefined : changesBetween(configuration, next);
      configuration = next ?? configuration;
      if (changes === undefined) lines.push({ ...lineOf(writer, 'Replicate'), log: first - 1 });
      // Leaving a joint configuration changes no member, and etcd logs nothing for it.
      else if (changes.length > 0)
        lines.push({ ...lineOf(writer, 'ChangeConf', { prop: { cc: { changes } } }), log: first - 1 });
    }
    return [...lines, answerItself(writer, 'MsgAppResp', last)];
  }

  /** Delivers a node's replies to itself once its disk holds what they acknowledge. */
  #hearItself(writer: Writer, type: 'MsgVoteResp' | 'MsgAppResp', upTo: number): EtcdLine[] {
    const lines: EtcdLine[] = [];
    for (let at = 0; at < writer.own.length; at++) {
      const waiting = writer.own[at];
      if (waiting === undefined || waiting.message.type !== type || waiting.message.index > upTo) continue;
      writer.own.splice(at--, 1);
      lines.push(...take(writer, waiting));
    }
    return lines;
  }

  #send(writer: Writer, event: Said<'send'>): EtcdLine[] {
    const message = etcdMessage(event);
    if (message === undefined) return [];
    this.#underWay.set(eventId(event), { from: writer, message, readies: writer.readies });
    if (this.#underWay.size > UNDER_WAY_MAX) this.#underWay.delete(this.#underWay.keys().next().value ?? '');
    return [lineOf(writer, `Send${eventName(message.type)}`, { msg: message })];
  }

  #receive(writer: Writer, id: MessageId): EtcdLine[] {
    const sent = this.#underWay.get(id);
    if (sent === undefined) return [];
    this.#underWay.delete(id);
    return take(writer, sent);
  }
}

/** Generates the lines for a received message. It cannot arrive before the `Ready` that sends it. */
function take(writer: Writer, { from, message, readies }: UnderWay): EtcdLine[] {
  const lines = readies === from.readies ? [ready(from)] : [];
  return [...lines, lineOf(writer, `Receive${eventName(message.type)}`, { msg: message })];
}

function ready(writer: Writer): EtcdLine {
  writer.readies++;
  return lineOf(writer, 'Ready');
}

function answerItself(writer: Writer, type: 'MsgVoteResp' | 'MsgAppResp', index: number): EtcdLine {
  const message = answerToItself(type, writer.nid, writer.node.term, index);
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
  // The lab's nodes may use a configuration before applying it. It goes in an extra field, which etcd
  // ignores.
  const prop = JSON.stringify(adopted) === JSON.stringify(conf) ? more.prop : { ...more.prop, adopted };
  return {
    name,
    nid,
    state: { term, vote: (votedFor && etcdIdOf(votedFor)) ?? ETCD_NONE, commit },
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
  return nodes.map(etcdIdOf).filter((id) => id !== undefined);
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
