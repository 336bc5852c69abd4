import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { Connection } from './connection.ts';
import { MAX_PAYLOAD_BYTES } from './frame.ts';
import { ConnectorHandshake } from './handshake.ts';
import type { EndpointRole, LocalIdentity } from './handshake.ts';

/** Retry delays are short, so that a restarted node is reconnected quickly. */
const retryMsMin = 10;
const retryMsMax = 80;
/** The maximum number of bytes queued for a node that is not reading. */
const queuedBytesMax = MAX_PAYLOAD_BYTES;

interface OutgoingLinkEvents {
  up(): void;
  /** Called when the link goes down, or when connecting fails for a new reason. */
  down(reason: string): void;
  /** Handles a payload from the other end. Returning an error message closes the connection. */
  payload(payload: Buffer): string | undefined;
}

/**
 * Maintains a connection to a node on 127.0.0.1. It connects, authenticates, and reconnects after a failure.
 */
export class OutgoingLink {
  readonly to: string;
  readonly port: number;
  readonly #self: LocalIdentity;
  readonly #role: EndpointRole;
  readonly #events: OutgoingLinkEvents;
  #connection: Connection | undefined;
  #retry: NodeJS.Timeout | undefined;
  #retryMs = retryMsMin;
  #reportedReason: string | undefined;
  #ended = false;

  constructor(
    self: LocalIdentity,
    role: EndpointRole,
    to: { id: string; port: number },
    events: OutgoingLinkEvents,
  ) {
    this.#self = self;
    this.#role = role;
    this.to = to.id;
    this.port = to.port;
    this.#events = events;
  }

  get open(): boolean {
    return this.#connection?.open === true;
  }

  /** Connects immediately, unless it is already connected or connecting. */
  start(): void {
    if (this.#ended || this.#connection !== undefined) return;
    clearTimeout(this.#retry);
    this.#retry = undefined;
    this.#connect();
  }

  /** Returns the reason why a frame of this size cannot be sent, or undefined if it can. */
  refusal(bytes: number): string | undefined {
    const connection = this.#connection;
    if (connection === undefined || !connection.open) return `no connection to ${this.to}`;
    if (bytes > MAX_PAYLOAD_BYTES)
      return `a message of ${bytes} bytes exceeds the limit of ${MAX_PAYLOAD_BYTES}`;
    const queued = connection.queuedBytes;
    return queued > 0 && queued + bytes > queuedBytesMax
      ? `the send queue to ${this.to} is full (${queued} bytes)`
      : undefined;
  }

  stage(frame: Buffer): void {
    this.#connection?.stage(frame);
  }

  flush(): void {
    this.#connection?.flush();
  }

  end(reason: string): void {
    this.#ended = true;
    clearTimeout(this.#retry);
    this.#connection?.close(reason);
  }

  #connect(): void {
    const handshake = new ConnectorHandshake(this.#self, this.#role, this.to);
    const socket = connect({ host: '127.0.0.1', port: this.port });
    const connection = new Connection(socket, {
      shake: (payload) => handshake.take(payload),
      opened: () => {
        this.#retryMs = retryMsMin;
        this.#reportedReason = undefined;
        this.#events.up();
      },
      payload: (payload) => this.#events.payload(payload),
      closed: (reason) => this.#closed(reason),
    });
    this.#connection = connection;
    socket.on('connect', () => {
      if (isConnectedToItself(socket)) connection.close('the socket is connected to itself');
      else connection.say(handshake.hello);
    });
  }

  #closed(reason: string): void {
    this.#connection = undefined;
    if (reason !== this.#reportedReason) this.#events.down(reason);
    this.#reportedReason = reason;
    if (this.#ended) return;
    this.#retry = setTimeout(() => this.start(), this.#retryMs);
    this.#retryMs = Math.min(this.#retryMs * 2, retryMsMax);
  }
}

/**
 * Detects a TCP self-connection, which can happen when a client keeps retrying a closed port in the ephemeral
 * range.
 */
export function isConnectedToItself(socket: Socket): boolean {
  return socket.localPort === socket.remotePort && socket.localAddress === socket.remoteAddress;
}
