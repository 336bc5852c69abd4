import type { Socket } from 'node:net';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';
import { ThrottledByteReader } from './connection-fault-effects.ts';
import type { ConnectionFaultEffects } from './connection-fault-effects.ts';
import { FrameReader, encodeFrame, MAX_HANDSHAKE_PAYLOAD_BYTES, MAX_PAYLOAD_BYTES } from './frame.ts';
import type { HandshakeStep, RemoteIdentity } from './handshake.ts';

/** How long the other end may take to authenticate. */
const handshakeMsMax = 1000;

interface ConnectionEvents {
  /**
   * Handles a handshake payload. If it returns the state `ignored`, the connection sends no reply and stops
   * reading.
   */
  shake(payload: Buffer): HandshakeStep | { readonly state: 'ignored' };
  /** Called once the other end is authenticated. From then on, frames may be queued for sending. */
  opened(other: RemoteIdentity): void;
  /** Handles a payload after the handshake. Returning an error message closes the connection. */
  payload(payload: Buffer): string | undefined;
  /** Called exactly once when the connection ends, for any reason. */
  closed(reason: string): void;
}

/**
 * One TCP connection, which carries a handshake followed by frames. Outgoing frames are queued, and `flush`
 * sends them all in one write.
 */
export class Connection {
  #open = false;
  #closed = false;
  readonly #socket: Socket;
  readonly #events: ConnectionEvents;
  readonly #reader: FrameReader;
  readonly #handshakeTimer: AwakeTimer;
  #staged: Buffer[] = [];
  #stagedBytes = 0;
  #disturbance: ConnectionFaultEffects | undefined;
  #slicer: ThrottledByteReader | undefined;
  #closing: AwakeTimer | undefined;

  constructor(socket: Socket, events: ConnectionEvents) {
    this.#socket = socket;
    this.#events = events;
    this.#reader = new FrameReader(MAX_HANDSHAKE_PAYLOAD_BYTES, (payload) => this.#take(payload));
    this.#handshakeTimer = new AwakeTimer(() => this.close('the handshake timed out'), handshakeMsMax);
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      if (this.#slicer === undefined) this.#read(chunk);
      else this.#slicer.take(chunk);
    });
    socket.on('error', (error: NodeJS.ErrnoException) => this.#ended(error.code ?? error.message));
    socket.on('end', () => this.#ended('the other end closed the connection'));
    socket.on('close', () => this.#ended('the connection was closed'));
  }

  get open(): boolean {
    return this.#open;
  }

  /** True once the connection has closed. */
  get gone(): boolean {
    return this.#closed;
  }

  /** The number of bytes that are queued but not yet accepted by the operating system. */
  get queuedBytes(): number {
    return this.#stagedBytes + this.#socket.writableLength;
  }

  /** Sends a handshake payload immediately. */
  say(payload: Buffer): void {
    this.#socket.write(encodeFrame(payload));
  }

  stage(frame: Buffer): void {
    this.#staged.push(frame);
    this.#stagedBytes += frame.length;
  }

  flush(): void {
    const staged = this.#staged;
    const only = staged[0];
    if (only === undefined) return;
    this.#staged = [];
    this.#stagedBytes = 0;
    if (this.#closed) return;
    if (staged.length === 1) this.#socket.write(only);
    else {
      this.#socket.cork();
      for (const frame of staged) this.#socket.write(frame);
      this.#socket.uncork();
    }
  }

  /**
   * Applies fault effects to incoming data. Passing undefined removes them. A half-open connection is reset
   * when that fault ends.
   */
  disturb(disturbance: ConnectionFaultEffects | undefined): void {
    if (this.#closed) return;
    const before = this.#disturbance;
    this.#disturbance = disturbance;
    this.#reader.damage = disturbance?.damage;
    if (disturbance?.deaf === true) this.#socket.pause();
    else if (before?.deaf === true) {
      this.reset(`half-open connection reset: ${before.note}`);
      return;
    }
    if (disturbance?.slices === before?.slices) return;
    this.#slicer?.end();
    this.#slicer =
      disturbance?.slices === undefined
        ? undefined
        : new ThrottledByteReader(
            disturbance.slices,
            (bytes) => this.#read(bytes),
            (held) => this.#hold(held),
          );
  }

  /** Resets the connection, as if this end had crashed. */
  reset(reason: string): void {
    if (this.#closed) return;
    this.#socket.resetAndDestroy();
    this.close(reason);
  }

  /** Closes the connection permanently. Queued data that was not sent is lost. */
  close(reason: string): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#open = false;
    this.#reader.stop();
    this.#handshakeTimer.cancel();
    this.#closing?.cancel();
    this.#socket.destroy();
    this.#events.closed(reason);
  }

  #read(bytes: Buffer): void {
    const fault = this.#reader.push(bytes);
    if (fault === undefined) return;
    const damaged = this.#reader.damaged && this.#disturbance !== undefined;
    this.close(damaged ? `${fault}: ${this.#disturbance?.note}` : fault);
  }

  #hold(held: boolean): void {
    if (held || this.#disturbance?.deaf === true) this.#socket.pause();
    else this.#socket.resume();
  }

  /** Handles a close by the other end or the operating system. */
  #ended(reason: string): void {
    const ms = this.#disturbance?.slowCloseMs;
    if (ms === undefined) this.close(reason);
    else this.#closing ??= new AwakeTimer(() => this.close(reason), ms);
  }

  #take(payload: Buffer): void {
    if (this.#open) {
      const fault = this.#events.payload(payload);
      if (fault !== undefined) this.close(fault);
      return;
    }
    const step = this.#events.shake(payload);
    if (step.state === 'ignored') {
      this.#socket.pause();
      return;
    }
    if (step.state === 'refused') {
      this.#refuse(step.reason, step.send);
      return;
    }
    if (step.send !== undefined) this.say(step.send);
    if (step.state === 'proved') this.#become(step.other);
  }

  #become(other: RemoteIdentity): void {
    this.#open = true;
    this.#handshakeTimer.cancel();
    this.#reader.payloadLimit = MAX_PAYLOAD_BYTES;
    this.#events.opened(other);
  }

  /** Sends the rejection before closing, so that the other end can report the reason. */
  #refuse(reason: string, reply: Buffer | undefined): void {
    this.#reader.stop();
    if (reply === undefined) this.close(reason);
    else this.#socket.end(encodeFrame(reply), () => this.close(reason));
  }
}
