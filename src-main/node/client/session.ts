import type { Milliseconds, NodeId, OperationId, ReadMode } from '../../consensus/replica.ts';
import { formatEventId } from '../../trace/model/events.ts';
import type { EventId, Nanoseconds } from '../../trace/model/events.ts';
import type { ClientReply, TraceEventRecorder } from '../host/ports.ts';
import type { ClientCall, PeerAddress } from '../node-messages.ts';
import { HighChurnMap } from '../high-churn-map.ts';
import { LeaderSearch } from './leader-search.ts';
import { NodeConnection, type NodeConnectionEvents } from './node-connection.ts';
import { NodeConnectionPool } from './node-connection-pool.ts';
import {
  getOperationClientId,
  encodeClientCall,
  createCompleteEventPayload,
  createInvokeEventPayload,
  createClientOperation,
  resolveReadMode,
} from './operation.ts';
import type { OperationCompletion, ClientOperation } from './operation.ts';
import { RetryTimeout, computeRetryTimeoutBounds, type RetryTimeoutBounds } from './retry-timeout.ts';
import type { ClientClock, ConnectionFactory } from './ports.ts';

export interface SessionOptions {
  readonly clock: ClientClock;
  readonly connect: ConnectionFactory;
  readonly members: readonly PeerAddress[];
  readonly recorder: TraceEventRecorder;
  /** An operation with no reply after this long times out. */
  readonly timeoutMs: number;
  /** The default read mode. */
  readonly reads: 'log' | ReadMode;
  /**
   * True if the protocol has no leader. Every node then accepts commands, and each client sticks to one node.
   */
  readonly asksAny?: boolean;
  /**
   * If true, an unanswered operation is retried with the same id, and the state machine applies it only once
   * (dissertation §6.3).
   */
  readonly retries: boolean;
  /**
   * Bounds on how long to wait for a reply before also trying another node. Used only if `retries` is on. The
   * default is derived from `timeoutMs`.
   */
  readonly patience?: RetryTimeoutBounds;
  /** Returns a uniform random number in [0, 1). */
  readonly random: () => number;
}

export interface CallOptions {
  /** The node to try first. */
  node?: NodeId;
  cause?: EventId;
  waitedNs?: Nanoseconds;
  followsLeader?: true;
  /** Such calls go to each connected node in turn, and are retried on another node even if they are stale reads. */
  isBalanced?: true;
}

const hopsMax = 3;
const sweepMsMin = 20;
/**
 * An operation timeout above this value is assumed to be meant for interactive use, because it is longer than
 * any election. Such a timeout is shortened when the run ends, so that it does not delay shutdown.
 */
const interactiveTimeoutMs = 20_000;
/** The operation timeout during shutdown. It is just long enough for replies that are already in flight. */
const shutdownTimeoutMs = 1_000;
/**
 * How often the session checks for overdue replies, as the number of checks within the minimum retry timeout.
 */
const sweepsPerRetryTimeout = 7.5;

/**
 * Sends client operations to a real or simulated cluster. It keeps one connection per node, shared by all
 * clients.
 *
 * It finds the leader by following redirects, and retries operations that were definitely not applied. While
 * no leader is known, one operation probes the nodes and the others wait. An operation that was sent but not
 * answered ends with an unknown outcome when its connection breaks or it times out. If the `retries` option
 * is on, it is instead retried on other nodes until the timeout, even if the reply is merely overdue.
 */
export class ClientSession {
  readonly #clock: ClientClock;
  readonly #recorder: TraceEventRecorder;
  #timeoutMs: number;
  /** The timeout as a phrase for error messages. */
  #waited: string;
  readonly #reads: 'log' | ReadMode;
  readonly #asksAny: boolean;
  readonly #retries: boolean;
  readonly #retryTimeout: RetryTimeout;
  readonly #sweepMs: Milliseconds;
  readonly #ring: NodeConnectionPool;
  /** Operations in flight, in invocation order, so the first one is the next to time out. */
  readonly #inFlight = new HighChurnMap<ClientOperation, ClientOperation>();
  readonly #search: LeaderSearch;
  #isFlushing = false;
  #isSweeping = false;
  #idle: (() => void) | undefined;
  #over = false;

