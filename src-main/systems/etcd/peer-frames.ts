/** Splits the two kinds of stream between etcd members (`rafthttp`) into messages, and frames messages again. */
import { ProtobufMessage } from './protobuf.ts';
import { encodeAppend, isKeepAlive, readAppend } from './raft-message.ts';

/** A `msgapp` stream carries only appends. A `message` stream carries all other messages. */
export type StreamKind = 'message' | 'msgapp';

export interface PeerMessage {
  /** The encoded `raftpb.Message`, which is valid on its own. */
  readonly bytes: Buffer;
  readonly fields: ProtobufMessage;
}

/** A frame is a Raft message, or the bytes that keep an idle stream open. */
type PeerFrame = PeerMessage | { readonly keepAlive: Buffer };

/** The first byte of a frame on a `msgapp` stream. A `short` append continues the previous one. */
const FRAME = { keepAlive: 0, short: 1, full: 2 } as const;
const LENGTH_BYTES = 8;
/** etcd refuses longer messages too. */
const MESSAGE_BYTES_MAX = 512 * 1024 * 1024;

/** Returns the frame of a message. An append is always written in full, because faults may remove the previous one. */
export function encodeFrame(kind: StreamKind, message: Buffer): Buffer {
  const lengthAt = kind === 'msgapp' ? 1 : 0;
  const frame = Buffer.allocUnsafe(lengthAt + LENGTH_BYTES + message.length);
  frame[0] = FRAME.full;
  frame.writeUInt32BE(0, lengthAt);
  frame.writeUInt32BE(message.length, lengthAt + 4);
  message.copy(frame, lengthAt + LENGTH_BYTES);
  return frame;
}

/** Returns the message at the start of a snapshot request. The database follows it. */
export function readSnapshotMessage(body: Buffer): ProtobufMessage {
  return new ProtobufMessage(body.subarray(LENGTH_BYTES, LENGTH_BYTES + Number(body.readBigUInt64BE())));
}

export class PeerFrameReader {
  readonly #kind: StreamKind;
  readonly #ids: readonly [from: bigint, to: bigint];
  /** The bytes that have not been returned as frames yet. */
  #rest: Buffer = Buffer.alloc(0);
  #at = 0;
  /** The term and last index of the previous append. */
  #previous = { term: 0, index: 0 };

  /** `from` and `to` are the hexadecimal ids of the sender and the receiver. */
  constructor(kind: StreamKind, from: string, to: string) {
    this.#kind = kind;
    this.#ids = [BigInt(`0x${from}`), BigInt(`0x${to}`)];
  }

  /** The bytes after the last complete frame. */
  get rest(): Buffer {
    return this.#rest;
  }

  /**
   * Yields the frames that this chunk completes.
   *
   * @throws RangeError at a frame that it cannot decode, which is then the start of `rest`.
   */
  *read(chunk: Buffer): Generator<PeerFrame> {
    this.#rest = this.#rest.length === 0 ? chunk : Buffer.concat([this.#rest, chunk]);
    while (this.#rest.length > 0) {
      this.#at = 0;
      const frame = this.#kind === 'message' ? this.#readMessage() : this.#readAppend();
      if (frame === undefined) return;
      this.#rest = this.#rest.subarray(this.#at);
      yield frame;
    }
  }

  #readMessage(): PeerFrame | undefined {
    const bytes = this.#takeSized();
    if (bytes === undefined) return undefined;
    const fields = new ProtobufMessage(bytes);
    return isKeepAlive(fields) ? { keepAlive: this.#rest.subarray(0, this.#at) } : { bytes, fields };
  }

  #readAppend(): PeerFrame | undefined {
    const type = this.#rest[this.#at++];
    if (type === FRAME.keepAlive) return { keepAlive: this.#rest.subarray(0, 1) };
    if (type !== FRAME.full && type !== FRAME.short) throw new RangeError(`unknown frame type ${type}`);
    const bytes = type === FRAME.full ? this.#takeSized() : this.#expandShortAppend();
    if (bytes === undefined) return undefined;
    const fields = new ProtobufMessage(bytes);
    const { term, index, entries } = readAppend(fields);
    this.#previous = { term, index: index + entries.length };
    return { bytes, fields };
  }

  #expandShortAppend(): Buffer | undefined {
    const count = this.#takeNumber();
    if (count === undefined) return undefined;
    const entries: Buffer[] = [];
    while (entries.length < count) {
      const entry = this.#takeSized();
      if (entry === undefined) return undefined;
      entries.push(entry);
    }
    const commit = this.#takeNumber();
    return commit === undefined
      ? undefined
      : encodeAppend({ ...this.#previous, entries, commit }, ...this.#ids);
  }

  #takeNumber(): number | undefined {
    if (this.#at + LENGTH_BYTES > this.#rest.length) return undefined;
    this.#at += LENGTH_BYTES;
    return this.#rest.readUInt32BE(this.#at - LENGTH_BYTES) * 2 ** 32 + this.#rest.readUInt32BE(this.#at - 4);
  }

  #takeSized(): Buffer | undefined {
    const length = this.#takeNumber();
    if (length === undefined) return undefined;
    if (length > MESSAGE_BYTES_MAX) throw new RangeError(`a frame of ${length} bytes`);
    return this.#at + length > this.#rest.length
      ? undefined
      : this.#rest.subarray(this.#at, (this.#at += length));
  }
}
