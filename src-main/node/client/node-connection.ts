import type { Milliseconds, NodeId, OperationId } from '../../consensus/replica.ts';
import type { ClientReply } from '../host/ports.ts';
import type { PeerAddress } from '../node-messages.ts';
import { HighChurnMap } from '../high-churn-map.ts';
import type { ClientOperation } from './operation.ts';
import type { ClientClock, ClientConnection, ConnectionFactory } from './ports.ts';

export interface NodeConnectionEvents {
  /** Called when the connection is established. */
  up(line: NodeConnection): void;
  /**
   * Called when the connection breaks or cannot be established. `lost` are the operations that were sent but
   * not answered.
   */
  down(line: NodeConnection, lost: readonly ClientOperation[], reason: string): void;
  answered(line: NodeConnection, operation: ClientOperation, answer: ClientReply, tookMs: Milliseconds): void;
}

/** A request that was sent to the node and has not been answered yet. */
interface Attempt {
  readonly operation: ClientOperation;
  readonly sentMs: Milliseconds;
  /** The time at which the reply becomes overdue. The operation is then also sent to another node. */
  lateMs: Milliseconds;
  /** True once the reply is overdue. */
  late: boolean;
}

const NONE: readonly ClientOperation[] = [];

/**
 * The clients' connection to one node. It tracks the operations staged for the next flush and those awaiting
 * a reply.
 */
export class NodeConnection {
  readonly id: NodeId;
  readonly port: number;
  readonly #clock: ClientClock;
  readonly #events: NodeConnectionEvents;
  readonly #retryTimeoutFor: (operation: ClientOperation) => Milliseconds;
  readonly #line: ClientConnection;
  #staged: ClientOperation[] = [];
  readonly #inFlight = new HighChurnMap<OperationId, Attempt>();
  #silent = false;
  /** The send time of the most recently sent operation that has been answered. */
  #answeredSentMs: Milliseconds = -Infinity;

  /** @param retryTimeoutFor Returns how long the node may take to answer an operation. */
  constructor(
    member: PeerAddress,
    { clock, connect }: { readonly clock: ClientClock; readonly connect: ConnectionFactory },
    retryTimeoutFor: (operation: ClientOperation) => Milliseconds,
    events: NodeConnectionEvents,
  ) {
    this.id = member.id;
    this.port = member.port;
    this.#clock = clock;
    this.#retryTimeoutFor = retryTimeoutFor;
    this.#events = events;
    this.#line = connect(member, {
      up: () => events.up(this),
      down: (reason) => events.down(this, this.#takeInFlight(), reason),
      answers: (answers) => this.#takeAnswers(answers),
    });
  }

  get open(): boolean {
    return this.#line.open;
  }

  /**
   * True if the node is connected, but a reply is overdue and none has arrived since. It may be paused or
   * partitioned.
   */
  get silent(): boolean {
    return this.#silent;
  }

  start(): void {
    this.#line.start();
  }

  end(reason: string): void {
    this.#line.end(reason);
  }

  stage(operation: ClientOperation): void {
    this.#staged.push(operation);
  }

  /** Sends the staged operations. If any cannot be sent, returns them with the reason. */
  flush(): { unsent: readonly ClientOperation[]; reason: string } | undefined {
    if (this.#staged.length === 0) return undefined;
    const operations = this.#staged.filter(({ ended }) => !ended);
    this.#staged = [];
    const refused = this.#line.send(operations);
    if (refused === undefined) {
      this.#await(operations);
      return undefined;
    }
    this.#await(operations.slice(0, refused.sent));
    return { unsent: operations.slice(refused.sent), reason: refused.reason };
  }

  #await(operations: readonly ClientOperation[]): void {
    const sentMs = this.#clock.now();
    for (const operation of operations) {
      operation.unanswered++;
      const lateMs = sentMs + this.#retryTimeoutFor(operation);
      this.#inFlight.set(operation.id, { operation, sentMs, lateMs, late: false });
    }
  }

  /** Removes and returns the operations that were staged but not sent. */
  takeStaged(): readonly ClientOperation[] {
    const staged = this.#staged;
    this.#staged = [];
    return staged;
  }

  /**
   * True if the operation may be sent to this node again, because no attempt is pending or the reply is
   * overdue.
   */
  mayResend({ id }: ClientOperation): boolean {
    return this.#inFlight.get(id)?.late !== false;
  }

  /**
   * Returns the operations whose replies have become overdue since the last call. Their replies are still
   * accepted.
   */
  takeLate(nowMs: Milliseconds): readonly ClientOperation[] {
    if (this.#inFlight.size === 0) return NONE;
    const late: ClientOperation[] = [];
    for (const attempt of this.#inFlight.values()) {
      if (attempt.late || attempt.lateMs > nowMs) continue;
      attempt.late = true;
      late.push(attempt.operation);
    }
    if (late.length > 0) this.#silent = true;
    return late;
  }

  /**
   * Resumes waiting for the reply to an operation that was sent to this node. Returns false if the operation
   * is not in flight, or if the node has already answered a later operation, which means that this request or
   * its reply was lost.
   */
  waitsFor(operation: ClientOperation): boolean {
    const attempt = this.#inFlight.get(operation.id);
    if (attempt === undefined || attempt.sentMs < this.#answeredSentMs) return false;
    attempt.lateMs = this.#clock.now() + this.#retryTimeoutFor(operation);
    attempt.late = false;
    return true;
  }

  /** Stops waiting for the reply to an operation. */
  forget({ id }: ClientOperation): void {
    this.#inFlight.delete(id);
  }

  #takeInFlight(): readonly ClientOperation[] {
    const lost = this.#inFlight.values().map(({ operation }) => operation);
    this.#inFlight.clear();
    this.#silent = false;
    return lost;
  }

  #takeAnswers(answers: readonly ClientReply[]): void {
    this.#silent = false;
    const nowMs = this.#clock.now();
    for (const answer of answers) {
      const attempt = this.#inFlight.get(answer.operation);
      // The operation has already completed, because it timed out or another node answered first.
      if (attempt === undefined) continue;
      this.#inFlight.delete(answer.operation);
      const { operation, sentMs } = attempt;
      this.#answeredSentMs = Math.max(this.#answeredSentMs, sentMs);
      this.#events.answered(this, operation, answer, nowMs - sentMs);
    }
  }
}
