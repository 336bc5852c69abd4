/**
 * Imports the trace that etcd-io/raft emits (`state_trace.go`), either bare or wrapped in a logger's
 * envelope. Each line gives a node's state after an event. Changes are derived by comparing it with the
 * node's previous line.
 */
import type { EventPayload, MessageId } from '../../trace/model/events.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import type { LogTermRange } from '../../trace/model/state/state.ts';
import { EtcdNode } from './etcd-node.ts';
import type { SyncedState } from './etcd-node.ts';
import {
  MEMBERSHIP_CHANGES_FROM_ETCD,
  fromEtcdMessage,
  fromEtcdId,
} from '../../formats/etcd-raft/etcd-mapping.ts';
import type { EtcdLine, EtcdMessage } from '../../formats/etcd-raft/etcd-mapping.ts';
import { readEtcdLine } from './etcd-line.ts';
import { createImportedHeader } from '../../formats/importing/imported-header.ts';
import type { ImportedRun, ImportJob } from '../../formats/importing/import-job.ts';
import { parseJsonLine } from '../../formats/files/json-line.ts';
import { readLines } from '../../formats/files/lines.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { SourceClock } from '../../formats/importing/source-clock.ts';
import type { ExternalFormat } from '../../trace/model/coverage/format-coverage.ts';

const ETCD_REMEDY = 'Record the trace again with a TraceLogger that writes one event per line.';
const LINE_BYTES_MAX = 4 * 1024 * 1024;
/** The limit on messages that were sent but not yet received. Beyond it, the oldest are treated as lost. */
const IN_FLIGHT_MAX = 500_000;

const ETCD: TraceProducer = {
  format: 'etcd-ndjson',
  what: 'etcd-io/raft event',
  remedy: ETCD_REMEDY,
  unknown: [
    'clients',
    'log hashes',
    'applied entries',
    'entry contents',
    'learners',
    'processes',
    'bytes sent',
  ],
};

/** Describes the system that wrote the trace, for error messages and import notes. */
export interface TraceProducer {
  readonly format: ExternalFormat;
  readonly what: string;
  readonly remedy: string;
  /** The kinds of information that this system's trace does not record. */
  readonly unknown: readonly string[];
  /** The kinds of information that the importer infers because the trace does not state them. */
  readonly workedOut?: readonly string[];
}

/**
 * Imports an etcd-io/raft trace.
 *
 * @throws ExchangeError that names the file, line and field of any invalid input.
 */
export function importEtcd(job: ImportJob): ImportedRun {
  const reading = new EtcdTraceImporter(job, ETCD);
  for (const line of readLines(job.file, { lineBytesMax: LINE_BYTES_MAX, progress: job.progress })) {
    const fields = parseJsonLine(job.file, line, ETCD_REMEDY);
    reading.take(readEtcdLine(job.file, line.number, fields), fields['ts'] ?? fields['time']);
  }
  return reading.finish();
}

/** A message that was sent but not yet received. */
interface InFlightMessage {
  readonly id: MessageId | undefined;
  /** The terms of the message's entries, according to the sender's log. */
  readonly runs: readonly LogTermRange[];
  /** If the message is a reply, the state that its sender must have synced to disk before sending it. */
  readonly synced: SyncedState | undefined;
  readonly incarnation: number;
}

/** A node that has started but has not loaded its state yet. */
interface Starting {
  readonly line: EtcdLine;
  readonly tell: (payload: EventPayload) => void;
}

export class EtcdTraceImporter {
  readonly #job: ImportJob;
  readonly #source: TraceProducer;
  readonly #clock: SourceClock;
  readonly #nodes = new Map<NodeId, EtcdNode>();
  readonly #starting = new Map<NodeId, Starting>();
  /**
   * Nodes that other nodes' lines mention but that have not logged a line yet. The initial state of such a
   * node is filled in when its first line is read.
   */
  readonly #expected = new Map<NodeId, Starting['tell']>();
  /** The in-flight messages, grouped by contents, oldest first. */
  readonly #inFlight = new Map<string, InFlightMessage[]>();
  #unsent = 0;
  #lines = 0;

  constructor(job: ImportJob, source: TraceProducer) {
    this.#job = job;
    this.#source = source;
    this.#clock = new SourceClock(job.spools);
  }

