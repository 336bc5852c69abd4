import type {
  ChainHash,
  ReplicaEffects,
  Entry,
  ReplicaInput,
  LogIndex,
  StateMachineResponse,
  Milliseconds,
  OperatorInput,
  Proposal,
  ReadRequest,
  Replica,
  ReplicaTransition,
} from '../../consensus/replica.ts';
import { formatEventId } from '../../trace/model/events.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import { NO_FAILPOINTS } from './failpoints.ts';
import type { Failpoints } from './failpoints.ts';
import { executeStateMachineRequest } from './machine-requests.ts';
import { Outbox } from './outbox.ts';
import { PASS_THROUGH_FILTER } from './ports.ts';
import type {
  Clock,
  Disk,
  InboundFilter,
  MessageEnvelope,
  StateMachine,
  Network,
  PackedMessage,
  TraceEventRecorder,
  IncomingClientRequest,
} from './ports.ts';
import { WaitingClients } from './waiting-clients.ts';
import { WaitingReads } from './waiting-reads.ts';
import { WriteQueue } from './write-queue.ts';
import type { WriteBatch } from './write-queue.ts';

interface ReplicaRunnerOptions<P extends PackedMessage> {
  readonly replica: Replica;
  readonly clock: Clock;
  readonly disk: Disk;
  readonly network: Network<P>;
  readonly recorder: TraceEventRecorder;
  readonly machine: StateMachine;
  readonly door?: InboundFilter;
  readonly failpoints?: Failpoints;
  /** Returns the number of connected peers. By default, there are none. */
  readonly countPeers?: () => number;
}

type TimerTransition = Extract<ReplicaTransition, { kind: 'timer' }>;

interface OperatorCommand {
  readonly command: OperatorInput;
  readonly cause: EventId;
}

/**
 * The main loop of a node, which runs a replica and executes its effects. It depends only on interfaces, so
 * real node processes and the simulation share it.
 *
 * In each iteration ("turn"), it passes all pending inputs to the replica and sends the messages that need no
 * disk write. It then makes all requested writes durable together, sends the messages that waited for them,
 * applies committed entries and replies to clients. All output goes through the `Outbox`, which first records
 * it in the trace.
 */
export class ReplicaRunner<P extends PackedMessage = PackedMessage> {
  readonly #replica: Replica;
  readonly #clock: Clock;
  readonly #disk: Disk;
  readonly #recorder: TraceEventRecorder;
  readonly #machine: StateMachine;
  readonly #door: InboundFilter;
  readonly #failpoints: Failpoints;
  readonly #countPeers: (() => number) | undefined;
  readonly #outbox: Outbox<P>;
  readonly #clients: WaitingClients<P>;
  readonly #reads: WaitingReads<P>;
  readonly #writes = new WriteQueue();

  #arrived: MessageEnvelope[] = [];
  #requests: IncomingClientRequest[] = [];
  #operators: OperatorCommand[] = [];

  #step = 0;
  #now: Milliseconds = 0;
  /** A replica starts with its election timer running. */
  #armedTimer = 'election';
  #armedBy: EventId | undefined;
  #armedMs: Milliseconds = 0;
  /** When the timer stops for the pending disk write, according to the trace. */
  #recordedStop: Milliseconds | undefined;
  /** The latest reset of the election timer that the replica did not report and that is not recorded yet. */
  #pendingReset: { deadline: Milliseconds; now: Milliseconds; cause: EventId | undefined } | undefined;

  constructor(parts: ReplicaRunnerOptions<P>) {
    this.#replica = parts.replica;
    this.#clock = parts.clock;
    this.#disk = parts.disk;
    this.#recorder = parts.recorder;
    this.#machine = parts.machine;
    this.#door = parts.door ?? PASS_THROUGH_FILTER;
    this.#failpoints = parts.failpoints ?? NO_FAILPOINTS;
    this.#countPeers = parts.countPeers;
    this.#outbox = new Outbox(parts.recorder, parts.network, this.#failpoints);
    this.#clients = new WaitingClients(this.#outbox);
    this.#reads = new WaitingReads(this.#outbox, parts.machine);
  }

  /**
   * Starts the replica's first timer. It needs separate handling, because the replica sets it on creation
   * instead of in response to an input.
   */
  start(): void {
    const { deadline } = this.#replica;
    const now = this.#readClock();
    if (deadline !== undefined) {
      this.#recordTimer(
        { kind: 'timer', timer: this.#timer, deadline, timeoutMs: deadline - now },
        now,
        0,
        undefined,
        true,
      );
    }
    this.#recorder.flush();
    this.#setAlarm();
  }

  /** Handles a message from a peer. The inbound fault filter decides when it is delivered. */
  arrive(envelope: MessageEnvelope): void {
    const { from, type } = envelope.message;
    this.#recorder.record({ kind: 'arrive', message: messageId(envelope), from, type }, 0);
    this.#door.admit(envelope, this.#deliver);
  }

