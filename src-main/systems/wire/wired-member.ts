import type { Message, NodeId, OperationId } from '../../consensus/replica.ts';
import { FaultStartAndEndTracker } from '../../node/faults/fault-change-tracker.ts';
import { InboundFaultFilters } from '../../node/faults/inbound-filters.ts';
import { TaskScheduler } from '../../node/faults/task-scheduler.ts';
import type {
  ClientLink,
  ClientReply,
  IncomingClientRequest,
  MessageEnvelope,
} from '../../node/host/ports.ts';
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
  type EventProvenance,
  type MessageId,
  type Nanoseconds,
} from '../../trace/model/events.ts';
import type { InjectedFault } from '../../trace/model/faults/fault.ts';
import { formatLinkName } from '../../trace/model/faults/links.ts';
import { openSpool, type EventSpoolFile } from '../../trace/spool/open-spool.ts';
import type { Arrival, ArrivalHandler, InitialState, PassOptions } from './external-system.ts';
import type { ProcessGroup } from './process-group.ts';
import type { SyncDelay } from './sync-delay.ts';
import { crossZones } from '../../node/transport/zone-latency.ts';

/** The number of inputs that are kept for a paused member. Later messages are dropped, as by a full buffer. */
const KEPT_MAX = 65_536;

/** How long a frozen member runs after a delivery. It is enough for an fsync, and less than a timer tick. */
const WAKE_MS = 50;

const UNKNOWN_STATE: InitialState = {
  term: 0,
  votedFor: null,
  lastIndex: 0,
  applied: 0,
  log: [],
  untold: ['applied', 'disk', 'log'],
};

/** What a member needs from the other members' side of the wire process. */
export interface MemberSurroundings {
  /** Flushes all spools soon, and then runs `write`. */
  flushSoon(write?: () => void): void;
  faultsChanged(): void;
}

