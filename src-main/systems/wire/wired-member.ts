import type { Message, OperationId } from '../../consensus/replica.ts';
import { FaultStartAndEndTracker } from '../../node/faults/fault-change-tracker.ts';
import { InboundFaultFilters } from '../../node/faults/inbound-filters.ts';
import { TaskScheduler } from '../../node/faults/task-scheduler.ts';
import type { ClientLink, ClientReply, IncomingClientRequest } from '../../node/host/ports.ts';
import { summarizeMessageBody } from '../../node/host/recorded-body.ts';
import {
  LOAD_GENERATOR_NAME,
  type MessageFromNode,
  type MessageToNode,
  type NodeStartMessage,
} from '../../node/node-messages.ts';
import { createSeededRandom } from '../../node/random.ts';
import { deriveProcessSeed } from '../../node/stream-seed.ts';
import { TcpNetwork } from '../../node/transport/tcp-network.ts';
import {
  formatEventId,
  type EventHeader,
  type EventId,
  type EventPayload,
} from '../../trace/model/events.ts';
import type { InjectedFault } from '../../trace/model/faults/fault.ts';
import { openSpool, type EventSpoolFile } from '../../trace/spool/open-spool.ts';
import type { ProcessGroup } from './process-group.ts';

/** The number of inputs that are kept for a paused member. Later messages are dropped, as by a full buffer. */
const KEPT_MAX = 65_536;

/** One incarnation of an external member in the wire process: its spool, inbound fault filters and clients. */
export class WiredMember {
  readonly group: ProcessGroup;
  readonly #start: NodeStartMessage;
  readonly #say: (message: MessageFromNode) => void;
  readonly #spool: EventSpoolFile;
  readonly #scheduler = new TaskScheduler(() => this.#spool.now());
  readonly #filters: InboundFaultFilters;
  readonly #faultChanges = new FaultStartAndEndTracker();
  readonly #waitingClients = new Map<OperationId, ClientLink>();
  #clients: TcpNetwork | undefined;
  /** The work that waits for the member to resume. Undefined unless the member is paused. */
  #kept: (() => void)[] | undefined;
  #hasEnded = false;

  constructor(start: NodeStartMessage, group: ProcessGroup, say: (message: MessageFromNode) => void) {
    const { id, incarnation, originNs, seed, spoolFolder: folder, spoolPartBytes: partBytes } = start;
    this.group = group;
    this.#start = start;
    this.#say = say;
    this.#spool = openSpool({ folder, source: id, incarnation, originNs, partBytes }, start.untraced);
    this.#filters = new InboundFaultFilters(id, {
      nowNs: () => this.#spool.now(),
      at: (atNs, task) => this.#scheduler.at(atNs, () => this.#whenRunning(task)),
      random: (purpose) => createSeededRandom(deriveProcessSeed(seed, purpose, incarnation)),
      record: (payload, cause) => this.#record(payload, cause),
    });
    const unknown = { term: 0, votedFor: null, lastIndex: 0, applied: 0, log: [] };
    this.#record({
      kind: 'node-started',
      pid: group.pid ?? 0,
      ...unknown,
      untold: ['applied', 'disk', 'log'],
    });
    this.#setFaults(start.faults ?? []);
  }

  /** Records that this member sends a message, and passes it to the receiver, if that is up. */
  send(message: Message, bytes: number, receiver: WiredMember | undefined, deliver: () => void): void {
    const { from, to, type, term } = message;
    const head = this.#record({ kind: 'send', to, type, term, bytes, body: summarizeMessageBody(message) });
    const id = formatEventId(head);
    if (receiver === undefined || (receiver.#kept?.length ?? 0) >= KEPT_MAX) {
      const reason = receiver === undefined ? `${to} is down` : `too many messages are waiting for ${to}`;
      this.#record({ kind: 'drop', message: id, reason }, id);
      return;
    }
    const envelope = { incarnation: head.incarnation, seq: head.seq, message, bytes, sentNs: head.atNs };
    receiver.#whenRunning(() => {
      receiver.#record({ kind: 'arrive', message: id, from, type });
      receiver.#filters.admit(envelope, () => {
        receiver.#record({ kind: 'deliver', message: id, from, type, term }, id);
        deliver();
      });
    });
  }

  /** Accepts the lab's clients on `port` until the member exits. */
  async serve(port: number, handle: (request: IncomingClientRequest) => void): Promise<void> {
    if (this.#hasEnded) return;
    const { runId, secret, id, incarnation } = this.#start;
    const self = { runId, secret, id, incarnation };
    const clients = new TcpNetwork({
      self,
      members: [],
      clients: [LOAD_GENERATOR_NAME],
      recorder: this.#spool,
    });
    this.#clients = clients;
    await clients.start(port, {
      arrive: () => undefined,
      request: (request) =>
        this.#whenRunning(() => {
          this.#waitingClients.set(request.operation, request.client);
          this.#record({ kind: 'request', operation: request.operation }, request.cause);
          handle(request);
        }),
    });
  }

  answer(reply: ClientReply): void {
    const { operation, outcome } = reply;
    const client = this.#waitingClients.get(operation);
    this.#waitingClients.delete(operation);
    if (client === undefined || client.gone) return;
    this.#record({ kind: 'answer', operation, outcome });
    this.#clients?.answer(client, reply);
    this.#clients?.flush();
  }

  /** Handles a message from the lab. Like the lab's own nodes, a paused member handles it when it resumes. */
  handle(message: MessageToNode): void {
    this.#whenRunning(() => {
      if (message.kind === 'faults') {
        this.#setFaults(message.faults);
        this.#say({ kind: 'faults-set', version: message.version });
      } else if (message.kind === 'release') {
        const { request, which, how, cause } = message;
        this.#say({ kind: 'released', request, messages: this.#filters.release(which, how, cause) });
      } else if (message.kind === 'oldest-held')
        this.#say({
          kind: 'oldest-held',
          request: message.request,
          sinceNs: this.#filters.heldSinceNs ?? null,
        });
      else if (message.kind === 'stop') this.group.signal('SIGTERM');
    });
  }

  signal(signal: NodeJS.Signals): void {
    this.group.signal(signal);
    if (signal !== 'SIGCONT') {
      // A killed member must not receive anything either, although its exit is reported only later.
      this.#kept ??= [];
      return;
    }
    const kept = this.#kept ?? [];
    this.#kept = undefined;
    for (const task of kept) task();
  }

  /** Releases everything after the member has exited. Messages that were waiting for it are lost. */
  end(): void {
    this.#hasEnded = true;
    this.#kept ??= [];
    this.#scheduler.stop();
    this.#clients?.end(`${this.#start.id} has exited`);
    this.#spool.close();
  }

  #whenRunning(task: () => void): void {
    if (this.#kept === undefined) task();
    else this.#kept.push(task);
  }

  #setFaults(faults: readonly InjectedFault[]): void {
    for (const payload of this.#faultChanges.changeTo(faults)) this.#record(payload);
    this.#filters.set(faults);
  }

  /** Records an event and flushes it, so that it is in the spool before it has any effect. */
  #record(payload: EventPayload, cause?: EventId): EventHeader {
    const head = this.#spool.record(payload, 0, cause);
    this.#spool.flush();
    return head;
  }
}