  take(line: EtcdLine, logged: unknown): void {
    this.#lines++;
    this.#clock.line(logged);
    const id = fromEtcdId(line.nid);
    for (const named of line.other?.names ?? []) this.#expect(fromEtcdId(named));
    const node = this.#nodes.get(id) ?? new EtcdNode(id);
    if (line.name === 'InitState' || !this.#nodes.has(id)) this.#begin(node, line);
    this.#nodes.set(id, node);
    if (!this.#hasStarted(node, line)) return;
    if (line.msg !== undefined && line.name.startsWith('Receive')) this.#receive(node, line, line.msg);
    else this.#recordAll(id, node.changes(line));
    if (line.msg !== undefined && line.name.startsWith('Send')) this.#send(node, line.msg);
    if (line.name === 'ChangeConf') this.#changeConf(id, line);
    // In etcd, a candidate votes for itself by sending itself a message. Other systems send no such message,
    // so their candidates' own votes are counted here.
    const own = line.name === 'BecomeCandidate' && line.other !== undefined;
    const tally = own ? node.tally(id, line.state.term, true) : undefined;
    if (tally !== undefined) this.#record(id, tally);
  }

  finish(): ImportedRun {
    const { format, what, remedy, unknown, workedOut } = this.#source;
    if (this.#lines === 0) throw new ExchangeError(`${this.#job.file} contains no ${what}s. ${remedy}`);
    for (const [id, { line, tell }] of this.#starting) tell(this.#nodeOf(id).startUnloaded(line));
    for (const [id, node] of this.#nodes) this.#recordAll(id, node.end());
    this.#job.spools.close();
    const times = this.#clock.timed
      ? 'taken from the lines'
      : 'none: the lines have no timestamps, so they are placed 1 ms apart';
    const header = createImportedHeader(this.#job, {
      format,
      protocol: 'raft',
      nodes: [...this.#nodes.keys()].sort(compareNodeIds),
      startedAt: this.#clock.startedAt,
      lines: this.#lines,
      hasTimestamps: this.#clock.timed,
      notes: {
        times,
        unknown,
        ...(workedOut && { workedOut }),
      },
    });
    return { header, status: 'complete', reason: 'imported', noted: [] };
  }

  /**
   * Handles the start of a node. etcd logs `InitState` before the node loads its state from disk, so the
   * loaded state is taken from the next `BecomeFollower` line.
   */
  #begin(node: EtcdNode, line: EtcdLine): void {
    this.#starting.get(node.id)?.tell(node.startUnloaded(line));
    const tell = this.#expected.get(node.id) ?? this.#startLater(node.id);
    this.#expected.delete(node.id);
    if (line.name === 'InitState' && line.state.term === 0) this.#starting.set(node.id, { line, tell });
    else {
      this.#starting.delete(node.id);
      tell(node.start(line));
    }
  }

  #startLater(id: NodeId): Starting['tell'] {
    this.#clock.begin(id);
    return this.#clock.recordLater(id);
  }

  #expect(id: NodeId): void {
    if (!this.#nodes.has(id) && !this.#expected.has(id)) this.#expected.set(id, this.#startLater(id));
  }

  /** True if the node has loaded its state from disk, so that the line can be compared with that state. */
  #hasStarted(node: EtcdNode, line: EtcdLine): boolean {
    const starting = this.#starting.get(node.id);
    if (starting === undefined) return true;
    if (line.name === 'InitState' || (line.name === 'ApplyConfChange' && line.state.term === 0)) return false;
    this.#starting.delete(node.id);
    // etcd logs a `Receive` line before it processes the message, so such a line still shows the state that
    // was loaded at startup.
    const isAsLoaded = line.name === 'BecomeFollower' || line.name.startsWith('Receive');
    const loaded = { ...line, prop: { ...starting.line.prop, ...line.prop } };
    starting.tell(node.start(isAsLoaded ? loaded : starting.line));
    return true;
  }

  #nodeOf(id: NodeId): EtcdNode {
    return this.#nodes.get(id) ?? new EtcdNode(id);
  }

  #record(node: NodeId, payload: EventPayload, cause: MessageId | null = null): MessageId {
    return this.#clock.record(node, payload, cause);
  }