/** One incarnation of an external member in the wire process: its spool, inbound fault filters and clients. */
export class WiredMember {
  readonly group: ProcessGroup;
  readonly #syncDelay: SyncDelay;
  readonly #start: NodeStartMessage;
  readonly #network: MemberSurroundings;
  readonly #say: (message: MessageFromNode) => void;
  readonly #spool: EventSpoolFile;
  readonly #scheduler = new TaskScheduler(() => this.#spool.now());
  /** Schedules tasks that wait while the member is paused, and are cancelled when it exits. */
  readonly #clock = {
    nowNs: (): Nanoseconds => this.#spool.now(),
    at: (atNs: Nanoseconds, task: () => void): void =>
      this.#scheduler.at(atNs, () => this.#whenRunning(task)),
  };
  readonly #filters: InboundFaultFilters;
  readonly #faultChanges = new FaultStartAndEndTracker();
  readonly #waitingClients = new Map<OperationId, ClientLink>();
  /** The messages inside the fault filters, so that their senders can be notified of a loss. */
  readonly #filtered = new Map<MessageId, ArrivalHandler>();
  #faults: readonly InjectedFault[] = [];
  #clients: TcpNetwork | undefined;
  /** The work that waits for the member to resume. Undefined unless the member is paused. */
  #kept: (() => void)[] | undefined;
  #newestNs: Nanoseconds = 0;
  #phase: 'starting' | 'ready' | 'stopping' | 'ended' = 'starting';
  #isFrozen = false;
  #wake: NodeJS.Timeout | undefined;

  constructor(
    start: NodeStartMessage,
    group: ProcessGroup,
    syncDelay: SyncDelay,
    state: InitialState | undefined,
    network: MemberSurroundings,
    say: (message: MessageFromNode) => void,
  ) {
    const { id, incarnation, originNs, seed, spoolFolder: folder, spoolPartBytes: partBytes } = start;
    this.group = group;
    this.#syncDelay = syncDelay;
    this.#start = start;
    this.#network = network;
    this.#say = say;
    this.#spool = openSpool({ folder, source: id, incarnation, originNs, partBytes }, start.untraced);
    this.#filters = new InboundFaultFilters(id, {
      ...this.#clock,
      random: (purpose) => createSeededRandom(deriveProcessSeed(seed, purpose, incarnation)),
      record: (payload, cause, atNs) => {
        this.record({ ...payload, via: 'wire' }, cause, atNs);
        if (payload.kind === 'drop') this.#takeFiltered(payload.message)?.(undefined);
      },
    });
    this.record({ kind: 'node-started', pid: group.pid ?? 0, ...(state ?? UNKNOWN_STATE) });
    this.#setFaults(start.faults ?? []);
  }

  /** True while step mode keeps the member stopped between deliveries. */
  get isFrozen(): boolean {
    return this.#isFrozen;
  }

  get isPaused(): boolean {
    return this.#isFrozen || this.#kept !== undefined;
  }

  /** True if the lab has killed the member or asked it to stop. */
  get wasAskedToExit(): boolean {
    return this.#phase === 'stopping';
  }

  /** True if a partition cuts the link from `sender` to this member. */
  isCutOffFrom(sender: NodeId): boolean {
    const link = formatLinkName(sender, this.#start.id);
    return this.#faults.some(({ fault }) => fault.type === 'partition' && fault.links.includes(link));
  }

  becomeReady(): void {
    if (this.#phase !== 'starting') return;
    this.#phase = 'ready';
    this.#updateFreeze();
    void this.#updateSyncDelay().then(() => this.#say({ kind: 'ready' }));
  }

  /** Records that this member sends a message, and passes it to the receiver, if that is up. */
  send(
    message: Message,
    bytes: number,
    receiver: WiredMember | undefined,
    handle: ArrivalHandler,
    { cause, isCopiedOnlyIfNamed = false }: PassOptions = {},
  ): void {
    const { to, type, term } = message;
    const body = summarizeMessageBody(message);
    const head = this.record({ kind: 'send', to, type, term, bytes, body, via: 'wire' }, cause);
    const id = formatEventId(head);
    if (receiver === undefined || (receiver.#kept?.length ?? 0) >= KEPT_MAX) {
      const reason = receiver === undefined ? `${to} is down` : `too many messages are waiting for ${to}`;
      this.record({ kind: 'drop', message: id, reason, via: 'wire' }, id);
      handle(undefined);
      return;
    }
    const envelope = {
      incarnation: head.incarnation,
      seq: head.seq,
      message,
      bytes,
      sentNs: head.atNs,
      isCopiedOnlyIfNamed,
    };
    crossZones(this.#start.zones, to, envelope, receiver.#clock, (arrived) =>
      receiver.#whenRunning(() => receiver.#receive(id, arrived, handle)),
    );
  }

  #receive(id: MessageId, envelope: MessageEnvelope, handle: ArrivalHandler): void {
    const { from, type, term } = envelope.message;
    const arrival: Arrival = {
      deliver: (write) => {
        this.record({ kind: 'deliver', message: id, from, type, term, via: 'wire' }, id);
        this.#network.flushSoon(write);
        if (this.#isFrozen) this.#wakeBriefly();
        return id;
      },
      drop: (reason) => void this.record({ kind: 'drop', message: id, reason, via: 'wire' }, id),
    };
    this.record({ kind: 'arrive', message: id, from, type, via: 'wire' });
    const isFiltered = this.#faults.length > 0;
    if (isFiltered) this.#filtered.set(id, handle);
    this.#filters.admit(envelope, () => {
      if (isFiltered) this.#filtered.delete(id);
      handle(arrival);
    });
  }

  #takeFiltered(id: MessageId): ArrivalHandler | undefined {
    const handle = this.#filtered.get(id);
    this.#filtered.delete(id);
    return handle;
  }

  /** Accepts the lab's clients on `port` until the member exits. */
  async serve(port: number, handle: (request: IncomingClientRequest) => void): Promise<void> {
    if (this.#phase === 'ended') return;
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
          this.record({ kind: 'request', operation: request.operation }, request.cause);
          this.#network.flushSoon(() => handle(request));
        }),
    });
  }

  answer(reply: ClientReply): void {
    const { operation, outcome } = reply;
    const client = this.#waitingClients.get(operation);
    this.#waitingClients.delete(operation);
    if (client === undefined || client.gone) return;
    this.record({ kind: 'answer', operation, outcome, ...reply.origin });
    this.#network.flushSoon(() => {
      this.#clients?.answer(client, reply);
      this.#clients?.flush();
    });
  }

  /** Handles a message from the lab. Like the lab's own nodes, a paused member handles it when it resumes. */
  handle(message: MessageToNode): void {
    this.#whenRunning(() => {
      if (message.kind === 'faults') {
        this.#setFaults(message.faults);
        void this.#updateSyncDelay().then(() => this.#say({ kind: 'faults-set', version: message.version }));
      } else if (message.kind === 'release') {
        const { request, which, how, cause } = message;
        const messages = this.#filters.release(which, how, cause);
        // The lab selects the next messages from the trace as soon as it has the reply.
        this.#spool.flush();
        this.#say({ kind: 'released', request, messages });
      } else if (message.kind === 'oldest-held')
        this.#say({
          kind: 'oldest-held',
          request: message.request,
          sinceNs: this.#filters.heldSinceNs ?? null,
        });
      else if (message.kind === 'stop') {
        this.#phase = 'stopping';
        this.#updateFreeze();
        this.group.signal('SIGTERM');
      }
    });
  }

  /**
   * Records that the member has received the command, as the lab's own nodes do, and performs it.
   *
   * @param transfer Resolves when the attempt is over, with the reason if it failed.
   */
  transferLeadership(to: NodeId, cause: EventId, transfer: () => Promise<string | undefined>): void {
    this.#whenRunning(() => {
      this.record({ kind: 'operator', command: { kind: 'transfer-leadership', to }, origin: 'lab' }, cause);
      this.record(
        { kind: 'transfer', stage: 'started', to, reason: 'a transfer was requested', via: 'wire' },
        cause,
      );
      void transfer().then((reason) => {
        if (reason !== undefined && this.#phase === 'ready')
          this.record({ kind: 'transfer', stage: 'ended', to, reason, via: 'wire' }, cause);
      });
    });
  }

  signal(signal: NodeJS.Signals): void {
    if (signal === 'SIGKILL') this.#phase = 'stopping';
    if (signal !== 'SIGCONT' || !this.#isFrozen) this.group.signal(signal);
    if (signal === 'SIGKILL') this.#syncDelay.end();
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
    this.#phase = 'ended';
    this.#syncDelay.end();
    clearTimeout(this.#wake);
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
    for (const payload of this.#faultChanges.changeTo(faults)) this.record(payload);
    this.#faults = faults;
    this.#updateFreeze();
    this.#filters.set(faults);
    this.#network.faultsChanged();
  }

  /**
   * Implements a frozen clock by stopping the process, which works only for a system that counts ticks. A
   * member must run to start up and to shut down.
   */
  #updateFreeze(): void {
    const isFrozen =
      this.#phase === 'ready' &&
      this.#faults.some(({ fault }) => fault.type === 'clock-freeze' && fault.node === this.#start.id);
    if (isFrozen === this.#isFrozen) return;
    this.#isFrozen = isFrozen;
    clearTimeout(this.#wake);
    if (this.#kept === undefined) this.group.signal(isFrozen ? 'SIGSTOP' : 'SIGCONT');
  }

  /** Applies a `slow-disk` fault. As on the lab's own nodes, it does not delay the start of the process. */
  #updateSyncDelay(): Promise<void> {
    let ms = 0;
    for (const { fault } of this.#faults)
      if (fault.type === 'slow-disk' && fault.write.kind === 'fixed') ms = fault.write.ms;
    return this.#syncDelay.set(this.#phase === 'starting' ? 0 : ms);
  }

  #wakeBriefly(): void {
    clearTimeout(this.#wake);
    this.group.signal('SIGCONT');
    this.#wake = setTimeout(() => this.group.signal('SIGSTOP'), WAKE_MS);
  }

  /** Records an event. A time in the past is moved up to the previous event, so that the spool stays in order. */
  record(event: EventPayload & EventProvenance, cause?: EventId, atNs = this.#spool.now()): EventHeader {
    this.#newestNs = Math.max(this.#newestNs, atNs);
    this.#network.flushSoon();
    return this.#spool.record(event, 0, cause, this.#newestNs);
  }

  recordGap(): void {
    this.#spool.skip();
  }

  flush(): void {
    this.#spool.flush();
  }
}
