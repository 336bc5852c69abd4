/**
 * The interfaces that clients need from their environment. The load generator process implements them with
 * timers and TCP, and the simulation with virtual time and links. Both share the logic for routing, retrying
 * and completing operations.
 */
import type { Milliseconds, OperationId } from '../../consensus/replica.ts';
import type { EventId } from '../../trace/model/events.ts';
import type { ClientReply, ClientReadMode } from '../host/ports.ts';
import type { PeerAddress } from '../node-messages.ts';

export interface ClientClock {
  /** Returns the monotonic time since an arbitrary origin. */
  now(): Milliseconds;
  /** Calls `task` once after `ms`, or up to half a millisecond earlier. It cannot be cancelled. */
  after(ms: Milliseconds, task: () => void): void;
  /** Calls `task` once, after all input that is currently arriving has been handled. */
  soon(task: () => void): void;
}

/** An operation in the form in which it is sent to a node. */
export interface ClientRequest {
  readonly id: OperationId;
  /** The encoded state machine command. */
  readonly data: string;
  readonly read: ClientReadMode;
  /** The id of the client's `invoke` event. `invokeSeq` is its sequence number. */
  readonly invokeId: EventId;
  readonly invokeSeq: number;
}

/**
 * A connection to one node that reconnects automatically. Each request is delivered at most once and answered
 * at most once. `refused` guarantees that the request had no effect. If that is not certain, the answer is
 * `uncertain`.
 */
export interface ClientConnection {
  /** True if the connection can accept requests. */
  readonly open: boolean;
  /** Starts connecting. */
  start(): void;
  /**
   * Sends the requests in order. If not all can be sent, returns how many were sent and why the rest were
   * not.
   */
  send(requests: readonly ClientRequest[]): { readonly sent: number; readonly reason: string } | undefined;
  /** Closes the connection permanently. If it was open, unanswered requests are reported as lost. */
  end(reason: string): void;
}

/** Connection callbacks. They are never called from within `send`. */
export interface ClientConnectionEvents {
  /** Called when the connection is established. */
  up(): void;
  /**
   * Called when the connection breaks or cannot be established. Requests already sent on it will not be
   * answered.
   */
  down(reason: string): void;
  answers(answers: readonly ClientReply[]): void;
}

export type ConnectionFactory = (to: PeerAddress, events: ClientConnectionEvents) => ClientConnection;