  #recordAll(node: NodeId, payloads: readonly EventPayload[]): void {
    for (const payload of payloads) this.#record(node, payload);
  }

  #send(node: EtcdNode, message: EtcdMessage): void {
    const runs = runsIn(message, node);
    const { type, body } = fromEtcdMessage(message, runs);
    const to = fromEtcdId(message.to);
    // A message from a node to itself does not cross the network, so no `send` event is recorded.
    const id =
      to === node.id
        ? undefined
        : this.#record(node.id, { kind: 'send', to, type, term: message.term, bytes: 0, body });
    const sent = {
      id,
      runs,
      synced: node.syncsBefore(message),
      incarnation: this.#clock.incarnationOf(node.id),
    };
    const key = keyOf(message);
    const waiting = this.#inFlight.get(key);
    if (waiting === undefined) this.#inFlight.set(key, [sent]);
    else waiting.push(sent);
    if (this.#inFlight.size <= IN_FLIGHT_MAX) return;
    const oldest = this.#inFlight.keys().next();
    if (!oldest.done) this.#inFlight.delete(oldest.value);
  }

  /**
   * Matches a received message with the oldest identical message in flight. If the file has no matching send,
   * the message gets a placeholder id that refers to no event.
   */
  #receive(node: EtcdNode, line: EtcdLine, message: EtcdMessage): void {
    // etcd logs the line before it processes the message, so record the line's state changes before the
    // receipt.
    this.#recordAll(node.id, node.changes(line));
    const key = keyOf(message);
    const waiting = this.#inFlight.get(key);
    const sent = waiting?.shift();
    if (waiting?.length === 0) this.#inFlight.delete(key);
    const from = fromEtcdId(message.from);
    if (sent !== undefined) this.#noteSynced(from, sent);
    const { type } = fromEtcdMessage(message, []);
    const id = sent?.id ?? `${from}/0/${++this.#unsent}`;
    if (from === node.id) node.noteSelfMessage();
    else this.#record(node.id, { kind: 'deliver', message: id, from, type, term: message.term }, id);
    const tally = type === 'RequestVoteReply' ? node.tally(from, message.term, !message.reject) : undefined;
    if (tally !== undefined) this.#record(node.id, tally, from === node.id ? null : id);
    if (type === 'AppendEntries' || type === 'InstallSnapshot')
      node.receiveOffer(message, sent?.runs ?? runsIn(message, this.#nodeOf(from)));
  }

  /**
   * Records what the sender of a reply had synced to disk. A node replies only after syncing, so the reply's
   * arrival proves that this state was durable.
   */
  #noteSynced(from: NodeId, { synced, incarnation }: InFlightMessage): void {
    const sender = this.#nodes.get(from);
    if (sender === undefined || synced === undefined || incarnation !== this.#clock.incarnationOf(from))
      return;
    const known = sender.recordSync(synced);
    if (known !== undefined) this.#record(from, known);
  }

  #changeConf(id: NodeId, line: EtcdLine): void {
    const { changes } = (line.prop?.['cc'] ?? {}) as { changes?: unknown };
    if (!Array.isArray(changes)) return;
    const wanted = changes.map((change: unknown) => {
      const { nid, action } = (change ?? {}) as { nid?: unknown; action?: unknown };
      return {
        kind: MEMBERSHIP_CHANGES_FROM_ETCD[String(action)] ?? 'add-voter',
        node: fromEtcdId(String(nid)),
      };
    });
    const command = { kind: 'change-membership', changes: wanted };
    this.#record(id, { kind: 'operator', command, origin: 'etcd' });
  }
}

/** Returns the terms of the entries in a message, according to the sender's current log. */
function runsIn(
  { type, index, entries, entriesTerm }: EtcdMessage,
  { log }: EtcdNode,
): readonly LogTermRange[] {
  const isSnapshot = type === 'MsgSnap';
  const [first, last] = isSnapshot ? [entries, entries] : [index + 1, index + entries];
  if (entriesTerm === undefined) return log.between(first, last);
  return last < first ? [] : [{ first, last, term: entriesTerm }];
}

function keyOf(message: EtcdMessage): string {
  const { type, term, from, to, entries, logTerm, index, commit, vote, reject, rejectHint } = message;
  return [type, term, from, to, entries, logTerm, index, commit, vote, reject, rejectHint].join(' ');
}
