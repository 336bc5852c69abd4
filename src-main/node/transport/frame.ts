/**
 * The wire format of a frame: `u32 length, u32 CRC32 of the payload, payload`, in little-endian order. A
 * length over the limit is rejected before any memory is allocated.
 */
import { crc32 } from 'node:zlib';

export const frameHeaderBytes = 8;
/** The maximum payload size on an authenticated connection. */
export const MAX_PAYLOAD_BYTES = 8 * 1024 * 1024;
/** The maximum payload size during the handshake. */
export const MAX_HANDSHAKE_PAYLOAD_BYTES = 4096;

/** Fills in the header of a frame whose payload starts at byte 8 of `frame`. */
export function writeFrameHeader(frame: Buffer): Buffer {
  const payload = frame.subarray(frameHeaderBytes);
  frame.writeUInt32LE(payload.length, 0);
  frame.writeUInt32LE(crc32(payload), 4);
  return frame;
}

export function encodeFrame(payload: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(frameHeaderBytes + payload.length);
  frame.set(payload, frameHeaderBytes);
  return writeFrameHeader(frame);
}

/** Splits a byte stream into frame payloads. It stops reading after the first error. */
export class FrameReader {
  /** The maximum payload size. It is raised once the other end is authenticated. */
  payloadLimit: number;
  /**
   * Fault injection hook that may flip bits in a payload before its checksum is verified. Returns true if it
   * changed the payload.
   */
  damage: ((payload: Buffer) => boolean) | undefined;
  /** True once `damage` has corrupted a payload. */
  damaged = false;
  readonly #onPayload: (payload: Buffer) => void;
  readonly #head = Buffer.alloc(frameHeaderBytes);
  #headFilled = 0;
  #payload: Buffer | undefined;
  #payloadFilled = 0;
  #fault: string | undefined;
  #stopped = false;

  constructor(payloadLimit: number, onPayload: (payload: Buffer) => void) {
    this.payloadLimit = payloadLimit;
    this.#onPayload = onPayload;
  }

  /** Stops reading after the current frame. */
  stop(): void {
    this.#stopped = true;
  }

  /**
   * Processes the next bytes. Returns an error message if they are invalid, and the connection must then be
   * closed.
   */
  push(chunk: Buffer): string | undefined {
    let at = 0;
    while (at < chunk.length && this.#fault === undefined && !this.#stopped) {
      at = this.#payload === undefined ? this.#takeHead(chunk, at) : this.#takePayload(chunk, at);
    }
    return this.#fault;
  }

  #takeHead(chunk: Buffer, from: number): number {
    const missing = frameHeaderBytes - this.#headFilled;
    const taken = chunk.copy(this.#head, this.#headFilled, from, from + missing);
    this.#headFilled += taken;
    const at = from + taken;
    if (this.#headFilled < frameHeaderBytes) return at;
    const length = this.#head.readUInt32LE(0);
    if (length === 0 || length > this.payloadLimit) {
      this.#fault = `invalid frame length ${length} (must be 1 to ${this.payloadLimit} bytes)`;
      return at;
    }
    if (chunk.length - at >= length) {
      this.#headFilled = 0;
      this.#deliver(chunk.subarray(at, at + length));
      return at + length;
    }
    this.#payload = Buffer.allocUnsafe(length);
    this.#payloadFilled = 0;
    return at;
  }

  #takePayload(chunk: Buffer, from: number): number {
    const payload = this.#payload;
    if (payload === undefined) return from;
    const taken = chunk.copy(payload, this.#payloadFilled, from);
    this.#payloadFilled += taken;
    if (this.#payloadFilled === payload.length) {
      this.#payload = undefined;
      this.#headFilled = 0;
      this.#deliver(payload);
    }
    return from + taken;
  }

  #deliver(payload: Buffer): void {
    if (this.damage?.(payload) === true) this.damaged = true;
    if (crc32(payload) === this.#head.readUInt32LE(4)) this.#onPayload(payload);
    else this.#fault = `a frame of ${payload.length} bytes has a bad checksum`;
  }
}
