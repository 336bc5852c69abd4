import type { NodeId } from '../../consensus/replica.ts';
import type { Arrival, Wire } from '../wire/external-system.ts';
import type { Frame, FrameReader } from './raft-calls.ts';

export type RelayWire = Pick<Wire, 'pass' | 'recordGap' | 'whenWhole' | 'afterWrites'>;

/** One direction of a relayed connection. */
interface StreamEnds {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The socket to the receiver. */
  readonly sink: { readonly writable: boolean; write(bytes: Buffer): unknown };
  /** Closes the connection, or at least this direction. */
  close(): void;
}

interface QueuedMessage {
  readonly bytes: Buffer;
  /** Undefined while the message is inside the link's faults. */
  outcome?: Arrival | 'lost';
}

/**
 * Passes one direction of a TCP connection through the wire, with TCP's guarantee: the receiver gets a prefix
 * of what was sent. Anything else would pair replies with the wrong calls, which no real network does.
 */
export class OrderedStream {
  readonly #wire: RelayWire;
  readonly #ends: StreamEnds;
  readonly #queue: QueuedMessage[] = [];
  #reader: FrameReader | undefined;
  #hasLostMessage = false;
  #hasEnded = false;
  #isClosing = false;

  /** @param reader Decodes Raft messages. Without it, each chunk is passed as a message of type `Rpc`. */
  constructor(wire: RelayWire, ends: StreamEnds, reader: FrameReader | undefined) {
    this.#wire = wire;
    this.#ends = ends;
    this.#reader = reader;
  }

  write(chunk: Buffer): void {
    const reader = this.#reader;
    if (reader === undefined) return this.#pass({ type: 'Rpc', term: 0, body: {}, bytes: chunk });
    try {
      for (const frame of reader.read(chunk)) this.#pass(frame);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      // Keep the cluster running, but with an incomplete trace.
      this.#wire.recordGap(this.#ends.from);
      this.#reader = undefined;
      this.write(reader.rest);
    }
  }

  /** Reports that the sender has closed the connection. The receiver learns of it after the last message. */
  end(): void {
    this.#hasEnded = true;
    this.#drain();
  }

  #pass({ bytes, type, term, body }: Frame): void {
    const { from, to } = this.#ends;
    const queued: QueuedMessage = { bytes };
    this.#queue.push(queued);
    this.#wire.pass({ from, to, type, term, body }, bytes.length, (arrival) => {
      if (queued.outcome !== undefined) return arrival?.drop('TCP discards a duplicate');
      queued.outcome = arrival ?? 'lost';
      this.#drain();
    });
  }

  #drain(): void {
    const { sink } = this.#ends;
    for (let next = this.#queue[0]; next?.outcome !== undefined; next = this.#queue[0]) {
      const { outcome, bytes } = next;
      this.#queue.shift();
      if (outcome === 'lost') this.#hasLostMessage = true;
      else if (this.#hasLostMessage) outcome.drop('an earlier message on its connection was lost');
      else if (!sink.writable) outcome.drop('its connection is closed');
      else outcome.deliver(() => sink.write(bytes));
    }
    if (this.#hasLostMessage || (this.#hasEnded && this.#queue.length === 0)) this.#closeWhenWhole();
  }

  /**
   * Closing during a partition would tell the members something that a cut cable does not. Never closing would
   * leave them waiting for their 10 s deadline, where TCP would have retransmitted.
   */
  #closeWhenWhole(): void {
    if (this.#isClosing) return;
    this.#isClosing = true;
    const { from, to } = this.#ends;
    this.#wire.whenWhole(from, to, () => this.#wire.afterWrites(() => this.#ends.close()));
  }
}
