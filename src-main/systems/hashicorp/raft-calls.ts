/** Decodes the calls and replies on one connection of hashicorp/raft's network transport. */
import type { Message } from '../../consensus/replica.ts';
import type { ObservedBodies } from '../observer/observed-message.ts';
import { toObservedEntry, type EntryDialect } from './log-entry.ts';
import { MessagePackReader, TruncatedInputError, type PackedMap } from './message-pack.ts';

type DecodedMessage = Pick<Message, 'type' | 'term' | 'body'>;

/** A message, and the bytes that encode it. */
export interface Frame extends DecodedMessage {
  readonly bytes: Buffer;
}

/** The types of call, by the byte that precedes each call. */
const CALL_TYPES = ['AppendEntries', 'RequestVote', 'InstallSnapshot', 'TimeoutNow', 'PreVote'] as const;
/** A longer message is taken for a decoding error, so that the relay does not wait for it forever. */
const MESSAGE_BYTES_MAX = 2 ** 30;

/**
 * Returns the `host:port` of the server that sent a call, or undefined if the call is still incomplete. It is empty
 * if the bytes are not a call, or if the library is too old to send it.
 */
export function readSenderAddress(call: Buffer): string | undefined {
  const reader = new MessagePackReader(call);
  try {
    reader.skip(1);
    return reader.readMap().text('Addr');
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return error instanceof TruncatedInputError && error.needed <= MESSAGE_BYTES_MAX ? undefined : '';
  }
}

/** Splits one direction of a connection into messages. */
export class FrameReader {
  readonly #decode: (reader: MessagePackReader) => DecodedMessage;
  #chunks: Buffer[] = [];
  #length = 0;
  #needed = 1;

  constructor(decode: (reader: MessagePackReader) => DecodedMessage) {
    this.#decode = decode;
  }

  /** Yields the messages that this chunk completes. Throws `RangeError` at bytes that are not a message. */
  *read(chunk: Buffer): Generator<Frame> {
    this.#chunks.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed) return;
    let input = this.#chunks.length === 1 ? chunk : Buffer.concat(this.#chunks);
    this.#needed = 1;
    try {
      while (input.length > 0) {
        const reader = new MessagePackReader(input);
        const frame = { ...this.#decode(reader), bytes: input.subarray(0, reader.position) };
        input = input.subarray(reader.position);
        yield frame;
      }
    } catch (error) {
      if (!(error instanceof TruncatedInputError) || error.needed > MESSAGE_BYTES_MAX) throw error;
      this.#needed = error.needed;
    } finally {
      this.#chunks = input.length === 0 ? [] : [input];
      this.#length = input.length;
    }
  }

  /** The bytes that have been received but not yielded. */
  get rest(): Buffer {
    return Buffer.concat(this.#chunks);
  }
}

/** The readers of both directions of a connection. A reply has no id: it answers the oldest open call. */
export class RaftCalls {
  readonly calls = new FrameReader((reader) => this.#readCall(reader));
  readonly replies = new FrameReader((reader) => this.#readReply(reader));
  readonly #dialect: EntryDialect;
  /** For each open call, its type and how to build the body of its reply. */
  readonly #open: { readonly type: string; toBody(reply: PackedMap): object }[] = [];

  constructor(dialect: EntryDialect) {
    this.#dialect = dialect;
  }

  #readCall(reader: MessagePackReader): DecodedMessage {
    const type = CALL_TYPES[reader.readUnsigned(1)];
    if (type === undefined) throw new RangeError('unknown type of call');
    const call = reader.readMap();
    const accept = (body: object, toBody: (reply: PackedMap) => object): DecodedMessage => {
      this.#open.push({ type, toBody });
      return { type, term: call.number('Term'), body };
    };
    const [lastIndex, lastTerm] = [call.number('LastLogIndex'), call.number('LastLogTerm')];
    switch (type) {
      case 'AppendEntries': {
        const body: ObservedBodies['AppendEntries'] = {
          prevLogIndex: call.number('PrevLogEntry'),
          prevLogTerm: call.number('PrevLogTerm'),
          leaderCommit: call.number('LeaderCommitIndex'),
          entries: call.maps('Entries').map((entry) => toObservedEntry(entry, this.#dialect)),
        };
        const { prevLogIndex } = body;
        const last = prevLogIndex + body.entries.length;
        return accept(body, (reply) => {
          const success = reply.flag('Success');
          return { success, prevLogIndex, matchIndex: success ? last : 0 };
        });
      }
      case 'InstallSnapshot':
        // The snapshot itself follows the call.
        reader.skip(Math.max(0, call.number('Size')));
        return accept({ lastIndex, lastTerm }, (reply) => ({ installed: reply.flag('Success'), lastIndex }));
      case 'TimeoutNow':
        return accept({}, () => ({}));
      default:
        return accept({ lastLogIndex: lastIndex, lastLogTerm: lastTerm }, (reply) => ({
          granted: reply.flag('Granted'),
        }));
    }
  }

  #readReply(reader: MessagePackReader): DecodedMessage {
    const error = reader.read();
    const reply = reader.readMap();
    const call = this.#open.shift();
    if (call === undefined) throw new RangeError('a reply without a call');
    const failure = Buffer.isBuffer(error) && error.length > 0 && { error: error.toString() };
    return {
      type: `${call.type}Reply`,
      term: reply.number('Term'),
      body: { ...call.toBody(reply), ...failure },
    };
  }
}