  constructor(options: SessionOptions) {
    const { clock, members, recorder, timeoutMs, reads, asksAny = false, retries, random } = options;
    this.#clock = clock;
    this.#recorder = recorder;
    this.#timeoutMs = timeoutMs;
    this.#waited = `within ${timeoutMs} ms`;
    this.#reads = reads;
    this.#asksAny = asksAny;
    this.#retries = retries;
    const patience = options.patience ?? computeRetryTimeoutBounds(timeoutMs);
    this.#retryTimeout = new RetryTimeout(patience);
    this.#sweepMs = Math.max(sweepMsMin, patience.min / sweepsPerRetryTimeout);
    const retryTimeoutFor = ({ isBound, lates }: ClientOperation): Milliseconds =>
      retries && !isBound ? this.#retryTimeout.ms(lates) : Infinity;
    const events: NodeConnectionEvents = {
      up: (node) => this.#up(node),
      down: (node, lost, reason) => this.#down(node, lost, reason),
      answered: (node, operation, answer, tookMs) => this.#answered(operation, node, answer, tookMs),
    };
    this.#ring = new NodeConnectionPool(
      members,
      (member) => new NodeConnection(member, options, retryTimeoutFor, events),
    );
    this.#search = new LeaderSearch(clock, this.#ring, random, {
      ask: (operation, node) => this.#ask(operation, node),
      send: (operation, node) => this.#send(operation, node),
    });
  }

  /** Connects to every node. Calls may be made immediately. */
  start(): void {
    this.#ring.start();
  }

  /** Resolves once every node has been reached or has failed to connect, which takes at most a second. */
  async ready(): Promise<void> {
    await this.#ring.tried();
  }

  /** Replaces the list of node addresses. Requests that were sent to a removed node count as lost. */
  readdress(members: readonly PeerAddress[]): void {
    for (const node of this.#ring.readdress(members)) {
      this.#search.lost(node);
      for (const operation of node.takeStaged())
        this.#refused(operation, node, null, `${node.id} is no longer at that address`);
    }
  }

  /** The number of connected nodes. */
  get reachable(): number {
    return this.#ring.lines.filter((node) => node.open).length;
  }

  isConnectedTo(node: NodeId): boolean {
    return this.#ring.get(node)?.open === true;
  }

  /** The number of operations in flight. */
  get inFlight(): number {
    return this.#inFlight.size;
  }

  /**
   * Starts an operation. `done` is called once, when it completes.
   *
   * @throws RangeError if the key is missing, or the key or value is too long. Nothing is recorded in that
   *   case.
   */
  call(id: OperationId, call: ClientCall, done: ClientOperation['done'], options: CallOptions = {}): void {
    const data = encodeClientCall(call);
    const head = this.#recorder.record(
      createInvokeEventPayload(id, call, options.waitedNs),
      0,
      options.cause,
    );
    const read = resolveReadMode(call, this.#reads);
    const operation = createClientOperation({
      id,
      call,
      data,
      done,
      read,
      preferred: options.isBalanced ? this.#ring.nextBalanced()?.id : options.node,
      isBound: call.only === true || (read === 'stale' && !options.isBalanced),
      followsLeader: options.followsLeader ?? false,
      invokedMs: this.#clock.now(),
      invokeSeq: head.seq,
      invokeId: formatEventId(head),
    });
    this.#inFlight.set(operation, operation);
    this.#sweepSoon();
    if (operation.preferred === undefined) this.#toServer(operation);
    else this.#toPreferred(operation, operation.preferred);
  }

  /**
   * Resolves when all operations in flight have completed or timed out. It is called at the end of a run, so
   * a very long operation timeout is shortened first.
   */
  async settled(): Promise<void> {
    if (this.#inFlight.size === 0) return;
    if (this.#timeoutMs > interactiveTimeoutMs) this.setShutdownTimeout();
    await new Promise<void>((resolve) => (this.#idle = resolve));
  }

  /** Replaces the operation timeout at the end of a run, also for the operations in flight. */
  setShutdownTimeout(ms = shutdownTimeoutMs): void {
    this.#timeoutMs = ms;
    this.#waited = 'before the run ended';
  }

  end(): void {
    this.#over = true;
    this.#search.end();
    this.#ring.end('the client has shut down');
  }

  #up(node: NodeConnection): void {
    this.#ring.noteTried(node);
    this.#search.wake();
  }

  #down(node: NodeConnection, lost: readonly ClientOperation[], reason: string): void {
    this.#ring.noteTried(node);
    this.#search.lost(node);
    for (const operation of lost)
      this.#lost(operation, node, `the connection to ${node.id} was lost: ${reason}`);
  }

  #toServer(operation: ClientOperation): void {
    const node = this.#asksAny ? this.#ring.homeOf(getOperationClientId(operation.id)) : this.#search.leader;
    if (node === undefined || node.silent) this.#search.park(operation);
    else this.#ask(operation, node);
  }

  #toPreferred(operation: ClientOperation, id: NodeId): void {
    const node = this.#ring.get(id);
    if (node?.open === true) this.#ask(operation, node);
    else if (operation.isBound)
      this.#fail(operation, node === undefined ? `unknown node ${id}` : `no connection to ${id}`);
    else this.#toServer(operation);
  }

  #ask(operation: ClientOperation, node: NodeConnection): void {
    operation.asked = node.id;
    operation.waiting = true;
    this.#send(operation, node);
  }

  #send(operation: ClientOperation, node: NodeConnection): void {
    operation.attempts++;
    node.stage(operation);
    this.#flushSoon();
  }

  #flushSoon(): void {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    this.#clock.soon(() => this.#flush());
  }

  /** Flushes the recorded trace events, and then sends the pending requests to each node in one batch. */
  #flush(): void {
    this.#isFlushing = false;
    this.#recorder.flush();
    for (const node of this.#ring.lines) {
      const refused = node.flush();
      if (refused === undefined) continue;
      this.#search.lost(node);
      for (const operation of refused.unsent) this.#refused(operation, node, null, refused.reason);
    }
  }

  #answered(
    operation: ClientOperation,
    node: NodeConnection,
    answer: ClientReply,
    tookMs: Milliseconds,
  ): void {
    const { outcome, value, index, reason, read } = answer;
    switch (outcome) {
      case 'ok':
      case 'fail':
        if (operation.attempts === 1) this.#retryTimeout.addSample(tookMs);
        operation.unanswered--;
        operation.ended = true;
        this.#servedBy(node, operation, answer.leader);
        this.#complete(operation, {
          outcome,
          value,
          index,
          node: node.id,
          error: outcome === 'fail' ? reason : null,
          read,
        });
        return;
      case 'uncertain':
        this.#search.lost(node);
        this.#lost(operation, node, reason ?? 'leadership was lost');
        return;
      case 'refused':
        operation.unanswered--;
        this.#refused(operation, node, answer.leader, reason ?? 'refused');
    }
  }

  /**
   * Updates the known leader after a successful reply. Only the leader answers operations that go through the
   * log. Followers can serve other kinds of reads, so a reply to such a read is used as a hint only if no
   * leader is known.
   */
  #servedBy(node: NodeConnection, { read, followsLeader }: ClientOperation, hint: NodeId | null): void {
    const named = followsLeader && hint !== null ? this.#ring.get(hint) : undefined;
    if (named?.open === true && !named.silent) this.#search.found(named);
    else if (read === 'log' || (read !== 'stale' && this.#search.leader === undefined))
      this.#search.found(node);
  }

  /**
   * Handles an attempt that was definitely not applied. Follows the redirect if it is usable, and otherwise
   * waits for a leader.
   */
  #refused(operation: ClientOperation, by: NodeConnection, hint: NodeId | null, reason: string): void {
    operation.refusal = `${by.id}: ${reason}`;
    if (operation.isBound) {
      this.#fail(operation, reason);
      return;
    }
    this.#search.lost(by);
    const current = isCurrent(operation, by);
    const leader = hint === null ? this.#search.leader : this.#ring.get(hint);
    const usable = leader !== undefined && leader !== by && leader.open && !leader.silent;
    if (usable && operation.hops < hopsMax) {
      operation.hops++;
      this.#search.found(leader);
      if (current) this.#ask(operation, leader);
    } else if (current) this.#search.park(operation);
  }

  /**
   * Handles an attempt whose outcome is unknown. With `retries`, it is sent again and still takes effect only
   * once.
   */
  #lost(operation: ClientOperation, node: NodeConnection, error: string): void {
    if (!this.#retries || this.#over || operation.isBound) {
      this.#lose(operation, node.id, error);
      return;
    }
    operation.refusal = error;
    if (isCurrent(operation, node)) this.#toServer(operation);
  }

  #sweepSoon(): void {
    if (this.#isSweeping || this.#over || this.#inFlight.size === 0) return;
    this.#isSweeping = true;
    this.#clock.after(this.#sweepMs, () => {
      this.#isSweeping = false;
      if (!this.#over) this.#expire();
      this.#sweepSoon();
    });
  }

  #expire(): void {
    const nowMs = this.#clock.now();
    if (this.#retries) this.#retryOverdue(nowMs);
    const before = nowMs - this.#timeoutMs;
    let expired = false;
    for (const operation of this.#inFlight.values()) {
      if (operation.invokedMs > before) break;
      expired = true;
      this.#timeOut(operation);
    }
    if (expired) this.#search.dropEnded();
  }

  /** Passes operations whose replies are overdue to `LeaderSearch`, which retries them on other nodes. */
  #retryOverdue(nowMs: Milliseconds): void {
    for (const node of this.#ring.lines) {
      for (const operation of node.takeLate(nowMs)) {
        operation.lates++;
        operation.refusal = `${node.id} is not responding`;
        if (isCurrent(operation, node)) this.#search.park(operation);
      }
    }
  }

  #timeOut(operation: ClientOperation): void {
    const { asked, attempts, unanswered, refusal } = operation;
    const node = asked === null ? undefined : this.#ring.get(asked);
    if (operation.waiting && node !== undefined) this.#search.lost(node);
    if (unanswered === 0) {
      this.#fail(operation, `no leader ${this.#waited} (${refusal})`);
      return;
    }
    const again = attempts > 1 ? `, after ${attempts} attempts` : '';
    this.#lose(operation, asked, `no reply from ${asked} ${this.#waited}${again}`);
  }

  #lose(operation: ClientOperation, node: NodeId | null, error: string): void {
    this.#complete(operation, { outcome: 'unknown', value: null, index: null, node, error, read: 'log' });
  }

  /** Completes an operation that definitely had no effect. */
  #fail(operation: ClientOperation, error: string): void {
    this.#complete(operation, { outcome: 'fail', value: null, index: null, node: null, error, read: 'log' });
  }

  #complete(operation: ClientOperation, completion: OperationCompletion): void {
    operation.ended = true;
    if (operation.unanswered > 0) for (const node of this.#ring.lines) node.forget(operation);
    this.#inFlight.delete(operation);
    this.#recorder.record(createCompleteEventPayload(operation, completion), 0, operation.invokeId);
    this.#flushSoon();
    operation.done(operation, completion);
    if (this.#inFlight.size > 0 || this.#idle === undefined) return;
    this.#idle();
    this.#idle = undefined;
  }
}

/** True if the operation is currently waiting for a reply from this node. */
function isCurrent({ asked, waiting }: ClientOperation, { id }: NodeConnection): boolean {
  return waiting && asked === id;
}