  request(request: IncomingClientRequest): void {
    this.#requests.push(request);
    this.#clock.soon();
  }

  operator(command: OperatorInput, cause: EventId): void {
    this.#operators.push({ command, cause });
    this.#clock.soon();
  }

  /**
   * Runs one iteration of the main loop. The clock calls this, and it is safe to call when there is nothing
   * to do.
   */
  turn(): void {
    this.#stepMessages();
    this.#recordPendingReset();
    this.#stepRequests();
    this.#stepOperators();
    this.#stepPeerPoll();
    this.#stepTimer();
    this.#executeEffects();
    this.#setAlarm();
  }

  readonly #deliver = (envelope: MessageEnvelope): void => {
    this.#arrived.push(envelope);
    this.#clock.soon();
  };

  #stepMessages(): void {
    if (this.#arrived.length === 0) return;
    const arrived = this.#arrived;
    this.#arrived = [];
    for (const envelope of arrived) {
      const { message } = envelope;
      const { from, type, term } = message;
      const id = messageId(envelope);
      const step = ++this.#step;
      const head = this.#recorder.record({ kind: 'deliver', message: id, from, type, term }, step, id);
      if (this.#failpoints.armed) this.#failpoints.pass({ at: 'deliver', message });
      this.#feed({ kind: 'receive', message }, step, formatEventId(head));
    }
  }

  /** Passes all pending client proposals to the replica as one input, and all pending reads as another. */
  #stepRequests(): void {
    if (this.#requests.length === 0) return;
    const requests = this.#requests;
    this.#requests = [];
    const step = ++this.#step;
    const proposals: Proposal[] = [];
    const reads: ReadRequest[] = [];
    let proposed: EventId | undefined;
    let asked: EventId | undefined;
    for (const request of requests) {
      const { operation, data, read, cause } = request;
      const payload =
        read === 'log'
          ? ({ kind: 'request', operation } as const)
          : ({ kind: 'request', operation, read } as const);
      const head = this.#recorder.record(payload, step, cause);
      if (read === 'log') {
        proposed ??= formatEventId(head);
        this.#clients.add(request);
        proposals.push({ id: operation, data });
      } else if (read === 'stale') this.#reads.answerStale(request, step, formatEventId(head));
      else {
        asked ??= formatEventId(head);
        this.#reads.add(request);
        reads.push({ id: operation, mode: read });
      }
    }
    if (proposals.length > 0) this.#feed({ kind: 'propose', proposals }, step, proposed);
    if (reads.length > 0)
      this.#feed({ kind: 'read', reads }, proposals.length > 0 ? ++this.#step : step, asked);
  }

  #stepOperators(): void {
    if (this.#operators.length === 0) return;
    const operators = this.#operators;
    this.#operators = [];
    for (const { command, cause } of operators) {
      const step = ++this.#step;
      // A live trace advances by timestamp. If a rejection had a later one than its command, the lab could see
      // the command alone and report it as accepted.
      const atNs = this.#recorder.now();
      const head = this.#recorder.record({ kind: 'operator', command, origin: 'lab' }, step, cause, atNs);
      this.#feed({ kind: 'operator', command }, step, formatEventId(head), atNs);
    }
  }

  #stepPeerPoll(): void {
    const { peerPollAt } = this.#replica;
    if (peerPollAt !== undefined && this.#readClock() >= peerPollAt)
      this.#feed({ kind: 'peers', count: this.#countPeers?.() ?? 0 }, ++this.#step, this.#armedBy);
  }

  #stepTimer(): void {
    const deadline = this.#dueAt;
    if (deadline === undefined) return;
    const late = this.#readClock() - deadline;
    if (late < 0) return;
    const step = ++this.#step;
    const lateNs = Math.round(late * 1e6);
    const head = this.#recorder.record(
      { kind: 'timer-fired', timer: this.#timer, lateNs },
      step,
      this.#armedBy,
    );
    this.#feed({ kind: 'timeout' }, step, formatEventId(head));
  }

  /**
   * Executes the replica's pending effects, and any further effects that they cause. Messages and replies
   * that are ready are sent before the next disk write starts, so that peers can write in parallel and no
   * client waits for an unrelated write.
   */
  #executeEffects(): void {
    do {
      this.#recordTimerStop();
      const batch = this.#writes.begin();
      const begun = batch === undefined ? undefined : this.#recordBegun(batch);
      this.#outbox.release();
      this.#releaseHeldMessages();
      this.#makeHeldChanges();
      this.#outbox.release();
      if (batch !== undefined && begun !== undefined) this.#write(batch, begun);
    } while (this.#writes.hasWork(this.#machine.busy !== true));
    // Flush the remaining trace events. Events that led to a message or reply were already flushed before it
    // was sent.
    this.#recorder.flush();
  }

  #recordBegun({ ids, rows, cause }: WriteBatch): EventId {
    return formatEventId(this.#recorder.record({ kind: 'persist-begun', ids, rows }, ++this.#step, cause));
  }

  #write(batch: WriteBatch, begun: EventId): void {
    const startedNs = this.#recorder.now();
    let returned = false;
    const done = (): void => {
      this.#onWriteCompleted(batch, begun, startedNs);
      if (!returned) return;
      // The write completed asynchronously, outside the main loop, so execute the effects that were waiting
      // for it now.
      this.#executeEffects();
      this.#setAlarm();
    };
    this.#disk.write(batch.persists, done, batch.isRestore);
    returned = true;
  }

  #onWriteCompleted(batch: WriteBatch, begun: EventId, startedNs: number): void {
    const { ids } = batch;
    this.#writes.completed(batch);
    this.#recordedStop = undefined;
    const atNs = this.#recorder.now();
    const tookNs = atNs - startedNs;
    const { lastIndex, term, votedFor } = this.#disk.durable();
    let step = ++this.#step;
    const completed = { kind: 'persist-completed', ids, tookNs, lastIndex, term, votedFor } as const;
    const cause = formatEventId(this.#recorder.record(completed, step, begun, atNs));
    for (const id of ids) {
      if (id !== ids[0]) step = ++this.#step;
      this.#feed({ kind: 'persisted', id }, step, cause);
    }
  }

  #releaseHeldMessages(): void {
    const messages = this.#writes.takeMessages();
    if (messages.length === 0) return;
    for (const { message, step, cause } of messages) this.#outbox.stageMessage(message, step, cause);
    // Send the messages that were waiting for the write before applying entries, because the leader needs
    // these acknowledgements to commit.
    this.#outbox.release();
  }

  #makeHeldChanges(): void {
    while (this.#machine.busy !== true) {
      const change = this.#writes.takeChange();
      if (change === undefined) return;
      if (change.kind === 'apply') this.#apply(change.entries, change.hash, change.cause);
      else this.#restore(change.index, change.cause);
    }
  }

  #apply(entries: readonly Entry[], hash: ChainHash, cause: EventId | undefined): void {
    const first = entries[0];
    const last = entries[entries.length - 1];
    if (first === undefined || last === undefined) return;
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'apply', entries });
    const results = this.#machine.apply(entries);
    const from = first.index;
    const to = last.index;
    let skipped: LogIndex[] | undefined;
    for (let at = 0; at < results.length; at++) {
      if (results[at]?.repeated === true) (skipped ??= []).push(from + at);
    }
    const step = ++this.#step;
    const payload =
      skipped === undefined
        ? ({ kind: 'apply', from, to, hash } as const)
        : ({ kind: 'apply', from, to, hash, skipped } as const);
    const applied = formatEventId(this.#recorder.record(payload, step, cause));
    this.#feed({ kind: 'applied', index: to }, step, applied);
    this.#clients.answerApplied(entries, results, step, applied);
    this.#reads.answerUpTo(to, step, applied);
  }

  #restore(index: LogIndex, cause: EventId | undefined): void {
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'restore', index });
    const bytes = this.#machine.restoreSnapshot(index);
    if (this.#failpoints.armed) this.#failpoints.pass({ at: 'restored', index });
    const step = ++this.#step;
    const restored = formatEventId(this.#recorder.record({ kind: 'restore', index, bytes }, step, cause));
    this.#feed({ kind: 'machine', answer: { kind: 'snapshot-restored', index } }, step, restored);
    this.#reads.answerUpTo(index, step, restored);
  }

  /**
   * Passes one input to the replica, records the resulting state changes in the trace, and queues the
   * resulting effects. If `atNs` is set, all the state changes get that timestamp.
   */
  #feed(input: ReplicaInput, step: number, cause: EventId | undefined, atNs?: Nanoseconds): void {
    const now = this.#readClock();
    const before = this.#replica.deadline;
    const effects: ReplicaEffects = this.#replica.step(input, now);
    const { deadline } = this.#replica;
    if (
      input.kind === 'receive' &&
      deadline !== undefined &&
      deadline !== before &&
      this.#timer === 'election'
    )
      this.#pendingReset = { deadline, now, cause };
    for (const transition of effects.transitions) {
      if (transition.kind === 'leader') this.#reads.leader = transition.leader;
      this.#recordTransition(transition, now, step, cause, atNs);
    }
    for (const message of effects.send) this.#outbox.stageMessage(message, step, cause);
    if (effects.persist !== undefined) this.#writes.enqueue(effects.persist, cause);
    for (const message of effects.sendAfterPersist) this.#writes.holdMessage({ message, step, cause });
    if (effects.apply.length > 0)
      this.#writes.holdChange({ kind: 'apply', entries: effects.apply, hash: effects.applyHash, cause });
    for (const reply of effects.replies) {
      if (!this.#clients.answerReply(reply, step, cause)) this.#reads.answerReply(reply, step, cause);
    }
    for (const { id, atIndex } of effects.reads) this.#reads.serve(id, atIndex, step, cause);
    if (effects.machine.length > 0) this.#executeMachineRequests(effects, cause);
  }

  /**
   * Executes the replica's requests to the state machine immediately and passes the responses back to the
   * replica. A request to restore a snapshot is queued instead, because it changes the state.
   */
  #executeMachineRequests({ machine }: ReplicaEffects, cause: EventId | undefined): void {
    for (const request of machine) {
      if (request.kind === 'restore-snapshot') {
        this.#writes.holdChange({ kind: 'restore', index: request.index, cause });
        continue;
      }
      const answer: StateMachineResponse = executeStateMachineRequest(
        this.#machine,
        request,
        this.#failpoints,
      );
      this.#feed({ kind: 'machine', answer }, ++this.#step, cause);
    }
  }

  #recordTransition(
    transition: ReplicaTransition,
    now: Milliseconds,
    step: number,
    cause: EventId | undefined,
    atNs: Nanoseconds | undefined,
  ): void {
    if (transition.kind === 'timer') this.#recordTimer(transition, now, step, cause, false, atNs);
    else this.#recorder.record(transition, step, cause, atNs);
  }

  /**
   * Records the last reset of the election timer by the messages of this turn. Earlier resets in the same turn
   * cannot fire, and recording each of them would slow down a busy follower.
   */
  #recordPendingReset(): void {
    if (this.#pendingReset === undefined || this.#pendingReset.deadline !== this.#replica.deadline) return;
    const { deadline, now, cause } = this.#pendingReset;
    const timer = { kind: 'timer', timer: 'election', deadline, timeoutMs: deadline - now } as const;
    this.#recordTimer(timer, now, this.#step, cause, true);
  }

  /** Records the election timer again if a disk write has begun to block it, so that the trace shows it stopping. */
  #recordTimerStop(): void {
    const { deadline, timerStopsAt } = this.#replica;
    if (timerStopsAt === this.#recordedStop || deadline === undefined || this.#timer !== 'election') return;
    const timer = { kind: 'timer', timer: 'election', deadline, timeoutMs: this.#armedMs } as const;
    this.#recordTimer(timer, this.#readClock(), this.#step, this.#armedBy, true);
  }

  /**
   * Records a timer in the trace, converting its deadline from the node's own clock to the trace's time base.
   */
  #recordTimer(
    { timer, deadline, timeoutMs }: TimerTransition,
    now: Milliseconds,
    step: number,
    cause: EventId | undefined,
    isRoutine: boolean,
    atNs: Nanoseconds = this.#recorder.now(),
  ): void {
    this.#pendingReset = undefined;
    const deadlineNs = atNs + Math.round((deadline - now) * 1e6);
    const armed = isRoutine
      ? ({ kind: 'timer-armed', timer, deadlineNs, timeoutMs, routine: true } as const)
      : ({ kind: 'timer-armed', timer, deadlineNs, timeoutMs } as const);
    const { timerStopsAt } = this.#replica;
    const head = this.#recorder.record(
      timerStopsAt === undefined
        ? armed
        : { ...armed, stopsAtNs: atNs + Math.round((timerStopsAt - now) * 1e6) },
      step,
      cause,
      atNs,
    );
    this.#armedTimer = timer;
    this.#armedMs = timeoutMs;
    this.#recordedStop = timerStopsAt;
    this.#armedBy = formatEventId(head);
  }

  #setAlarm(): void {
    const { peerPollAt } = this.#replica;
    this.#clock.alarm(peerPollAt === undefined ? this.#dueAt : Math.min(peerPollAt, this.#dueAt ?? Infinity));
  }

  /** When the replica's timer fires, or undefined if it is not armed or is blocked by a disk write. */
  get #dueAt(): Milliseconds | undefined {
    const { deadline, timerStopsAt = Infinity } = this.#replica;
    return deadline !== undefined && deadline <= timerStopsAt ? deadline : undefined;
  }

  get #timer(): string {
    return this.#replica.timer ?? this.#armedTimer;
  }

  /**
   * Reads the node's clock, but never returns less than the previous reading. If the clock jumps backwards,
   * the replica sees it stop until it catches up.
   */
  #readClock(): Milliseconds {
    this.#now = Math.max(this.#now, this.#clock.now());
    return this.#now;
  }
}

function messageId({ incarnation, seq, message }: MessageEnvelope): EventId {
  return `${message.from}/${incarnation}/${seq}`;
}
